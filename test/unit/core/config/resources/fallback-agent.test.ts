import { expect, it } from 'vitest';
import type { ResourceConfiguration } from '../../../../../src/core/config/configuration.ts';
import { fallbackAgentFor, fallbackAgentText } from '../../../../../src/core/config/resources/fallback-agent.ts';
import { parse, spots } from '../parsing.ts';

/** Returns the fallback for a resource on a machine with these agents and units. */
function runs(word: string, agents: readonly string[], units: readonly string[] = []): string | undefined {
  const [type = '', ...args] = word.split('::');
  const resource: ResourceConfiguration = { written: word, kind: 'script', type, args };
  const found = fallbackAgentFor(resource, {
    agent: (name) => agents.includes(name),
    unit: (name) => units.includes(name),
  });
  return found === undefined ? undefined : fallbackAgentText(found);
}

it.each([
  [
    'Filesystem::/dev/sdb1::/srv::ext4::noatime',
    'Filesystem with device=/dev/sdb1 directory=/srv fstype=ext4 options=noatime',
  ],
  ['apache::/etc/httpd/conf/httpd.conf', 'apache with configfile=/etc/httpd/conf/httpd.conf'],
  ['LVM::vg0', 'LVM with volgrpname=vg0'],
  ['Raid1::/etc/mdadm.conf::/dev/md0', 'Raid1 with raidconf=/etc/mdadm.conf raiddev=/dev/md0'],
  ['Xinetd::tftp', 'Xinetd with service=tftp'],
  ['SendArp::192.168.1.100/eth0', 'SendArp with ip=192.168.1.100 nic=eth0'],
  ['ldirectord::ldirectord.cf', 'ldirectord with configfile=ldirectord.cf'],
])('%s calls the agent that the script called', (word, expected) => {
  const type = word.split('::')[0]!;
  expect(runs(word, [type])).toBe(`the OCF agent ${expected}`);
  expect(runs(word, []), 'not installed').toBeUndefined();
});

it("uses the unit of a former init script, under any of the service's names", () => {
  expect(runs('nginx', ['nginx'], ['nginx'])).toBe('the unit nginx.service of systemd');
  expect(runs('httpd', ['apache'], ['apache2'])).toBe('the unit apache2.service of systemd');
  expect(runs('httpd', ['apache'])).toBe('the OCF agent apache');
  expect(runs('mysqld', [], ['mariadb'])).toBe('the unit mariadb.service of systemd');
});

it('never drops an argument or uses an unrelated agent', () => {
  expect(runs('nginx::/etc/other.conf', ['nginx'], ['nginx'])).toBeUndefined();
  expect(runs('Filesystem::a::b::c::d::e', ['Filesystem'])).toBeUndefined();
  expect(runs('toString', [])).toBeUndefined();
});

it('is reported with the program that it lacks', () => {
  const parsed = parse(
    { haresources: 'node1 192.168.1.100 LVM::vg0\n' },
    { scriptExists: () => false, fallbackAgent: () => ({ runs: 'the OCF agent LVM', lacks: 'vgs' }) },
  );
  expect(spots(parsed)).toEqual(['haresources:1:21 resource-stand-in-lacks']);
});

it('gets only a note from the check', () => {
  const parsed = parse(
    { haresources: 'node1 192.168.1.100 LVM::vg0 nosuch\n' },
    {
      scriptExists: () => false,
      fallbackAgent: ({ type }) => (type === 'LVM' ? { runs: 'the OCF agent LVM' } : undefined),
    },
  );
  expect(spots(parsed)).toEqual(['haresources:1:21 resource-stand-in', 'haresources:1:30 resource-script-missing']);
  expect(parsed.configuration).toBeDefined();
});
