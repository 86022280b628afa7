/**
 * `npm run bench -- size` measures how the commands grow with the configuration: their CPU time and peak memory at 30, 300
 * and 3,000 resources, in the shapes of size-shapes.ts. Where Pacemaker has the same command, it runs in alternation on
 * the same files. "Growth" is the time for the largest size as a multiple of the time for the size before it, after
 * subtracting the time for the smallest. With the default sizes, linear growth gives 11, and quadratic growth 101.
 */
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Command } from 'commander';
import { execa } from 'execa';
import { groupsMax } from '../../src/core/node/ownership/report.ts';
import { formatTable } from '../../src/demo/lab/table.ts';
import { startPlanner } from './size-planner.ts';
import { emptyPair, pairStatements, resourceNames, type Shape, shapes } from './size-shapes.ts';

interface Operation {
  readonly name: string;
  /** The program and its arguments. The files are those of `prepare`. */
  readonly command: string;
  /** The file that `CIB_file` is a copy of. Without it, the command talks to a live planner. */
  readonly cib?: 'empty.xml' | 'stopped.xml' | 'running.xml';
  readonly input?: string;
  readonly hasPeer?: true;
  readonly exitCode?: number;
}

const operations: readonly Operation[] = [
  { name: 'load', command: 'crm -F configure load update all.crm', cib: 'empty.xml' },
  { name: 'load-again', command: 'crm -F configure load update changed.crm', cib: 'running.xml' },
  { name: 'replace', command: 'crm -F configure load replace changed.crm', cib: 'running.xml' },
  { name: 'script', command: 'crm -F configure', input: 'new.crm', cib: 'empty.xml' },
  { name: 'delete', command: 'crm configure', input: 'delete.crm', cib: 'stopped.xml' },
  { name: 'show', command: 'crm configure show', cib: 'running.xml' },
  { name: 'verify', command: 'crm configure verify', cib: 'running.xml' },
  { name: 'commit', command: 'crm -F configure property maintenance-mode=true', cib: 'running.xml' },
  { name: 'preview', command: 'crm -F --dry-run configure load update standby.crm', cib: 'running.xml' },
  { name: 'commit-live', command: 'crm -F configure load update new.crm' },
  { name: 'status', command: 'crm status', cib: 'running.xml' },
  { name: 'crm_verify', command: 'crm_verify -x running.xml', cib: 'running.xml', hasPeer: true },
  { name: 'crm_simulate', command: 'crm_simulate -R -x stopped.xml', cib: 'stopped.xml', hasPeer: true },
  { name: 'crm_mon', command: 'crm_mon -1', cib: 'running.xml', hasPeer: true },
  { name: 'crm_diff', command: 'crm_diff -o empty.xml -n stopped.xml', cib: 'empty.xml', hasPeer: true, exitCode: 1 },
  { name: 'cibadmin-replace', command: 'cibadmin --replace -x stopped.xml', cib: 'empty.xml', hasPeer: true },
  { name: 'cibadmin-patch', command: 'cibadmin --patch -x patch.xml', cib: 'empty.xml', hasPeer: true },
];

const options = new Command('bench:size')
  .description('CPU time and peak memory of the commands at several sizes, beside Pacemaker')
  .option('--sizes <list>', 'numbers of primitives', '30,300,3000')
  .option('--shapes <list>', 'shapes of the configuration', Object.keys(shapes).join())
  .option('--operations <list>', 'operations to measure', operations.map(({ name }) => name).join())
  .option('--runs <number>', 'runs of each measurement', '1')
  .option('--seconds <number>', 'CPU time after which a command is ended', '20')
  .option('--bin <folder>', 'the programs to measure', fileURLToPath(new URL('../../bin', import.meta.url)))
  .option('--baseline <dist>', 'measure the build in this dist directory in alternation')
  .option('--no-peer', 'leave out Pacemaker')
  .option('--json', 'one JSON document')
  .parse()
  .opts<
    Record<'sizes' | 'shapes' | 'operations' | 'runs' | 'seconds' | 'bin', string> & {
      baseline?: string;
      peer: boolean;
      json?: true;
    }
  >();

/** A command that was ended has an infinite time. */
interface Cost {
  readonly cpuMs: number;
  readonly peakMb: number;
}

interface Measured {
  readonly shape: string;
  readonly operation: string;
  readonly size: number;
  readonly own: readonly Cost[];
  readonly peer: readonly Cost[];
}

const folder = mkdtempSync(join(tmpdir(), 'pairbeat-bench-size-'));
const path = (name: string): string => join(folder, name);
const programIn =
  (bin: string) =>
  (name: string): string[] => [process.execPath, join(bin, `${name}.js`)];
const peerProgram = (name: string): string[] => [`/usr/sbin/${name}`];
const sizes = options.sizes.split(',').map(Number);
const chosen = operations.filter(({ name }) => options.operations.split(',').includes(name));
const hasPacemaker = options.peer && existsSync('/usr/sbin/crm_simulate');

try {
  const measured: Measured[] = [];
  for (const shape of options.shapes.split(',') as Shape[])
    for (const size of sizes) {
      process.stderr.write(`${shape}, ${size} primitives\n`);
      await prepare(shape, size);
      for (const operation of chosen) measured.push(...(await measure(operation, shape, size)));
    }
  if (options.json) console.log(JSON.stringify({ apiVersion: '1', measured }, null, 2));
  else print(measured);
} finally {
  rmSync(folder, { recursive: true, force: true });
}

async function prepare(shape: Shape, size: number): Promise<void> {
  const write = (name: string, lines: readonly string[]): void => writeFileSync(path(name), `${lines.join('\n')}\n`);
  const statements = shapes[shape](size);
  write('empty.xml', [emptyPair]);
  write('standby.crm', ['node 1: node1 attributes standby=on']);
  write('new.crm', statements);
  write('all.crm', [...pairStatements, ...statements]);
  write('changed.crm', [...pairStatements, ...statements.map((line) => line.replace('timeout=60s', 'timeout=90s'))]);
  write(
    'delete.crm',
    resourceNames(size).map((id) => `delete ${id}`),
  );
  const step = async (command: string, exitCode = 0): Promise<void> => {
    const { cpuMs } = await run(programIn(options.bin), { name: 'prepare', command, cib: 'empty.xml', exitCode }, 600);
    if (cpuMs === Infinity) throw new Error(`"${command}" did not finish`);
  };
  await step('crm -F configure load update new.crm');
  writeFileSync(path('stopped.xml'), readFileSync(path('cib.xml')));
  await step('crm_simulate -S -Q -x stopped.xml -O running.xml');
  await step('crm_diff -o empty.xml -n stopped.xml', 1);
  writeFileSync(path('patch.xml'), readFileSync(path('output')));
}

async function measure(operation: Operation, shape: Shape, size: number): Promise<Measured[]> {
  const runBuild = (bin: string): Promise<Cost> =>
    operation.cib === undefined ? runLive(bin, operation, shape, size) : run(programIn(bin), operation);
  const baseline: Cost[] = [];
  const own: Cost[] = [];
  const peer: Cost[] = [];
  for (let round = 0; round < Number(options.runs); round++) {
    own.push(await runBuild(options.bin));
    if (options.baseline !== undefined) baseline.push(await runBuild(resolve(options.baseline, 'bin')));
    if (operation.hasPeer && hasPacemaker) peer.push(await run(peerProgram, operation));
  }
  const measured: Measured = { shape, size, operation: operation.name, own, peer };
  if (baseline.length === 0) return [measured];
  return [measured, { ...measured, operation: `${operation.name}, baseline`, own: baseline }];
}

/** Adds the planner's cost to the command's. The planner refuses more resources than a pair can run, after reading them. */
async function runLive(bin: string, operation: Operation, shape: Shape, size: number): Promise<Cost> {
  const planner = await startPlanner(bin, folder);
  try {
    const before = planner.cost();
    const isRefused = size * (shape === 'clones' ? 2 : 1) > groupsMax;
    const command = await run(programIn(bin), operation, undefined, isRefused ? /limit|at most/ : undefined);
    const { cpuMs, peakMb } = planner.cost();
    return { cpuMs: command.cpuMs + cpuMs - before.cpuMs, peakMb: Math.max(command.peakMb, peakMb) };
  } finally {
    await planner.stop();
  }
}

async function run(
  program: (name: string) => string[],
  { command, cib, input, exitCode = 0 }: Operation,
  seconds = Number(options.seconds),
  acceptedError?: RegExp,
): Promise<Cost> {
  const [name = '', ...words] = command.split(' ');
  if (cib !== undefined) writeFileSync(path('cib.xml'), readFileSync(path(cib)));
  const limited = ['prlimit', '--core=0', `--cpu=${seconds}`, ...program(name), ...words];
  const ended = await execa('/usr/bin/time', ['-o', 'cost', '-f', '%U %S %M', ...limited], {
    cwd: folder,
    input: input === undefined ? '' : readFileSync(path(input)),
    reject: false,
    extendEnv: false,
    maxBuffer: 2 ** 28,
    env: {
      PATH: process.env['PATH'],
      HOME: folder,
      CIB_shadow_dir: folder,
      PAIRBEAT_STATE_DIR: path('state'),
      PAIRBEAT_RUN_DIR: path('run'),
      ...(cib === undefined ? {} : { CIB_file: path('cib.xml') }),
    },
  });
  if (ended.exitCode === undefined) throw ended;
  writeFileSync(path('output'), ended.stdout);
  const report = readFileSync(path('cost'), 'utf8');
  const [user = 0, system = 0, peakKb = 0] = report.trim().split('\n').at(-1)!.split(' ').map(Number);
  const peakMb = Math.round(peakKb / 1024);
  if (report.includes('terminated by signal')) return { cpuMs: Infinity, peakMb };
  if (ended.exitCode !== exitCode && acceptedError?.test(ended.stderr) !== true)
    throw new Error(`${limited.join(' ')} ended with ${ended.exitCode}: ${ended.stderr.slice(0, 2000)}`);
  return { cpuMs: Math.max(10, Math.round(1000 * (user + system))), peakMb };
}

function median(values: readonly number[]): number {
  return values.toSorted((left, right) => left - right)[Math.floor(values.length / 2)]!;
}

/** Returns the median, and for several runs also the minimum and maximum. */
function spread(values: readonly number[], digits: number): string {
  if (values.length === 0) return '';
  if (!values.every(Number.isFinite)) return 'not finished';
  const [middle, least, most] = [median(values), Math.min(...values), Math.max(...values)].map((value) =>
    value.toFixed(digits),
  );
  return values.length === 1 ? middle! : `${middle} (${least} to ${most})`;
}

function print(measured: readonly Measured[]): void {
  const timesOf = (costs: readonly Cost[]): number[] => costs.map(({ cpuMs }) => cpuMs);
  const costText = (costs: readonly Cost[]): string =>
    costs.length === 0 ? '' : `${spread([median(timesOf(costs))], 0)} / ${median(costs.map(({ peakMb }) => peakMb))}`;
  const rows = measured
    .filter(({ size }) => size === sizes.at(-1))
    .map(({ shape, operation, own, peer }) => {
      const series = measured.filter((each) => each.shape === shape && each.operation === operation);
      const [start, middle] = [series[0]!, series.at(-2) ?? series[0]!].map((each) => median(timesOf(each.own)));
      // The time is measured in steps of 10 ms.
      const growth = timesOf(own).map((cpuMs) => (cpuMs - start!) / Math.max(10, middle! - start!));
      const ratios = timesOf(peer).map((cpuMs, at) => (cpuMs === Infinity ? cpuMs : own[at]!.cpuMs / cpuMs));
      const costs = series.map((each) => costText(each.own));
      return [shape, operation, ...costs, spread(growth, 1), costText(peer), spread(ratios, 2)];
    });
  const largest = String(sizes.at(-1));
  console.log(
    formatTable(['shape', 'operation', ...sizes.map(String), 'growth', `Pacemaker, ${largest}`, 'ratio'], rows),
  );
  console.log(`CPU time in ms / peak memory in MB. A command is ended after ${options.seconds} s of CPU time.`);
}
