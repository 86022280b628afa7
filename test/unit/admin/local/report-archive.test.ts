/** The archive of `pairbeat report` contains the expected files, and no secret anywhere. */

import { spawnSync } from 'node:child_process';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { collectReport } from '../../../../src/admin/local/report-archive.ts';
import { runCheck } from '../../../../src/cli/common/check/check-command.ts';
import { allFiles, isRingFile } from '../../../../src/core/cib/store/file-layout.ts';
import { encodeVersionFile } from '../../../../src/core/cib/store/version-file.ts';
import { nodeSha256 } from '../../../../src/io/files/configuration-store.ts';
import { createJournal } from '../../../../src/io/journal/journal.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

const secrets = ['0123456789abcdef-key', 'Sekret4711', 'env-Sekret'];
const webhook = 'https://chat.example.com/hooks/t0ken';

test.each([
  ['of files that load', ''],
  ['of files that do not', 'nonsense\n'],
])('%s', async (_what, more) => {
  const root = temporaryDirectory(0o755);
  const [haDir, stateDir, runDir] = ['ha', 'state', 'run'].map((name) => join(root, name)) as [string, string, string];
  for (const directory of [haDir, stateDir, runDir]) mkdirSync(directory);
  const log = join(root, 'ha-log');
  const put = (name: string, text: string): void => writeFileSync(join(haDir, name), text, { mode: 0o600 });
  put(
    'ha.cf',
    `logfile ${log}\nbcast lo\nnode a b\nenv WORD=${secrets[2]}\nstonith_host a external/ssh b ${secrets[1]}\n${more}`,
  );
  put('haresources', `a 127.0.0.9 mysql::password=${secrets[1]}\n`);
  put('authkeys', `auth 1\n1 sha256 ${secrets[0]}\n`);
  put('pairbeat.conf', `alert_webhook ${webhook}\n`);
  put('nodeinfo', 'a\n');
  if (more === '') writeFileSync(log, `a line with ${secrets[0]} in it\n`);
  let check = '';
  await runCheck({ directory: haDir, asHeartbeat: false, json: false }, (text) => {
    check += text;
  });
  const report = await collectReport({
    check,
    directories: { haDir, stateDir, runDir, logDir: root },
    hours: 1,
    status: '{}',
  });
  if (!report.ok) throw new Error(JSON.stringify(report.problem));
  const text = spawnSync('tar', ['-xzOf', '-'], { input: report.value.bytes, encoding: 'utf8' }).stdout;
  expect(report.value.files).toEqual(expect.arrayContaining(['ha.cf', 'haresources', 'check.txt', 'status.json']));
  expect(text).toContain('bcast lo');
  for (const secret of secrets) expect(text).not.toContain(secret);
  expect(text).not.toContain('t0ken');
});

test.each([
  ['logfile @/ha-log', undefined],
  ['debugfile @/ha-log', undefined],
  ['logfile @/ha-log\nnonsense', 'the configuration has errors'],
  ['logfile @/absent', 'absent cannot be read'],
  ['logfacility daemon', 'ha.cf names no logfile'],
])('with %j, the reason for a missing daemon log is: %s', async (lines, reason) => {
  const root = temporaryDirectory(0o755);
  const files = {
    'ha.cf': `bcast lo\nnode a b\n${lines.replace('@', root)}\n`,
    haresources: '',
    authkeys: `auth 1\n1 sha256 ${secrets[0]}\n`,
    nodeinfo: 'a\n',
    'ha-log': 'a line\n',
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(root, name), text, { mode: 0o600 });
  const directories = { haDir: root, stateDir: root, runDir: root, logDir: root };
  const report = await collectReport({ check: '', directories, hours: 1, status: '{}' });
  if (!report.ok) throw new Error(JSON.stringify(report.problem));
  expect(report.value.warning).toEqual(reason && expect.stringContaining(reason));
  expect(report.value.files.includes('missing-log.txt')).toBe(reason !== undefined);
});

test('without a daemon it has the CIB and its commits, and no secret of any version', async () => {
  const root = temporaryDirectory(0o755);
  const [haDir, stateDir, runDir] = ['ha', 'state', 'run'].map((name) => join(root, name)) as [string, string, string];
  for (const directory of [haDir, join(stateDir, 'crm'), join(stateDir, 'journal'), runDir])
    mkdirSync(directory, { recursive: true });
  writeFileSync(join(haDir, 'ha.cf'), 'nonsense\n');
  const pair = (value: string): string => `<nvpair id="db-c" name="community" value="${value}"/>`;
  for (const [epoch, value] of ['f0rmer', 'pre5ent'].entries()) {
    const document = Buffer.from(`<cib><primitive id="db">${pair(value)}</primitive></cib>`);
    const version = { adminEpoch: 0, epoch: epoch + 1, numUpdates: 0 };
    const author = { who: 'root', when: '2026-01-01T00:00:00Z', tool: 'cibadmin', node: 'a' };
    // An older release stored differences in which a community was not masked.
    const entry = { version, digest: nodeSha256(document), parent: '', ...author, difference: [`- ${pair('0ldest')}`] };
    writeFileSync(
      join(stateDir, 'crm', allFiles.filter(isRingFile)[epoch]!),
      encodeVersionFile({ document, entry }, nodeSha256),
    );
  }
  const said = 'refused 0ldest, f0rmer and pre5ent';
  writeFileSync(join(runDir, 'guardian.log'), said);
  const clock = { nowUs: () => 1, wallSeconds: () => Date.now() / 1000 };
  const journal = createJournal({ directory: join(stateDir, 'journal'), maxBytes: 1 << 20, segments: 2, ...clock });
  journal.append({ kind: 'effect', us: 1, said });
  journal.close();
  const directories = { haDir, stateDir, runDir, logDir: root };
  const report = await collectReport({ check: '', directories, hours: 1, status: '{}' });
  if (!report.ok) throw new Error(JSON.stringify(report.problem));
  const text = spawnSync('tar', ['-xzOf', '-'], { input: report.value.bytes, encoding: 'utf8' }).stdout;
  expect(text).toContain(`<primitive id="db">${pair('******')}`);
  expect(text).toContain('0.1.0  2026-01-01T00:00:00Z  root with cibadmin on a');
  expect(text.split('refused ******, ****** and ******')).toHaveLength(3);
  expect(text).not.toMatch(/0ldest|f0rmer|pre5ent/);
});

test('has neither the key nor the password of the witness', async () => {
  const root = temporaryDirectory(0o755);
  const directories = { haDir: root, stateDir: root, runDir: root, logDir: root };
  mkdirSync(join(root, 'witness'));
  writeFileSync(join(root, 'witness/user'), 'pair:stored-Sekret\n');
  writeFileSync(join(root, 'witness/key.pem'), 'key-Sekret\n');
  writeFileSync(join(root, 'pairbeat.conf'), 'witness etcd https://pair:typed/Sekret@arbiter name=web\n');
  const report = await collectReport({ directories, hours: 1, status: 'login with stored-Sekret failed', check: '' });
  rmSync(root, { recursive: true });
  const text = spawnSync('tar', ['-xzO'], { input: report.ok ? report.value.bytes : '', encoding: 'utf8' }).stdout;
  expect(text).toContain('@arbiter name=web');
  expect(text).not.toContain('Sekret');
});
