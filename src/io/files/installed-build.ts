/** Identifies the installed code. The version cannot do that, because the builds between two releases share it. */

import { productFile } from '../system/product-files.ts';
import { readPlainFile } from './plain-file.ts';

/** A process must read this at its start, because an upgrade replaces the file. */
export const installedBuild = (): string =>
  readPlainFile(productFile('dist/bin/build-id'), 64)?.toString() ?? 'unknown';
