/** Tests which configurations let a takeover from a physical host skip the wait for the devices. */
import { expect, it } from 'vitest';
import type { Configuration } from '../../../../src/core/config/configuration.ts';
import { trustsPhysicalPeer } from '../../../../src/core/config/fencing/hypervisors.ts';
import { nodeSettings } from '../../../../src/daemon/engine-factory.ts';
import { baseHaCf, parse } from './parsing.ts';

function configured(types: readonly string[], more = ''): Configuration {
  const haCf = baseHaCf + types.map((type) => `stonith_host * ${type} ip=192.0.2.9\n`).join('');
  return parse({ haCf, pairbeatConf: `witness etcd http://192.0.2.8:2379 name=pair\n${more}` }).configuration!;
}

it.each([
  [true, ['fence_ipmilan']],
  [true, ['fence_redfish', 'fence_apc_snmp']],
  [undefined, ['fence_pve']],
  [undefined, ['fence_ipmilan', 'rhcs/vmware_rest']],
  [undefined, ['external/libvirt']],
])('trusts a physical peer (%s) with the devices %s', (trusts, types) => {
  expect(nodeSettings(configured(types)).fencing?.trustsPhysicalPeer).toBe(trusts);
});

it('looks at each device of a level', () => {
  const configuration = configured(['fence_ipmilan', 'fence_virsh']);
  const { devices } = configuration.fencing!;
  const fencing = { ...configuration.fencing!, devices: [{ ...devices[0]!, parts: devices }] };
  expect(trustsPhysicalPeer({ ...configuration, fencing })).toBe(false);
});

it('keeps the wait if fence_wait differs from its default', () => {
  expect(nodeSettings(configured(['fence_ipmilan'], 'fence_wait 60\n')).fencing).not.toHaveProperty(
    'trustsPhysicalPeer',
  );
});
