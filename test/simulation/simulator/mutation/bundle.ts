/** Bundles a simulator and the core into one file, with some source files replaced by mutated versions. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { type BuildContext, context, type Plugin } from 'esbuild';
import { projectRoot as root } from '../../../support/project-root.ts';

/** The replacement text of each changed file, by its path from the project root. */
export type ChangedSources = ReadonlyMap<string, string>;

/** Writes one bundle after another. Only the files that differ from the last bundle are parsed again. */
export class Bundler {
  readonly outfile: string;
  readonly #context: Promise<BuildContext>;
  readonly #used = new Set<string>();
  #changed: ChangedSources = new Map();

  /** `files` are all the files that a bundle may replace. */
  constructor(outfile: string, files: Iterable<string>, entry = 'test/simulation/simulator/mutation/worker.ts') {
    this.outfile = outfile;
    this.#context = context({
      entryPoints: [join(root, entry)],
      outfile,
      bundle: true,
      platform: 'node',
      target: 'node26',
      format: 'esm',
      // With the bundle's own URL, every module would take itself for the main program, and none would find the project.
      define: { 'import.meta.url': JSON.stringify(pathToFileURL(join(root, entry)).href) },
      // CommonJS packages need `require` for Node.js's built-in modules.
      banner: { js: "import { createRequire } from 'node:module'; const require = createRequire(import.meta.url);" },
      logLevel: 'error',
      plugins: [this.#replacing([...new Set(files)])],
    });
  }

  async write(changed: ChangedSources): Promise<void> {
    this.#changed = changed;
    this.#used.clear();
    await (await this.#context).rebuild();
    const unused = [...changed.keys()].filter((name) => !this.#used.has(name));
    if (unused.length > 0) throw new Error(`not part of the simulator: ${unused.join(' ')}`);
  }

  async end(): Promise<void> {
    await (await this.#context).dispose();
  }

  #replacing(files: readonly string[]): Plugin {
    return {
      name: 'changed sources',
      setup: ({ onLoad }) => {
        for (const name of files)
          onLoad({ filter: new RegExp(`/${name.replaceAll('.', '\\.')}$`) }, ({ path }) => {
            this.#used.add(name);
            return { contents: this.#changed.get(name) ?? readFileSync(path, 'utf8'), loader: 'ts' };
          });
      },
    };
  }
}

export async function bundleWorker(outfile: string, changed: ChangedSources, entry?: string): Promise<void> {
  const bundler = new Bundler(outfile, changed.keys(), entry);
  try {
    await bundler.write(changed);
  } finally {
    await bundler.end();
  }
}
