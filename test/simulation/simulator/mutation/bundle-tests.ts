/** Bundles the unit tests of a batch, because vitest's own loader slows down every call between two modules. */
import { readFileSync, symlinkSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build, type OnLoadArgs, type OnLoadResult } from 'esbuild';
import { projectRoot as root } from '../../../support/project-root.ts';

/** Writes one `.mjs` file for each test, under the test's path from the project root. */
export async function bundleTests(
  outdir: string,
  tests: readonly string[],
  changed: ReadonlyMap<string, string>,
): Promise<void> {
  const load = ({ path }: OnLoadArgs): OnLoadResult => ({
    loader: 'ts',
    contents: (changed.get(relative(root, path)) ?? readFileSync(path, 'utf8'))
      .replaceAll('import.meta.url', JSON.stringify(pathToFileURL(path).href))
      .replaceAll('import.meta.dirname', JSON.stringify(dirname(path))),
  });
  await build({
    entryPoints: tests.map((test) => join(root, test)),
    outbase: root,
    outdir,
    outExtension: { '.js': '.mjs' },
    bundle: true,
    splitting: true,
    format: 'esm',
    platform: 'node',
    packages: 'external',
    logLevel: 'error',
    plugins: [{ name: 'changed sources', setup: (bundler) => bundler.onLoad({ filter: /\.ts$/ }, load) }],
  });
  symlinkSync(join(root, 'node_modules'), join(outdir, 'node_modules'));
}
