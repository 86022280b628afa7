/** Assigns each of vitest's test files to one suite. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { projectRoot } from '../support/project-root.ts';
import type { Suite } from './suite.ts';

/** The lab's own programs run the files that end in `.lab.test.ts`. */
export function isVitestFile(file: string): boolean {
  return /(?<!\.lab)\.test\.ts$/.test(file);
}

/** Returns the paths below `test/`. */
export function vitestFiles(): string[] {
  const files = readdirSync(join(projectRoot, 'test'), { recursive: true, encoding: 'utf8' });
  return files.filter(isVitestFile);
}

/** Returns the suite with the longest path that the file begins with. */
export function suiteOfFile(suites: readonly Suite[], file: string): Suite | undefined {
  const matches = suites.flatMap((suite) =>
    pathsOf(suite).flatMap((path) => (file.startsWith(path) ? [{ suite, path }] : [])),
  );
  return matches.sort((one, other) => other.path.length - one.path.length)[0]?.suite;
}

export function pathsOf({ program }: Suite): readonly string[] {
  return program.kind === 'vitest' ? program.paths : [];
}
