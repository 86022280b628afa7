/**
 * `npm run bench -- addresses` measures the takeover of many addresses after one crash. Each address is a line of
 * haresources. The survivor's kernel reports when the first and the last of them appear.
 */
import { Command } from 'commander';
import { enterLab } from '../../src/demo/lab/enter.ts';
import { eventually } from '../../src/demo/lab/expect.ts';
import type { Host } from '../../src/demo/lab/host.ts';
import { createLab } from '../../src/demo/lab/lab.ts';
import { Pair } from '../../src/demo/lab/pair.ts';
import { formatTable } from '../../src/demo/lab/table.ts';
import { summarize } from './statistics.ts';

interface Options {
  readonly addresses: string;
  readonly perLine: string;
  readonly runs: string;
  readonly keepalive: string;
  readonly deadtime: string;
  readonly json?: boolean;
}

const program = new Command('bench:addresses')
  .description('how long a crash takes with many addresses')
  .option('--addresses <number>', 'how many', '100')
  .option('--per-line <number>', 'addresses of one group', '1')
  .option('--runs <number>', 'crashes', '5')
  .option('--keepalive <ms>', 'keepalive in milliseconds', '100')
  .option('--deadtime <ms>', 'deadtime in milliseconds', '300')
  .option('--json', 'one JSON document');

await enterLab(import.meta.url, async () => {
  const options = program.parse().opts<Options>();
  const timers = { keepaliveMs: Number(options.keepalive), deadtimeMs: Number(options.deadtime) };
  const addresses = Array.from({ length: Number(options.addresses) }, (_, index) => `192.168.1.${20 + index}`);
  const lab = await createLab();
  const pair = new Pair(lab, {
    ...timers,
    haresources: haresources(addresses, Number(options.perLine)),
    authkeys: 'auth 1\n1 sha256 benchmark-only-key-of-some-length\n',
    extra: ['realtime on'],
  });
  const [node1, node2] = [lab.host('node1'), lab.host('node2')];
  await pair.startBoth();
  await allOn(node1, addresses);
  const firstMs: number[] = [];
  const lastMs: number[] = [];
  for (let run = 0; run < Number(options.runs); run += 1) {
    const monitor = await node2.spawn(['ip', '-ts', '-oneline', 'monitor', 'address']);
    const crashMs = Date.now();
    node1.crash();
    await allOn(node2, addresses);
    const added = await eventually(
      'the kernel has told of every address',
      async () => additions(monitor.output(), addresses),
      (times) => times.length >= addresses.length,
    );
    monitor.kill('SIGKILL');
    firstMs.push(Math.min(...added) - crashMs);
    lastMs.push(Math.max(...added) - crashMs);
    process.stderr.write(`crash ${run + 1}: ${firstMs.at(-1)?.toFixed(0)} to ${lastMs.at(-1)?.toFixed(0)} ms\n`);
    await node1.boot();
    await pair.start(node1);
    await pair.settled();
    await allOn(node1, addresses);
  }
  await lab.close();
  const [first, last] = [summarize(firstMs), summarize(lastMs)];
  if (options.json) {
    console.log(JSON.stringify({ apiVersion: '1', ...timers, addresses: addresses.length, first, last }, null, 2));
    return 0;
  }
  const row = (name: string, { runs, medianMs, minMs, maxMs }: typeof first) =>
    [name, runs, medianMs, minMs, maxMs].map(String);
  const header = [`${addresses.length} addresses, deadtime ${timers.deadtimeMs} ms`, 'runs', 'median ms', 'min', 'max'];
  console.log(formatTable(header, [row('first there', first), row('last there', last)]));
  return 0;
});

function haresources(addresses: readonly string[], perLine: number): string {
  const lines: string[] = [];
  for (let at = 0; at < addresses.length; at += perLine) {
    const resources = addresses.slice(at, at + perLine).map((address) => `IPaddr::${address}/24/eth0`);
    lines.push(`node1 ${resources.join(' ')}\n`);
  }
  return lines.join('');
}

function allOn(host: Host, addresses: readonly string[]): Promise<unknown> {
  return eventually(
    `${host.name} has all addresses`,
    async () => (await host.exec(['ip', '-oneline', '-4', 'address', 'show', 'dev', 'eth0'])).stdout,
    (output) => addresses.every((address) => output.includes(` ${address}/`)),
  );
}

/** Returns the times (milliseconds since 1970) at which the kernel reported each new address. */
function additions(output: string, addresses: readonly string[]): number[] {
  const wanted = new Set(addresses);
  return output.split('\n').flatMap((line) => {
    const time = /^\[([^\]]+)\]/.exec(line)?.[1];
    const address = / inet ([\d.]+)\//.exec(line)?.[1];
    if (time === undefined || address === undefined || line.includes('Deleted') || !wanted.has(address)) return [];
    return [Date.parse(`${time.slice(0, 23)}Z`)];
  });
}
