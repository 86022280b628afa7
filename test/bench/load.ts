/**
 * `npm run bench -- load` measures short timers while busy loops use every core. It watches an undisturbed pair, and
 * crashes and starts the owner repeatedly. Then it starves both nodes, and measures how soon they recover.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join, resolve } from 'node:path';
import { Command } from 'commander';
import { execa } from 'execa';
import { enterLab } from '../../src/demo/lab/enter.ts';
import { Bench } from './cycle.ts';
import { pairbeatBuild } from './pairbeat.ts';
import { pairbeatCrmBuild } from './pairbeat-crm.ts';
import { type Summary, summarize } from './statistics.ts';

interface Options {
  readonly seconds: string;
  readonly loops: string;
  readonly runs: string;
  readonly overloads: string;
  readonly keepalive: string;
  readonly deadtime: string;
  readonly crm?: boolean;
  readonly build?: string;
  readonly json?: boolean;
}

/** A daemon is slowest just after its start, so the next crash waits for that time. */
const restMs = 1500;
const overloadMs = 5000;
const stableMs = 2000;
const recoveryLimitMs = 300_000;

const program = new Command('bench:load')
  .description('false failovers and real crashes under CPU load')
  .option('--seconds <number>', 'how long to wait for false failovers', '120')
  .option('--loops <number>', 'busy loops', '4')
  .option('--runs <number>', 'crashes and starts under load', '20')
  .option('--overloads <number>', 'periods in which real-time loops starve both nodes; these need root', '0')
  .option('--keepalive <ms>', 'keepalive in milliseconds', '10')
  .option('--deadtime <ms>', 'deadtime in milliseconds', '30')
  .option('--crm', 'use crm mode')
  .option('--build <dist>', 'measure the build in this directory')
  .option('--json', 'one JSON document');

await enterLab(import.meta.url, async () => {
  const options = program.parse().opts<Options>();
  const timers = { keepaliveMs: Number(options.keepalive), deadtimeMs: Number(options.deadtime) };
  const factory = options.crm ? pairbeatCrmBuild : pairbeatBuild;
  const bench = await Bench.open(factory('pairbeat', options.build && resolve(options.build, 'bin')), timers);
  const loops = busyLoops(Number(options.loops));
  const seconds = Number(options.seconds);
  const quiet = await bench.stand(seconds * 1000);
  const crashes = await crashRepeatedly(bench, Number(options.runs));
  const { outagesMs, strayed } = crashes;
  const lines = warningsOf(bench);
  const falseDeaths = lines.filter((line) => line.includes('has been silent for')).length - Number(options.runs);
  const stalls = lines.filter((line) => line.includes('longer than its deadtime')).length;
  const isStable = quiet.moves === 0 && strayed === 0 && falseDeaths === 0 && stalls === 0;
  if (!isStable) console.error(lines.join('\n'));
  const recoveriesMs: number[] = [];
  for (let run = 0; run < Number(options.overloads); run += 1) {
    await starveNodes(timers.deadtimeMs);
    recoveriesMs.push(await timeUntilStable(bench));
  }
  for (const loop of loops) loop.kill('SIGKILL');
  await bench.close();
  const [crash, recovery] = [outagesMs, recoveriesMs].map((times) => (times.length > 0 ? summarize(times) : undefined));
  const result = {
    ...timers,
    loops: loops.length,
    seconds,
    ...quiet,
    ...crashes,
    crash,
    falseDeaths,
    stalls,
    recovery,
  };
  if (options.json) console.log(JSON.stringify({ apiVersion: '1', ...result }, null, 2));
  else {
    console.log(`${options.loops} busy loops, keepalive ${timers.keepaliveMs} ms, deadtime ${timers.deadtimeMs} ms`);
    console.log(
      `standing ${options.seconds} s: ${quiet.moves} false failovers, longest silence for the client ${quiet.longestMs} ms; the machine itself stood still for up to ${quiet.stallMs} ms`,
    );
    if (crash) console.log(`${crash.runs} crashes and starts: ${timesOf(crash)}; ${strayed} strayed`);
    console.log(`a running node was declared dead ${falseDeaths} times, and the daemons reported ${stalls} stalls`);
    if (recovery) console.log(`stable after ${recovery.runs} overloads: ${timesOf(recovery)}`);
  }
  return isStable ? 0 : 1;
});

function timesOf({ medianMs, minMs, maxMs }: Summary): string {
  return `median ${medianMs} ms, ${minMs} to ${maxMs}`;
}

async function crashRepeatedly(bench: Bench, runs: number): Promise<{ outagesMs: number[]; strayed: number }> {
  const outagesMs: number[] = [];
  for (let run = 1; run <= runs; run += 1) {
    const samples = await bench.cycle('crash');
    const crash = samples.find(({ event }) => event === 'crash')!;
    if (!crash.strayed) outagesMs.push(crash.outageMs);
    const stallMs = Math.max(...[...samples, await bench.stand(restMs)].map((period) => period.stallMs));
    console.error(
      `crash ${run} of ${runs}: ${crash.outageMs.toFixed(1)} ms; the machine stood still for ${stallMs} ms`,
    );
  }
  return { outagesMs, strayed: runs - outagesMs.length };
}

/** Takes every core away for more than a deadtime at a time, so that both nodes stall and rejoin again and again. */
async function starveNodes(deadtimeMs: number): Promise<void> {
  const script = `for (const end = Date.now() + ${overloadMs}; Date.now() < end; ) {
    while (Date.now() % ${3 * deadtimeMs} < ${2 * deadtimeMs});
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ${deadtimeMs});
  }`;
  const args = ['--fifo', '90', process.execPath, '-e', script];
  await Promise.all(Array.from({ length: availableParallelism() }, () => execa('chrt', args)));
}

/** Returns the time until the nodes are in contact, and the address then answers from one node without a pause. */
async function timeUntilStable(bench: Bench): Promise<number> {
  const fromMs = performance.now();
  while (performance.now() - fromMs < recoveryLimitMs) {
    await bench.contender.settled(bench.lab);
    const elapsedMs = performance.now() - fromMs;
    const { moves, longestMs } = await bench.stand(stableMs);
    if (moves === 0 && longestMs <= bench.timers.deadtimeMs) return elapsedMs;
  }
  throw new Error('The pair did not become stable after the overload.');
}

/** Returns the lines of both logs that show why the address moved or stopped answering. */
function warningsOf(bench: Bench): string[] {
  const logs = bench.lab.hosts.map((host) => readFileSync(join(host.logDirectory, 'ha-log'), 'utf8'));
  return logs.flatMap((log) => log.split('\n')).filter((line) => /WARN|ERROR|CRIT/.test(line));
}

function busyLoops(count: number): ChildProcess[] {
  const loop = ['-e', 'for (;;);'];
  return Array.from({ length: count }, () => spawn(process.execPath, loop, { stdio: 'ignore' }));
}
