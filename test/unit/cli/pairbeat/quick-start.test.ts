/** Checks what the most frequent commands load from dist (`npm run build` first). `npm run bench -- commands` times them. */
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { execa } from 'execa';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { success } from '../../../../src/core/base/result.ts';
import { projectRoot } from '../../../support/project-root.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';
import { type FakeDaemon, startFakeDaemon } from '../fake-daemon.ts';
import { healthy } from '../fixtures.ts';

const bin = join(projectRoot, 'dist/bin');
const bundle = 'pairbeat-query-process.bundle.cjs';
const neededFiles = ['pairbeat.cjs', 'pairbeat.main.cjs', bundle, `${bundle}.cache`];
const slowBuiltIns = /^NativeModule (?:child_process|crypto|dgram|dns|http|os|readline|tls|v8|worker_threads|zlib)$/;

/** Runs before the command, and records what it has loaded. */
const recorder = `
const vm = require('node:vm');
const scripts = [];
vm.Script = class extends vm.Script {
  constructor(...args) {
    super(...args);
    scripts.push({ isCached: this.cachedDataRejected === false });
  }
};
process.on('exit', () =>
  require('node:fs').writeFileSync(__dirname + '/loaded.json', JSON.stringify({ scripts, builtIns: process.moduleLoadList })),
);`;

let daemon: FakeDaemon;
/** An installation with only the needed files, in which a command that loads any other file fails. */
let folder: string;
beforeEach(async () => {
  daemon = await startFakeDaemon({ status: success(healthy) });
  folder = temporaryDirectory();
  for (const file of [join(projectRoot, 'package.json'), ...neededFiles.map((name) => join(bin, name))])
    cpSync(file, join(folder, basename(file)));
  writeFileSync(join(folder, 'recorder.cjs'), recorder);
});
afterEach(() => daemon.end());

/** A direct child would get the modules of test/support/machine-paths.ts, so this uses `env` and temporary directories. */
async function node(...argv: readonly string[]): Promise<object> {
  const env = { PAIRBEAT_RUN_DIR: daemon.runDir, PAIRBEAT_HA_DIR: folder, PAIRBEAT_STATE_DIR: folder };
  const { exitCode, stdout, stderr } = await execa('/usr/bin/env', [process.execPath, ...argv], {
    cwd: folder,
    env,
    extendEnv: false,
    reject: false,
  });
  return { exitCode, stdout, stderr };
}

const pairbeat = (...argv: readonly string[]): Promise<object> =>
  node('--require', './recorder.cjs', 'pairbeat.cjs', ...argv);
const loaded = (): { scripts: object[]; builtIns: string[] } =>
  JSON.parse(readFileSync(join(folder, 'loaded.json'), 'utf8'));

it.each([
  ['--version', 0],
  ['--help', 0],
  ['help', 0],
  ['status', 1],
  ['status --json', 1],
  ['status --run-dir none', 0],
  ['status --wach', 0],
  ['check-health', 1],
  ['check-health --run-dir none', 0],
])('"pairbeat %s" loads one compiled bundle, and prints the same as the whole program', async (line, requests) => {
  const argv = line.split(' ');
  const result = await pairbeat(...argv);
  expect(daemon.asked).toHaveLength(requests);
  expect(result).toEqual(await node(join(bin, 'pairbeat-main.js'), ...argv));
  expect(loaded().scripts).toEqual([{ isCached: true }]);
  expect(loaded().builtIns.filter((name) => slowBuiltIns.test(name))).toEqual([]);
});

it('passes every other command to the whole program', async () => {
  for (const argv of [['explain', 'late-heartbeat'], ['mvoe']])
    expect(await node(join(bin, 'pairbeat.cjs'), ...argv)).toEqual(await node(join(bin, 'pairbeat-main.js'), ...argv));
});

it('is the entry point that the packages install', () => {
  expect(JSON.parse(readFileSync(join(projectRoot, 'package.json'), 'utf8')).bin.pairbeat).toBe(
    'dist/bin/pairbeat.cjs',
  );
});

it('keeps the bundle small, because every run reads all of it', () => {
  expect(readFileSync(join(bin, bundle)).length).toBeLessThan(500_000);
});

it.each([
  ['source', bundle, /(?<=^\/\/ )./],
  ['architecture', `${bundle}.cache`, /.(?=\n)/],
])('runs without a cache that was made for another %s', async (_, name, character) => {
  const file = join(folder, name);
  writeFileSync(file, readFileSync(file, 'latin1').replace(character, '_'), 'latin1');
  expect(await pairbeat('--version')).toMatchObject({ exitCode: 0, stderr: '' });
  expect(loaded().scripts).toEqual([{ isCached: false }]);
});
