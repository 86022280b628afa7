/** Lets a bundle of the simulator find the git history, although the bundle is written outside the repository. */
import { readFile } from 'node:fs/promises';
import { pathToFileURL } from 'node:url';
import type { Plugin } from 'esbuild';

export const releaseSourcesPlugin: Plugin = {
  name: 'release sources',
  setup: ({ onLoad }) =>
    onLoad({ filter: /\/release-sources\.ts$/ }, async ({ path }) => {
      const url = JSON.stringify(pathToFileURL(path).href);
      return { contents: (await readFile(path, 'utf8')).replaceAll('import.meta.url', () => url), loader: 'ts' };
    }),
};
