/** The daemon watches the carrier of every address of a CIB, whichever agent manages it. */
import { expect, it } from 'vitest';
import { reachabilityOf } from '../../../src/core/network/reachability.ts';
import type { NetworkView } from '../../../src/core/network/view.ts';
import { withResources } from '../../../src/daemon/crm/crm-mode.ts';
import { prepareConfiguration } from '../../../src/planner/prepare-configuration.ts';
import { cibOf, environment } from './cluster.ts';

const view: NetworkView = {
  devices: [{ index: 2, name: 'eth0', kind: '', loopback: false, carrier: false }],
  addresses: [],
  routes: [
    { index: 2, destination: '192.0.2.0', prefixLength: 24, viaGateway: false, metric: 0 },
    { index: 2, destination: '2001:db8::', prefixLength: 64, viaGateway: false, metric: 0 },
  ],
};

function cablesOf(type: string, parameters: Readonly<Record<string, string>>): readonly string[] {
  const pairs = Object.entries(parameters).map(
    ([name, value]) => `<nvpair id="p-${name}" name="${name}" value="${value}"/>`,
  );
  const cib = cibOf(`<primitive id="vip" class="ocf" provider="heartbeat" type="${type}">
    <instance_attributes id="p">${pairs.join('')}</instance_attributes></primitive>`);
  const crm = prepareConfiguration(cib, '', 'node1', { ...environment, nameCall: () => 'call' }).configuration;
  const configuration = withResources({ localNode: 'node1', links: [], tuning: {} } as never, crm);
  return reachabilityOf(view, configuration).groups.map(({ key, device, cable }) => `${key} ${device} ${cable}`);
}

it.each([
  ['the built-in agent', 'IPaddr2', { ip: '192.0.2.9' }],
  ['the built-in agent with nic', 'IPaddr2', { ip: '198.51.100.9', nic: 'eth0' }],
  ['the stock agent', 'IPaddr2', { ip: '192.0.2.9', cidr_netmask: '24', iflabel: 'web' }],
  ['the stock agent with nic', 'IPaddr2', { ip: '198.51.100.9', nic: 'eth0', iflabel: 'web' }],
  ['IPv6addr', 'IPv6addr', { ipv6addr: '2001:db8::9' }],
])('sees the lost carrier for %s', (_, type, parameters) => {
  expect(cablesOf(type, parameters)).toEqual(['vip eth0 lost']);
});

it('ignores an address in another network namespace, and another agent with an ip parameter', () => {
  expect(cablesOf('IPaddr2', { ip: '192.0.2.9', nic: 'eth0', network_namespace: 'blue' })).toEqual([]);
  expect(cablesOf('portblock', { ip: '192.0.2.9' })).toEqual([]);
});
