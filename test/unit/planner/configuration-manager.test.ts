/**
 * Tests importing a cib.xml that an administrator has placed: nothing is lost, and a broken file never counts as empty.
 */
import { chmodSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import type { Cib } from '../../../src/core/cib/model.ts';
import { versionText } from '../../../src/core/cib/store/version.ts';
import { createPlainFiles } from '../../../src/io/files/plain-files.ts';
import { ConfigurationManager } from '../../../src/planner/configuration-manager.ts';
import { otherUsers } from '../../support/abilities.ts';
import { needs } from '../../support/needs.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';
import { dummy } from './cluster.ts';

let folder: string;
let active: string[];
let problems: string[];

const document = (resources: string, epoch = 7): string => `<cib admin_epoch="0" epoch="${epoch}" num_updates="3">
  <configuration><crm_config/><nodes/><resources>${resources}</resources><constraints/></configuration><status/></cib>\n`;
const idsOf = ({ configuration }: Cib): string => configuration.resources.map(({ id }) => id).join(' ');
const put = (text: string): void => writeFileSync(join(folder, 'cib.xml'), text);

beforeEach(() => {
  folder = temporaryDirectory();
  active = [];
  problems = [];
});

async function opened(node = 'node1', directory = folder): Promise<ConfigurationManager> {
  const manager = new ConfigurationManager(createPlainFiles(directory), {
    changed: (cib) => void active.push(idsOf(cib)),
    problem: ({ code }) => void problems.push(code),
    send() {},
  });
  await manager.open({ node, peer: node === 'node1' ? 'node2' : 'node1' });
  await manager.close();
  return manager;
}

const versionOf = ({ store }: ConfigurationManager): string => versionText(store?.state.current?.entry.version);

it('makes the same first version of the same file on both nodes', async () => {
  const other = temporaryDirectory();
  put(document(dummy('web')));
  writeFileSync(join(other, 'cib.xml'), document(dummy('web')));
  const [one, two] = [await opened(), await opened('node2', other)];
  expect(versionOf(one)).toBe('0.7.0');
  expect(one.store?.state.current?.entry.digest).toBe(two.store?.state.current?.entry.digest);
  expect(problems).toEqual([]);
});

it('imports a file that was copied over a newer version, at startup and on a reload', async () => {
  put(document(dummy('web')));
  await opened();
  put(document(dummy('mail'), 2));
  const manager = await opened();
  expect(active).toEqual(['web', 'web', 'mail']);
  expect(versionOf(manager)).toBe('0.8.0');
  put(document(dummy('news'), 2));
  await manager.reload();
  expect(active.at(-1)).toBe('news');
  expect(problems).toEqual([]);
});

it('keeps the last good version if the file is broken, reports that, and keeps the file', async () => {
  put(document(dummy('web')));
  const manager = await opened();
  put('<cib epoch="9"><configuration><resources><primitive id="x"');
  await manager.reload();
  expect(problems).toEqual(['cib-xml-malformed']);
  await opened();
  expect(active).toEqual(['web', 'web']);
  expect(problems).toContain('configuration-file-changed');
  expect(readFileSync(join(folder, 'cib.xml.rejected'), 'utf8')).toContain('<primitive id="x"');
  expect(readFileSync(join(folder, 'cib.xml'), 'utf8')).toContain('id="web"');
});

it('does not use a stored file with a wrong checksum, because a changed byte may be a changed address', async () => {
  put(document(dummy('web')));
  await opened();
  put(readFileSync(join(folder, 'cib.xml'), 'utf8').replace('id="web"', 'id="wex"'));
  await opened();
  expect(active).toEqual(['web', 'web']);
  expect(problems).toEqual(['configuration-file-changed']);
});

it('imports an in-place edit on a reload', async () => {
  put(document(dummy('web')));
  const manager = await opened();
  put(readFileSync(join(folder, 'cib.xml'), 'utf8').replace('id="web"', 'id="wex"'));
  await manager.reload();
  expect(active).toEqual(['web', 'wex']);
});

it('does not roll back to an older version found in cib.xml, and explains how to do that', async () => {
  put(document(dummy('web')));
  const manager = await opened();
  const older = readFileSync(join(folder, 'cib.xml'), 'utf8');
  put(document(dummy('mail')));
  await manager.reload();
  put(older);
  await manager.reload();
  expect(active).toEqual(['web', 'mail']);
  expect(problems).toEqual(['configuration-file-older']);
});

it('refuses a commit that the peer would reject for a weak key, but imports a file copied to both nodes', async () => {
  put(document(dummy('web')));
  const manager = await opened();
  const commit = async () => {
    const parent = manager.store!.state.current!.entry.digest;
    const text = document(dummy('mail'));
    const done = await manager.commit({ document: text, parent, who: 'root', when: '', tool: 'test' });
    return done.ok ? done.value.notice?.fields['why'] : done.problem.code;
  };
  const pairState = { peerIncarnation: '1', isStrong: false, hasFenced: false, held: 0 };
  manager.setPeerStatus(pairState);
  expect(await commit()).toBe('configuration-weak-key');
  expect(active).toEqual(['web']);
  put(document(dummy('news')));
  await manager.reload();
  expect(active).toEqual(['web', 'news']);
  manager.setPeerStatus({ ...pairState, peerIncarnation: '' });
  expect(await commit()).toBe('alone');
  expect(active).toEqual(['web', 'news', 'mail']);
  expect(problems).toEqual([]);
});

it('uses a file that it cannot store', async () => {
  put(document(dummy('web')));
  // Root may write to any directory, so it opens this one as another user.
  const isRoot = process.geteuid?.() === 0;
  if (isRoot) needs(otherUsers);
  chmodSync(folder, 0o555);
  if (isRoot) process.seteuid?.(65534);
  try {
    await opened();
  } finally {
    if (isRoot) process.seteuid?.(0);
    chmodSync(folder, 0o700);
  }
  expect(active).toEqual(['web']);
  expect(existsSync(join(folder, 'cib-00.xml'))).toBe(false);
});
