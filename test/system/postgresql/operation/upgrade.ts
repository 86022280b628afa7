/** A pair that the previous release has set up is upgraded node by node, while clients write. */
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Host } from '../../hosts/host.ts';
import type { Site } from '../../hosts/site.ts';
import type { Story } from '../../hosts/steps.ts';
import { assertNewPairHas, finishUpgrade, removeDropIns, traitsOf } from '../../tasks/upgraded.ts';
import type { Database } from '../database.ts';
import { patienceMs, sql } from '../pair.ts';
import { addDatabase, prepareHosts, setUp } from '../set-up.ts';
import {
  becomeActive,
  dumpTimer,
  findingsOn,
  move,
  recoversWithoutFindings,
  systemctl,
  unitsStartNoServer,
} from './checks.ts';

/** A finding may need several runs of its check. */
const findingsMs: number = 65_000;
/** A new daemon has monitored every resource after this time. */
const watchMs: number = 20_000;

export function releaseUpgradeStory(site: Site): Story {
  const [node1, node2] = site.hosts;
  let database: Database;
  let upgraded: object[];

  async function upgrade(host: Host): Promise<void> {
    const servers = (): Promise<string[]> =>
      site.both((each) => sql(each, 'select pg_postmaster_start_time(), pg_is_in_recovery()'));
    const before = await servers();
    const requests = await database.clients.requestsDuring(async () => {
      await site.upgradeRunning(host, patienceMs);
      await database.recovers();
      await becomeActive(host, dumpTimer);
      await sleep(watchMs);
    }, patienceMs);
    const failed = requests.filter((hasSucceeded) => !hasSucceeded).length;
    console.log(`        ${failed} of ${requests.length} requests failed`);
    assert.equal(failed, 0);
    await database.recovers();
    assert.deepEqual(await servers(), before);
  }

  return {
    'the previous release sets the pair up': async () => {
      database = await setUp(site, {});
      await site.both((host) => systemctl(host, 'enable', dumpTimer));
      await site.syncSetUp();
      await recoversWithoutFindings(database);
    },
    "the upgrade of the replica's node fails no request, restarts no server, and starts the backup timer": () =>
      upgrade(node2),
    'no unit starts the server there': async () => {
      await unitsStartNoServer(node2);
      await systemctl(node2, 'reset-failed');
      await node2.must(['pairbeat', 'online', 'node2']);
    },
    'the primary moves between the releases, in both directions': async () => {
      await move(database);
      await move(database);
    },
    "the upgrade of the primary's node fails no request, and restarts no server": () => upgrade(node1),
    'one command finishes the upgrade, loses no acknowledged row, and leaves no finding': async () => {
      await finishUpgrade(site, node2);
      await recoversWithoutFindings(database);
      upgraded = await traitsOf(site);
    },
    'each node survives a power cut of the other': async () => {
      for (const host of site.hosts) {
        await database.survivesLossOf(host);
        await host.powerOn();
        await recoversWithoutFindings(database);
      }
    },
    'no finding appears later': async () => {
      await sleep(findingsMs);
      assert.deepEqual(await site.both(findingsOn), [[], []]);
      await database.recovers();
      console.log(`        ${database.clients.acknowledged.length} acknowledged rows`);
    },
    'a new pair has the same settings, drop-ins and status': async () => {
      database.clients.stop();
      // `pairbeat init` writes such a key.
      site.keyMethod = 'aes256gcm';
      await prepareHosts(site);
      await removeDropIns(site);
      // `pairbeat init` does this for a pair without a unit.
      for (const words of [['guard-units'], ['health-failover']]) await node1.run(['pairbeat', ...words]);
      database = await addDatabase(site);
      await assertNewPairHas(site, upgraded);
    },
  };
}
