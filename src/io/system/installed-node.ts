/** Finds the Node.js on which the daemon should run. An upgrade can add a private one while the daemon runs. */
import { existsSync } from 'node:fs';
import { productFile } from './product-files.ts';

/**
 * The Node.js in the packages. Running processes start it again, so the path never changes. It
 * sorts after `runtime/lib`, so that an upgrade installs the libraries before the program that needs them.
 */
export const privateNodeFile: string = 'runtime/libexec/node';

export function installedNode(): string {
  const file = productFile(privateNodeFile);
  return existsSync(file) ? file : process.execPath;
}
