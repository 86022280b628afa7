/**
 * `npm run bench:commands` measures short commands without a daemon against an empty Node.js program. With `--beside
 * DIRECTORY` (dist/bin of another build), that build's commands alternate with these. It then measures the commands
 * that agents call in their monitors.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Command } from 'commander';
import { formatTable } from '../../src/demo/lab/table.ts';
import { createAttributeFiles } from '../../src/io/files/attribute-files.ts';
import { summarize } from './statistics.ts';

const here = fileURLToPath(new URL('../../bin', import.meta.url));
const commands = [
  ['heartbeat', '-s'],
  ['pairbeat', 'status'],
  ['cl_status', 'hbstatus'],
  ['hb_standby', '-h'],
  ['crm_simulate', '--version'],
] as const;

const { runs, beside } = new Command('bench:commands')
  .option('--runs <number>', 'of each command', '15')
  .option('--beside <directory>', 'dist/bin of another build')
  .parse()
  .opts<{ runs: string; beside?: string }>();

const empty = mkdtempSync(join(tmpdir(), 'pairbeat-commands-'));
const environment = { ...process.env, PAIRBEAT_RUN_DIR: empty, PAIRBEAT_STATE_DIR: empty, PAIRBEAT_HA_DIR: empty };
const builds = beside === undefined ? [here] : [here, beside];
const tried = [
  { name: 'Node.js alone', argv: ['-e', '0'] },
  ...commands.flatMap(([program, argument]) =>
    builds.map((build) => ({
      name: `${program} ${argument}${build === here ? '' : ' (other build)'}`,
      argv: [join(build, `${program}.js`), argument],
    })),
  ),
].map((one) => ({ ...one, tookMs: [] as number[] }));

for (let run = 0; run < Number(runs); run += 1)
  for (const { argv, tookMs } of tried) {
    const began = performance.now();
    spawnSync(process.execPath, argv, { stdio: 'ignore', env: environment });
    tookMs.push(performance.now() - began);
  }
rmSync(empty, { recursive: true });

const alone = summarize(tried[0]!.tookMs).medianMs;
const rows = tried.map(({ name, tookMs }) => {
  const { medianMs, minMs, maxMs } = summarize(tookMs);
  return [name, `${medianMs}`, `${minMs}`, `${maxMs}`, (medianMs / alone).toFixed(2)];
});
console.log(formatTable(['command', 'median ms', 'min', 'max', 'of Node.js'], rows));

/** A run directory with the files that a running daemon keeps. */
const running = mkdtempSync(join(tmpdir(), 'pairbeat-monitors-'));
writeFileSync(join(running, 'heartbeat.pid'), `${process.pid}\n`);
const files = createAttributeFiles(join(running, 'known'), { self: 'node1', peer: 'node2' }, (error) => {
  throw error;
});
files.write({ node: 'node1', name: 'master-db', value: '5' });
const quick = fileURLToPath(new URL('../../commands', import.meta.url));
const monitors = [
  ['/bin/true'],
  [join(quick, 'crm_node'), '-n'],
  [join(quick, 'attrd_updater'), '-n', 'master-db', '-Q'],
  [join(quick, 'crm_attribute'), '--promotion', '-v', '5'],
].map((argv) => ({ argv, tookMs: [] as number[] }));
for (let run = 0; run < Number(runs); run += 1)
  for (const { argv, tookMs } of monitors) {
    const began = performance.now();
    const [program = '', ...words] = argv;
    const env = { ...environment, PAIRBEAT_RUN_DIR: running, OCF_RESOURCE_INSTANCE: 'db' };
    const { status } = spawnSync(program, words, { stdio: 'ignore', env });
    if (status !== 0) throw new Error(`${argv.join(' ')} ended with ${status}`);
    tookMs.push(performance.now() - began);
  }
rmSync(running, { recursive: true });
const monitorRows = monitors.map(({ argv, tookMs }) => {
  const { medianMs, minMs, maxMs } = summarize(tookMs);
  return [[argv[0]!.split('/').at(-1), ...argv.slice(1)].join(' '), `${medianMs}`, `${minMs}`, `${maxMs}`];
});
console.log(formatTable(['called by an agent', 'median ms', 'min', 'max'], monitorRows));
