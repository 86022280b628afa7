/**
 * `npm run bench -- scheduler` measures how long a decision takes for two nodes with 100, 1,000 and 5,000 primitives
 * (scheduler-cib.ts). It compares parsing and deciding in a warm process with a whole run of `crm_simulate -R -Q` and
 * one cold `pairbeat simulate`. Figures are CPU time, which other load disturbs less than wall-clock time. The run ends
 * after `--minutes`, and each size gets an equal share of the remaining time.
 */
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Command } from 'commander';
import { parseCib } from '../../src/core/cib/xml.ts';
import { decide } from '../../src/core/scheduler/simulate.ts';
import { formatTable } from '../../src/demo/lab/table.ts';
import { benchmarkCib } from './scheduler-cib.ts';
import { round } from './statistics.ts';

interface Options {
  readonly sizes: string;
  readonly minutes: string;
  readonly json?: boolean;
}

interface Measured {
  readonly primitives: number;
  readonly history: boolean;
  readonly actions: number;
  readonly decisions: number;
  readonly warmMs: number;
  /** Undefined if `crm_simulate` is not installed, or did not finish in time. */
  readonly peerMs: number | undefined;
  readonly coldMs: number | undefined;
}

const peerProgram = '/usr/sbin/crm_simulate';
const pairbeat = fileURLToPath(new URL('../../bin/pairbeat.js', import.meta.url));
const md5 = (text: string): string => createHash('md5').update(text).digest('hex');

const options = new Command('bench:scheduler')
  .description('parsing plus policy, beside crm_simulate and a cold pairbeat simulate')
  .option('--sizes <list>', 'numbers of primitives', '100,1000,5000')
  .option('--minutes <number>', 'when to end at the latest', '6')
  .option('--json', 'one JSON document')
  .parse()
  .opts<Options>();
const endsMs = performance.now() + Number(options.minutes) * 60_000;
const leftMs = (): number => endsMs - performance.now();
const folder = mkdtempSync(join(tmpdir(), 'pairbeat-bench-policy-'));
try {
  print(measureAll());
} finally {
  rmSync(folder, { recursive: true, force: true });
}

/** Measures the small sizes first, so that there are results even if time runs out. */
function measureAll(): Measured[] {
  const sizes = options.sizes.split(',').map(Number);
  const subjects = sizes.flatMap((size) => [false, true].map((history) => ({ size, history })));
  const measured: Measured[] = [];
  for (const [index, { size, history }] of subjects.entries()) {
    const name = nameOf(size, history);
    if (leftMs() <= 0) {
      process.stderr.write(`${name}: left out, ${options.minutes} minutes are over\n`);
      continue;
    }
    const found = measure(size, history, leftMs() / (subjects.length - index));
    measured.push(found);
    process.stderr.write(`${name}: ${found.decisions} decisions, ratio ${ratioOf(found)}\n`);
  }
  return measured;
}

function measure(primitives: number, history: boolean, shareMs: number): Measured {
  const file = join(folder, `cib-${primitives}-${history}.xml`);
  const xml = benchmarkCib(primitives, history);
  writeFileSync(file, xml);
  const beganMs = performance.now();
  const isTime = (share: number): boolean => performance.now() - beganMs < shareMs * share;
  // The first runs of a process are slow, and a real planner has already made many.
  const warm: number[] = [];
  let actions = 0;
  while (warm.length < 3 || (warm.length < 60 && isTime(0.4))) {
    const before = process.cpuUsage();
    actions = decideOnce(xml);
    const { user, system } = process.cpuUsage(before);
    warm.push((user + system) / 1000);
  }
  const coldMs = runProgram(process.execPath, [pairbeat, 'simulate', '--cib', file]);
  const peer: (number | undefined)[] = [];
  while (existsSync(peerProgram) && (peer.length === 0 || (peer.length < 9 && isTime(0.9))))
    peer.push(runProgram(peerProgram, ['-x', file, '-R', '-Q']));
  return {
    primitives,
    history,
    actions,
    decisions: warm.length,
    warmMs: least(warm) ?? 0,
    peerMs: least(peer),
    coldMs,
  };
}

/** Returns the number of actions, which shows that the decision was not empty. */
function decideOnce(xml: string): number {
  const parsed = parseCib(xml);
  if (!parsed.ok) throw new Error(`the CIB of the benchmark cannot be read: ${parsed.problem.code}`);
  return decide(parsed.value.cib, { nowS: 1_700_000_000, md5 }).transition.length;
}

/** Returns the CPU time of a program, or `undefined` if time ran out before it finished. */
function runProgram(command: string, args: readonly string[]): number | undefined {
  const beforeMs = childrenMs();
  const ended = spawnSync(command, args, {
    stdio: ['ignore', 'ignore', 'pipe'],
    encoding: 'utf8',
    env: { ...process.env, CIB_shadow_dir: folder },
    timeout: Math.max(1, Math.ceil(leftMs())),
    killSignal: 'SIGKILL',
  });
  if (ended.signal === 'SIGKILL') return undefined;
  if (ended.status !== 0)
    throw new Error(`${command} ${args.join(' ')} ended with ${String(ended.status)}: ${ended.stderr}`);
  return childrenMs() - beforeMs;
}

/** Returns the CPU time of all exited children, from fields 16 and 17 of proc(5). */
function childrenMs(): number {
  const fields = readFileSync('/proc/self/stat', 'utf8').split(') ')[1]?.split(' ') ?? [];
  return (Number(fields[13]) + Number(fields[14])) * 10;
}

function nameOf(primitives: number, history: boolean): string {
  return `${primitives} ${history ? 'running' : 'to be started'}`;
}

function ratioOf({ warmMs, peerMs }: Measured): string {
  return peerMs === undefined ? 'unknown' : (warmMs / peerMs).toFixed(2);
}

/** Returns the minimum, because other load can only increase a measurement. */
function least(values: readonly (number | undefined)[]): number | undefined {
  const known = values.filter((each) => each !== undefined);
  return known.length === 0 ? undefined : round(Math.min(...known));
}

function print(measured: readonly Measured[]): void {
  if (options.json) {
    console.log(JSON.stringify({ apiVersion: '1', measured }, null, 2));
    return;
  }
  const words = (figure: number | undefined): string => (figure === undefined ? 'unknown' : String(figure));
  const rows = measured.map((each) => [
    nameOf(each.primitives, each.history),
    String(each.actions),
    String(each.decisions),
    words(each.warmMs),
    words(each.peerMs),
    ratioOf(each),
    words(each.coldMs),
  ]);
  const header = [
    'primitives',
    'actions',
    'decisions',
    'warm ms',
    'crm_simulate ms',
    'ratio',
    'cold pairbeat simulate ms',
  ];
  console.log(formatTable(header, rows));
  console.log('processor time, the least that was seen');
}
