/**
 * `npm run bench -- idle` measures the CPU time and memory of all processes of an idle node (`idle-setups.ts`). It compares
 * the CPU time with that of a minimal Node.js program that only exchanges signed datagrams. On a virtual machine both
 * vary by a factor of two within minutes, so the pairs and that program run at the same time, and each ratio comes from
 * one period.
 */
import { basename, join, resolve } from 'node:path';
import { Command, Option } from 'commander';
import { enterLab } from '../../src/demo/lab/enter.ts';
import { createLab, type Lab } from '../../src/demo/lab/lab.ts';
import { sleep } from '../../src/demo/lab/machine.ts';
import { formatTable } from '../../src/demo/lab/table.ts';
import { realtimeNodeFlags } from '../../src/io/system/replace-process.ts';
import type { ContenderFactory, Timers } from './contender.ts';
import { heartbeat3 } from './heartbeat3.ts';
import { idleTimers, setups, startIdlePair, startIdlePeer } from './idle-setups.ts';
import { keepalived } from './keepalived.ts';
import { pacemaker } from './pacemaker.ts';
import { cpuTimeMs, type Memory, memoryOf } from './process-costs.ts';
import { summarize } from './statistics.ts';

interface Options {
  readonly seconds: string;
  readonly runs: string;
  readonly keepalive: readonly string[];
  readonly setup: readonly string[];
  readonly baseline?: string;
  readonly peers?: boolean;
  readonly pacemaker?: boolean;
  readonly json?: boolean;
}

/** The processes of node1 in one lab. */
interface Subject {
  readonly name: string;
  readonly processes: readonly { readonly program: string; readonly pid: number }[];
}

interface Row extends Memory {
  readonly keepaliveMs: number;
  readonly setup: string;
  /** The CPU time of all processes, as a multiple of the bare program's. */
  readonly ratio: { readonly median: number; readonly min: number; readonly max: number };
  /** The mean over all periods, in per cent of a core, for each program. */
  readonly cpuPercent: Readonly<Record<string, number>>;
}

/** The wait for the first garbage collections and for JIT compilation. */
const warmUpMs = 10_000;

const program = new Command('bench:idle')
  .description('CPU time and memory of an idle node')
  .option('--seconds <number>', 'the length of one period', '10')
  .option('--runs <number>', 'how many periods', '5')
  .option('--keepalive <ms...>', 'keepalives in milliseconds', ['1000', '10'])
  .addOption(
    new Option('--setup <name...>', 'the pairs')
      .choices(Object.keys(setups))
      .default(['haresources', 'crm', 'haresources-pings', 'crm-pings']),
  )
  .option('--baseline <dist>', 'also measure the build in this dist directory')
  .option('--peers', 'measure Heartbeat 3.0.6 and keepalived at the same time')
  .option('--pacemaker', 'measure Pacemaker and Corosync at the same time')
  .option('--json', 'one JSON document');

await enterLab(import.meta.url, async () => {
  const options = program.parse().opts<Options>();
  const rows: Row[] = [];
  for (const keepalive of options.keepalive) rows.push(...(await measure(Number(keepalive), options)));
  console.log(options.json ? JSON.stringify({ apiVersion: '1', rows }, null, 2) : tableOf(rows));
  return 0;
});

async function measure(keepaliveMs: number, options: Options): Promise<Row[]> {
  const cleanUps: (() => unknown)[] = [];
  const builds = [undefined, ...(options.baseline === undefined ? [] : [resolve(options.baseline, 'bin')])];
  try {
    const bareLab = await createLab();
    cleanUps.push(() => bareLab.close());
    await startBareProgram(bareLab, keepaliveMs);
    const timers = idleTimers(keepaliveMs);
    const peers: (readonly [ContenderFactory, Lab])[] = [];
    for (const factory of chosenPeers(options, timers)) {
      const lab = await createLab();
      cleanUps.push(() => lab.close());
      peers.push([factory, lab]);
    }
    await Promise.all(peers.map(([factory, lab]) => startIdlePeer(factory, lab, timers)));
    const labs = new Map<string, Lab>();
    for (const name of options.setup)
      for (const build of builds) {
        const setup = setups[name]!();
        const lab = await createLab(setup.labOptions);
        cleanUps.push(() => lab.close(), setup.close ?? (() => undefined));
        await startIdlePair(setup, lab, keepaliveMs, build);
        labs.set(build === undefined ? name : `${name}, baseline`, lab);
      }
    await sleep(warmUpMs);
    const subjects = [subjectOf('bare Node.js', bareLab), ...[...labs].map(([name, lab]) => subjectOf(name, lab))];
    subjects.push(...(await Promise.all(peers.map(([{ name }, lab]) => peerSubjectOf(name, lab)))));
    return await compare(subjects, keepaliveMs, options);
  } finally {
    for (const cleanUp of cleanUps.reverse()) await cleanUp();
  }
}

function chosenPeers(options: Options, timers: Timers): ContenderFactory[] {
  return [...(options.peers ? [keepalived, heartbeat3] : []), ...(options.pacemaker ? [pacemaker] : [])].filter(
    (factory) => {
      const reason = factory.unavailable(timers);
      if (reason !== undefined) console.error(`${factory.name} at ${timers.keepaliveMs} ms: skipped (${reason})`);
      return reason === undefined;
    },
  );
}

async function startBareProgram(lab: Lab, keepaliveMs: number): Promise<void> {
  const argv = [process.execPath, ...realtimeNodeFlags, join(import.meta.dirname, 'bare-keepalives-main.js')];
  await lab.host('node1').spawn([...argv, '192.168.1.8', String(keepaliveMs)]);
  await lab.host('node2').spawn([...argv, '192.168.1.6', String(keepaliveMs)]);
}

/** Between fork and exec, a child has the arguments of its parent. So only the first process of each program counts. */
function subjectOf(name: string, lab: Lab): Subject {
  const found = lab
    .host('node1')
    .processes()
    .map(({ argv, pid }) => ({ program: basename(argv.find((word) => word.endsWith('.js')) ?? '', '.js'), pid }))
    // This program delivers one alert and exits.
    .filter(({ program }) => program !== '' && program !== 'pairbeat');
  return {
    name,
    processes: found.filter((one, at) => found.findIndex(({ program }) => program === one.program) === at),
  };
}

/** Returns the processes of another product that last for a second. Several have one name, so they are numbered. */
async function peerSubjectOf(name: string, lab: Lab): Promise<Subject> {
  const host = lab.host('node1');
  const before = new Set(host.processes().map(({ pid }) => pid));
  await sleep(1000);
  const processes = host
    .processes()
    .map(({ argv: [command = ''], pid }) => ({ program: basename(command.trim()), pid }))
    .filter(({ program, pid }) => before.has(pid) && /^(keepalived|heartbeat|corosync|pacemaker)/.test(program))
    .map(({ program, pid }, at) => ({ program: `${program} #${at + 1}`, pid }));
  if (processes.length === 0) throw new Error(`No process of ${name} runs on node1.`);
  return { name, processes };
}

/** The first subject is the bare program. */
async function compare(subjects: readonly Subject[], keepaliveMs: number, { runs, seconds }: Options): Promise<Row[]> {
  const read = (): number[][] => subjects.map(({ processes }) => processes.map(({ pid }) => cpuTimeMs(pid)));
  const readings = [read()];
  const memories: Memory[][] = [];
  const beganMs = performance.now();
  for (let run = 0; run < Number(runs); run++) {
    await sleep(Number(seconds) * 1000);
    readings.push(read());
    memories.push(subjects.map(({ processes }) => memoryOf(processes.map(({ pid }) => pid))));
  }
  const elapsedMs = performance.now() - beganMs;
  const usedInPeriods = (subject: number): number[] => {
    const totals = readings.map((reading) => reading[subject]!.reduce((sum, ms) => sum + ms, 0));
    return totals.slice(1).map((total, period) => total - totals[period]!);
  };
  const bare = usedInPeriods(0);
  return subjects.map(({ name, processes }, subject) => {
    const { medianMs, minMs, maxMs } = summarize(usedInPeriods(subject).map((ms, period) => ms / bare[period]!));
    const [first, last] = [readings[0]![subject]!, readings.at(-1)![subject]!];
    const percents = processes.map(({ program }, at) => [program, (100 * (last[at]! - first[at]!)) / elapsedMs]);
    const median = (field: keyof Memory): number => summarize(memories.map((all) => all[subject]![field])).medianMs;
    return {
      keepaliveMs,
      setup: name,
      ratio: { median: medianMs, min: minMs, max: maxMs },
      cpuPercent: Object.fromEntries(percents),
      rssMb: median('rssMb'),
      pssMb: median('pssMb'),
      anonymousMb: median('anonymousMb'),
    };
  });
}

function tableOf(rows: readonly Row[]): string {
  const cells = rows.map(({ keepaliveMs, setup, ratio, cpuPercent, rssMb, anonymousMb }) => [
    `${keepaliveMs} ms`,
    setup,
    `${ratio.median} (${ratio.min} to ${ratio.max})`,
    `${rssMb}`,
    `${anonymousMb}`,
    Object.values(cpuPercent)
      .reduce((sum, percent) => sum + percent, 0)
      .toFixed(2),
    Object.entries(cpuPercent)
      .map(([name, percent]) => `${name} ${percent.toFixed(3)}`)
      .join(', '),
  ]);
  return formatTable(
    ['keepalive', 'setup', 'CPU, times bare', 'RSS MB', 'anonymous MB', 'CPU, % of a core', 'by process'],
    cells,
  );
}
