/** `npm test -- soak`: one long run of a pair with nginx and PostgreSQL, for the faults that only time or load shows. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { parseArguments } from '../../support/arguments.ts';
import { exitCode } from '../../support/results.ts';
import { packages } from '../every-feature/pair.ts';
import { enterHosts } from '../hosts/enter.ts';
import type { Site } from '../hosts/site.ts';
import { reportSteps } from '../hosts/steps.ts';
import { cards, type Fault } from '../random/cards.ts';
import { setUp } from '../random/features.ts';
import type { RandomPair } from '../random/pair.ts';
import { type Action, describeRound } from '../random/plan.ts';
import { playRound } from '../random/round.ts';
import { keepEvidence } from '../tasks/database-pair.ts';
import { findGrowth, samplesMin } from './growth.ts';
import { inStall, underLoad } from './load.ts';
import { type Sample, sampleNode } from './sample.ts';
import { addServers, installServers, serverPackages, storeFirstFile } from './stateless.ts';
import { summaryOf } from './tables.ts';

const { values } = parseArguments({ options: { minutes: { type: 'string', default: '90' } } });
const loadMinutes: number = Number(values.minutes) / 3;
const overloadS: number = Math.min(300, Math.ceil(loadMinutes * 60));

/** These cards leave every process of Pairbeat running, so that a leak can add up. */
const gentle: readonly string[] = [
  ...['large-commit', 'move', 'killed-nginx', 'address', 'standby'],
  ...['refresh', 'failing-page', 'maintenance', 'reload', 'cleanup'],
];

/** It is no card of the random run, because it starves the whole machine. */
const overload: Fault = {
  begin() {
    // Each loop has a session of its own, because the kernel may share the CPU between sessions.
    for (let count = 0; count < 40; count += 1)
      spawn('timeout', [String(overloadS), 'sha256sum', '/dev/zero'], { detached: true, stdio: 'ignore' });
  },
  strikes: 'both',
  forces: 10,
  noticeS: overloadS,
};

async function play(pair: RandomPair, number: number, actions: readonly Action[]): Promise<undefined> {
  const round = { number, actions, hasTrial: false };
  const { violations, notes } = await playRound(pair, round, { ...cards, overload });
  const texts = violations.map(({ rule, text }) => `${rule}: ${text}`);
  assert.ok(texts.length === 0, [describeRound(round), ...texts, ...notes].join('\n'));
}

async function findLeaks(site: Site, pair: RandomPair): Promise<string> {
  const boots = site.hosts.map(() => 0);
  for (const [at, host] of site.hosts.entries()) host.on('down', () => (boots[at]! += 1));
  const [samples, beganMs]: [Sample[], number] = [[], performance.now()];
  const seconds = (): number => (performance.now() - beganMs) / 1000;
  for (let rounds = 1; seconds() < 2 * loadMinutes * 60 || samples.length < samplesMin; rounds += 1) {
    const card = gentle[rounds % gentle.length]!;
    await play(pair, rounds, [{ card, on: card === 'move' ? 'passive' : 'active', atMs: 0 }]);
    samples.push({ seconds: seconds(), rounds, nodes: site.hosts.map((host, at) => sampleNode(host, boots[at]!)) });
  }
  console.log(summaryOf(samples));
  assert.deepEqual(findGrowth(samples), []);
  return `${samples.length} rounds`;
}

async function replayJournals({ hosts }: Site): Promise<undefined> {
  for (const host of hosts) {
    const { stdout } = await host.run(['pairbeat', 'replay', '--json'], { timeoutMs: 600_000 });
    const { replay } = JSON.parse(stdout);
    assert.ok(replay?.decisions > 0 && replay.divergence === undefined, stdout.slice(0, 2000));
  }
}

await enterHosts(import.meta.url, { packages: [...packages, ...serverPackages] }, async (site) => {
  let pair: RandomPair;
  async function makePair(): Promise<undefined> {
    await site.both(installServers);
    pair = await setUp(site, { mode: 'crm', protection: 'strip', features: ['postgresql'] });
    await addServers(site);
  }
  const standbyInOverload: Action[] = [
    { card: 'overload', on: 'active', atMs: 0 },
    { card: 'standby', on: 'active', atMs: overloadS * 100 },
  ];
  const havePassed = await reportSteps([
    ['the plans name no data of nginx, HAProxy, Apache and a stateless application', makePair],
    ['busy loops and a saturated disk move nothing, and no data is named', () => underLoad(site, loadMinutes)],
    ['the first file of the application is named', () => storeFirstFile(site)],
    ['a stall of both disks moves nothing', () => inStall(site)],
    ['memory, descriptors and disk use do not grow', () => findLeaks(site, pair)],
    ['nothing runs twice beside 40 busy loops, and the pair recovers', () => play(pair, 0, standbyInOverload)],
    ['a replay of both journals makes the same decisions', () => replayJournals(site)],
  ]);
  if (!havePassed) await keepEvidence(site, 'soak');
  return exitCode();
});
