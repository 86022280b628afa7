/**
 * The demo for machines without namespaces. Two real daemons communicate over the loopback device, but their address is
 * only a file in a temporary directory. Every line that could be mistaken for a real result says PRETENDED, and nothing
 * here counts as a test.
 */
import { failure, type Result, success } from '../../core/base/result.ts';
import type { DemoOutcome, DemoScene, StoryRequest } from '../../protocol/demo.ts';
import type { LabAvailability } from '../lab/enter.ts';
import { sleep } from '../lab/machine.ts';
import { type SeedOptions, seedAddress } from '../lab/seed.ts';
import { formatTable } from '../lab/table.ts';
import { createPretendedPair, type PretendedPair } from './nodes.ts';
import { PretendedClient } from './pretended-client.ts';

type Write = (text: string) => void;

const waitTimeoutMs = 120_000;

export async function playPretended(
  timers: SeedOptions,
  missing: Extract<LabAvailability, { available: false }>,
  { output, keep }: StoryRequest,
): Promise<Result<DemoOutcome>> {
  const write: Write = (text) => output === 'none' || process.stdout.write(text);
  explain(missing, write);
  if (keep) write('  --keep needs namespaces. "pairbeat demo --web" keeps a PRETENDED pair running.\n\n');
  const pair = await createPretendedPair('haresources', timers).catch((error: Error) => error);
  if (pair instanceof Error) return failure('demo-failed', { reason: pair.message });
  for (const signal of ['SIGINT', 'SIGTERM'] as const)
    process.on(signal, () => pair.remove().then(() => process.exit(130)));
  try {
    return success({ exitCode: 0, scenes: await play(pair, write), pretended: missing.reason });
  } catch (error) {
    return failure('demo-failed', { reason: `${(error as Error).message}: ${pair.nodes[0].lastLog()}` });
  } finally {
    await pair.remove();
  }
}

async function play({ nodes }: PretendedPair, write: Write): Promise<DemoScene[]> {
  const [node1, node2] = nodes;
  const client = new PretendedClient(nodes);
  const say = (text: string): void => write(timed(text));
  const scenes: DemoScene[] = [];
  const note = (title: string, fromMs: number) => {
    const outage = client.outage(fromMs);
    scenes.push({ title, from: outage.before, to: outage.after, outageMs: Math.round(outage.ms) });
    say(`PRETENDED address on ${outage.after}: nobody had it for ${outage.ms.toFixed(0)} ms`);
  };
  say('heartbeat starts on node1 and node2, over the loopback device');
  for (const node of [node1, node2]) node.powerOn();
  await client.steady('node1', waitTimeoutMs);
  say(`PRETENDED address ${seedAddress} is on node1`);
  await sleep(2000);

  let atMs = performance.now();
  say('node1 loses its power, PRETENDED: its processes are killed, its address is removed');
  node1.powerOff();
  await client.steady('node2', waitTimeoutMs);
  note('crash of the owner, PRETENDED', atMs);
  await sleep(1500);

  atMs = performance.now();
  say('node1 has power again, heartbeat starts');
  node1.powerOn();
  await client.steady('node1', waitTimeoutMs);
  note('failback, PRETENDED', atMs);
  const rows = scenes.map(({ title, from, to, outageMs }) => [title, `${from} -> ${to}`, String(outageMs)]);
  const table = formatTable(['what happened', 'address', 'nobody had it, ms'], rows, 2);
  write(
    `\n${table.replace(/^/gm, '  ')}\n\n  All of it PRETENDED: with rights for namespaces this demo moves a real address.\n`,
  );
  return scenes;
}

function explain(missing: Extract<LabAvailability, { available: false }>, write: Write): void {
  const packages =
    missing.packages.length > 0 ? `\n  Debian and Ubuntu: apt-get install ${missing.packages.join(' ')}` : '';
  write(`
  PAIRBEAT  two nodes, one address  --  PRETENDED

  This machine gives the demo no network namespaces: ${missing.reason}.${packages}
  Run it as root, or allow user namespaces (sysctl kernel.unprivileged_userns_clone=1,
  kernel.apparmor_restrict_unprivileged_userns=0).
  What follows is real in its daemons and messages, over the loopback device. Its address is PRETENDED: a file.

`);
}

const startedMs = performance.now();

function timed(text: string): string {
  const milliseconds = Math.round(performance.now() - startedMs).toLocaleString('en-US');
  return `${milliseconds.padStart(9)} ms  ${text}\n`;
}
