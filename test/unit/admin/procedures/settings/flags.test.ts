/** The options of `pairbeat add alert` and `add web`, before any host is examined. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { type AlertFlags, readAddRequest as readAlert } from '../../../../../src/cli/pairbeat/tasks/run-alert.ts';
import { readAddRequest as readWeb, type WebFlags } from '../../../../../src/cli/pairbeat/tasks/run-web.ts';
import type { TaskCall } from '../../../../../src/cli/pairbeat/tasks/task-command.ts';
import { temporaryDirectory } from '../../../../support/temporary-directory.ts';
import { runsOn } from './fake-pair.ts';

function callWith<Flags>(
  flags: Flags,
  operands: readonly string[] = [],
  haDir = temporaryDirectory(),
): TaskCall<Flags> {
  return { flags: { ...flags, dryRun: true }, operands, directories: { haDir }, invocation: { terminal: {} } } as never;
}

const parts = runsOn([{}, {}]).parts();

it.each<[AlertFlags, string]>([
  [{ smtpUser: 'ha' }, 'ops@example.com'],
  [{ smtp: 'a', passwordFile: '/dev/null' }, 'ops@example.com'],
  [{ smtp: 'a', smtpUser: 'ha#1' }, 'ops@example.com'],
  [{ smtp: 'a', smtpUser: 'ha', passwordFile: '/dev/null' }, 'ops@example.com'],
  [{ from: 'a@b\r\nBcc: c@d' }, 'ops@example.com'],
  [{ smtp: 'a' }, 'https://chat.example.com/hook'],
])('add alert refuses %j for %s', async (flags, recipient) => {
  expect(await readAlert(callWith(flags, [recipient]))).toMatchObject({ problem: { code: 'usage' } });
});

it.each<WebFlags>([
  { port: '443' },
  { port: '96x4' },
  { host: ['a b'] },
  { host: ['*.a'] },
  { key: 'k' },
  { user: 'a:b' },
])('add web refuses %j', async (flags) =>
  expect(await readWeb(callWith(flags), parts)).toMatchObject({ problem: { code: 'usage' } }),
);

it('add web takes names as they are pasted from an address bar', async () => {
  const host = ['https://HA.example.com:9664/', '“bücher.example.”', '[FD00::1]:9664,10.0.0.1'];
  const hosts = ['ha.example.com', 'xn--bcher-kva.example', 'fd00::1', '10.0.0.1'];
  expect(await readWeb(callWith({ host }), parts)).toMatchObject({ value: { hosts } });
});

it('add web creates admin only if there is no account', async () => {
  const haDir = temporaryDirectory();
  expect(await readWeb(callWith({}, [], haDir), parts)).toMatchObject({ value: { account: { user: 'admin' } } });
  writeFileSync(join(haDir, 'web-users'), `ann:viewer:scrypt:${'0'.repeat(32)}:${'0'.repeat(64)}\n`);
  expect(await readWeb(callWith({}, [], haDir), parts)).toEqual({ ok: true, value: { hosts: [] } });
  expect(await readWeb(callWith({ role: 'operator' }, [], haDir), parts)).toMatchObject({ problem: { code: 'usage' } });
});
