import { expect, it } from 'vitest';
import { findMissingSoftware } from '../../../src/admin/procedures/volume/needs.ts';
import { volumesCheck } from '../../../src/readiness/host/volumes-check.ts';
import type { ProgramEnd } from '../../../src/readiness/program.ts';
import { volumeParameters } from '../../support/drbd-states.ts';

const volume = { id: 'data', agent: 'ocf:pairbeat:Volume', parameters: { ...volumeParameters, encrypted: 'yes' } };
const exited = (output: string, errorOutput = ''): ProgramEnd => ({ kind: 'exited', exitCode: 0, output, errorOutput });
const working = exited('/bin/sh -c node\\ volume-handler.js');

async function findingsWith(changes: Record<string, string | undefined>, ended = working, resources = [volume]) {
  const files: Record<string, string | undefined> = {
    '/sys/module/drbd/parameters/usermode_helper': '/sbin/drbdadm\n',
    '/sys/block/drbd100/slaves/sdb': 'link',
    '/sys/block/loop0/loop/backing_file': '/srv/data2/other.iso\n',
    '/sys/fs/ext4/drbd100/errors_count': '0\n',
    ...changes,
  };
  const { findings } = await volumesCheck({
    textAt: (path) => files[path] ?? '',
    namesIn: (folder) =>
      Object.keys(files).flatMap((path) =>
        files[path] && path.startsWith(`${folder}/`) ? path.slice(folder.length).split('/')[1]! : [],
      ),
    run: async () => ended,
  }).run({ self: 'node1', directories: { runDir: '/run' }, resources } as never);
  expect(findings.map(({ text, summary = text }) => summary).join()).not.toContain('Parse error');
  return findings.map(({ level, text }) => `${level}: ${text}`);
}

it('has no finding for a volume that nothing else uses', async () => {
  expect(await findingsWith({})).toEqual([]);
});

it.each([
  ['', 'default via 10.9.9.254', ['plain-volume']],
  ['', '10.9.9.0/24 scope link', []],
  ['no', 'default via 10.9.9.254', []],
])('names a plain volume that nobody has chosen on a shared link: %j, %s', async (encrypted, routes, codes) => {
  const answers: Record<string, string> = { '-o': '3: eth1 inet 10.9.9.1/24', route: routes };
  const { findings } = await volumesCheck({
    ...{ textAt: () => '', namesIn: () => [] },
    run: async (_, [word = '']) => exited(answers[word] ?? ''),
  }).run({
    ...{ self: 'node1', directories: { runDir: '/run' }, clusterAddresses: [] },
    resources: [{ ...volume, parameters: { ...volumeParameters, encrypted } }],
  } as never);
  expect(findings.map(({ code }) => code)).toEqual(codes);
});

it.each<[ProgramEnd, string]>([
  [exited('', 'other.res:1: Parse error'), '(other.res:1: Parse error)'],
  [exited(''), 'does not find it.'],
  [{ kind: 'failed', reason: 'ENOENT' }, '(ENOENT)'],
])('blocks a failover if the kernel would not reach the fence handler: %j', async (ended, cause) => {
  const [finding] = await findingsWith({}, ended);
  expect([finding?.split(':')[0], finding?.includes(cause)]).toEqual(['blocker', true]);
  expect(await findingsWith({ '/sys/block/drbd100/slaves/sdb': undefined }, ended)).toEqual([]);
});

it.each([
  ['/sys/block/loop0/loop/backing_file', '/srv/data/debian.iso\n', /^warning: .*the loop device \/dev\/loop0/],
  ['/proc/swaps', 'Filename Type\n/srv/data/swap  file\n', /^warning: .*the swap file \/srv\/data\/swap/],
  ['/proc/fs/nfs/exports', '# Path\n/srv/data\t*(rw)\n', /^warning: .*the NFS export/],
  ['/sys/fs/ext4/drbd100/errors_count', '2\n', /^note: ext4 has recorded errors/],
  ['/run/drbd/drbd-resource-pairbeat-100.conf', 'include "drbd.d/*.res";', /^note: .*an earlier release/],
  ['/run/volume/100.disk', '/dev/sdc', /^note: .* is \/dev\/sdc now, and not \/dev\/sdb/],
])('names what %s shows', async (path, text, finding) => {
  expect(await findingsWith({ [path]: text })).toEqual([expect.stringMatching(finding)]);
});

it('accepts an export of a managed NFS server', async () => {
  const server = { ...volume, id: 'nfs', agent: 'systemd:nfs-server' };
  expect(await findingsWith({ '/proc/fs/nfs/exports': '/srv/data\t*(rw)\n' }, working, [volume, server])).toEqual([]);
});

it.each([
  ['1', 'el10', undefined, true],
  ['1', 'el9', 'pp', true],
  ['1', 'el9', undefined, false],
  ['0', 'el10', 'pp', false],
])("SELinux with enforce=%s on %s and LINBIT's module %s is an obstacle: %s", async (mode, platform, module, is) => {
  const files: Record<string, string | undefined> = {
    '/sys/fs/selinux/enforce': mode,
    '/etc/os-release': `PLATFORM_ID="platform:${platform}"\n`,
    '/var/lib/selinux/targeted/active/modules/200/drbd/lang_ext': module,
  };
  const missing = await findMissingSoftware((path) => files[path] ?? '');
  expect([await findingsWith(files), missing].map((texts) => texts.join().includes('SELinux'))).toEqual([is, is]);
});
