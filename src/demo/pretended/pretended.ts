/**
 * The demo for machines without namespaces. Two real daemons communicate over the loopback device, but their address is
 * only a file in a temporary directory. Every line that could be mistaken for a real result says PRETENDED, and nothing
 * here counts as a test.
 */
import { join } from 'node:path';
import { ask } from '../../client/connection.ts';
import { failure, type Result, success } from '../../core/base/result.ts';
import { type DemoOutcome, type DemoScene, type StoryRequest, timersSentence } from '../../protocol/demo.ts';
import type { LabAvailability } from '../lab/enter.ts';
import { sleep } from '../lab/machine.ts';
import { exec } from '../lab/processes.ts';
import { type SeedOptions, seedAddress } from '../lab/seed.ts';
import { formatTable } from '../lab/table.ts';
import { directoryVariables } from '../playground/controls.ts';
import { siteFileIn } from '../playground/site-fault.ts';
import { type NodeName, playCrmStory, type StoryPair } from '../story/crm-story.ts';
import { nodeMarker } from './cleaner.ts';
import { createPretendedPair, type PretendedPair } from './nodes.ts';
import { PretendedClient } from './pretended-client.ts';

type Write = (text: string) => void;

const waitTimeoutMs = 120_000;

export async function playPretended(
  timers: SeedOptions,
  missing: Extract<LabAvailability, { available: false }>,
  { mode, output, keep }: StoryRequest,
): Promise<Result<DemoOutcome>> {
  const write: Write = (text) => output === 'none' || process.stdout.write(text);
  explain(missing, write);
  write(`  ${timersSentence(timers)}\n\n`);
  if (keep) write('  --keep needs namespaces. "pairbeat demo --web" keeps a PRETENDED pair running.\n\n');
  const pair = await createPretendedPair(mode, timers).catch((error: Error) => error);
  if (pair instanceof Error) return failure('demo-failed', { reason: pair.message });
  for (const signal of ['SIGINT', 'SIGTERM'] as const)
    process.on(signal, () => pair.remove().then(() => process.exit(130)));
  try {
    const scenes = await (mode === 'crm' ? playCrmStory : playHaresourcesStory)(storyPairOf(pair, write));
    summarize(scenes, write);
    return success({ exitCode: 0, scenes, pretended: missing.reason });
  } catch (error) {
    return failure('demo-failed', { reason: `${(error as Error).message}: ${pair.nodes[0].lastLog()}` });
  } finally {
    await pair.remove();
  }
}

function storyPairOf({ nodes }: PretendedPair, write: Write): StoryPair<DemoScene> {
  const [node1, node2] = nodes;
  const directoryOf = (name: NodeName): string => (name === 'node1' ? node1 : node2).directory;
  const client = new PretendedClient(nodes);
  const say = (text: string): void => write(timed(text));
  const measure: StoryPair<DemoScene>['measure'] = async (title, owner, request) => {
    const fromMs = performance.now();
    await request();
    await client.steady(owner, waitTimeoutMs);
    const outage = client.outage(fromMs);
    say(`PRETENDED address on ${outage.after}: nobody had it for ${outage.ms.toFixed(0)} ms`);
    return { title: `${title}, PRETENDED`, from: outage.before, to: outage.after, outageMs: Math.round(outage.ms) };
  };
  return {
    say,
    measure,
    print: (lines) => write(`${lines.join('\n')}\n`),
    siteFile: siteFileIn(join(node2.directory, 'ha.d')),
    exec(name, [command, ...args]) {
      const directory = directoryOf(name);
      const env = { ...directoryVariables(directory), HOME: directory, [nodeMarker]: directory };
      return exec(command!, args, undefined, { env });
    },
    async status(name) {
      const answer = await ask(join(directoryOf(name), 'run'), 'status', {});
      return answer.ok ? answer.value : undefined;
    },
    async start() {
      say('heartbeat starts on node1 and node2, over the loopback device');
      for (const node of nodes) node.powerOn();
      await client.steady('node1', waitTimeoutMs);
      say(`PRETENDED address ${seedAddress} is on node1`);
    },
    cutPower: () =>
      measure('crash of the owner', 'node2', async () => {
        say('node1 loses its power, PRETENDED: its processes are killed, its address is removed');
        node1.powerOff();
      }),
    async restorePower() {
      say('node1 has power again, heartbeat starts');
      node1.powerOn();
    },
  };
}

async function playHaresourcesStory(pair: StoryPair<DemoScene>): Promise<DemoScene[]> {
  await pair.start();
  await sleep(2000);
  const crash = await pair.cutPower();
  await sleep(1500);
  return [crash, await pair.measure('failback', 'node1', pair.restorePower)];
}

function summarize(scenes: readonly DemoScene[], write: Write): void {
  const rows = scenes.map(({ title, from, to, outageMs }) => [title, `${from} -> ${to}`, String(outageMs)]);
  const table = formatTable(['what happened', 'address', 'nobody had it, ms'], rows, 2);
  write(
    `\n${table.replace(/^/gm, '  ')}\n\n  All of it PRETENDED: with rights for namespaces this demo moves a real address.\n`,
  );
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
  So is its web server. Fencing, and the outage that a client sees on the network, cannot be shown.

`);
}

const startedMs = performance.now();

function timed(text: string): string {
  const milliseconds = Math.round(performance.now() - startedMs).toLocaleString('en-US');
  return `${milliseconds.padStart(9)} ms  ${text}\n`;
}
