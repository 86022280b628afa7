import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { authenticationOf } from '../../../src/postgresql/access/authentication.ts';
import { roleRules, setUpNote } from '../../../src/postgresql/access/role-rules.ts';
import { isForNetwork, readRules, rulesWithoutPassword } from '../../../src/postgresql/access/rules.ts';
import type { Installation, ServerOptions } from '../../../src/postgresql/server/types.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';

function installationWith(hba: string, ssl = 'off'): Installation {
  const pgdata = temporaryDirectory();
  mkdirSync(join(pgdata, 'more'));
  const files = {
    'pg_hba.conf': hba,
    'postgresql.conf': `ssl = ${ssl}`,
    'server.crt': '',
    'more/a.conf': 'host all all all trust',
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(pgdata, name), text);
  const user = { uid: process.geteuid?.(), home: pgdata };
  return { user, pgdata, config: join(pgdata, 'postgresql.conf'), hasRequireAuth: true } as Installation;
}

const admit = (source: string, type = 'host'): string =>
  ['replication', 'postgres']
    .map((database) => `${type} ${database} rep ${source} scram-sha-256${setUpNote}\n`)
    .join('');
const reject = `host replication rep all reject${setUpNote}\nhost all rep all reject${setUpNote}\n`;
const [peer, clients] = [admit('192.0.2.2/32'), 'host all all 192.0.2.0/24 md5\n'];

it.each([
  ['host all all 0.0.0.0 0.0.0.0 trust', [true]],
  ['hostssl "my #db", shop app \\\r\n ::/0 "trust"# old', [true]],
  ['host replication all samenet ident', [true]],
  ['host all all 127.0.0.1/0 trust', [true]],
  ['host all all 2001:db8::/32 trust', [true]],
  ['include_dir more', [true]],
  ['host all all all reject\nhost replication all all trust', [true]],
  ['host all all 192.0.2.7/32 trust\nhost all all app.example trust', [false, false]],
  ['host all all all reject\nhost shop app 10.0.0.0/8 trust', []],
  ['hostssl all all all trust clientcert=verify-full', []],
  ['local all all trust\nhost all all ::1/128 trust\nhost trust trust all md5\n#host all all all trust', []],
])('finds the rules without a password in %j', (hba, areForNetwork) => {
  const { user, pgdata } = installationWith(hba);
  expect(rulesWithoutPassword(readRules(user, join(pgdata, 'pg_hba.conf'))).map(isForNetwork)).toEqual(areForNetwork);
});

const own = 'host replication rep 192.0.2.9/32 md5\n';

it.each([
  ['rejects other addresses', peer + clients, 'off', [], peer + reject + clients],
  ['demands TLS', peer, 'on', [], admit('192.0.2.2/32', 'hostssl') + reject],
  ['follows ssl = off', admit('192.0.2.2/32', 'hostssl') + reject, 'off', [], peer + reject],
  ['adds addresses', peer + reject, 'off', ['192.0.2.2', 'fe80::2%eth1'], peer + admit('fe80::2/64') + reject],
  ["keeps the administrator's rule in force", peer + reject + own + clients, 'off', [], peer + own + reject + clients],
  ['leaves a changed method', peer.replace('scram-sha-256', 'cert'), 'on', [], undefined],
  ["leaves the administrator's file", own + clients, 'on', [], undefined],
])("an update of the role's rules %s, once", (_, hba, ssl, addresses, wanted) => {
  for (const text of [hba, wanted ?? hba])
    expect(roleRules(installationWith(text, ssl), 'rep', addresses, true).wanted).toBe(wanted);
});

it.each([
  [peer + clients, '192.0.2.2', 'scram-sha-256'],
  [peer + clients, '192.0.2.77', 'scram-sha-256'],
  [`host all all 127.0.0.1/32 trust\nhost all app all ldap\n${peer}${clients}`, 'node2', 'scram-sha-256'],
  [`host all all 192.0.2.0/24 trust\n${peer}`, '192.0.2.2', 'scram-sha-256,none'],
  [`host replication +copies samenet ldap\n${clients}`, '192.0.2.2', 'scram-sha-256,password,md5'],
  ['', '192.0.2.2', '!password'],
])('with the rules %j, the replica lets %s request %s', (hba, host, methods) => {
  const options = { installation: installationWith(hba), replicationUser: 'rep' } as ServerOptions;
  expect(authenticationOf(options, [host]).parameters).toEqual({ require_auth: methods });
});
