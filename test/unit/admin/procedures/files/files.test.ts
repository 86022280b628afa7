import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import * as fs from 'node:fs';
import { writeFileSync } from 'node:fs';
import { uptime } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { addFiles } from '../../../../../src/admin/procedures/files/add.ts';
import { keepFiles, syncFiles } from '../../../../../src/admin/procedures/files/choose.ts';
import { dissolveStep, firstAgreementStep, restoreStep } from '../../../../../src/admin/procedures/files/lifecycle.ts';
import { describeFiles } from '../../../../../src/admin/procedures/files/overview.ts';
import { filesOn } from '../../../../../src/admin/procedures/files/parcels.ts';
import { removeFiles } from '../../../../../src/admin/procedures/files/remove.ts';
import { readAddRequest } from '../../../../../src/admin/procedures/files/request.ts';
import { revertFiles } from '../../../../../src/admin/procedures/files/revert.ts';
import { withWholeFiles } from '../../../../../src/admin/procedures/files/store.ts';
import { troubleOf } from '../../../../../src/admin/procedures/files/sync.ts';
import { byName, changesBetween, keptLimits } from '../../../../../src/core/kept-files/entries.ts';
import { refusalOf } from '../../../../../src/core/kept-files/refusals.ts';
import { setMark } from '../../../../../src/io/kept-files/marks.ts';
import { readTree } from '../../../../../src/io/kept-files/read-tree.ts';
import {
  readSets,
  readState,
  readTroubles,
  troubleFile,
  volatileFolder,
} from '../../../../../src/io/kept-files/records.ts';
import { TreeWriter } from '../../../../../src/io/kept-files/write-tree.ts';
import { describeLine, describe as describeProblem, templateOf } from '../../../../../src/messages/catalogue.ts';
import type { CheckContext, CheckResult } from '../../../../../src/readiness/check.ts';
import { writeDataFolders } from '../../../../../src/readiness/data/record.ts';
import { filesCheck, keptFileTest } from '../../../../../src/readiness/host/files-check.ts';
import * as sandbox from '../../../../../src/readiness/sandbox/sandbox.ts';
import { ability, rootOverlay } from '../../../../support/abilities.ts';
import { needs } from '../../../../support/needs.ts';
import { TaskRuns } from '../../../../support/task-runs.ts';
import { removeTemporaryDirectories } from '../../../../support/temporary-directory.ts';
import { bindCapability, canSetAttributes, namedAcl, plainAcl, setAttribute } from './attributes.ts';
import { type Node, TwoHosts } from './two-hosts.ts';

// The files of a test are complete when its command begins, so the command need not wait a second for more.
vi.mock('node:timers/promises', () => ({
  setTimeout: (ms: number) => new Promise((resolve) => setTimeout(resolve, Math.min(ms, 30))),
}));

const first = { 'site/key': 'key 1', 'site/cert': 'cert 1', 'site/conf/main': 'main 1' };
let hosts: TwoHosts;

beforeEach(() => {
  hosts = new TwoHosts();
  hosts.write('node1', first);
});
afterEach(removeTemporaryDirectories);

const shell = (node: Node, script: string): unknown =>
  execFileSync('sh', ['-ec', script], { cwd: hosts.path(node, '') });
const keep = (node: Node, paths: string[] = []): ReturnType<TwoHosts['runs']['run']> =>
  hosts.runs.run(keepFiles, { node, paths });
const expectBoth = (files: object): void => expect([hosts.read('node1'), hosts.read('node2')]).toEqual([files, files]);
const problem = (code: string): object => ({ ok: false, problem: { code } });
const script = (text: string): string[] => ['/bin/sh', '-c', `cd ${hosts.root}; ${text}`];

describe('add files', () => {
  it('copies a folder that only the peer has, with its modes, links and missing parents', async () => {
    shell('node2', 'mkdir -p ssl/le/live ssl/le/archive; cd ssl; echo 1 >le/archive/key1; chmod 600 le/archive/key1');
    shell('node2', 'chmod 710 ssl; chmod 2750 ssl/le/archive; ln -s ../archive/key1 ssl/le/live/key');
    expect(await hosts.add({ paths: [join(hosts.root, 'ssl/le')] })).toBe('done');
    const listing = (node: Node): string => String(shell(node, "find ssl -printf '%p %y %m %l\\n' | sort"));
    expect(listing('node1')).toBe(listing('node2'));
    expect(await hosts.add({ paths: [join(hosts.root, 'ssl/le')] })).toBe('unchanged');
  });

  it('lists what the first copy replaces, and changes nothing in a dry run', async () => {
    hosts.write('node2', { 'site/key': 'other', 'site/own': 'own' });
    const before = hosts.read('node2');
    await hosts.runs.run(addFiles, hosts.request(), { isDryRun: true });
    expect(hosts.runs.lines).toEqual(
      expect.arrayContaining([`  replace ${hosts.site}/key`, `  delete  ${hosts.site}/own`]),
    );
    expect(hosts.read('node2')).toEqual(before);
    expect(fs.readdirSync(hosts.context('node2').stateDir)).toEqual([]);
  });

  it('says what a failover loses if a service itself writes to the path', async () => {
    const folder = `${hosts.site}/conf`;
    writeDataFolders(hosts.pair.directories.stateDir, [{ unit: 'dnsmasq.service', folder, file: `${folder}/main` }]);
    await hosts.runs.run(addFiles, hosts.request(), { isDryRun: true });
    expect(hosts.runs.lines.join()).toContain(`dnsmasq.service itself writes to ${folder}.`);
  });

  it('needs --from on a passive host whose files differ', async () => {
    hosts.write('node2', { 'site/key': 'in use' });
    hosts.active = 'node2';
    expect(await hosts.add()).toBe('kept-files-needs-source');
    expect(await hosts.add({ from: 'node2' })).toBe('done');
    expectBoth({ 'site/key': 'in use' });
  });

  it('refuses an empty source, a missing path and paths that overlap', async () => {
    expect(await hosts.add({ from: 'node2' })).toBe('kept-files-source-empty');
    expect(await hosts.add({ paths: [`${hosts.site}2`] })).toBe('kept-files-missing');
    expect(await hosts.add({ paths: [hosts.site, `${hosts.site}/conf`] })).toBe('kept-files-overlap');
  });

  it('adds nothing if the test fails on the peer', async () => {
    hosts.write('node1', { module: '' });
    expect(await hosts.add({ check: script('test -e module') })).toBe('kept-files-rejected');
    expect(hosts.read('node2')).toEqual({});
    expect([readSets(hosts.context('node1')), readSets(hosts.context('node2'))]).toEqual([[], []]);
  });

  it('warns of a link whose target is not copied', async () => {
    shell('node1', 'ln -s ../archive/key site/live');
    await hosts.add();
    expect(hosts.runs.warnings).toMatchObject([{ code: 'kept-files-link-outside' }]);
  });

  it.each([1, 2])('is undone or completed by Ctrl-C, and resumed after a power cut, at step %i', async (step) => {
    await hosts.runs.pressCtrlC(addFiles, hosts.request(), step);
    expect([readSets(hosts.context('node2')).length, hosts.read('node2')]).toEqual(step === 1 ? [0, {}] : [1, first]);
    await hosts.runs.run(removeFiles, { paths: [] });
    await hosts.runs.cutPower(addFiles, hosts.request(), step);
    expect(await hosts.add()).toBe('done');
    expectBoth(first);
  });

  it('waits for files that are still in use', async () => {
    shell('node1', 'touch site/.certbot.lock');
    vi.spyOn(hosts.pair, 'pause').mockImplementation(async () => void shell('node1', 'rm site/.certbot.lock'));
    expect(await new TaskRuns(hosts.pair).run(addFiles, hosts.request())).toMatchObject({ value: { outcome: 'done' } });
    expectBoth(first);
  });

  it('does not overwrite an edit that was made after the plan', async () => {
    const confirm = async (): Promise<boolean> => hosts.write('node2', { 'site/key': 'late' }) ?? true;
    expect(await hosts.runs.run(addFiles, hosts.request(), { confirm })).toMatchObject(
      problem('kept-files-plan-outdated'),
    );
    expect(hosts.read('node2')).toEqual({ 'site/key': 'late' });
  });

  it.each([
    ...['/', '/etc', '/var', '/var/lib', '/etc/ha.d', '/etc/ha.d/authkeys', '/etc/ssh', '/etc/ssh/ssh_host_rsa_key'],
    ...[
      '/etc/machine-id',
      '/var/lib/heartbeat/crm',
      '/var/lib/postgresql/17',
      '/proc/1',
      '/usr/bin/sudo',
      '/etc/default',
    ],
    ...['', 'etc/nginx', '/etc/nginx/../shadow', '/etc//shadow', '/etc/shadow/', '/etc/a\nb', '/srv/state/files'],
  ])('refuses the path %j', (path) => {
    expect(refusalOf(path, ['/srv/state'])).toBeDefined();
  });

  it.each(['/etc/nginx', '/etc/ssh/sshd_config', '/etc/hosts.allow', '/var/www/html', '/srv/my site/.env'])(
    'accepts %s',
    (path) => {
      expect(refusalOf(path, [])).toBeUndefined();
    },
  );

  it('reads pasted words like clean ones, and gives no command to a shell', () => {
    const read = (options: object): unknown => readAddRequest(['/etc/nginx/\r', ' /etc//nginx'], options, ['node1']);
    expect(read({ from: 'Node1 ', check: '/bin/test "a b"', reload: ['postfix'] })).toEqual({
      ok: true,
      value: { paths: ['/etc/nginx'], from: 'node1', check: ['/bin/test', 'a b'], reload: ['postfix.service'] },
    });
    expect(read({ checkOnHost: true })).toMatchObject(problem('usage'));
    for (const check of ['true && false', '“true”', '', 'no-such-program', 'true "open'])
      expect(read({ check })).toMatchObject(problem('usage'));
  });
});

describe('the copying in the background', () => {
  beforeEach(() => hosts.add());

  it.each(['node1', 'node2'] as const)(
    'carries edits, deletions, renames, modes and new types from %s',
    async (node) => {
      for (const command of [
        'echo 2 >site/key; echo 2 >site/extra',
        'rm site/extra',
        'mv site/cert site/cert.pem; chmod 600 site/key',
        'mv site/conf site/conf.1; ln -s conf.1 site/conf',
        'rm site/conf site/key; mkdir site/key; echo 3 >site/conf',
        ': >site/blank',
      ]) {
        shell(node, command);
        const wanted = hosts.read(node);
        expect(await hosts.sync(), command).toEqual([]);
        expectBoth(wanted);
      }
      expect(await hosts.sync()).toEqual([]);
    },
  );

  it('carries names that are not UTF-8, or that mean something to a program', async () => {
    shell('node2', `cd site; touch "$(printf 'caf\\351')" "$(printf 'a\\nb')" ./-rf __proto__ 'ü ' ${'n'.repeat(255)}`);
    expect(await hosts.sync()).toEqual([]);
    const names = (node: Node): string[] => fs.readdirSync(hosts.path(node, 'site'), 'latin1').sort();
    expect(names('node1')).toEqual(names('node2'));
    expect(names('node1')).toContain('caf\xe9');
  });

  it('carries files that need many messages, and leaves no mixture if the peer is lost in between', async () => {
    hosts.write('node1', { 'site/key': randomBytes(100_000), 'site/cert': randomBytes(100_000) });
    hosts.answersLeft = 5;
    expect(await hosts.sync()).toEqual(['procedure-node-unavailable node2']);
    expect(hosts.read('node2')).toEqual(first);
    hosts.answersLeft = Number.POSITIVE_INFINITY;
    await hosts.sync();
    hosts.write('node2', { 'site/conf/main': randomBytes(100_000) });
    const wanted = hosts.read('node2');
    expect(await hosts.sync()).toEqual([]);
    expectBoth(wanted);
  });

  it.each([1, 2, 3, 4, 5])('copies the next edit if the peer was lost after %i messages', async (messages) => {
    for (const command of ['touch site/key', 'echo 2 >site/key']) {
      shell('node2', command);
      hosts.answersLeft = messages;
      await hosts.sync();
      hosts.answersLeft = Number.POSITIVE_INFINITY;
      hosts.write('node2', { 'site/cert': command });
      expect(await hosts.sync()).toEqual([]);
      expect(hosts.read('node1')).toEqual(hosts.read('node2'));
    }
  });

  it.each([1, 2, 3, 4, 5])('completes an agreement if the peer was lost after %i messages', async (messages) => {
    shell('node1', 'touch site/key');
    hosts.answersLeft = messages;
    await hosts.sync();
    hosts.answersLeft = Number.POSITIVE_INFINITY;
    await hosts.sync();
    const agreedOn = (node: Node) => readState(hosts.context(node)).agreed[hosts.site]!.id;
    expect(agreedOn('node2')).toBe(agreedOn('node1'));
  });

  it('ignores swap files, lock files and FIFOs', async () => {
    shell('node1', 'touch site/.key.swp site/.certbot.lock; mkfifo site/pipe');
    shell('node2', 'echo 2 >site/key');
    expect(await hosts.sync()).toEqual([]);
    expect(hosts.read('node1')).toMatchObject({ 'site/key': '2\n', 'site/pipe': 'special' });
    expect(Object.keys(hosts.read('node2')).sort()).toEqual(Object.keys(first).sort());
  });

  it('overwrites nothing if both hosts have changed, until one command chooses', async () => {
    for (const node of ['node1', 'node2'] as const) hosts.write(node, { 'site/key': node });
    expect(await hosts.sync()).toEqual(['conflict']);
    expect([hosts.read('node1')['site/key'], hosts.read('node2')['site/key']]).toEqual(['node1', 'node2']);
    expect(readTroubles(hosts.context('node2'))).toMatchObject([
      { text: expect.stringContaining('pairbeat files keep') },
    ]);
    expect(await describeFiles(hosts.pair)).toMatchObject({ value: { data: { paths: [{ state: 'held' }] } } });
    expect(await hosts.runs.run(syncFiles, { paths: [] })).toMatchObject(problem('kept-files-conflict'));
    await keep('node2');
    expectBoth({ ...first, 'site/key': 'node2' });
    expect(readTroubles(hosts.context('node2'))).toEqual([]);
    expect(await keep('node1')).toMatchObject({ value: { outcome: 'unchanged' } });
  });

  it('never overwrites the chosen host, also not with an edit that only the peer has made', async () => {
    hosts.write('node1', { key: '1', cert: '1' });
    await hosts.add({ paths: ['key', 'cert'].map((name) => join(hosts.root, name)) });
    hosts.write('node1', { cert: '2' });
    hosts.write('node2', { key: '3', cert: '3' });
    await keep('node1');
    hosts.write('node2', { 'site/key': 'bad' });
    await keep('node1');
    expectBoth({ ...first, key: '1', cert: '2' });
  });

  it('copies other paths while one fails its test, and keeps the output of that test out of the status', async () => {
    hosts.write('node1', { other: '1' });
    await hosts.add({ paths: [join(hosts.root, 'other')], check: script('! grep s3cret other') });
    hosts.write('node1', { other: 's3cret', 'site/key': 'key 2' });
    expect(await hosts.sync()).toEqual(['test-failed node1']);
    expect(hosts.read('node2')).toMatchObject({ other: '1', 'site/key': 'key 2' });
    expect(readTroubles(hosts.context('node1'))).toMatchObject([
      { text: expect.stringContaining('s3cret'), finding: expect.not.stringContaining('s3cret') },
    ]);
  });

  it.each([
    ['has grown', 0],
    ['has been copied just below the limit', 1],
  ])('holds a large path that %s, and still copies a small one', async (_, room) => {
    const half = keptLimits.bytes / 2;
    const sizeOf = (files: object): number => Object.values(files).join('').length;
    hosts.write('node1', { cert: '1' });
    await hosts.add({ paths: [join(hosts.root, 'cert')] });
    const uploads = { 'site/a': Buffer.alloc(half), 'site/b': Buffer.alloc(half - sizeOf(first) - room) };
    for (const node of ['node1', 'node2'] as const) hosts.write(node, uploads);
    await hosts.sync();
    hosts.write('node1', { cert: '22' });
    await hosts.sync();
    expect(hosts.read('node2')['cert']).toBe('22');
    expect(readTroubles(hosts.context('node1'))[0]!.text).toContain(`${hosts.site} on node1 is not copied`);
  });

  it('does not copy the files that certbot has changed for a challenge', async () => {
    shell('node1', 'touch site/.certbot.lock; cp -p site/conf/main saved; echo challenge >site/conf/main');
    expect(await hosts.sync()).toEqual(['changing node1']);
    shell('node1', 'mv saved site/conf/main; rm site/.certbot.lock; echo 2 >site/cert');
    expect(await hosts.sync()).toEqual([]);
    expectBoth({ ...first, 'site/cert': '2\n' });
  });

  it('fills a folder that was empty when it was added', async () => {
    shell('node1', 'mkdir certs');
    await hosts.add({ paths: [join(hosts.root, 'certs')] });
    for (const command of ['mkdir certs/live', 'touch certs/live/key']) {
      shell('node1', command);
      expect(await hosts.sync()).toEqual([]);
    }
    expect(hosts.read('node2', 'certs')).toEqual({ 'certs/live/key': '' });
  });

  it('holds a key while its certificate is in conflict, but not an unrelated path', async () => {
    hosts.write('node1', { key: '1', cert: '1' });
    await hosts.add({ paths: ['key', 'cert'].map((name) => join(hosts.root, name)) });
    hosts.write('node1', { key: '2', cert: '2', 'site/key': '2' });
    hosts.write('node2', { cert: '3' });
    expect(await hosts.sync()).toEqual(['waiting', 'conflict']);
    expect(hosts.read('node2')).toMatchObject({ key: '1', cert: '3', 'site/key': '2' });
    await keep('node1');
    expect(hosts.read('node2')).toMatchObject({ key: '2', cert: '2' });
  });

  it.each([
    ['removed', 'rm -r site', 'emptied'],
    ['unmounted', 'rm -r site; mkdir site', 'emptied'],
    ['wiped but for one file', 'rm -r site/key site/conf', 'emptied'],
    ['truncated on a full disk', ': >site/key; : >site/cert', 'emptied'],
    ['restored with its old times', 'rm -r site; tar xf backup.tar', 'restored'],
    ['restored over the present files', 'tar xf backup.tar', 'restored'],
  ])('never takes a folder that was %s, even after a later edit', async (_, command, doubt) => {
    shell('node2', 'tar cf backup.tar site');
    hosts.write('node1', { 'site/key': 'key 2' });
    await hosts.sync();
    shell('node2', command);
    expect(await hosts.sync()).toEqual([`doubt ${doubt} node2`]);
    hosts.write('node2', { 'site/key': 'key 3', 'site/cert': 'cert 3', 'site/conf/main': 'main 3' });
    expect(await hosts.sync()).toEqual([`doubt ${doubt} node2`]);
    await keep('node1');
    expect(hosts.read('node2', 'site')).toEqual({ ...first, 'site/key': 'key 2' });
  });

  it.each(['rm site/new; touch -r backup site', 'rm -r site/*; cp -a backup/* site', 'rm -r site; cp -r backup site'])(
    'does not delete a file that was added after the backup: %s',
    async (restore) => {
      shell('node2', 'cp -a site backup');
      hosts.write('node1', { 'site/new': 'new' });
      await hosts.sync();
      shell('node2', restore);
      expect(await hosts.sync()).toEqual(['doubt restored node2']);
    },
  );

  it('brings a host that was restored with its state up to date, and holds one without its state', async () => {
    shell('node2', 'cp -a site ../state ../run/');
    hosts.write('node2', { 'site/key': 'key 2' });
    await hosts.sync();
    shell('node2', 'rm -r site ../state; cp -a ../run/site .; cp -a ../run/state ..');
    expect(await hosts.sync()).toEqual([]);
    expectBoth({ ...first, 'site/key': 'key 2' });
    shell('node2', 'rm -r ../state/files; echo 3 >site/key');
    expect(await hosts.sync()).toEqual(['doubt unrecorded node2']);
  });

  it('does not let even a command delete the files of the peer from an empty host', async () => {
    shell('node2', 'rm -r site');
    expect(await keep('node2')).toMatchObject(problem('kept-files-source-empty'));
    expect(hosts.read('node1')).toEqual(first);
  });

  it('keeps ten previous versions and the last of each path, and brings the last or a named one back on both hosts', async () => {
    hosts.write('node1', { other: 'new' });
    hosts.write('node2', { other: 'lost' });
    await hosts.add({ paths: [join(hosts.root, 'other')] });
    for (let edit = 2; edit <= 13; edit += 1) {
      hosts.write('node1', { 'site/key': `key ${edit}` });
      await hosts.sync();
    }
    const names = fs.readdirSync(join(hosts.context('node2').stateDir, 'files/previous')).sort();
    expect(names).toHaveLength(11);
    await hosts.runs.run(revertFiles, {});
    expectBoth({ ...first, other: 'new', 'site/key': 'key 12' });
    expect(await hosts.runs.run(revertFiles, {})).toMatchObject({ value: { outcome: 'unchanged' } });
    await hosts.runs.run(revertFiles, { name: names[0] });
    expectBoth({ ...first, other: 'lost', 'site/key': 'key 12' });
  });

  it.each([
    ['a setuid program', 'chmod 4755 site/key', 'entry-refused setuid node2'],
    ['a database', "printf 'SQLite format 3\\0' >site/db", 'entry-refused database node2'],
    [
      'a hard link that another user may have made',
      'chmod 777 site; echo s >secret; ln secret site/link',
      'entry-refused hardLink node2',
    ],
    ['a link in the place of the path', 'mv site other; ln -s other site', 'is-link node2'],
    ['a huge file', 'truncate -s 1T site/key', 'too-large node2'],
    ['too many files', 'cd site; seq 2001 | xargs touch', 'too-large node2'],
  ])('refuses %s', async (_, command, expected) => {
    shell('node2', command);
    expect(await hosts.sync()).toEqual([expected]);
    expect(hosts.read('node1')).toEqual(first);
  });

  describe('with extended attributes', () => {
    needs(ability('a file system and the right to set capabilities and access control lists', canSetAttributes));

    it.each([
      ['key', 'security.capability', bindCapability, 'capability'],
      ['key', 'system.posix_acl_access', namedAcl, 'acl'],
      ['conf', 'system.posix_acl_default', namedAcl, 'acl'],
    ])('refuses %s with %s on either host', async (name, attribute, value, reason) => {
      hosts.write('node1', { 'site/key': 'key 2' });
      for (const node of ['node2', 'node1'] as const) {
        setAttribute(hosts.path(node, `site/${name}`), attribute, value);
        expect(await hosts.sync()).toEqual([`entry-refused ${reason} ${node}`]);
      }
      expect(hosts.read('node2')).toEqual(first);
    });

    it('copies a folder whose default list only sets the mode of new files', async () => {
      setAttribute(hosts.path('node1', 'site/conf'), 'system.posix_acl_default', plainAcl);
      hosts.write('node1', { 'site/conf/new': 'new' });
      expect(await hosts.sync()).toEqual([]);
      expectBoth({ ...first, 'site/conf/new': 'new' });
    });
  });

  it('gives a copy the time of its arrival, so that a cache of the former content is renewed', async () => {
    const timeOn = (node: Node): number => fs.statSync(hosts.path(node, 'site/key')).mtimeMs;
    hosts.write('node1', { 'site/key': 'key 2' });
    // The kernel's clock for files advances in ticks of up to 10 ms.
    await new Promise((resolve) => setTimeout(resolve, 20));
    expect(await hosts.sync()).toEqual([]);
    expect(timeOn('node2')).toBeGreaterThan(timeOn('node1'));
  });

  it('stops after remove files, which leaves the files', async () => {
    expect(await hosts.runs.run(removeFiles, { paths: [`${hosts.site}/key`] })).toMatchObject(
      problem('kept-files-part-of-path'),
    );
    await hosts.runs.run(removeFiles, { paths: [hosts.site] });
    hosts.write('node1', { 'site/key': 'key 2' });
    await hosts.sync();
    expect(hosts.read('node2')).toEqual(first);
    expect(await hosts.runs.run(removeFiles, { paths: [hosts.site] })).toMatchObject({
      value: { outcome: 'unchanged' },
    });
  });
});

describe('the test of a change', () => {
  it('can change nothing on either host, until root has it run outside the sandbox', async () => {
    needs(rootOverlay);
    const check = script('touch written && test -e site/key');
    expect(await hosts.add({ check })).toBe('done');
    expectBoth(first);
    await hosts.add({ check, checksOnHost: true });
    expect(await hosts.add()).toBe('unchanged');
    hosts.write('node1', { 'site/key': 'key 2' });
    await hosts.sync();
    expectBoth({ ...first, 'site/key': 'key 2', written: '' });
  });

  it('still decides on a host that cannot build a sandbox', async () => {
    const spy = vi.spyOn(sandbox, 'runInSandbox').mockResolvedValue({ kind: 'unavailable', reason: 'no overlay' });
    onTestFinished(() => spy.mockRestore());
    expect(await hosts.add({ check: script('test -e absent') })).toBe('kept-files-test-failed');
    expect(await hosts.add({ check: script('test -e site/key') })).toBe('done');
    expect(spy).toHaveBeenCalledTimes(3);
  });

  it.each([
    ['node1', []],
    ['node2', [{ kind: 'done', value: { kind: 'exited', exitCode: 0, output: '', errorOutput: '' } }]],
  ] as const)('is no verdict on the edit if it times out on %s', async (node, earlier) => {
    await hosts.add({ check: script('true') });
    const spy = vi.spyOn(sandbox, 'runInSandbox').mockResolvedValue({ kind: 'timeout' });
    onTestFinished(() => spy.mockRestore());
    for (const end of earlier) spy.mockResolvedValueOnce(end);
    hosts.write('node1', { 'site/key': 'key 2' });
    expect(await hosts.sync()).toEqual([`test-slow ${node}`]);
    expect(hosts.read('node2')).toEqual(first);
    expect(JSON.stringify(readTroubles(hosts.context(node)))).not.toMatch(/discard|"failed"/);
    spy.mockRestore();
    await hosts.runs.run(syncFiles, { paths: [] });
    expectBoth({ ...first, 'site/key': 'key 2' });
  });

  it('keeps a broken edit on its host, until keep with the path discards it', async () => {
    await hosts.add({ check: script('! grep -q broken site/key') });
    hosts.write('node2', { 'site/key': 'broken' });
    expect(await hosts.sync()).toEqual(['test-failed node2']);
    expect(hosts.read('node1')).toEqual(first);
    await keep('node1', [hosts.site]);
    expectBoth(first);
  });

  it('makes the receiver go back, and does not put the same files in place again at once', async () => {
    await hosts.add({ check: script('echo >>runs; test ! -e site/new/use || test -e module'), checksOnHost: true });
    shell('node1', 'touch module; rm -r site/conf; mkdir site/new; touch site/new/use; echo 2 >site/key');
    expect(await hosts.sync()).toEqual(['rejected node2']);
    const { runs } = hosts.read('node2');
    await hosts.sync();
    expect(hosts.read('node2')).toEqual({ ...first, runs });
    expect(readTroubles(hosts.context('node2'))).toMatchObject([
      { nodes: ['node1'], text: expect.stringMatching(/Change them on node1.*files keep node2/) },
    ]);
    shell('node2', 'touch module');
    await hosts.runs.run(syncFiles, { paths: [] });
    expect(hosts.read('node2', 'site')).toEqual(hosts.read('node1', 'site'));
  });

  it('has its files undone if the process dies, also if only some had arrived', async () => {
    await hosts.add({
      check: script(`test ! -e crash || cp -a site ${hosts.context('node2').stateDir} ${hosts.top}`),
      checksOnHost: true,
    });
    hosts.write('node2', { crash: '' });
    hosts.write('node1', { 'site/key': 'key 2', 'site/cert': 'cert 2', 'site/new': 'new' });
    await hosts.sync();
    shell(
      'node2',
      'rm -r crash site ../state; mv ../../site .; mv ../../state ..; printf "cert 1" >site/cert; touch site/.pairbeat-new',
    );
    await hosts.as('node2', () => withWholeFiles(hosts.context('node2'), () => {}));
    expect(hosts.read('node2')).toEqual(first);
  });
});

describe('a receiving host', () => {
  beforeEach(() => hosts.add());

  async function deliver(path: string, ...added: object[]): Promise<unknown> {
    const { entries, digest, parents } = await hosts.as('node2', () => readTree(path));
    const file = (await hosts.as('node2', () => readTree(hosts.site))).entries.at(-1)!;
    const deliveries = [
      { path, entries: [...entries, ...added.map((one) => ({ ...file, ...one }))], parents, replaces: digest },
    ];
    return filesOn(hosts.pair, 'node2').install({ version: '2030', deliveries, files: [] });
  }

  it('accepts and hands out only the paths that root has added there', async () => {
    const other = join(hosts.root, 'other');
    expect(await deliver(other, { name: '' })).toMatchObject(problem('kept-files-not-added'));
    expect(
      await filesOn(hosts.pair, 'node2').offer({
        agreed: { [other]: { id: '', earlier: [], entries: [], stamp: '' } },
        wanted: [],
      }),
    ).toMatchObject(problem('kept-files-not-added'));
  });

  it.each([
    [[{ name: '../outside' }]],
    [[{ name: '/outside' }]],
    [[{ name: 'up', type: 'link', content: '..' }, { name: 'up/outside' }]],
    [[{ name: 'program', mode: 0o4755 }]],
    [[{ name: 'new', owner: 'no-such-user' }]],
  ])('refuses the entries %j', async (entries) => {
    expect(await deliver(hosts.site, ...entries)).toMatchObject({ ok: false });
    expect(hosts.read('node2')).toEqual(first);
  });

  it('stops before it would replace a file that was edited during the copy', () => {
    const contents = new Map<string, Buffer>();
    const before = readTree(hosts.path('node2', 'site')).entries;
    hosts.write('node1', { 'site/key': 'key 2' });
    const changes = changesBetween(before, readTree(hosts.path('node1', 'site'), contents).entries);
    hosts.write('node2', { 'site/key': 'edit' });
    expect(() => new TreeWriter(hosts.path('node2', 'site'), contents).apply(changes, byName(before))).toThrow(
      /changing/,
    );
    expect(hosts.read('node2')['site/key']).toBe('edit');
  });

  it('does not write through a subfolder that has become a link, or through a hard link', async () => {
    const contents = new Map<string, Buffer>();
    const before = readTree(hosts.path('node2', 'site')).entries;
    hosts.write('node1', { 'site/conf/main': 'main 2', 'site/cert': 'cert 2' });
    const changes = changesBetween(before, readTree(hosts.path('node1', 'site'), contents).entries);
    shell('node2', 'mv site/conf outside; ln -s ../outside site/conf; ln site/cert twin');
    expect(() => new TreeWriter(hosts.path('node2', 'site'), contents).apply(changes)).toThrow(/ENOTDIR/);
    expect(hosts.read('node2')).toMatchObject({ 'outside/main': 'main 1', twin: 'cert 1', 'site/cert': 'cert 2' });
  });
});

describe('the readiness check', () => {
  const contextOf = (self: Node, more: Partial<CheckContext> = {}): CheckContext =>
    ({ self, peer: self === 'node1' ? 'node2' : 'node1', directories: hosts.context(self), ...more }) as CheckContext;
  const check = (self: Node, more?: Partial<CheckContext>): Promise<CheckResult> =>
    hosts.as(self, () => filesCheck.run(contextOf(self, more)));

  it('reports and asks for nothing on a pair without paths', async () => {
    expect(await check('node1')).toEqual({ checked: [], findings: [], forPeer: '' });
  });

  it('has only the deciding node ask for a copy, once for each change on either host', async () => {
    await hosts.add();
    const idle = await check('node1', { fromPeer: (await check('node2')).forPeer });
    expect(idle).toMatchObject({ asksForCopy: false, findings: [] });
    hosts.write('node2', { 'site/key': 'key 2' });
    const { forPeer: fromPeer, asksForCopy } = await check('node2', { fromPeer: idle.forPeer });
    const asking = await check('node1', { fromPeer, memory: idle.memory });
    const again = await check('node1', { fromPeer, memory: asking.memory });
    expect([asksForCopy, asking.asksForCopy, again.asksForCopy]).toEqual([false, true, false]);
  });

  it('reports trouble, and a peer that lacks the path', async () => {
    await hosts.add();
    shell('node2', 'rm -r site');
    await hosts.sync();
    expect((await check('node2')).findings).toMatchObject([
      { level: 'warning', text: expect.stringContaining('files keep node1') },
    ]);
    expect((await check('node1', { fromPeer: '' })).findings).toEqual([]);
    expect((await check('node1', { fromPeer: '', memory: `inputs 0 ${uptime() - 45}` })).findings).toMatchObject([
      { text: expect.stringContaining('node2 refuses') },
    ]);
  });

  it('reports a held path at once after a boot, until a copy succeeds', async () => {
    await hosts.add();
    const boot = () => fs.rmSync(volatileFolder(hosts.context('node2')), { recursive: true });
    shell('node2', 'rm -r site');
    await hosts.sync();
    boot();
    expect((await check('node2')).findings).toMatchObject([{ text: expect.stringContaining('files keep node1') }]);
    await keep('node1');
    boot();
    expect((await check('node2')).findings).toEqual([]);
  });

  it('reports a full disk once, and copies again as soon as it has room', async () => {
    await hosts.add();
    const problem = { code: 'kept-files-failed', fields: { node: 'node1', reason: 'ENOSPC: no space left on device' } };
    const trouble = troubleOf({ paths: [], problem }, ['node1', 'node2']);
    writeFileSync(troubleFile(hosts.context('node1')), JSON.stringify([trouble, trouble]));
    const { findings, memory } = await check('node1');
    expect(findings).toMatchObject([{ text: trouble.text }]);
    setMark(hosts.context('node1'), 'full');
    expect(await check('node1', { memory })).toMatchObject({ findings: [], asksForCopy: true });
  });

  it('has the output of a test in a field of its own, also in the trouble from release 1.2.0', async () => {
    await hosts.add();
    const failed = { code: 'kept-files-reload-failed', fields: { node: 'node1', unit: 'a.service', error: 'marker' } };
    const trouble = troubleOf({ paths: [], problem: failed }, ['node1', 'node2']);
    expect(trouble.finding).not.toContain('marker');
    for (const stored of [trouble, { nodes: ['node1'], text: trouble.text, finding: trouble.text }]) {
      writeFileSync(troubleFile(hosts.context('node1')), JSON.stringify([stored]));
      const [finding] = (await check('node1')).findings;
      expect([finding?.text, finding?.output]).toEqual([trouble.text, expect.stringContaining('marker')]);
      expect(finding?.summary).toMatch(/^(?!.*marker).*files/);
    }
  });

  it('leaves a file behind a link out of the path to the comparison of the hosts', async () => {
    await hosts.add();
    shell('node1', 'touch outside; ln -s ../outside site/link');
    const names = [`${hosts.site}/key`, `${hosts.site}/link`];
    expect(await hosts.as('node1', () => names.map(keptFileTest(contextOf('node1'))))).toEqual([true, false]);
  });
});

describe('the steps for other tasks', () => {
  const notes = new Map<string, string>();

  it('do nothing on a pair without paths', async () => {
    hosts.answersLeft = 0;
    for (const step of [restoreStep(hosts.runs.parts(), 'node2'), dissolveStep(hosts.runs.parts())])
      expect(await step.perform(notes)).toMatchObject({ ok: true });
  });

  it('give a reinstalled host the files of the survivor', async () => {
    await hosts.add();
    shell('node2', 'rm -r site ../state/files; mkdir site; echo default >site/default');
    await restoreStep(hosts.runs.parts(), 'node2').perform(notes);
    expectBoth(first);
  });

  it('let restored hosts copy an edit that precedes their first comparison in the background', async () => {
    await hosts.add();
    for (const node of ['node1', 'node2'] as const) shell(node, 'rm -r ../state/files');
    await firstAgreementStep(hosts.runs.parts()).perform(notes);
    hosts.write('node2', { 'site/early': 'edit' });
    expect(await hosts.sync()).toEqual([]);
    expect(hosts.read('node1')).toMatchObject({ 'site/early': 'edit' });
  });

  it('advise no direction for restored hosts that differ, and warn if the hosts cannot be compared', async () => {
    await hosts.add();
    for (const node of ['node1', 'node2'] as const) shell(node, 'rm -r ../state/files');
    hosts.write('node2', { 'site/default': 'stale' });
    const step = firstAgreementStep(hosts.runs.parts());
    expect(await step.perform(notes)).toMatchObject({ ok: true });
    expect(hosts.runs.warnings).toEqual([]);
    // A command of release 1.2.0 has a text and an exit code only for this code.
    expect(await hosts.sync()).toEqual(['doubt unrecorded node1 unrecorded']);
    const { what, meaning, advice } = describeProblem((await hosts.problemsOfSync())[0]!);
    expect(`${what} ${meaning}`).toMatch(/on node1 the record .* is missing.* On node2, the record .* is missing/);
    expect(advice).toContain(`files keep NODE ${hosts.site}`);
    expect(advice).not.toMatch(/node[12]/);
    hosts.answersLeft = 0;
    expect(await step.perform(notes)).toMatchObject({ ok: true });
    expect(hosts.runs.warnings).toMatchObject([
      { code: 'restore-not-compared', fields: { reason: expect.stringContaining('node2') } },
    ]);
  });

  it('name the doubt of each host, and only of a host that has one', async () => {
    const text = async (): Promise<string> => describeLine((await hosts.problemsOfSync())[0]!);
    await hosts.add();
    shell('node1', 'rm -r site/*');
    expect(await text()).toMatch(/on node1 most of its files are gone[^.]*\.$/);
    shell('node2', 'rm -r ../state/files');
    expect(await text()).toMatch(/on node1 most of its files are gone.* On node2, the record .* is missing/);
  });

  it('word each doubt so briefly that the status shows the whole advice', () => {
    const doubts = Object.keys(templateOf('kept-files-doubt')!.values!['doubt']!);
    const common = { path: '/etc/postgresql/17/main/pg_hba.conf', node: 'web-prod-01', peer: 'web-prod-02' };
    for (const doubt of doubts)
      for (const other of [{ source: common.peer }, ...doubts.map((peerDoubt) => ({ peerDoubt }))]) {
        const problem = { code: 'kept-files-doubt', fields: { ...common, doubt, ...other } };
        const { text } = troubleOf({ paths: [], problem }, []);
        expect(describeLine({ code: 'readiness-finding', fields: { text } })).toContain(text);
      }
  });

  it('name the own problem of a path that a restore could not compare', async () => {
    await hosts.add();
    shell('node2', 'truncate -s 1T site/key');
    await firstAgreementStep(hosts.runs.parts()).perform(notes);
    expect(hosts.runs.warnings).toMatchObject([{ code: 'kept-files-too-large' }]);
  });

  it('end the copying when the pair is dissolved, and undo that', async () => {
    await hosts.add();
    const step = dissolveStep(hosts.runs.parts());
    await step.perform(notes);
    expect(readSets(hosts.context('node2'))).toEqual([]);
    await step.undo?.(notes);
    expect(readSets(hosts.context('node2'))).toMatchObject([{ paths: [hosts.site] }]);
  });
});
