/** The `Route` resources of haresources: the check against this machine's network, and their conversion for crm mode. */
import { expect, it } from 'vitest';
import { parseConfiguration } from '../../../../src/core/config/parse-configuration.ts';
import { translateResource } from '../../../../src/core/migration/resource.ts';
import { routeRefusals } from '../../../../src/core/network/route-refusals.ts';
import type { NetworkDevice, NetworkView } from '../../../../src/core/network/view.ts';

const view: NetworkView = {
  devices: [
    { index: 2, name: 'eth0', carrier: true },
    { index: 3, name: 'eth1', carrier: false },
  ] as NetworkDevice[],
  addresses: [{ index: 2, address: '10.0.0.1', prefixLength: 24 }],
  routes: [{ index: 2, destination: '0.0.0.0', prefixLength: 0, viaGateway: true, gateway: '10.0.0.254', metric: 0 }],
};

const parse = (resources: string): ReturnType<typeof parseConfiguration> =>
  parseConfiguration(
    { haCf: 'node a b\nbcast eth0\n', haresources: `a ${resources}\n`, authkeys: 'auth 1\n1 sha1 secret\n' },
    {
      nodeName: 'a',
      directory: '/etc/ha.d',
      sha256: () => '',
      routeRefusals: (group) => routeRefusals(group, () => view),
      scriptExists: () => false,
    },
  );
const reasons = (resources: string): unknown[] =>
  parse(resources).findings.flatMap(({ code, fields }) => (code === 'route-cannot-start' ? [fields['reason']] : []));

it.each([
  ['Route::10.5.0.0/16::eth7', 'no device eth7'],
  ['Route::10.5.0.0/16::eth1', 'eth1 is down'],
  ['10.9.0.9/32/eth0 Route::10.5.0.0/16::gateway=10.9.0.1', '10.9.0.1 is in no network'],
  ['Route::10.5.0.0/16::gateway=10.9.0.1 10.9.0.9/24/eth0', '10.9.0.1 is in no network'],
  ['Route::10.5.0.0/16::eth0::source=10.0.0.2', 'The source 10.0.0.2'],
  ['Route::default::gateway=fe80::1', 'needs a device'],
  ['Route::default::10.0.0.2', 'Another route to default'],
])('warns that %s could not start', (resources, reason) => {
  expect(reasons(resources)).toEqual([expect.stringContaining(reason)]);
});

it.each([
  'Route::10.5.0.0/16::::10.0.0.2',
  '10.9.0.9/24/eth1 Route::10.5.0.0/16::eth1::10.9.0.1::10.9.0.9',
  'Route::10.9.0.1::eth0 Route::10.5.0.0/16::10.9.0.1',
  'Route::10.5.0.0/16::eth0::10.9.0.1::onlink=yes',
  'Route::default::10.0.0.254',
  'Route::default::10.0.0.2::prepend=yes',
  'Route::default::10.0.0.2::metric=5',
  'openvpn Route::10.5.0.0/16::tun0',
])('accepts %s', (resources) => {
  expect(reasons(resources)).toEqual([]);
});

it('keeps the options of routes and addresses in crm mode', () => {
  const { resources } = parse('IPv6addr::fd00::9/128/preferred_lft=0 Route::default::::10.0.0.2::metric=5')
    .configuration!.groups[0]!;
  const nothing = {
    agent: () => false,
    unit: () => false,
    initScript: () => false,
    resourceScript: () => undefined,
    parameters: () => undefined,
  };
  expect(resources.map((resource) => translateResource(resource, nothing).agent.parameters)).toEqual([
    { ip: 'fd00::9', cidr_netmask: '128', preferred_lft: '0' },
    { destination: 'default', gateway: '10.0.0.2', metric: '5' },
  ]);
});
