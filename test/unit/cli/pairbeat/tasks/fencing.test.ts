import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import type { Terminal } from '../../../../../src/cli/common/terminal.ts';
import { type FencingFlags, readRequest } from '../../../../../src/cli/pairbeat/tasks/run-fencing.ts';

const folder = mkdtempSync(join(tmpdir(), 'add-fencing-'));
afterAll(() => rmSync(folder, { recursive: true }));

function file(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

const passwordFile = [file('one', '\ufeffone\r\n')];
const bmcs = 'ipmi node1=a node2=b';
const read = (line: string, flags: FencingFlags = {}) =>
  readRequest(
    line.split(' '),
    { user: 'admin', passwordFile, yes: true, ...flags },
    ['node1', 'node2'],
    {} as Terminal,
  );

it('does not take --yes for the consent to a reset', async () => {
  expect(await read(bmcs)).toMatchObject({ value: { resets: false } });
  expect(await read(bmcs, { reset: true })).toMatchObject({ value: { resets: true } });
});

it.each([
  ['NODE1=BMC.Example', { host: 'bmc.example' }],
  ['node1=https://10.0.0.1:8443/#login', { host: '10.0.0.1', port: 8443 }],
  ['node1=fd00::1', { host: 'fd00::1' }],
  ['node1=[fd00::1]:444', { host: 'fd00::1', port: 444 }],
])('reads %s', async (word, access) => {
  expect(await read(`Redfish ${word} node2=b`)).toMatchObject({
    value: { searches: { node1: { accesses: [access] } } },
  });
});

it('gives each device its own password, in the order of the command line', async () => {
  const searches = {
    node1: { accesses: [{ secret: { password: 'two' } }] },
    node2: { accesses: [{ secret: { password: 'one' } }] },
  };
  const flags = { passwordFile: [...passwordFile, file('two', 'two')] };
  expect(await read('ipmi node2=b node1=a', flags)).toMatchObject({ value: { searches } });
});

it('looks for both nodes on a hypervisor that has no node', async () => {
  const searches = {
    node1: { accesses: [{ host: 'a' }] },
    node2: { accesses: [{ host: 'a' }, { host: 'b' }], guest: 'My VM' },
  };
  expect(await read('libvirt a node2=b', { guest: ['Node2=My VM'] })).toMatchObject({ value: { searches } });
});

it.each<[string, FencingFlags, string]>([
  ['vmware a', {}, 'must be one of'],
  ['ipmi a b', {}, "Name each node's BMC"],
  ['ipmi node1=a node1=b', {}, "Name each node's BMC"],
  ['ipmi node1=a node3=b', {}, 'must be node1 or node2'],
  ['ipmi node1=-oX node2=b', {}, 'Write each device'],
  ['ipmi node1=a:70000 node2=b', {}, 'Write each device'],
  ['libvirt root@a', {}, 'after --user'],
  ['libvirt node1=a', {}, 'hypervisor of node2'],
  ['libvirt a', { guest: ['web'] }, 'must be node1 or node2'],
  ['libvirt a', { user: 'a;b' }, 'only letters'],
  ['libvirt a', { sshKey: 'key' }, 'either'],
  ['proxmox a', {}, 'admin@pve'],
  [bmcs, { insecure: true }, 'applies only'],
  [bmcs, { guest: ['node1=a'] }, 'applies only'],
  [bmcs, { passwordFile: [file('long', 'x'.repeat(21))] }, 'at most 20'],
  [bmcs, { passwordFile: [file('space', 'x \n')] }, 'ends with a space'],
])('refuses "%s" with %j', async (line, flags, reason) => {
  expect(await read(line, flags)).toMatchObject({
    problem: { code: 'usage', fields: { reason: expect.stringContaining(reason) } },
  });
});
