/**
 * `npm run bench -- failover` measures a client's outage when a host crashes, hands over, is stopped or returns. With
 * `--peers`, the established products run too, alternating run by run, so that the machine's noise affects all of
 * them equally. Only one lab is up at a time: with short timers, the real-time daemons and probes of three labs need
 * almost two cores, and then every product has false failovers.
 */
import { resolve } from 'node:path';
import { Command, Option } from 'commander';
import { enterLab } from '../../src/demo/lab/enter.ts';
import { loadAverage } from '../../src/demo/lab/probe.ts';
import { formatTable } from '../../src/demo/lab/table.ts';
import type { ContenderFactory, Timers } from './contender.ts';
import { Bench, type BenchEvent, benchEvents, type Sample } from './cycle.ts';
import { heartbeat3 } from './heartbeat3.ts';
import { keepalived, keepalivedTuned } from './keepalived.ts';
import { pacemakerTuned } from './pacemaker.ts';
import { pairbeat, pairbeatBuild } from './pairbeat.ts';
import { pairbeatCrm, pairbeatCrmBuild } from './pairbeat-crm.ts';
import { fencedContender } from './pairbeat-fenced.ts';
import { witnessContenders } from './pairbeat-witness.ts';
import { summarize } from './statistics.ts';

interface Options {
  readonly runs: string;
  readonly crashes: string;
  readonly timers: string[];
  readonly rest: string;
  readonly observer: boolean;
  readonly events: string[];
  readonly only?: string[];
  readonly baseline?: string;
  readonly peers?: boolean;
  readonly crm?: boolean;
  readonly pacemaker?: boolean;
  readonly witness?: boolean;
  readonly fencing?: boolean;
  readonly json?: boolean;
}

interface Row {
  readonly product: string;
  readonly keepaliveMs: number;
  readonly deadtimeMs: number;
  readonly event: BenchEvent;
  readonly outagesMs: readonly number[];
  readonly doubleOwnerMs: number;
  /** The runs that do not count because the address had moved by itself. */
  readonly strayed: number;
  /** The longest stall of the machine in any of the runs. */
  readonly stallMs: number;
  /** With a witness: the runs in which the survivor said PROTECTED just before the crash. */
  readonly protectedRuns?: number;
  /** With a fence device: how long its agent ran, for each of `outagesMs`. */
  readonly fencingsMs?: readonly number[];
}

const program = new Command('bench:failover')
  .description("measure a client's outage at a crash, a standby, a clean stop and a failback")
  .option('--runs <number>', 'runs, each with a new pair', '15')
  .option('--crashes <number>', 'crashes in each run', '1')
  .option('--timers <keepalive/deadtime...>', 'in milliseconds', ['10/30', '100/300'])
  .option('--rest <seconds>', 'the pause between a start and the next event', '3')
  .option('--no-observer', 'do not watch for two owners, which saves processor time')
  .option('--events <event...>', 'crash (with failback), standby, stop (with failback)', ['crash', 'standby', 'stop'])
  .option('--baseline <directory>', 'measure another build in the same run, given as its dist directory')
  .option('--peers', 'measure heartbeat 3.0.6 and keepalived in the same run')
  .option('--crm', 'measure crm mode in the same run')
  .option('--pacemaker', 'measure Pacemaker and Corosync in the same run')
  .addOption(
    new Option(
      '--witness',
      'measure a pair with etcd and one with qnetd instead; by default a crash at 100/1000',
    ).implies({
      timers: ['100/1000'],
      events: ['crash'],
    }),
  )
  .addOption(
    new Option('--fencing', 'measure a pair with a fence device instead; by default a crash at 500/6000')
      .conflicts('witness')
      .implies({ timers: ['500/6000'], events: ['crash'] }),
  )
  .option('--only <product...>', 'only these products')
  .option('--json', 'one JSON document instead of a table');

/** A failed run does not end the benchmark, so that the figures of the other products are kept. */
const failures: string[] = [];

await enterLab(import.meta.url, async () => {
  const options = program.parse().opts<Options>();
  const rows: Row[] = [];
  for (const text of options.timers) rows.push(...(await measure(parseTimers(text), options)));
  if (options.json) console.log(JSON.stringify({ apiVersion: '1', loadAverage: loadAverage(), rows }, null, 2));
  else printTable(rows);
  if (!options.json && rows.some(({ fencingsMs }) => fencingsMs !== undefined)) printFencingTable(rows);
  for (const failure of failures) note(failure);
  return failures.length === 0 ? 0 : 1;
});

async function measure(timers: Timers, options: Options): Promise<Row[]> {
  const label = `${timers.keepaliveMs}/${timers.deadtimeMs} ms`;
  const samples = new Map<ContenderFactory, Sample[]>();
  for (const factory of chosen(options)) {
    const reason = factory.unavailable(timers);
    if (reason === undefined) samples.set(factory, []);
    else note(`${factory.name} at ${label}: skipped (${reason})`);
  }
  for (let run = 1; run <= Number(options.runs); run += 1) {
    for (const [factory, own] of samples) {
      note(`${factory.name} at ${label}: run ${run} of ${options.runs}`);
      try {
        own.push(...(await measureRun(factory, timers, options)));
      } catch (error) {
        failures.push(`${factory.name} at ${label}: run ${run} failed: ${(error as Error).message}`);
      }
    }
  }
  return [...samples].flatMap(([{ name }, own]) => rowsOf(name, own, timers));
}

/** Starts a new pair, and measures the events on it. */
async function measureRun(factory: ContenderFactory, timers: Timers, options: Options): Promise<Sample[]> {
  const bench = await Bench.open(factory, timers, { restMs: Number(options.rest) * 1000, isWatched: options.observer });
  const samples: Sample[] = [];
  try {
    for (const event of options.events as Array<'crash' | 'standby' | 'stop'>) {
      const cycles = event === 'crash' ? Number(options.crashes) : 1;
      for (let cycle = 0; cycle < cycles; cycle += 1) samples.push(...(await bench.cycle(event)));
    }
  } finally {
    await bench.close();
  }
  return samples;
}

function chosen(options: Options): ContenderFactory[] {
  const {
    only,
    crm = false,
    peers = false,
    pacemaker: withPacemaker = false,
    witness = false,
    fencing = false,
  } = options;
  const isPlain = !witness && !fencing;
  const hasBaseline = options.baseline !== undefined;
  const baselineBin = resolve(options.baseline ?? '', 'bin');
  const all: ReadonlyArray<readonly [ContenderFactory, boolean]> = [
    [pairbeat, isPlain],
    [pairbeatBuild('baseline', baselineBin), hasBaseline && !fencing],
    [pairbeatCrm, crm && isPlain],
    [fencedContender('pairbeat-fenced', 'haresources'), fencing],
    [fencedContender('pairbeat-crm-fenced', 'crm'), fencing && crm],
    [fencedContender('baseline-fenced', 'haresources', baselineBin), fencing && hasBaseline],
    ...witnessContenders('haresources').map((factory) => [factory, witness] as const),
    ...witnessContenders('crm').map((factory) => [factory, witness && crm] as const),
    [pairbeatCrmBuild('baseline-crm', baselineBin), hasBaseline && crm && !fencing],
    [keepalived, peers],
    [keepalivedTuned, peers],
    [heartbeat3, peers],
    [pacemakerTuned, withPacemaker],
  ];
  return all.filter(([{ name }, isAsked]) => only?.includes(name) ?? isAsked).map(([factory]) => factory);
}

function rowsOf(product: string, samples: readonly Sample[], timers: Timers): Row[] {
  return benchEvents.flatMap((event) => {
    const own = samples.filter((sample) => sample.event === event);
    const doubleOwnerMs = own.reduce((sum, sample) => sum + sample.doubleOwnerMs, 0);
    const counted = own.filter((sample) => !sample.strayed);
    const outagesMs = counted.map((sample) => sample.outageMs);
    const strayed = own.length - counted.length;
    const stallMs = Math.max(...own.map((sample) => sample.stallMs));
    const protection = counted.some(({ wasProtected }) => wasProtected !== undefined)
      ? { protectedRuns: counted.filter(({ wasProtected }) => wasProtected).length }
      : {};
    const fencingsMs = counted.flatMap(({ fencingMs }) => fencingMs ?? []);
    return counted.length === 0
      ? []
      : [
          {
            product,
            ...timers,
            event,
            outagesMs,
            doubleOwnerMs,
            strayed,
            stallMs,
            ...protection,
            ...(fencingsMs.length > 0 ? { fencingsMs } : {}),
          },
        ];
  });
}

function printTable(rows: readonly Row[]): void {
  const showsProtection = rows.some(({ protectedRuns }) => protectedRuns !== undefined);
  const cells = rows.map((row) => {
    const { runs, medianMs, minMs, maxMs } = summarize(row.outagesMs);
    const figures = [
      runs,
      medianMs.toFixed(1),
      minMs.toFixed(1),
      maxMs.toFixed(1),
      row.strayed,
      row.doubleOwnerMs.toFixed(0),
      row.stallMs.toFixed(0),
      shareOfKeepalived(row, rows),
      ...(showsProtection ? [row.protectedRuns ?? ''] : []),
    ];
    return [row.product, row.event, `${row.keepaliveMs}/${row.deadtimeMs}`, ...figures.map(String)];
  });
  const header = [
    'product',
    'event',
    'ms',
    'runs',
    'median ms',
    'min',
    'max',
    'strayed',
    'two owners ms',
    'machine stall ms',
    'of keepalived',
    ...(showsProtection ? ['runs PROTECTED before'] : []),
  ];
  console.log(formatTable(header, cells, 3));
}

/** Prints each crash's outage in relation to the aim: the deadtime, the fence agent's time, and 100 ms. */
function printFencingTable(rows: readonly Row[]): void {
  const range = (values: readonly number[]): string => {
    const { medianMs, minMs, maxMs } = summarize(values);
    return `${medianMs} (${minMs} to ${maxMs})`;
  };
  const cells = rows.flatMap(({ product, deadtimeMs, outagesMs, fencingsMs }) => {
    if (fencingsMs === undefined) return [];
    const shares = outagesMs.map((outageMs, run) => (100 * outageMs) / (deadtimeMs + fencingsMs[run]! + 100));
    return [[product, range(fencingsMs), range(shares)]];
  });
  console.log(`\n${formatTable(['product', 'fence agent ms', 'outage, % of deadtime + agent + 100 ms'], cells)}`);
}

/**
 * Returns the ratio to keepalived's median with the same timers: to its crash for a crash, and to its clean stop for a
 * planned move.
 */
function shareOfKeepalived(row: Row, rows: readonly Row[]): string {
  const event = row.event === 'crash' ? 'crash' : 'stop';
  const peer = rows.find(
    (other) => other.product === keepalived.name && other.keepaliveMs === row.keepaliveMs && other.event === event,
  );
  if (peer === undefined || peer === row) return '';
  const share = (outageMs: number): string => (outageMs / summarize(peer.outagesMs).medianMs).toFixed(2);
  const { medianMs, minMs, maxMs } = summarize(row.outagesMs);
  return `${share(medianMs)} (${share(minMs)} to ${share(maxMs)})`;
}

function parseTimers(text: string): Timers {
  const match = /^(\d+)\/(\d+)$/.exec(text);
  if (match === null) throw new Error(`--timers ${text}: expected KEEPALIVE/DEADTIME in milliseconds, such as 100/300`);
  return { keepaliveMs: Number(match[1]), deadtimeMs: Number(match[2]) };
}

/** Prints progress to stderr, so that stdout has only the result. */
function note(text: string): void {
  process.stderr.write(`${text}\n`);
}
