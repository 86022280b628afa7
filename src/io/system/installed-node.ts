/** Finds the Node.js on which the daemon should run. An upgrade can add or remove a private one while the daemon runs. */
import { existsSync } from 'node:fs';
import { productFile } from './product-files.ts';

/**
 * The Node.js in the packages of `npm run package`. Running processes start it again, so the path never changes. It
 * sorts after `runtime/lib`, so that an upgrade installs the libraries before the program that needs them.
 */
export const privateNodeFile: string = 'runtime/libexec/node';

export function installedNode(): string {
  // If the running Node.js is gone, the package of `npm run deb` has replaced one with a private Node.js.
  return [productFile(privateNodeFile), process.execPath].find((file) => existsSync(file)) ?? '/usr/bin/node';
}
