import { expect, it } from 'vitest';
import { successorOf, withNewAddresses, withNewLinks } from '../../../../../src/admin/procedures/replace/addresses.ts';
import { networksOf } from '../init/fake-hosts.ts';

const survivor = networksOf('node1', 'eth0 10.0.0.1/24', 'eth1 fd00::1/64');
const ofInit =
  'udpport 700\nucast eth0 10.0.0.1\nucast eth0 10.0.0.2 # peer\nucast6 eth1 fd00::1\nucast6 eth1 FD00:0::2\ncrm on\n';

function relink(haCf: string, addresses: string[], resolved?: Map<string, string>): string {
  const linked = withNewLinks(haCf, [survivor, networksOf('node2', ...addresses)], resolved);
  return linked.ok ? linked.value.haCf : linked.problem.code;
}

it("leaves ha.cf as it is if the new host has the old one's addresses, also among others", () => {
  expect(relink(ofInit, ['eth0 10.0.0.7/24', 'eth0 10.0.0.2/24', 'eth1 fd00::2/64'])).toBe(ofInit);
  expect(relink('bcast eth0\n', ['eth0 10.0.0.7/24'])).toBe('bcast eth0\n');
});

it('writes new addresses and device names in the place of the old lines', () => {
  expect(relink(ofInit, ['ens3 10.0.0.12/24', 'ens4 fd00::12/64'])).toBe(
    'udpport 700\nucast ens3 10.0.0.1\nucast eth0 10.0.0.12\nucast6 ens4 fd00::1\nucast6 eth1 fd00::12\ncrm on\n',
  );
});

it('adds the way back to a file that names only the peer, and keeps its line ends', () => {
  expect(relink('UCAST\teth0  10.0.0.2\r\n', ['eth0 10.0.0.2/24'])).toBe(
    'ucast eth0 10.0.0.1\r\nucast eth0 10.0.0.2\r\n',
  );
});

it('keeps host names that still lead to the hosts', () => {
  const [haCf, names] = ['ucast eth0 a\nucast eth0 b\n', new Map(Object.entries({ a: '10.0.0.1', b: '10.0.0.2' }))];
  expect(relink(haCf, ['eth0 10.0.0.2/24'], names)).toBe(haCf);
  expect(relink(haCf, ['eth0 10.0.0.3/24'], names)).toBe('ucast eth0 10.0.0.1\nucast eth0 10.0.0.3\n');
});

// corosync/corosync#336, corosync/corosync#162
it.each(['127.0.1.1', '::1'])("writes addresses if the survivor's own name resolves to %s", (loopback) => {
  const names = new Map(Object.entries({ a: loopback, b: '10.0.0.2' }));
  expect(relink('ucast eth0 a\nucast eth0 b\n', ['eth0 10.0.0.2/24'], names)).toBe(
    'ucast eth0 10.0.0.1\nucast eth0 10.0.0.2\n',
  );
});

it('refuses a host that lacks one of the networks', () => {
  expect(relink(ofInit, ['eth0 10.0.0.2/24'])).toBe('replace-no-network');
});

it('replaces whole addresses in hosts and in access rules', () => {
  const found = successorOf([survivor, networksOf('node2', 'eth0 10.0.0.12/24')], '10.0.0.2');
  const edit = (text: string): string => withNewAddresses(text, found.ok ? [found.value] : []);
  expect(edit('node1=10.0.0.21,110.0.0.2 node2=10.0.0.2,fd00::2')).toBe(
    'node1=10.0.0.21,110.0.0.2 node2=10.0.0.12,fd00::2',
  );
  expect(edit('host all r 10.0.0.2/32 md5; host all r 10.0.0.2/31 md5')).toBe(
    'host all r 10.0.0.12/32 md5; host all r 10.0.0.2/31 md5',
  );
});
