/**
 * `npm run bench -- cord [--rounds N] [qnetd|etcd|strip]`: measures how long the README's pair is away after a host has lost
 * its power together with its BMC, with the timers of `pairbeat init`. It fails if an acknowledged write is lost.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArguments } from '../support/arguments.ts';
import { firstAnswerOf } from '../system/first-pair/client.ts';
import { plugCord, pullCord } from '../system/hosts/cord.ts';
import { enterHosts } from '../system/hosts/enter.ts';
import type { Site } from '../system/hosts/site.ts';
import { until } from '../system/postgresql/database.ts';
import { serviceAddress as databaseAddress } from '../system/postgresql/pair.ts';
import { addWitness, makePair, packages, removeWitness } from '../system/tasks/cord/pair.ts';
import { addStripAgent, startStrip } from '../system/tasks/fencing/strip.ts';
import { webAddress } from '../system/tasks/web-pair.ts';
import { nowMs } from './databases/contender.ts';
import { Writer } from './databases/writer.ts';
import { assertKept, gather, restMs, watchdogSeconds } from './init-pair.ts';
import { type Summary, summarize } from './statistics.ts';

const { values, positionals } = parseArguments({
  allowPositionals: true,
  options: { rounds: { type: 'string', default: '5' } },
});
const isChosen = (name: string): boolean => positionals.length === 0 || positionals.includes(name);

/** A write that was under way at the cut may still be acknowledged, so the end of the pause needs some more. */
async function pauseOfWrites({ acknowledged }: Writer): Promise<number> {
  const [known, cutAtMs] = [acknowledged.length, nowMs()];
  await until('writes are acknowledged', () => acknowledged.length > known + 50);
  const times = [cutAtMs, ...acknowledged.slice(known).map(({ atMs }) => atMs)];
  return Math.max(...times.slice(1).map((atMs, at) => atMs - times[at]!));
}

async function measure(site: Site, title: string, writer: Writer): Promise<Record<string, Summary>> {
  const times: Record<string, number[]> = {};
  for (let round = 1; round <= Number(values.rounds); round += 1)
    for (const role of ['active', 'passive']) {
      const active = await gather(site, writer);
      const victim = role === 'active' ? active : site.peerOf(active);
      // The cut must fall at a random point between two keepalives.
      await sleep(restMs + Math.random() * 1000);
      const cutAtMs = performance.now();
      const [, pageAtMs, pauseMs] = await Promise.all([
        pullCord(victim),
        firstAnswerOf(site.peerOf(victim), webAddress, 20),
        pauseOfWrites(writer),
      ]);
      for (const [service, ms] of Object.entries({ nginx: pageAtMs - cutAtMs, PostgreSQL: pauseMs })) {
        const name = `${title}, ${role} host: ${service}`;
        times[name] = [...(times[name] ?? []), ms];
        console.log(`Round ${round}, ${name}: ${ms.toFixed(0)} ms`);
      }
      await assertKept(site.peerOf(victim), writer);
      await plugCord(victim);
    }
  await gather(site, writer);
  return Object.fromEntries(Object.entries(times).map(([name, ms]) => [name, summarize(ms)]));
}

await enterHosts(import.meta.url, { packages }, async (site: Site): Promise<number> => {
  const watchdog = await makePair(site, watchdogSeconds);
  const writer = new Writer([databaseAddress]);
  for (const kind of (['qnetd', 'etcd'] as const).filter(isChosen)) {
    await addWitness(site, watchdog, kind);
    // A takeover waits longer while the lease that covered the daemon's restart lasts.
    await sleep(45_000);
    console.table(await measure(site, kind, writer));
    await removeWitness(site);
  }
  if (isChosen('strip')) {
    await startStrip(site);
    await addStripAgent(site);
    console.table(await measure(site, 'Power strip', writer));
  }
  writer.stop();
  return 0;
});
