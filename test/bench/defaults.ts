/**
 * `npm run bench -- defaults [--rounds N] [--package FILE]`: measures how long nginx and PostgreSQL are away after a power cut,
 * with the timers of `pairbeat init` and each kind of protection. It fails if an acknowledged write is lost.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArguments } from '../support/arguments.ts';
import { firstAnswerOf } from '../system/first-pair/client.ts';
import { enterHosts } from '../system/hosts/enter.ts';
import type { Host } from '../system/hosts/host.ts';
import type { Site } from '../system/hosts/site.ts';
import { startSiteWitness } from '../system/hosts/witness.ts';
import { until } from '../system/postgresql/database.ts';
import { serviceAddress as databaseAddress } from '../system/postgresql/pair.ts';
import { addToHaCf, attachWatchdogs } from '../system/postgresql/witness.ts';
import { addFenceDevice, addPostgresql } from '../system/tasks/database-pair.ts';
import { installHosts, packages, untilHealthy, webAddress } from '../system/tasks/web-pair.ts';
import { pairbeat } from '../system/units/pair.ts';
import { nowMs } from './databases/contender.ts';
import { Writer } from './databases/writer.ts';
import { assertKept, gather, restMs, watchdogSeconds } from './init-pair.ts';
import { type Summary, summarize } from './statistics.ts';

const { values } = parseArguments({
  options: { rounds: { type: 'string', default: '5' }, package: { type: 'string' } },
});
const rounds: number = Number(values.rounds);
if (!(Number.isInteger(rounds) && rounds > 0)) throw new Error('--rounds needs a positive whole number.');

async function firstWriteOf(host: Host, writer: Writer): Promise<number> {
  const known = writer.acknowledged.length;
  const first = () => writer.acknowledged.slice(known).find(({ node }) => node === host.name);
  await until(`${host.name} acknowledges a write`, () => first() !== undefined);
  return first()!.atMs;
}

async function measure(site: Site, title: string, writer?: Writer): Promise<Record<string, Summary>> {
  const [pages, writes]: [number[], number[]] = [[], []];
  for (let round = 1; round <= rounds; round += 1) {
    const active = await gather(site, writer);
    const peer = site.peerOf(active);
    // The cut must fall at a random point between two keepalives.
    await sleep(restMs + Math.random() * 1000);
    const [cutAtMs, cutAtTimeOfDayMs] = [performance.now(), nowMs()];
    const [, pageAtMs, writeAtMs] = await Promise.all([
      active.powerOff(),
      firstAnswerOf(peer, webAddress, 20),
      writer && firstWriteOf(peer, writer),
    ]);
    pages.push(pageAtMs - cutAtMs);
    if (writeAtMs !== undefined) writes.push(writeAtMs - cutAtTimeOfDayMs);
    console.log(
      `${title}, round ${round}: ${[pages, writes].flatMap((ms) => ms.at(-1)?.toFixed(0) ?? []).join(' and ')} ms`,
    );
    if (writer !== undefined) await assertKept(peer, writer);
    await active.powerOn();
  }
  await gather(site, writer);
  return { [`${title}: nginx`]: summarize(pages), ...(writer && { [`${title}: PostgreSQL`]: summarize(writes) }) };
}

async function replaceDeviceByWitness(site: Site, watchdog: string): Promise<void> {
  const { argv, input = '' } = (await startSiteWitness(site, 'etcd')).add;
  await addToHaCf(site, watchdog);
  await untilHealthy(site);
  for (const host of site.hosts) await host.must(argv, { input });
  await site.hosts[0].must(['crm', '--wait', '--force', 'configure', 'delete', 'strip']);
  // A takeover waits longer while the lease that covered the daemon's restart lasts.
  await sleep(45_000);
}

await enterHosts(import.meta.url, { packages, packageFile: values.package }, async (site: Site): Promise<number> => {
  const [node1] = site.hosts;
  const watchdog = await attachWatchdogs(site, watchdogSeconds);
  await installHosts(site);
  await pairbeat(node1, 'init', 'node2', '--address', webAddress, '--service', 'nginx', '--no-drill', '--yes');
  const unprotected = await measure(site, 'Unprotected');
  await addFenceDevice(site);
  await node1.must(addPostgresql);
  const writer = new Writer([databaseAddress]);
  const fenced = await measure(site, 'Fence device', writer);
  await replaceDeviceByWitness(site, watchdog);
  const witnessed = await measure(site, 'etcd and watchdog', writer);
  writer.stop();
  console.table({ ...unprotected, ...fenced, ...witnessed });
  return 0;
});
