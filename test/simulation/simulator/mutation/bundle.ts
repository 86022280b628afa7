/** Bundles a simulator and the core into one file, with some source files replaced by mutated versions. */
import { readFile } from 'node:fs/promises';
import { join, relative } from 'node:path';
import { build } from 'esbuild';
import { releaseSourcesPlugin } from '../previous/bundle-plugin.ts';
import { root } from './root.ts';

/** The replacement text of each changed file, by its path from the project root. */
export type ChangedSources = ReadonlyMap<string, string>;

export async function bundleWorker(
  outfile: string,
  changed: ChangedSources,
  entry = 'test/simulation/simulator/mutation/worker.ts',
): Promise<void> {
  const used = new Set<string>();
  await build({
    entryPoints: [join(root, entry)],
    outfile,
    bundle: true,
    platform: 'node',
    target: 'node20',
    format: 'esm',
    // CommonJS packages need `require` for Node.js's built-in modules.
    banner: { js: "import { createRequire } from 'node:module'; const require = createRequire(import.meta.url);" },
    logLevel: 'error',
    plugins: [
      releaseSourcesPlugin,
      {
        name: 'changed sources',
        setup: ({ onLoad }) => {
          onLoad({ filter: /\.ts$/ }, async ({ path }) => {
            const name = relative(root, path);
            const text = changed.get(name);
            if (text !== undefined) used.add(name);
            return { contents: text ?? (await readFile(path, 'utf8')), loader: 'ts' };
          });
        },
      },
    ],
  });
  const unused = [...changed.keys()].filter((name) => !used.has(name));
  if (unused.length > 0) throw new Error(`not part of the simulator: ${unused.join(' ')}`);
}
