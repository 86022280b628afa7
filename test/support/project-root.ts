import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The folder of the checkout. It is searched for, because the tests run from `test` and from `dist/test`. */
export const projectRoot: string = findRoot(dirname(fileURLToPath(import.meta.url)));

function findRoot(folder: string): string {
  if (existsSync(join(folder, 'tsconfig.build.json'))) return folder;
  if (dirname(folder) === folder) throw new Error('The tests are not inside a checkout of Pairbeat.');
  return findRoot(dirname(folder));
}
