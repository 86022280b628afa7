/** The entry point of `npm run deb`. It installs the dependencies if necessary, and then runs packaging/deb.ts. */
import { ensureDependencies } from './bootstrap.mjs';

ensureDependencies();
const { register } = await import('tsx/esm/api');
register();
await import('../packaging/deb.ts');
