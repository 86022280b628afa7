/**
 * Lets vitest's tests import the product from `dist`. Vitest's own loader would transform every module again for each
 * project, and it slows down every call between two modules.
 */
import { dirname, join, relative, resolve } from 'node:path';
import type { Plugin } from 'vitest/config';
import { projectRoot } from '../support/project-root.ts';

/** The runner sets this variable after its build. Without it, `dist` may be outdated, so vitest loads the sources. */
export const builtVariable: string = 'PAIRBEAT_TEST_BUILT';

/** Redirects the imports of the source files whose paths match. Those files must import no other source file. */
export function builtModules(paths: RegExp): Plugin {
  return {
    name: 'built modules',
    enforce: 'pre',
    resolveId(source: string, importer: string | undefined): string | undefined {
      if (importer === undefined || !source.endsWith('.ts')) return undefined;
      const file = relative(projectRoot, resolve(dirname(importer), source));
      return paths.test(file) ? join(projectRoot, 'dist', file.replace(/\.ts$/, '.js')) : undefined;
    },
  };
}
