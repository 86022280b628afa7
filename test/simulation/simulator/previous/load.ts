/** Bundles modules of an earlier release from the git history, and loads them. The bundle is cached with the sources. */
import { createHash, randomUUID } from 'node:crypto';
import { existsSync, renameSync } from 'node:fs';
// The bundles of the mutants declare the name `createRequire` themselves.
import Module from 'node:module';
import type * as Esbuild from 'esbuild';
import { releaseSources } from '../../../support/release-sources.ts';

/** Returns the exports of `entry`, which is the text of a module in the root folder of `commit`. */
export function loadFromRelease(commit: string, entry: string): unknown {
  const sources = releaseSources(commit);
  const options: Esbuild.BuildOptions = {
    stdin: { contents: entry, resolveDir: sources },
    bundle: true,
    packages: 'external',
    platform: 'node',
    target: 'node26',
    // A simulation run cannot wait for `import()`.
    format: 'cjs',
    banner: { js: "'use strict';" },
    logLevel: 'error',
  };
  const file = `${sources}-${createHash('sha256').update(JSON.stringify(options)).digest('hex').slice(0, 16)}.cjs`;
  const load = Module.createRequire(file);
  if (!existsSync(file)) {
    // Parallel workers may each build the file, but none can read an incomplete one.
    const outfile = `${file}.partial-${randomUUID()}`;
    // A static import would put esbuild into the bundles of the mutants, where it cannot run.
    (load('esbuild') as typeof Esbuild).buildSync({ ...options, outfile });
    renameSync(outfile, file);
  }
  return load(file);
}
