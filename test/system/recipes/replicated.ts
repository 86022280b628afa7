/** The steps that the Redis and MariaDB recipes share: the verdict with cut replication, a drill, and a power cut. */
import assert from 'node:assert/strict';
import type { Replication } from '../../../src/protocol/cluster-model.ts';
import type { StatusReport } from '../../../src/protocol/status.ts';
import type { Host } from '../hosts/host.ts';
import type { Site } from '../hosts/site.ts';
import type { Story } from '../hosts/steps.ts';
import { activeHost, address, expectNoWarnings, healthy, until } from './pair.ts';

export interface ReplicatedService {
  readonly port: number;
  readonly healthyState: Replication['state'];
  /** Adds one record on the primary, and returns when it is acknowledged. */
  write(primary: Host): Promise<unknown>;
  whileCut?(primary: Host): Promise<void>;
  /** Counts the records in the host's own server. */
  count(host: Host): Promise<number>;
}

async function verdictOn(host: Host): Promise<string> {
  const { cluster, protection } = JSON.parse((await host.run(['pairbeat', 'status', '--json'])).stdout) as StatusReport;
  return `${protection?.state}, ${cluster?.resources.find(({ promotable }) => promotable)?.replication?.state}`;
}

export function replicationSteps(site: Site, service: ReplicatedService): Story {
  const protectedVerdict = `PROTECTED, ${service.healthyState}`;
  let written = 0;
  const write = async (): Promise<void> => {
    await service.write(await activeHost(site));
    written++;
  };
  const bothSay = (verdict: string): Promise<unknown> =>
    site.both((host) => until(`${host.name} says ${verdict}`, async () => (await verdictOn(host)) === verdict));
  const replicates = async (): Promise<void> => {
    await bothSay(protectedVerdict);
    await write();
    await site.both((host) =>
      until(`${host.name} has ${written} records`, async () => (await service.count(host)) === written),
    );
  };
  return {
    'the pair replicates, and nothing warns': async () => {
      await replicates();
      await expectNoWarnings(site, 'crm');
    },
    'with the replication cut, both nodes say CANNOT FAIL OVER, and no command moves the primary': async () => {
      const primary = await activeHost(site);
      const rule = `iifname eth0 tcp dport ${service.port} drop`;
      await primary.must(['nft', `table inet cut { chain i { type filter hook input priority 0; ${rule}; }; }`]);
      await bothSay('CANNOT FAIL OVER, disconnected');
      await write();
      for (const command of ['check-health', 'standby', 'move vip', 'drill --yes']) {
        const { code, stdout, stderr } = await primary.run(['pairbeat', ...command.split(' ')]);
        assert.notEqual(code, 0, command);
        assert.match(stdout + stderr, /replication\s+is\s+disconnected/);
      }
      assert.ok(primary.hasAddress(address));
      await service.whileCut?.(primary);
      await primary.must(['nft', 'delete table inet cut']);
    },
    'the replica catches up by itself': replicates,
    'a drill passes, and ends with a current replica': async () => {
      const primary = await activeHost(site);
      await healthy(primary);
      console.log(await primary.must(['pairbeat', 'drill', '--yes'], { timeoutMs: 900_000 }));
      assert.equal(await verdictOn(primary), protectedVerdict);
      assert.ok(primary.hasAddress(address));
      await replicates();
    },
    'the peer takes over after a power cut, and the former primary rejoins': async () => {
      const primary = await activeHost(site);
      await primary.powerOff();
      await until('the peer has the address', () => site.peerOf(primary).hasAddress(address));
      await write();
      await primary.powerOn();
      await healthy(primary);
      await replicates();
    },
    'the service returns after a stop and a start of both nodes': async () => {
      await site.both((host) => host.must(['systemctl', 'stop', 'heartbeat']));
      await site.both((host) => host.must(['systemctl', 'start', 'heartbeat']));
      await site.both(healthy);
      await replicates();
    },
  };
}
