import { expect, it } from 'vitest';
import type { Machine } from '../../../../../src/admin/procedures/fencing/kinds/kind.ts';
import { guestsIn } from '../../../../../src/admin/procedures/fencing/kinds/libvirt.ts';
import { type Identity, isSameUuid, matchMachine } from '../../../../../src/admin/procedures/fencing/match.ts';

const uuid = (number: number): string => `4c4c4544-0031-3510-8052-b4c04f4e333${number}`;
const mac = (number: number): string => `52:54:00:00:00:0${number}`;
const access = { host: 'device', user: 'admin', secret: { password: 'x' }, isInsecure: false };
const host = (number: number): Identity => ({ node: `node${number}`, uuid: uuid(number), macs: [mac(number), mac(7)] });
const guest = (name: string, number: number): Machine => ({
  handle: name,
  name,
  uuid: uuid(number),
  macs: [mac(number)],
});
const bmc = (guid: string): Machine => ({ handle: '3', uuid: guid, macs: [] });

function outcome(machines: readonly Machine[], named?: string, changes: Partial<Identity> = {}): string {
  const search = { target: { ...host(1), ...changes }, peer: { ...host(2), ...changes }, guest: named };
  const match = matchMachine(
    machines.map((machine) => ({ access, machine })),
    search,
  );
  return match.ok ? `${match.value.machine.handle} by ${match.value.evidence}` : match.problem.code;
}

it.each([
  ['as text', '4C4C4544-0031-3510-8052-B4C04F4E3331'],
  ['as in SMBIOS', ' 44 45 4c 4c 31 00 10 35 80 52 b4 c0 4f 4e 33 31'],
  ['as in IPMI', ' 31 33 4e 4f c0 b4 52 80 10 35 31 00 44 45 4c 4c'],
])('recognizes a UUID that a BMC orders %s', (_, guid) => {
  expect([isSameUuid(uuid(1), guid), isSameUuid(uuid(2), guid)]).toEqual([true, false]);
});

it.each(['', '0'.repeat(32), 'f'.repeat(32)])('takes the UUID "%s" for no evidence', (blank) => {
  expect(isSameUuid(blank, blank)).toBe(false);
});

it('prefers the UUID to the name', () => {
  expect(outcome([guest('node1', 2), guest('web', 1)])).toBe('web by uuid');
});

it('uses the MAC addresses of clones that share a UUID', () => {
  const clones = [guest('a', 1), guest('b', 2)].map((one) => ({ ...one, uuid: uuid(5) }));
  expect(outcome(clones, undefined, { uuid: uuid(5) })).toBe('a by mac');
});

it('ignores a MAC address that both hosts have', () => {
  expect(outcome([guest('web', 7)])).toBe('fencing-machine-unknown');
});

it('takes a name alone for no evidence', () => {
  expect(outcome([guest('Node1.example.org', 8)], undefined, { uuid: '' })).toBe('Node1.example.org by none');
});

it("refuses the peer's BMC or guest", () => {
  expect([outcome([bmc(uuid(2))]), outcome([guest('a', 1), guest('b', 2)], 'B')]).toEqual([
    'fencing-swapped',
    'fencing-swapped',
  ]);
});

it("refuses a guest that has only the node's name", () => {
  expect(outcome([guest('node1', 8)])).toBe('fencing-other-machine');
});

it('refuses the named guest if another one has the MAC address', () => {
  expect(outcome([guest('a', 1), guest('mail', 8)], 'mail', { uuid: '' })).toBe('fencing-other-machine');
});

it('leaves a BMC with an unrelated GUID to the reset', () => {
  expect(outcome([bmc(uuid(8))])).toBe('3 by none');
});

it('does not choose among the unidentified systems of a chassis, or between copies of a guest', () => {
  expect(outcome([bmc(uuid(8)), bmc(uuid(9))])).toBe('fencing-machine-unknown');
  expect(outcome([guest('a', 1), guest('copy', 1)])).toBe('fencing-machine-unknown');
  expect(outcome([guest('a', 1), guest('copy', 1)], 'a')).toBe('a by uuid');
});

it('counts a guest once that two hosts of a cluster list', () => {
  expect(outcome([guest('a', 1), guest('a', 1)])).toBe('a by uuid');
});

it("addresses a guest with the peer's name by its UUID", () => {
  expect(outcome([guest('node2', 1)])).toBe(`${uuid(1)} by uuid`);
});

it.each(['my vm', '12', 'a;b', 'a,b'])('addresses the libvirt guest "%s" by its UUID', (name) => {
  const xml = `<domain>\n  <name>${name}</name>\n  <uuid>${uuid(1)}</uuid>\n  <mac address='${mac(1)}'/>\n</domain>\n`;
  expect(guestsIn(xml)).toEqual([{ handle: uuid(1), name, uuid: uuid(1), macs: [mac(1)] }]);
});

it("refuses a restored copy that has the node's MAC address", () => {
  expect(outcome([{ ...guest('copy', 1), uuid: uuid(8) }], 'copy')).toBe('fencing-other-machine');
});
