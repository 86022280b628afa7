/**
 * The second step of the build: bundles the programs of `src/bin` into `dist/bin` with esbuild. Loading hundreds of
 * separate modules would take half the run time of a command or of a daemon restart. It also copies the libraries that
 * are loaded on demand to `dist/native`, and writes the commands for agents to `dist/commands`.
 *
 * The crm shell, the Pacemaker commands, the simulators and the queries of `pairbeat` are also built as single files,
 * each with a V8 code cache from a warm-up run (`src/bin/cached-bundle.ts`).
 */
import { createHash } from 'node:crypto';
import { cpSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { bundlePage } from './bundle-page.mjs';
import { precompiledSchemasPlugin } from './precompile-schemas.mjs';
import { single, warmUp } from './warm-up.mjs';

const here = (path) => fileURLToPath(new URL(path, import.meta.url));
const sources = here('../src/bin/');
const output = here('../dist/bin/');
const manifest = JSON.parse(readFileSync(here('../package.json'), 'utf8'));
const common = {
  bundle: true,
  platform: 'node',
  target: 'node26',
  logLevel: 'warning',
};
const commonJs = {
  ...common,
  format: 'cjs',
  define: { 'import.meta.url': 'bundleUrl' },
  banner: { js: "const bundleUrl = require('node:url').pathToFileURL(__filename).href;" },
};

/**
 * Keeps execa out of the programs, and loads it from `dist/native` when it is first called. Most runs never call it, and loading
 * it takes longer than a short command does. The file name never changes, because a running program may load it after an upgrade.
 * That may be an agent host of release 1.3.0 on Node.js 20, which cannot load execa 10.
 */
const lazyExeca = {
  name: 'lazy-execa',
  setup: ({ onResolve, onLoad }) => {
    onResolve({ filter: /^execa$/ }, ({ path }) => ({ path, namespace: 'lazy-execa' }));
    onLoad({ filter: /./, namespace: 'lazy-execa' }, () => ({
      contents: `import { createRequire } from 'node:module';
        const load = () => createRequire(import.meta.url)('../native/execa.cjs');
        export const execa = (...args) => load().execa(...args);
        export const execaSync = (...args) => load().execaSync(...args);`,
    }));
  },
};

/**
 * Loads Node's built-in modules that a short command seldom needs on first use. The proxy is the prototype, because
 * esbuild's import of a CommonJS module keeps only the prototype and the own properties.
 */
const lazyBuiltIns = {
  name: 'lazy-built-ins',
  setup: ({ onResolve, onLoad }) => {
    onResolve({ filter: /^node:(child_process|crypto|net|readline|timers\/promises|os)$/ }, ({ path }) => ({
      path,
      namespace: 'lazy-built-ins',
    }));
    onLoad({ filter: /./, namespace: 'lazy-built-ins' }, ({ path }) => ({
      contents: `module.exports = Object.create(new Proxy({}, { get: (_, name) => process.getBuiltinModule('${path}')[name] }));`,
    }));
  },
};

/** Only `pairbeat import` and `export` print these messages, and no single-file program has those commands. */
const withoutImportMessages = {
  name: 'without-import-messages',
  setup: ({ onLoad }) =>
    onLoad({ filter: /\/messages\/(import-keepalived|pacemaker-move)\.ts$/ }, () => ({
      contents: 'export const keepalivedImportMessages = {}, pacemakerMoveMessages = {};',
    })),
};

const precompiledSchemas = await precompiledSchemasPlugin();

await bundlePrograms();
await bundleLibraries();
writeFileSync(here('../dist/web/LICENSES.txt'), licensesOf(await bundlePage()));
for (const name of Object.keys(single)) await bundleSingle(name);
writeAgentCommands();

/**
 * Bundles all programs, with shared code in separate chunks. The output is not minified, so that stack traces stay
 * readable.
 */
async function bundlePrograms() {
  // A booting node starts these one after another. Chunks that are shared with every command would make each of them
  // resolve hundreds of imports, and compile code that it never calls.
  const separate = ['heartbeat.ts', 'planner.ts', 'agent-host.ts', 'postgresql-manager.ts', 'volume-handler.ts'];
  const others = readdirSync(sources).filter((name) => ![...separate, 'readiness-check.ts'].includes(name));
  const metafiles = [];
  for (const names of [others, ...separate.map((name) => [name])]) metafiles.push(await bundleTogether(names));
  metafiles.push(await bundleReadinessCheck());
  const pathsOf = (kind) => metafiles.flatMap((metafile) => Object.keys(metafile[kind]));
  removeStaleFiles(new Set(pathsOf('outputs').map((path) => path.slice(path.lastIndexOf('/') + 1))));
  // `pairbeat upgrade` recognizes the processes of another build by this digest.
  const digest = createHash('sha256').update(manifest.version);
  for (const path of pathsOf('outputs').sort()) if (!path.endsWith('.map')) digest.update(readFileSync(path));
  writeFileSync(`${output}build-id`, digest.digest('hex').slice(0, 16));
  await bundleLaunchers();
  for (const name of Object.keys(manifest.bin)) writeVersionCheck(name, 'js');
  writeVersionCheck('pairbeat', 'cjs');
  writeFileSync(`${output}LICENSES.txt`, licensesOf(pathsOf('inputs')));
}

async function bundleTogether(names) {
  const { metafile } = await build({
    ...common,
    entryPoints: names.map((name) => `${sources}${name}`),
    outdir: output,
    format: 'esm',
    splitting: true,
    sourcemap: true,
    metafile: true,
    external: ['koffi'],
    // pg creates a Response to detect its runtime, for which Node.js would load its whole HTTP client.
    define: names.includes('postgresql-manager.ts') ? { Response: 'undefined' } : {},
    plugins: [lazyExeca, precompiledSchemas],
    banner: {
      js: "import {createRequire as requireFrom} from 'node:module';const require=requireFrom(import.meta.url);",
    },
  });
  return metafile;
}

/** An idle node keeps starting this program. As an ES module, it would load every lazy part of Node's own modules. */
async function bundleReadinessCheck() {
  const { metafile } = await build({
    ...commonJs,
    entryPoints: [`${sources}readiness-check.ts`],
    outfile: `${output}readiness-check.cjs`,
    metafile: true,
    external: ['koffi'],
    plugins: [lazyExeca, precompiledSchemas],
  });
  return metafile;
}

/**
 * Builds the entry points that only start a single-file program again, without shared chunks. Each further module that
 * Node.js has to load costs more than a millisecond.
 */
async function bundleLaunchers() {
  const startsBundle = /from '\.\/(?:crm-command|cached-bundle)\.ts'/;
  const otherPrograms = {
    name: 'other-programs',
    setup: ({ onResolve }) =>
      onResolve({ filter: /\.ts$/ }, ({ kind, path }) =>
        kind === 'dynamic-import' ? { path: path.replace(/\.ts$/, '.js'), external: true } : undefined,
      ),
  };
  await build({
    ...common,
    entryPoints: Object.keys(manifest.bin)
      .map((name) => `${sources}${name}.ts`)
      .filter((file) => startsBundle.test(readFileSync(file, 'utf8'))),
    outdir: output,
    format: 'esm',
    plugins: [otherPrograms],
  });
  // The installed `pairbeat` is CommonJS, which spares its queries the start of Node's loader for ES modules.
  // pairbeat.js remains, because systemd units name it.
  await build({
    ...commonJs,
    entryPoints: [`${sources}pairbeat.ts`],
    outfile: `${output}pairbeat.cjs`,
    plugins: [otherPrograms],
  });
}

/**
 * Makes a command's entry file a version check that any Node.js can parse, and that then loads the program. An old
 * Node.js would otherwise fail with an obscure syntax error.
 */
function writeVersionCheck(name, extension) {
  const [entry, main] = [`${name}.${extension}`, `${name}.main.${extension}`];
  const load = extension === 'cjs' ? 'require' : 'import';
  renameSync(`${output}${entry}`, `${output}${main}`);
  const needed = /\d+\.\d+/.exec(manifest.engines.node)[0];
  const [major, minor] = needed.split('.');
  writeFileSync(
    `${output}${entry}`,
    `#!/usr/bin/env node
var version = process.versions.node.split('.').map(Number);
if (version[0] > ${major} || (version[0] === ${major} && version[1] >= ${minor})) ${load}('./${main}');
else {
  console.error('${name}: Node.js ' + process.versions.node + ' is too old; ${needed} or newer is needed (' + process.execPath + ').');
  process.exitCode = 5;
}
`,
    { mode: 0o755 },
  );
}

/** Returns the licence texts of the bundled libraries, which must be distributed with their code. */
function licensesOf(inputs) {
  const folders = inputs.map((path) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(path)?.[0]);
  return [...new Set(folders.filter((folder) => folder !== undefined))]
    .sort()
    .map((folder) => {
      const { name, version } = JSON.parse(readFileSync(`${folder}/package.json`, 'utf8'));
      return `${name} ${version}\n\n${licenseText(folder).trim()}\n`;
    })
    .join(`\n${'-'.repeat(80)}\n\n`);
}

/** Some libraries have their licence only as the last section of their README. */
function licenseText(folder) {
  const file = readdirSync(folder).find((entry) => /^licen[cs]e/i.test(entry));
  if (file !== undefined) return readFileSync(`${folder}/${file}`, 'utf8');
  const section = readFileSync(`${folder}/README.md`, 'utf8').split(/^#+ licen[cs]e$/im)[1];
  if (!section?.includes('Copyright')) throw new Error(`${folder} has no licence text`);
  return section;
}

/** Copies execa, pino and koffi to `dist/native`, so that an installation needs no package manager. */
async function bundleLibraries() {
  const native = here('../dist/native/');
  rmSync(native, { recursive: true, force: true });
  const { metafile } = await build({
    ...common,
    stdin: { contents: "export { execa, execaSync } from 'execa';", resolveDir: here('..') },
    outfile: `${native}execa.cjs`,
    format: 'cjs',
    metafile: true,
  });
  // A daemon or agent host of an earlier release that is still running imports this file.
  writeFileSync(`${native}execa.js`, "import library from './execa.cjs';\nexport const { execa } = library;\n");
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

/** Writes a program in the form that `src/bin/cached-bundle.ts` runs: a line with its digest, and one function. */
async function bundleSingle(name) {
  const { outputFiles } = await build({
    ...commonJs,
    entryPoints: [`${sources}${name}.ts`],
    write: false,
    minifyWhitespace: true,
    minifySyntax: true,
    plugins: [lazyBuiltIns, lazyExeca, precompiledSchemas, withoutImportMessages],
  });
  const source = `(function (exports, require, module, __filename) {${outputFiles[0].text}})\n`;
  writeFileSync(`${output}${name}.bundle.cjs`, `// ${createHash('sha256').update(source).digest('hex')}\n${source}`);
  warmUp(output, name);
}

/**
 * Writes the commands that agents find first in their PATH. Those that monitors call mostly avoid starting Node.js: they
 * are the script `quick.sh`, or ask the planner through `query.sh`. The others only start the real program.
 */
function writeAgentCommands() {
  const folder = here('../dist/commands/');
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  for (const name of ['query.sh', 'query.pl']) cpSync(here(`../src/commands/${name}`), `${folder}${name}`);
  const quick = readFileSync(here('../src/commands/quick.sh'), 'utf8');
  const head = '#!/bin/sh\nself=$0\n[ ! -L "$self" ] || self=$(readlink -f "$self")\n';
  const scriptOf = (name) => {
    if (['attrd_updater', 'crm_attribute', 'crm_master', 'crm_node', 'pacemakerd'].includes(name)) return quick;
    if (['cibadmin', 'crm_mon', 'crm_resource'].includes(name))
      return `${head}set -- "\${self%/*}/.." ${name} "$@"\n. "$1/commands/query.sh"\n`;
    return `${head}exec "\${PAIRBEAT_NODE:-node}" "\${self%/*}/../bin/${name}.js" "$@"\n`;
  };
  for (const name of Object.keys(manifest.bin))
    if (/^(?:crm|cib|stonith|pacemaker|attrd|iso8601|ha_logger)/.test(name))
      writeFileSync(`${folder}${name}`, scriptOf(name), { mode: 0o755 });
}

/** Removes the output of earlier builds. Running programs have already read their files. */
function removeStaleFiles(written) {
  const old = readdirSync(output).filter((name) => !written.has(name) && !name.includes('.bundle.cjs'));
  for (const name of old) rmSync(`${output}${name}`);
}
