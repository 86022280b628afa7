/**
 * `npm run bench:idle` measures the CPU time and memory of an idle daemon and agent host, with one group, one link and
 * two ping nodes. It compares them with a minimal Node.js program that only exchanges signed datagrams, because on a
 * virtual machine both vary by a factor of two from day to day.
 */
import { join } from 'node:path';
import { Command } from 'commander';
import { enterLab } from '../../src/demo/lab/enter.ts';
import type { Host } from '../../src/demo/lab/host.ts';
import { createLab } from '../../src/demo/lab/lab.ts';
import { sleep } from '../../src/demo/lab/machine.ts';
import { Pair } from '../../src/demo/lab/pair.ts';
import { realtimeNodeFlags } from '../../src/io/system/replace-process.ts';
import { sharedAddress } from './contender.ts';

interface Options {
  readonly seconds: string;
  readonly keepalive: readonly string[];
  readonly json?: boolean;
}

interface Cost {
  readonly process: 'daemon' | 'host';
  readonly cpuPercent: number;
  readonly rssMb: number;
  readonly pssMb: number;
}

/** The wait for the first garbage collections and for JIT compilation. */
const warmUpMs = 5000;

const program = new Command('bench:idle')
  .description('processor time and memory of an idle node')
  .option('--seconds <number>', 'how long to measure', '15')
  .option('--keepalive <ms...>', 'keepalives in milliseconds, one run each', ['1000', '10'])
  .option('--json', 'one JSON document');

await enterLab(import.meta.url, async () => {
  const options = program.parse().opts<Options>();
  const results: { keepaliveMs: number; costs: Cost[]; bareNodePercent: number }[] = [];
  for (const keepalive of options.keepalive) {
    const costs = await measure(Number(keepalive), Number(options.seconds));
    const together = costs.reduce((sum, { cpuPercent }) => sum + cpuPercent, 0);
    const bareNodePercent = await measureBareNode(keepalive, Number(options.seconds));
    results.push({ keepaliveMs: Number(keepalive), costs, bareNodePercent });
    if (options.json) continue;
    for (const cost of costs) console.log(describe(Number(keepalive), cost));
    const beside = `${(together / bareNodePercent).toFixed(1)} times the ${bareNodePercent.toFixed(2)} % of bare Node.js`;
    console.log(`keepalive ${keepalive} ms: together ${together.toFixed(2)} % of a core, ${beside}`);
  }
  if (options.json) console.log(JSON.stringify({ apiVersion: '1', results }, null, 2));
  return 0;
});

async function measure(keepaliveMs: number, seconds: number): Promise<Cost[]> {
  const lab = await createLab();
  try {
    const pair = new Pair(lab, {
      keepaliveMs,
      deadtimeMs: Math.max(3 * keepaliveMs, 300),
      haresources: `node1 IPaddr::${sharedAddress}/24/eth0\n`,
      authkeys: 'auth 1\n1 sha256 benchmark-only-key-of-some-length\n',
    });
    await pair.startBoth();
    const host = lab.host('node1');
    const report = await pair.status(host);
    if (report === undefined) throw new Error('the daemon does not answer');
    await sleep(warmUpMs);
    const pids = { daemon: report.pid, host: report.hostPid };
    const before = { daemon: await runTimeMs(host, pids.daemon), host: await runTimeMs(host, pids.host) };
    const beganMs = performance.now();
    await sleep(seconds * 1000);
    const costs: Cost[] = [];
    for (const process of ['daemon', 'host'] as const) {
      const ranMs = (await runTimeMs(host, pids[process])) - before[process];
      const cpuPercent = (100 * ranMs) / (performance.now() - beganMs);
      costs.push({ process, cpuPercent, ...(await memoryOf(host, pids[process])) });
    }
    return costs;
  } finally {
    await lab.close();
  }
}

async function measureBareNode(keepaliveMs: string, seconds: number): Promise<number> {
  const lab = await createLab();
  try {
    const [host, peer] = [lab.host('node1'), lab.host('node2')];
    const argv = [process.execPath, ...realtimeNodeFlags, join(import.meta.dirname, 'bare-keepalives-main.js')];
    const bare = await host.spawn([...argv, '192.168.1.8', keepaliveMs]);
    await peer.spawn([...argv, '192.168.1.6', keepaliveMs]);
    await sleep(warmUpMs);
    const pid = Number(bare.output());
    const beforeMs = await runTimeMs(host, pid);
    const beganMs = performance.now();
    await sleep(seconds * 1000);
    return (100 * ((await runTimeMs(host, pid)) - beforeMs)) / (performance.now() - beganMs);
  } finally {
    await lab.close();
  }
}

/**
 * Returns the CPU time of all threads in nanosecond resolution. The ticks of /proc/PID/stat are too coarse for an idle
 * process.
 */
async function runTimeMs(host: Host, pid: number): Promise<number> {
  const { stdout } = await host.exec(['sh', '-c', 'cat /proc/"$1"/task/*/schedstat', 'sh', String(pid)]);
  const lines = stdout.trim().split('\n');
  return lines.reduce((sum, line) => sum + Number(line.split(' ')[0]) / 1e6, 0);
}

async function memoryOf(host: Host, pid: number): Promise<{ readonly rssMb: number; readonly pssMb: number }> {
  const { stdout } = await host.exec(['cat', `/proc/${pid}/smaps_rollup`]);
  const megabytes = (name: string): number =>
    Math.round(Number(new RegExp(`^${name}:\\s+(\\d+) kB`, 'm').exec(stdout)?.[1]) / 1024);
  return { rssMb: megabytes('Rss'), pssMb: megabytes('Pss') };
}

function describe(keepaliveMs: number, { process, cpuPercent, rssMb, pssMb }: Cost): string {
  return `keepalive ${keepaliveMs} ms: ${process} ${cpuPercent.toFixed(2)} % of a core, ${rssMb} MB RSS, ${pssMb} MB PSS`;
}
