/** Runs `pairbeat upgrade`, and reads what an upgraded pair must have in common with a new one. */
import assert from 'node:assert/strict';
import { isDeepStrictEqual } from 'node:util';
import type { StatusReport } from '../../../src/protocol/status.ts';
import type { AnyHost, AnySite } from '../hosts/any-host.ts';
import type { Site } from '../hosts/site.ts';
import { pairbeat, statusOn, until } from '../units/pair.ts';

const dropIns = ['find', '/etc/systemd/system', '/run/systemd/system', '-name', 'zz-*.conf'];

const reportOn = async (host: AnyHost): Promise<StatusReport> =>
  JSON.parse((await host.run(['pairbeat', 'status', '--json'])).stdout);

export async function assertRefused(host: AnyHost, code: string): Promise<void> {
  const { problem } = JSON.parse((await host.run(['pairbeat', 'upgrade', '--yes', '--json'])).stdout);
  assert.deepEqual([problem?.code, problem?.fields.rollback], [code, 'none']);
}

export async function finishUpgrade(site: AnySite, host: AnyHost): Promise<void> {
  const reports = (): Promise<StatusReport[]> => Promise.all(site.hosts.map(reportOn));
  for (const each of site.hosts)
    await until(`${each.name} has the note`, async () =>
      /Run "pairbeat upgrade" to renew the agent host on node1 and node2/.test(await statusOn(each)),
    );
  const before = await reports();
  console.log(`        ${before[0]!.upgrade?.note}`);
  console.log(await host.must(['pairbeat', 'upgrade', '--yes'], { timeoutMs: 600_000 }));
  for (const [at, { hostPid }] of (await reports()).entries()) assert.notEqual(hostPid, before[at]!.hostPid);
  for (const each of site.hosts) {
    assert.doesNotMatch(await statusOn(each), /pairbeat upgrade/);
    assert.match(await pairbeat(each, 'upgrade'), /nothing to do/);
  }
}

export const traitsOf = (site: Site): Promise<object[]> =>
  site.both(async (host) => {
    const { unitGuard, healthFailover, rehearsal, upgrade, cluster } = await reportOn(host);
    const paths = (await host.must(dropIns)).split('\n').filter(Boolean);
    return {
      // The guard is on by default, so an upgrade need not store that choice.
      unitGuard: { ...unitGuard, isChosen: undefined },
      ...{ healthFailover, upgrade, rehearses: rehearsal?.isOn, canFailOver: cluster?.verdict.canFailOver },
      requests: await pairbeat(host, 'request'),
      dropIns: Object.fromEntries(paths.map((path) => [path, host.read(path)])),
    };
  });

/** A new pair on the same hosts must write its own. */
export const removeDropIns = (site: Site): Promise<unknown> => site.both((host) => host.must([...dropIns, '-delete']));

export async function assertNewPairHas(site: Site, upgraded: object[]): Promise<void> {
  // The comparison below shows the difference after a timeout.
  await until('the pairs are equal', async () => isDeepStrictEqual(await traitsOf(site), upgraded)).catch(() => {});
  assert.deepEqual(upgraded, await traitsOf(site));
  assert.match(await pairbeat(site.hosts[0], 'upgrade'), /nothing to do/);
}
