/** Tests `pairbeat web-user`, and the options that `pairbeat serve` has for the web page. */
import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { readAccounts } from '../../../../src/admin/web-users.ts';
import { runPairbeat } from '../../../../src/cli/pairbeat/pairbeat.ts';
import type { PairbeatServices } from '../../../../src/cli/pairbeat/session.ts';
import { failure } from '../../../../src/core/base/result.ts';
import { isPasswordOf } from '../../../../src/protocol/web-accounts.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';
import { run } from '../run-command.ts';

const serve = vi.fn<PairbeatServices['serve']>(async () => failure('serve-address-unusable'));
const services = {
  version: '0.1.0',
  serve,
  groupId: async () => process.getgroups?.()[0],
} as unknown as PairbeatServices;

let haDir: string;
let file: string;
beforeEach(() => {
  haDir = temporaryDirectory(0o755);
  file = join(haDir, 'web-users');
});
afterEach(() => {
  vi.restoreAllMocks();
});

function pairbeat(line: string, input = '') {
  vi.spyOn(process, 'stdin', 'get').mockReturnValue(Readable.from([Buffer.from(input)]) as typeof process.stdin);
  const environment = { PAIRBEAT_HA_DIR: haDir };
  return run((terminal) => runPairbeat(line.split(' '), terminal, services), { environment });
}

function accounts() {
  const read = readAccounts(file);
  return read.ok ? read.value : [];
}

describe('pairbeat web-user', () => {
  it('adds, replaces, lists and removes an account, and stores no password', async () => {
    expect((await pairbeat('web-user add Ann --role operator', 'first password\n')).code).toBe(0);
    expect(statSync(file).mode & 0o777).toBe(0o640);
    expect(readFileSync(file, 'utf8')).not.toContain('first password');
    await pairbeat('web-user add ann', '\ufeffse\u0301cond password\r\n');
    expect(await isPasswordOf(accounts()[0], 's\u00e9cond password')).toBe(true);
    expect((await pairbeat('web-user list')).out).toBe('ann  operator\n');
    expect((await pairbeat('web-user remove bob')).code).toBe(67);
    expect((await pairbeat('web-user remove ann')).code).toBe(0);
    expect(accounts()).toEqual([]);
  });

  it.each([
    ['add ann', 'short\n', 65],
    ['add ann', '', 65],
    ['add ann password', 'long enough\n', 64],
    ['add a:b', 'long enough\n', 64],
    ['add ann --role root', 'long enough\n', 64],
  ])('refuses "%s" with %j', async (line, input, code) => {
    expect([(await pairbeat(`web-user ${line}`, input)).code, existsSync(file)]).toEqual([code, false]);
  });

  it('leaves a damaged file alone', async () => {
    writeFileSync(file, '# comment\nann:operator\n');
    expect((await pairbeat('web-user add bob', 'long enough\n')).code).toBe(78);
    expect(readFileSync(file, 'utf8')).toBe('# comment\nann:operator\n');
  });
});

describe('pairbeat serve', () => {
  it('passes the options of the page to the server', async () => {
    await pairbeat('serve --actions --host a --host b --peer https://node2:9664 --tls-cert c --tls-key k');
    expect(serve.mock.lastCall?.[0]).toMatchObject({
      users: { file, isRequired: false },
      hasActions: true,
      hosts: ['a', 'b'],
      peer: new URL('https://node2:9664'),
      tls: { certificateFile: 'c', keyFile: 'k' },
    });
  });

  it.each(['--tls-cert c', '--tls-key k', '--host a:1', '--peer node2:9664', '--peer http://a:b@node2'])(
    'refuses %s',
    async (options) => expect((await pairbeat(`serve ${options}`)).code).toBe(64),
  );
});
