/**
 * Starts a short command quickly. The build (scripts/bundle.mjs) bundles such a command into one file, runs it once,
 * and saves V8's compiled code next to it. This file runs the bundle with that cache, because loading and compiling
 * would otherwise be much of the command's run time. V8 rejects a cache from another version of Node.js, and then
 * compiles as usual.
 */
import type { Script } from 'node:vm';
import { exitCodes } from '../protocol/exit-codes.ts';

// An `import` would evaluate every lazy property of these modules, and so load dozens of others.
const { existsSync, readFileSync } = process.getBuiltinModule('node:fs');
const { createRequire } = process.getBuiltinModule('node:module');
const { fileURLToPath } = process.getBuiltinModule('node:url');
const vm = process.getBuiltinModule('node:vm');

/** Runs the bundle. It returns false if the build has made none, and the caller then imports the modules normally. */
export async function runBundle(name: string): Promise<boolean> {
  const path = pathOf(name);
  if (!existsSync(path)) return false;
  try {
    await execute(compile(path), path);
  } catch (error) {
    // Node.js would print the source line of an uncaught error, and a bundle's lines are about 100 kB long.
    process.stderr.write(`${(error as Error).stack}\n`);
    process.exitCode = exitCodes.software;
  }
  return true;
}

/**
 * Runs the bundle once with each list of arguments, and returns the contents of its cache file. The build calls this.
 */
export async function compiledBundle(name: string, runs: readonly (readonly string[])[]): Promise<Buffer> {
  const path = pathOf(name);
  const script = compile(path);
  for (const argv of runs) {
    process.argv.splice(1, process.argv.length - 1, name, ...argv);
    await execute(script, path);
  }
  return Buffer.concat([labelOf(readFileSync(path, 'utf8')), script.createCachedData()]);
}

function pathOf(name: string): string {
  return fileURLToPath(new URL(`./${name}.bundle.cjs`, import.meta.url));
}

function compile(path: string): Script {
  if (path.endsWith('simulate-process.bundle.cjs')) tuneForOneRun();
  const source = readFileSync(path, 'utf8');
  const cachedData = compiledOf(path, labelOf(source));
  return new vm.Script(source, { filename: path, ...(cachedData === undefined ? {} : { cachedData }) });
}

/**
 * Returns the bytes with which the cache of this source begins, because V8 compares neither the architecture nor more
 * of the source than its length. The build writes a digest into the first line, since node:crypto is slow to load.
 */
const labelOf = (source: string): Buffer => Buffer.from(`${source.slice(0, source.indexOf('\n'))} ${process.arch}\n`);

/** Returns the cached code if it has this label. */
function compiledOf(path: string, label: Buffer): Buffer | undefined {
  const cache = `${path}.cache`;
  if (!existsSync(cache)) return undefined;
  const bytes = readFileSync(cache);
  return label.equals(bytes.subarray(0, label.length)) ? bytes.subarray(label.length) : undefined;
}

/**
 * Sets V8 flags for one run of the scheduler. Other commands are faster without them: after any change of flags, V8
 * rejects the cached code of Node's own modules.
 */
function tuneForOneRun(): void {
  const { setFlagsFromString } = process.getBuiltinModule('node:v8');
  // No function runs more than a few thousand times, so optimizing it would cost more than it saves.
  setFlagsFromString('--invocation-count-for-maglev=100000');
  setFlagsFromString('--invocation-count-for-turbofan=100000');
  // With such a small heap, growing it costs more than collecting it, and so does starting helper threads.
  setFlagsFromString('--semi-space-growth-factor=1');
  setFlagsFromString('--no-parallel-scavenge');
}

async function execute(script: Script, path: string): Promise<void> {
  const module = { exports: {} as { readonly finished?: Promise<void> } };
  script.runInThisContext()(module.exports, createRequire(path), module, path);
  await module.exports.finished;
}
