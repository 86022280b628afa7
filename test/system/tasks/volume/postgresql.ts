/** PostgreSQL under writing clients, protected by etcd and the kernel's softdog. */
import assert from 'node:assert/strict';
import type { KernelHost } from '../../hosts/kernels/host.ts';
import type { KernelSite } from '../../hosts/kernels/site.ts';
import { clientAddress } from '../../hosts/network.ts';
import type { Story } from '../../hosts/steps.ts';
import { Clients, schema } from '../../postgresql/clients.ts';
import { lostWrites, wereBothWritable } from '../../postgresql/judge.ts';
import { serviceAddress } from '../../postgresql/pair.ts';
import { hasSynchronousReplica, queryAt } from '../../postgresql/session.ts';
import { logOf } from './faults.ts';
import { canFailOver, until } from './pair.ts';

/** The cluster of the image would have the same system identifier on both hosts. */
const createCluster: string = `pg_dropcluster 17 main; pg_createcluster 17 main -- --no-sync
echo 'host all postgres,client ${clientAddress}/32 trust' >>/etc/postgresql/17/main/pg_hba.conf
systemctl start postgresql@17-main; sync`;

export function postgresqlStory(site: KernelSite): Story {
  const [node1] = site.hosts;
  let clients: Clients;
  let primary: KernelHost;

  async function serves(host?: KernelHost): Promise<void> {
    const sinceMs = performance.now();
    await until(`${host?.name ?? 'a node'} acknowledges writes`, () =>
      clients.acknowledged.some(
        ({ address, node, sentAtMs }) =>
          sentAtMs > sinceMs && address === serviceAddress && node === (host?.name ?? node),
      ),
    );
  }

  async function recovers(): Promise<void> {
    await site.powerOn();
    await until(
      'the pair has a synchronous replica and can fail over',
      async () => (await site.both(canFailOver)).every(Boolean) && (await hasSynchronousReplica(serviceAddress)),
    );
    await serves();
    primary = site.hosts.find(({ name }) => name === clients.acknowledged.at(-1)!.node)!;
    assert(!wereBothWritable(clients.periods), 'Both servers were writable at the same time.');
    const writes = [...clients.acknowledged];
    const stored = (await queryAt(serviceAddress, 'select number from ledger', 60_000)) ?? [];
    assert.equal(lostWrites(writes, stored).length, 0, 'Acknowledged writes are lost.');
  }

  const survives = (fault: () => Promise<unknown>) => () => fault().then(recovers);

  return {
    'it is added': survives(async () => {
      await site.both((host) => host.must(['sh', '-ec', createCluster]));
      await node1.must(['runuser', '-u', 'postgres', '--', 'psql', '-c', schema]);
      await node1.must(['pairbeat', 'add', 'postgresql', '--address', serviceAddress, '--yes']);
      clients = new Clients(site.hosts, 300);
    }),
    'the primary loses power': survives(async () => {
      await primary.powerOff();
      await serves(site.peerOf(primary));
    }),
    'the nodes lose contact while the clients reach both': survives(async () => {
      await site.network.block();
      await until('the replica is gone', async () => !(await hasSynchronousReplica(serviceAddress)));
      await serves();
      await site.network.unblock();
    }),
    "the primary's daemon hangs": survives(async () => {
      const { pid, generation } = (await primary.status())!;
      await primary.must(['kill', '-STOP', String(pid)]);
      await until('the daemon is replaced', async () => ((await primary.status())?.generation ?? 0) > generation);
    }),
    'softdog resets the primary when its daemon and its agent host hang': survives(async () => {
      const { pid, hostPid } = (await primary.status())!;
      const start = primary.log.length;
      await primary.must(['kill', '-STOP', String(pid), String(hostPid)]);
      await until('softdog fires', () => logOf(primary, start).includes('softdog: Initiating system reboot'));
      await serves(site.peerOf(primary));
    }),
  };
}
