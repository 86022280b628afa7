/** `npm run manual`, a step of the build: writes the generated pages of docs/reference, and then dist/man from them. */
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { generatedPages } from './generated.ts';
import { manual } from './manual.ts';

const root = join(import.meta.dirname, '../..');
const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as { readonly version: string };
for (const [path, generate] of Object.entries(generatedPages)) writeFileSync(join(root, path), await generate());
const folder = join(root, 'dist/man');
rmSync(folder, { recursive: true, force: true });
for (const [path, text] of manual(version)) {
  const file = join(folder, path);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text);
}
