/**
 * Creates the V8 code cache of a bundle. `warm-bundle.mjs FOLDER NAME RUNS` runs the bundle with each list of arguments, and
 * writes the compiled code next to it.
 */
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

const [folder, name, runs] = process.argv.slice(2);
const { compiledBundle } = await import(pathToFileURL(join(folder, 'cached-bundle.js')).href);
const cache = join(folder, `${name}.bundle.cjs.cache`);
rmSync(cache, { force: true });
const compiled = await compiledBundle(name, JSON.parse(runs));
if (process.exitCode !== undefined && process.exitCode !== 0) throw new Error(`${name} ends with ${process.exitCode}`);
writeFileSync(cache, compiled);
