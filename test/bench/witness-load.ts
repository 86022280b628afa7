/**
 * `npm run bench -- witness-load` runs many pairs against one real etcd with its default settings. It measures etcd's load,
 * and how long a decision takes when many pairs split at once. It fails unless every split has exactly one winner.
 *
 * Each node is a real back end with its own connections, and asks in the rhythm of core/lease/vote.ts at a deadtime of
 * 1 s. All nodes share this process, so the times include their waiting for each other.
 */
import { subscribe } from 'node:diagnostics_channel';
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { Command, InvalidArgumentError } from 'commander';
import { leaseTiming } from '../../src/core/config/runtime/lease-timing.ts';
import type { WitnessRequest } from '../../src/core/lease/witness-request.ts';
import { formatTable } from '../../src/demo/lab/table.ts';
import { openWitness } from '../../src/io/witness/open-witness.ts';
import type { Witness } from '../../src/ports/witness.ts';
import { startEtcd } from '../unit/io/witness/etcd/etcd-server.ts';
import { round, summarize } from './statistics.ts';

function count(text: string): number {
  if (!/^[1-9]\d*$/.test(text)) throw new InvalidArgumentError('It must be a whole number above 0.');
  return Number(text);
}

const program = new Command('bench:witness-load')
  .description('the load of one etcd that serves many pairs, and the time to a decision')
  .option('--pairs <number>', 'pairs', count, 200)
  .option('--split <number>', 'pairs that split at once', count, 50)
  .option('--rounds <number>', 'splits of each kind', count, 5)
  .option('--seconds <number>', 'length of the measurement without a split', count, 20)
  .option('--secure', 'use TLS, client certificates and a password')
  .parse();
const options = program.opts<{ pairs: number; split: number; rounds: number; seconds: number; secure?: true }>();
if (options.split > options.pairs) program.error('--split cannot exceed --pairs.');

const { leaseMs, renewMs, claimAfterMs } = leaseTiming(1000);
const timeoutMs = 2 * renewMs;
/** The pauses between the requests of a node: with its peer, and without the vote before and after its lease ends. */
const pauseMs = { together: 2000, urgent: 100, waiting: 1000 };
const splitMs = 3000;
/** The time from the first claim until the lease of the node that serves ends. */
const budgetMs = leaseMs - claimAfterMs.first;

interface Split {
  /** When the pair's first claim is due, and when this node's is. */
  readonly startMs: number;
  readonly claimMs: number;
  wonAfterMs?: number;
}

interface Win {
  /** 0 for the node that serves, which asks first. */
  readonly turn: number;
  readonly ms: number;
}

interface SimulatedNode {
  readonly witness: Witness;
  split: Split | undefined;
  last: { readonly request: WitnessRequest; readonly askedMs: number };
  /** The latest answer that named a holder. */
  holder: string;
  isAsking: boolean;
  timer?: NodeJS.Timeout;
}

const totals = { requests: 0, failures: 0 };
subscribe('http.client.request.start', () => totals.requests++);

function nextRequest({ split, last }: SimulatedNode): { request: WitnessRequest; dueMs: number } {
  if (split === undefined)
    return { request: 'release', dueMs: last.request === 'release' ? last.askedMs + pauseMs.together : 0 };
  if (last.request !== 'claim') return { request: 'claim', dueMs: split.claimMs };
  if (split.wonAfterMs !== undefined) return { request: 'claim', dueMs: last.askedMs + renewMs };
  const hasLease = performance.now() < split.startMs + budgetMs;
  return { request: 'claim', dueMs: last.askedMs + (hasLease ? pauseMs.urgent : pauseMs.waiting) };
}

/** Sets the timer for the node's next request. A node has one request open at a time. */
function schedule(node: SimulatedNode): void {
  clearTimeout(node.timer);
  if (node.isAsking) return;
  const { request, dueMs } = nextRequest(node);
  const ask = async (): Promise<void> => {
    const { split } = node;
    node.isAsking = true;
    node.last = { request, askedMs: performance.now() };
    const answer = await node.witness.ask(request, timeoutMs);
    node.isAsking = false;
    if (answer.ok) node.holder = answer.holder;
    else totals.failures++;
    if (answer.ok && answer.holder === 'self' && split !== undefined)
      split.wonAfterMs ??= performance.now() - split.startMs;
    schedule(node);
  };
  node.timer = setTimeout(ask, Math.max(dueMs - performance.now(), 0));
}

const etcd = await startEtcd({ hasDefaults: true, isSecure: options.secure === true });
const etcdPid = etcd.members[0]?.pid() ?? Number.NaN;

async function startNode(name: string, self: string, peer: string): Promise<SimulatedNode> {
  const witness = openWitness(etcd.configurationFor(name), { self, peer });
  const answer = await witness.ask('create', 30_000);
  if (!answer.ok) throw new Error(`${name} cannot use etcd: ${JSON.stringify(answer.problem)}`);
  const last = { request: 'release', askedMs: performance.now() - Math.random() * pauseMs.together } as const;
  const node = { witness, split: undefined, last, holder: answer.holder, isAsking: false };
  schedule(node);
  return node;
}

/** Splits the pairs and reunites them. Returns, for each pair, the nodes that won the vote. */
async function splitPairs(pairs: readonly (readonly SimulatedNode[])[], secondAfterMs: number): Promise<Win[][]> {
  const startMs = performance.now();
  for (const pair of pairs)
    pair.forEach((node, turn) => {
      node.split = { startMs, claimMs: startMs + turn * secondAfterMs };
      schedule(node);
    });
  await sleep(splitMs);
  const wins = pairs.map((pair) =>
    pair.flatMap(({ split }, turn) => (split?.wonAfterMs === undefined ? [] : [{ turn, ms: split.wonAfterMs }])),
  );
  for (const node of pairs.flat()) {
    node.split = undefined;
    schedule(node);
  }
  return wins;
}

function etcdCpuMs(): number {
  // The fields utime and stime cover all threads, in hundredths of a second.
  const fields = readFileSync(`/proc/${etcdPid}/stat`, 'latin1').split(' ');
  return (Number(fields[13]) + Number(fields[14])) * 10;
}

/** Adds etcd's load during `work` to the row of this phase. */
async function measure<Value>(phase: string, work: () => Promise<Value>): Promise<Value> {
  const before = { ...totals, cpuMs: etcdCpuMs(), ms: performance.now() };
  const value = await work();
  const load = loads.get(phase) ?? { requests: 0, failures: 0, cpuMs: 0, ms: 0, residentKb: 0 };
  loads.set(phase, load);
  load.requests += totals.requests - before.requests;
  load.failures += totals.failures - before.failures;
  load.cpuMs += etcdCpuMs() - before.cpuMs;
  load.ms += performance.now() - before.ms;
  const residentKb = Number(/VmRSS:\s*(\d+)/.exec(readFileSync(`/proc/${etcdPid}/status`, 'latin1'))?.[1]);
  load.residentKb = Math.max(load.residentKb, residentKb);
  return value;
}

const loads = new Map<string, Record<'requests' | 'failures' | 'cpuMs' | 'ms' | 'residentKb', number>>();
const kinds = { 'split, in turn': claimAfterMs.second - claimAfterMs.first, 'split, both at once': 0 };
const decisions: string[][] = [];
let undecided = 0;
try {
  const pairs: SimulatedNode[][] = [];
  for (let index = 0; index < options.pairs; index++)
    pairs.push(await Promise.all([startNode(`pair${index}`, 'a', 'b'), startNode(`pair${index}`, 'b', 'a')]));
  await sleep(pauseMs.together);
  await measure('together', () => sleep(options.seconds * 1000));
  const splitting = pairs.slice(0, options.split);
  for (const [kind, secondAfterMs] of Object.entries(kinds)) {
    const wins: Win[][] = [];
    for (let turn = 0; turn < options.rounds; turn++) {
      wins.push(...(await measure(kind, () => splitPairs(splitting, secondAfterMs))));
      const limitMs = performance.now() + 60_000;
      while (splitting.flat().some(({ holder }) => holder !== 'nobody')) {
        if (performance.now() > limitMs) throw new Error('The votes were not released within a minute.');
        await sleep(100);
      }
    }
    const winners = wins.filter((pair) => pair.length === 1).flat();
    const times = winners.map(({ ms }) => ms);
    const serving = winners.filter(({ turn }) => turn === 0).length;
    undecided += wins.length - times.length;
    const { medianMs, maxMs } = summarize(times);
    const late = times.filter((ms) => ms > budgetMs).length;
    decisions.push([kind, `${times.length} of ${wins.length}`, `${serving}`, `${medianMs}`, `${maxMs}`, `${late}`]);
  }
} finally {
  await etcd.close();
}

const loadRows = [...loads].map(([phase, { requests, failures, cpuMs, ms, residentKb }]) => [
  phase,
  ...[(1000 * requests) / ms, failures, (100 * cpuMs) / ms, residentKb / 1024].map((value) => `${round(value)}`),
]);
console.log(`${options.pairs} pairs, of which ${options.split} split, ${options.secure ? 'with' : 'without'} TLS\n`);
console.log(formatTable(['phase', 'requests/s', 'failed', 'etcd CPU, % of a core', 'etcd memory, MiB'], loadRows));
console.log('\nFrom the first claim until the winner has the vote:\n');
console.log(
  formatTable(
    ['phase', 'one winner', 'serving node won', 'median, ms', 'maximum, ms', `over ${budgetMs} ms`],
    decisions,
  ),
);
process.exit(undecided === 0 ? 0 : 1);
