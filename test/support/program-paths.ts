import { readFileSync } from 'node:fs';
import { join } from 'node:path';

/** The paths at which the package of a release has had a program. Each must stay executable in every package format. */
export const programPaths: readonly string[] = readFileSync(join(import.meta.dirname, 'data/program-paths.txt'), 'utf8')
  .trim()
  .split('\n');
