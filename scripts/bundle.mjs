/**
 * The second step of a build: every program in `dist/bin`, in a few files instead of some hundred modules, which Node would
 * find, read and link one by one: half of the time that a command or a restart of the daemon takes.
 *
 * `pairbeat simulate` and `crm_simulate` are one file each, with what V8 compiled of it in one run beside it
 * (src/bin/cached-bundle.ts).
 */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { precompiledSchemasPlugin } from './precompile-schemas.mjs';

const here = (path) => fileURLToPath(new URL(path, import.meta.url));
const sources = here('../src/bin/');
const output = here('../dist/bin/');
const sample = here('warm-up.cib.xml');
/** With the commands that warm them up: what runs then is compiled already when a user runs it. */
const single = {
  'simulate-process': [['simulate', '--cib', sample, '--steps', '--json']],
  'crm-simulate-process': [['-x', sample, '-S']],
  'crm-command-process': [['crm_mon', '-1']],
  'crm-process': [
    ['-c', sample, 'configure', 'show'],
    ['-c', sample, 'status'],
  ],
};
const manifest = JSON.parse(readFileSync(here('../package.json'), 'utf8'));
const common = {
  bundle: true,
  platform: 'node',
  target: 'node20',
  logLevel: 'warning',
};

/** Loaded when it is needed, which may be after an upgrade: under a name that stays. */
const besides = {
  name: 'besides',
  setup: ({ onResolve }) => onResolve({ filter: /^execa$/ }, () => ({ path: '../native/execa.js', external: true })),
};

/**
 * What a short command seldom needs is loaded when something of it is used for the first time. The names come from the
 * prototype, as that is what is left of such a module when it is imported.
 */
const late = {
  name: 'late',
  setup: ({ onResolve, onLoad }) => {
    onResolve({ filter: /^node:(child_process|crypto|net|readline|timers\/promises|os)$/ }, ({ path }) => ({
      path,
      namespace: 'late',
    }));
    onLoad({ filter: /./, namespace: 'late' }, ({ path }) => ({
      contents: `module.exports = Object.create(new Proxy({}, { get: (_, name) => process.getBuiltinModule('${path}')[name] }));`,
    }));
  },
};

const precompiledSchemas = await precompiledSchemasPlugin();

await bundlePrograms();
await bundleLibraries();
for (const [name, runs] of Object.entries(single)) await bundleSingle(name, runs);
putCommands();

/** What several programs need is in files of its own. The text stays as readable as it was: stack traces lead into it. */
async function bundlePrograms() {
  const { metafile } = await build({
    ...common,
    entryPoints: readdirSync(sources).map((name) => `${sources}${name}`),
    outdir: output,
    format: 'esm',
    splitting: true,
    sourcemap: true,
    metafile: true,
    external: ['koffi'],
    plugins: [besides, precompiledSchemas],
    banner: {
      js: "import {createRequire as requireFrom} from 'node:module';const require=requireFrom(import.meta.url);",
    },
  });
  removeOthers(new Set(Object.keys(metafile.outputs).map((path) => path.slice(path.lastIndexOf('/') + 1))));
  for (const path of Object.values(manifest.bin)) putGatekeeper(path.slice(path.lastIndexOf('/') + 1, -'.js'.length));
  writeFileSync(`${output}LICENSES.txt`, licensesOf(Object.keys(metafile.inputs)));
}

/**
 * An old Node.js ends a program that uses what it lacks with a page of its insides. So each command is a few words that every
 * version understands, and the program is loaded behind them.
 */
function putGatekeeper(name) {
  renameSync(`${output}${name}.js`, `${output}${name}.main.js`);
  const needed = /\d+\.\d+/.exec(manifest.engines.node)[0];
  const [major, minor] = needed.split('.');
  writeFileSync(
    `${output}${name}.js`,
    `#!/usr/bin/env node
var version = process.versions.node.split('.').map(Number);
if (version[0] > ${major} || (version[0] === ${major} && version[1] >= ${minor})) import('./${name}.main.js');
else {
  console.error('${name}: Node.js ' + process.versions.node + ' is too old; ${needed} or newer is needed (' + process.execPath + ').');
  process.exitCode = 5;
}
`,
    { mode: 0o755 },
  );
}

/** Of the libraries whose code is in the programs: their terms travel with it. */
function licensesOf(inputs) {
  const folders = inputs.map((path) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(path)?.[0]);
  return [...new Set(folders.filter((folder) => folder !== undefined))]
    .sort()
    .map((folder) => {
      const { name, version } = JSON.parse(readFileSync(`${folder}/package.json`, 'utf8'));
      const file = readdirSync(folder).find((one) => /^licen[cs]e/i.test(one));
      if (file === undefined) throw new Error(`${name} has no licence that could be passed on`);
      return `${name} ${version}\n\n${readFileSync(`${folder}/${file}`, 'utf8').trim()}\n`;
    })
    .join(`\n${'-'.repeat(80)}\n\n`);
}

/** What the programs use and no package manager is to fetch (src/io/system/koffi.ts). */
async function bundleLibraries() {
  const native = here('../dist/native/');
  rmSync(native, { recursive: true, force: true });
  const { metafile } = await build({
    ...common,
    stdin: { contents: "export { execa } from 'execa';", resolveDir: here('..') },
    outfile: `${native}execa.js`,
    format: 'esm',
    metafile: true,
    banner: {
      js: "import {createRequire as requireFrom} from 'node:module';const require=requireFrom(import.meta.url);",
    },
  });
  const logging = await build({
    ...common,
    stdin: { contents: "module.exports = require('pino');", resolveDir: here('..') },
    outfile: `${native}pino.cjs`,
    format: 'cjs',
    metafile: true,
  });
  const koffi = here('../node_modules/koffi/');
  for (const file of ['package.json', 'LICENSE.txt', 'src/koffi/index.cjs', 'src/koffi/src'])
    cpSync(`${koffi}${file}`, `${native}koffi/${file}`, {
      recursive: true,
      filter: (path) => !/\.(?:cc|hh|S|asm|txt\.in)$/.test(path),
    });
  cpSync(here('../node_modules/@koromix/'), `${native}@koromix`, { recursive: true });
  writeFileSync(`${native}LICENSES.txt`, licensesOf(Object.keys({ ...metafile.inputs, ...logging.metafile.inputs })));
}

async function bundleSingle(name, runs) {
  await build({
    ...common,
    entryPoints: [`${sources}${name}.ts`],
    outfile: `${output}${name}.bundle.cjs`,
    format: 'cjs',
    minifyWhitespace: true,
    minifySyntax: true,
    define: { 'import.meta.url': 'bundleUrl' },
    banner: { js: "const bundleUrl = require('node:url').pathToFileURL(__filename).href;" },
    plugins: [late, besides, precompiledSchemas],
  });
  const { status } = spawnSync(process.execPath, [here('warm-bundle.mjs'), name, JSON.stringify(runs)], {
    stdio: ['ignore', 'ignore', 'inherit'],
    env: { ...process.env, CIB_file: sample },
  });
  // Without it the program only starts slower, but a bundle that cannot run must not leave the build.
  if (status !== 0) process.exit(status ?? 1);
}

/**
 * What agents find first in their PATH: the commands that they call by the names that they call. Those of their monitors do most by
 * themselves, the others are a line that starts the program.
 */
function putCommands() {
  const folder = here('../dist/commands/');
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  const quick = readFileSync(here('../src/commands/quick.sh'), 'utf8');
  const quickNames = ['attrd_updater', 'cibadmin', 'crm_attribute', 'crm_master', 'crm_mon', 'crm_node', 'pacemakerd'];
  const others = Object.keys(manifest.bin).filter((name) =>
    /^(?:crm|cib|stonith|pacemaker|attrd|ha_logger)/.test(name),
  );
  for (const name of others) {
    const text = quickNames.includes(name)
      ? quick
      : `#!/bin/sh\nself=$0\n[ ! -L "$self" ] || self=$(readlink -f "$self")\nexec "\${PAIRBEAT_NODE:-node}" "\${self%/*}/../bin/${name}.js" "$@"\n`;
    writeFileSync(`${folder}${name}`, text, { mode: 0o755 });
  }
}

/** Of earlier builds. What runs has read its files long ago. */
function removeOthers(written) {
  const old = readdirSync(output).filter((name) => !written.has(name) && !name.includes('.bundle.cjs'));
  for (const name of old) rmSync(`${output}${name}`);
}
