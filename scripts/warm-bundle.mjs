/**
 * Creates the V8 code cache of a bundle. `warm-bundle.mjs NAME RUNS` runs the bundle with each list of arguments, and
 * writes the compiled code next to it.
 */
import { rmSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { compiledBundle } from '../dist/bin/cached-bundle.js';

const [name, runs] = process.argv.slice(2);
const cache = fileURLToPath(new URL(`../dist/bin/${name}.bundle.cjs.cache`, import.meta.url));
rmSync(cache, { force: true });
const compiled = await compiledBundle(name, JSON.parse(runs));
if (process.exitCode !== undefined && process.exitCode !== 0) throw new Error(`${name} ends with ${process.exitCode}`);
writeFileSync(cache, compiled);
