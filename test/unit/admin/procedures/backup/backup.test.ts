import { createHash } from 'node:crypto';
import * as fs from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { expect, it, vi } from 'vitest';
import { type Backup, readBackup, writeBackup } from '../../../../../src/admin/procedures/backup/backup-file.ts';
import { freshHostSteps } from '../../../../../src/admin/procedures/backup/fresh-host.ts';
import { readImage, savedTree } from '../../../../../src/admin/procedures/backup/image.ts';
import { makeBackup } from '../../../../../src/admin/procedures/backup/make-backup.ts';
import { requestFor, restoreTask } from '../../../../../src/admin/procedures/backup/restore.ts';
import { readRecord } from '../../../../../src/admin/procedures/init/record.ts';
import type { WithHost } from '../../../../../src/admin/procedures/replace/login.ts';
import { newHostSteps } from '../../../../../src/admin/procedures/replace/new-host.ts';
import { type Result, success } from '../../../../../src/core/base/result.ts';
import { emptyCibText } from '../../../../../src/core/cib/empty.ts';
import { nextGeneration } from '../../../../../src/io/files/node-identity.ts';
import { digestOfEntries } from '../../../../../src/io/kept-files/read-tree.ts';
import { projectRoot } from '../../../../support/project-root.ts';
import { temporaryDirectory } from '../../../../support/temporary-directory.ts';

const must = <Value>(result: Result<Value>): Value => (result.ok ? result.value : expect.fail(JSON.stringify(result)));
const codeOf = (result: Result<unknown>): string | undefined => (result.ok ? undefined : result.problem.code);

function hostWith(files: Readonly<Record<string, string>>) {
  const root = temporaryDirectory();
  for (const [name, text] of Object.entries(files)) {
    fs.mkdirSync(join(root, name, '..'), { recursive: true });
    fs.writeFileSync(join(root, name), text, { mode: 0o600 });
  }
  const [haDir, stateDir, runDir] = ['ha.d', 'state', 'run'].map((name) => join(root, name)) as [
    string,
    string,
    string,
  ];
  return { node: 'node1', haDir, stateDir, runDir, logDir: root, unitDir: root, file: join(root, 'backup') };
}

async function savedHost() {
  const host = hostWith({
    'ha.d/ha.cf': 'ucast lo 127.0.0.2\nnode node1 node2\n',
    'ha.d/nodeinfo': 'node1\n',
    'ha.d/authkeys': 'auth 1\n1 sha256 only-for-this-test-0123456789abcdef\n',
    'ha.d/haresources': 'node1 127.0.0.120/8\n',
    'state/unit-guard.json': '{"serial":1,"isOn":true}',
    'state/accepted-ports': 'a finding',
    'state/lease.json': 'a promise of the old host',
    'state/postgresql/data/record.json': 'describes the old copy',
  });
  const { uuid } = must(await nextGeneration(host.stateDir, { wallSeconds: () => 1000 }));
  const summary = must(await makeBackup(host, host.file, vi.fn()));
  return { ...host, uuid, summary };
}

it('restores the choices, but neither the identity nor the promises of the old host, and refuses that host', async () => {
  const old = await savedHost();
  expect(fs.statSync(old.file).mode & 0o777).toBe(0o600);
  expect(old.summary.data).toMatchObject({ missingNodes: ['node2'] });
  const { images, uuids, addresses } = must(readBackup(old.file));
  expect(addresses).toEqual(['127.0.0.120']);
  const fresh = hostWith({});
  const steps = freshHostSteps(fresh, async () => success('ActiveState=inactive'));
  const files = { image: images[0], stamp: '', haCf: undefined, uuids, state: {}, isStandby: false, blocks: [] };
  for (let round = 0; round < 2; round += 1) must(await steps.restoreFiles(files));
  expect(fs.readdirSync(fresh.stateDir)).toEqual(['accepted-ports', 'restoring', 'unit-guard.json']);
  expect(fs.statSync(join(fresh.haDir, 'authkeys')).mode & 0o777).toBe(0o600);
  expect(fs.readFileSync(join(fresh.haDir, 'pairbeat.conf'), 'utf8')).toBe(`replaced_uuids ${old.uuid}\n`);
  const examine = async () => must(await steps.examine({ image: images[0], paths: [] }));
  expect(await examine()).toMatchObject({ existing: [] });
  must(await steps.markStarted({}));
  expect((await examine()).existing).toContain(join(fresh.haDir, 'ha.cf'));
});

it("gives a peer that the backup lacks the other host's files without its name, and refuses a third host", async () => {
  const backup = must(readBackup((await savedHost()).file));
  const { images, login } = must(requestFor(backup, 'node2', undefined));
  expect([images[0].node, login]).toEqual(['node2', hostname().toLowerCase()]);
  expect(images[0].trees['ha.d']!.map(({ name }) => name)).toEqual(['', 'authkeys', 'ha.cf', 'haresources']);
  expect(codeOf(requestFor(backup, 'third', undefined))).toBe('restore-other-name');
});

it('restores /etc/default/heartbeat and edited files, but keeps the files of later packages', async () => {
  const old = hostWith({
    'default/heartbeat': 'PAIRBEAT_LISTEN=:1',
    'ha.d/shellfuncs': 'old',
    'ha.d/script': 'edited',
    'ha.d/gone': 'old',
  });
  const digest = createHash('md5').update('old').digest('hex');
  const conffiles = ['shellfuncs', 'script', 'gone'].map((name) => ` ${old.haDir}/${name} ${digest}\n`).join('');
  const run = async ([program]: readonly string[]) => success(program === 'dpkg-query' ? conffiles : '');
  const image = must(await readImage(old, run));
  const fresh = hostWith({
    'default/other': '',
    'ha.d.before-replace-1/shellfuncs': 'new',
    'ha.d.before-replace-1/script': 'new',
  });
  const files = { image, stamp: '1', haCf: undefined, uuids: [], state: {}, isStandby: false, blocks: [] };
  must(await freshHostSteps(fresh, run).restoreFiles(files));
  const texts = ['../default/heartbeat', 'shellfuncs', 'script', 'gone'].map((name) =>
    fs.readFileSync(join(fresh.haDir, name), 'utf8'),
  );
  expect(texts).toEqual(['PAIRBEAT_LISTEN=:1', 'new', 'edited', 'old']);
});

it('remembers the firewall rules of an interrupted restore, but not those of the old host', async () => {
  const record = { id: '', stage: 'done', purpose: {}, formerPaths: [], newPaths: [], written: {}, units: [] };
  const init = JSON.stringify({ ...record, closeFirewall: [['old']] });
  const run = async () => success('');
  const image = must(await readImage(hostWith({ 'ha.d/ha.cf': '', 'state/init.json': init }), run));
  const fresh = hostWith({ 'state/init.json': init });
  const opened = [{ open: [], undo: [['ufw', 'delete']] }] as never;
  for (const [stamp, blocks] of [opened, [], undefined, [], opened].entries()) {
    const needs = { units: [], triggers: [], files: [], devices: [] };
    must(await newHostSteps(fresh, run, fresh.unitDir).clear({ needs, stamp: `${stamp}` }));
    if (blocks === undefined) continue;
    const files = { image, stamp: `${stamp}`, haCf: undefined, uuids: [], state: {}, isStandby: false, blocks };
    must(await freshHostSteps(fresh, run).restoreFiles(files));
    expect(readRecord(fresh.stateDir)?.closeFirewall).toEqual([['ufw', 'delete']]);
  }
});

it.each([
  ['crm', ['app.service', 'web.service', 'mariadb.service'], ['app', 'worker', 'alias']],
  ['crm', ['web.service'], []],
  ['haresources', ['app.service'], ['app.service']],
])('in %s mode with the units %j, starts no service on a data folder', async (mode, units, stopped) => {
  const saved = must(readBackup((await savedHost()).file));
  const folders = ['app', 'mariadb'].map((name) => ({ folder: `/srv/${name}`, file: '', unit: `${name}.service` }));
  const host = hostWith({ 'ha.d/ha.cf': '', 'state/data-folders.json': JSON.stringify(folders) });
  const image = must(await readImage(host, async () => success('')));
  const primitive = (id: string, type = id): string => `<primitive id="${id}" class="systemd" type="${type}"/>`;
  const resources = `<group id="g">${primitive('web')}${primitive('app')}${primitive('worker', 'web')}</group>${primitive('alias')}`;
  const cib = mode === 'crm' && emptyCibText.replace(/<resources ?\/>/, `<resources>${resources}</resources>`);
  const backup: Backup = {
    ...{ ...saved, haCf: '', addresses: [], needs: { ...saved.needs, units }, ...(cib && { cib }) },
    images: [saved.images[0], { ...image, node: 'node2', host: 'node2' }],
  };
  const restoreFiles = vi.fn(async () => success(undefined));
  const steps = {
    examine: async () => success({ existing: [], copied: {} }),
    survey: async () => success({ name: 'node2', missing: [] }),
    findBlocks: async () => success([]),
    restoreFiles,
  };
  const withHost: WithHost = (_, use) =>
    use({ steps, networks: async () => success({ name: '', addresses: [], routes: [] }) } as never);
  const task = restoreTask([withHost, withHost]);
  const checked = must(await task.check(must(requestFor(backup, saved.images[0].host, undefined)), {} as never));
  if (!('plan' in checked)) return expect.fail();
  expect(task.describe(checked.plan).data).toMatchObject({ stopped });
  await task.steps(checked.plan, {} as never)[1]!.perform({} as never);
  expect(restoreFiles).toHaveBeenCalledWith(expect.objectContaining({ isStandby: mode !== 'crm' }));
});

it('keeps a backup of both hosts beside those that lack the peer, and says how old it is', async () => {
  const host = await savedHost();
  const saved = must(readBackup(host.file));
  must(writeBackup(host.file, { ...saved, images: [saved.images[0], saved.images[0]] }));
  for (let round = 0; round < 2; round += 1)
    expect(must(await makeBackup(host, host.file, vi.fn())).lines.join()).toContain(
      `backup.complete has both hosts as they were at ${saved.time}`,
    );
  expect(must(readBackup(`${host.file}.complete`)).images).toHaveLength(2);
});

it("plans with each host's own devices, names the missing files, and starts pairbeat-serve after the page", async () => {
  const saved = must(readBackup((await savedHost()).file));
  const imageOf = async (node: string, device: string) => {
    const files = {
      'ha.d/ha.cf': `bcast ${device}\nnode node1 node2\n`,
      'ha.d/nodeinfo': node,
      'ha.d/authkeys': 'auth 1\n1 sha256 only-for-this-test-0123456789abcdef\n',
      'ha.d/haresources': 'node1 127.0.0.120/8\n',
      'ha.d/web.env': '',
      'state/data-folders.json': `[{"folder":"/srv/${node}","file":"/srv/${node}/db","unit":"app"}]`,
      'state/compared.json': '{"resources":{},"ignored":["/opt/own","User"]}',
    };
    const image = must(await readImage({ ...hostWith(files), node }, async () => success('')));
    return { ...image, host: node, enabled: ['pairbeat-web.service', 'pairbeat-serve.service'] };
  };
  const images = [await imageOf('node1', 'eth7'), await imageOf('node2', 'ens8')] as const;
  const backup = { ...saved, images, cib: emptyCibText, haCf: '', addresses: [], copied: { '/etc/app': 'saved' } };
  const withHost = (name: string, device: string, digest: string): WithHost => {
    const steps = {
      examine: async () => success({ existing: [], copied: { '/etc/app': digest } }),
      survey: async ({ devices }: Backup['needs']) =>
        success({ name, missing: devices.join() === device ? [] : [device] }),
      findBlocks: async () => success([]),
    };
    return (_, use) => use({ steps, networks: async () => success({ name, addresses: [], routes: [] }) } as never);
  };
  const task = restoreTask([withHost('node1', 'eth7', digestOfEntries([])), withHost('node2', 'ens8', 'saved')]);
  const checked = must(await task.check(must(requestFor(backup, 'node1', undefined)), {} as never));
  if (!('plan' in checked)) return expect.fail();
  const text = task.describe(checked.plan).lines.join('\n');
  for (const part of [
    '/etc/app is missing on node1.',
    'node2 had in /srv/node2.',
    'of node1: /opt/own.',
    'Only node2 has all',
  ])
    expect(text).toContain(part);
  const titles = task.steps(checked.plan, {} as never).map(({ title }) => title);
  expect(titles.slice(-3)).toEqual([
    'Compare the paths of "pairbeat add files"',
    'Start the web page on both hosts',
    'Start pairbeat-serve.service',
  ]);
  const withoutPage = { ...checked.plan, images: images.map((image) => ({ ...image, enabled: [] })) };
  expect(task.steps(withoutPage as never, {} as never).map(({ title }) => title)).toEqual(titles.slice(0, -2));
});

const edited =
  (edit: (backup: Backup) => unknown) =>
  (bytes: Buffer): Buffer => {
    const backup = JSON.parse(gunzipSync(bytes).toString());
    edit(backup);
    return gzipSync(JSON.stringify(backup));
  };
const withEntry = (change: object) => edited(({ images }) => Object.assign(images[0].trees['ha.d']![1]!, change));
const withTree = (key: string) => edited(({ images: [{ trees }] }) => Object.assign(trees, { [key]: trees['ha.d'] }));

it.each<[string, (bytes: Buffer) => Buffer, string?]>([
  ['is empty', () => Buffer.alloc(0)],
  ['is cut off', (bytes) => bytes.subarray(0, -9)],
  ['has a changed byte', (bytes) => bytes.fill(bytes[99]! ^ 1, 99, 100)],
  ['is another archive', () => gzipSync('ha.d/\0\0')],
  ['expands without limit', () => gzipSync(Buffer.alloc(50 << 20), { level: 1 })],
  ['names a path above its folder', withEntry({ name: '../shadow' })],
  ['has a program that runs as its owner', withEntry({ mode: 0o4755 })],
  ['lacks the content of a file', withEntry({ content: 'absent' })],
  ['names another unit', withTree('units/ssh.service.d')],
  [
    'names a unit outside its folder',
    edited(({ needs }) => Object.assign(needs, { projects: [{ name: '/../x', file: '/a' }] })),
  ],
  ['has an identity', withTree('state/hb_uuid')],
  ['is of a later release', edited((backup) => Object.assign(backup, { release: '10.0.0' })), 'restore-file-newer'],
])('refuses a file that %s', async (_, damage, code = 'restore-file-unusable') => {
  const { file } = await savedHost();
  fs.writeFileSync(file, damage(fs.readFileSync(file)));
  expect(codeOf(readBackup(file))).toBe(code);
});

it.each([
  [0o666, 0o755, 'restore-file-untrusted'],
  [0o600, 0o777, 'restore-file-untrusted'],
  [0o600, 0o1777, undefined],
])(
  'reads a file of mode %o in a folder of mode %o only if no other user can change it',
  async (mode, folderMode, code) => {
    const folder = temporaryDirectory(folderMode);
    const [file, link] = [join(folder, 'backup'), join(temporaryDirectory(), 'link')];
    fs.copyFileSync((await savedHost()).file, file);
    fs.chmodSync(file, mode);
    fs.symlinkSync(file, link);
    for (const read of [readBackup(file), readBackup(link)]) expect(read.ok ? undefined : read.problem.code).toBe(code);
    expect(codeOf(readBackup(join(folder, 'absent')))).toBe('file-not-readable');
  },
);

it.runIf(process.getuid?.() === 0)(
  "writes through no other user's link, and gives no backup to that user",
  async () => {
    const host = await savedHost();
    const [link, target] = [`${host.file}.link`, join(host.logDir, 'target')];
    fs.symlinkSync(target, link);
    for (const path of [link, host.file]) fs.lchownSync(path, 65534, 65534);
    expect(codeOf(await makeBackup(host, link, vi.fn()))).toBe('file-not-writable');
    expect(fs.existsSync(target)).toBe(false);
    must(await makeBackup(host, host.file, vi.fn()));
    expect(fs.statSync(host.file).uid).toBe(0);
  },
);

/** The files in the source that hold no choice, or that are not directly in the state directory. */
const notNeeded: Readonly<Record<string, string>> = {
  'the identity and the promises of a host': `hb_uuid hb_generation hostcache delhostcache peers.json peer-contact.json lease.json
    fenced-peer.json fencing-rule.json witness-addresses.json nodes.json crm-configured.json`,
  'failures and history': `crm-failures.json earlier-failures.json failed-stops.json stuck-at-peer.json split.json journal
    taken-on-silence.json lost-commits.json last-drill.json watchdog-tests.json failback.json`,
  'work on the old hosts': `standby.json unmanaged.json unmanaged-at-peer.json procedure.json postgresql-setup.json
    switch.json restoring witness-change.json`,
  'records of the data and the files of the old hosts': 'record.json files state.json undo.json',
  'made anew, or saved from its source': 'crm fencing fifo reserve',
  'in another directory': `package.json files.json web-firewall.json daemon.json status.json trouble.json contact-probe.json
    heartbeat-verdicts.json host-calls.json host-lease.json host-services.json listener.json hostconfig.json config.json`,
};

it('saves each stored file, unless it is listed as not needed', () => {
  const sources = fs
    .readdirSync(join(projectRoot, 'src'), { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.ts'));
  const names = sources.flatMap(
    (path) =>
      fs
        .readFileSync(join(projectRoot, 'src', path), 'utf8')
        .match(/(?<=['`/])[a-z][a-z-]+\.json(?=['`])|(?<=join\([\w.]*stateDir, ')[\w.-]+/g) ?? [],
  );
  const listed = Object.values(notNeeded).join(' ').split(/\s+/);
  expect(names).toContain('unit-guard.json');
  expect([...new Set(names)].filter((name) => !savedTree.test(`state/${name}`) && !listed.includes(name))).toEqual([]);
});
