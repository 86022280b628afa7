import { expect, it } from 'vitest';
import { mayCreateDevice, traitsOf } from '../../../../src/core/agent-kit/traits.ts';
import { isServiceAgent } from '../../../../src/core/node/common-fault.ts';

const stock = (...types: string[]): string[] => types.map((type) => `ocf:heartbeat:${type}`);
const exclusive = [
  ...stock('Filesystem', 'LVM', 'LVM-activate', 'ZFS', 'Raid1', 'mdraid', 'vdo-vol'),
  ...['ocf:linbit:drbd', 'drbddisk', 'Filesystem', 'ocf:pairbeat:Volume', 'systemd:srv-data.mount'],
];

it.each([...exclusive, ...stock('iscsi', 'crypt')])('counts %s as storage, which serves no client', (agent) => {
  expect(traitsOf(agent).storage).toBeDefined();
  expect(isServiceAgent(agent)).toBe(false);
  expect(traitsOf(agent).needsProtection === true).toBe(exclusive.includes(agent));
});

it.each(['ocf:pairbeat:PostgreSQL', 'systemd:mariadb', 'systemd:nginx'])('counts %s as a service', (agent) => {
  expect(isServiceAgent(agent)).toBe(true);
});

it("gives the traits of Pairbeat's agents to no other provider's agent", () => {
  expect(traitsOf({ class: 'ocf', provider: 'pairbeat', type: 'Volume' }).feature).toBe('volume');
  for (const agent of ['ocf:acme:Volume', 'ocf:acme:PostgreSQL', 'Volume', 'systemd:postgresql', 'constructor'])
    expect(traitsOf(agent)).toEqual({});
});

it('expects a device from a volume and from a unit for storage, but not from a mount', () => {
  const agents = ['ocf:pairbeat:Volume', 'ocf:heartbeat:vdo-vol', 'systemd:open-iscsi', 'ocf:heartbeat:Filesystem'];
  expect(agents.map(mayCreateDevice)).toEqual([true, true, true, false]);
});
