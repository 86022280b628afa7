import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { projectRoot } from './project-root.ts';

/** The paths at which the package of a release has had a program. Each must stay executable in every package format. */
export const programPaths: readonly string[] = readFileSync(
  join(projectRoot, 'test/support/data/program-paths.txt'),
  'utf8',
)
  .trim()
  .split('\n');
