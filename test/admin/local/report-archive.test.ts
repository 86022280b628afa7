/** The archive of `pairbeat report` contains the expected files, and no secret anywhere. */

import { spawnSync } from 'node:child_process';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { collectReport } from '../../../src/admin/local/report-archive.ts';
import { runCheck } from '../../../src/cli/common/check/check-command.ts';
import { temporaryDirectory } from '../../cli/fake-daemon.ts';

const secrets = ['0123456789abcdef-key', 'Sekret4711', 'env-Sekret'];
const webhook = 'https://chat.example.com/hooks/t0ken';

test.each([
  ['of files that load', ''],
  ['of files that do not', 'nonsense\n'],
])('%s', async (_what, more) => {
  const root = temporaryDirectory();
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
  rmSync(root, { recursive: true });
});
