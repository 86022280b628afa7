/** Creates the role with which the peer replicates and rewinds. It is no superuser. */
import { createHash, createHmac, pbkdf2Sync, randomBytes } from 'node:crypto';
import { isIP } from 'node:net';
import { queryOnce, sqlLiteral, sqlName } from './connection.ts';
import { attempt, unwrap } from './outcome.ts';
import type { Installation, Outcome } from './types.ts';

const rewindFunctions = [
  'pg_ls_dir(text, boolean, boolean)',
  'pg_stat_file(text, boolean)',
  'pg_read_binary_file(text)',
  'pg_read_binary_file(text, bigint, bigint, boolean)',
];

/** Hashes the password as RFC 5802 describes, so that it appears in no statement that the server might log. */
function scramVerifier(password: string): string {
  const [salt, iterations] = [randomBytes(16), 4096];
  const salted = pbkdf2Sync(password.normalize('NFKC'), salt, iterations, 32, 'sha256');
  const key = (name: string): Buffer => createHmac('sha256', salted).update(name).digest();
  const storedKey = createHash('sha256').update(key('Client Key')).digest('base64');
  return `SCRAM-SHA-256$${iterations}:${salt.toString('base64')}$${storedKey}:${key('Server Key').toString('base64')}`;
}

/** Needs a running primary. Without `password`, an existing role keeps its own. */
export function ensureReplicationRole(
  installation: Installation,
  name: string,
  password: string | undefined,
): Promise<Outcome> {
  return attempt(async () => {
    const options = { timeoutMs: 30_000 };
    const found = await queryOnce(installation, `SELECT 1 FROM pg_roles WHERE rolname = ${sqlLiteral(name)}`, options);
    const role = sqlName(name);
    const secret = password === undefined ? '' : `PASSWORD ${sqlLiteral(scramVerifier(password))}`;
    const statements = [
      // The replica cannot confirm this commit before the role exists.
      'SET synchronous_commit = local',
      `${unwrap(found).length === 0 ? 'CREATE' : 'ALTER'} ROLE ${role} LOGIN REPLICATION INHERIT ${secret}`,
      `GRANT CONNECT ON DATABASE postgres TO ${role}`,
      `GRANT pg_read_all_stats TO ${role}`,
      `GRANT ${installation.version >= 15 ? 'pg_checkpoint' : 'EXECUTE ON FUNCTION pg_start_backup'} TO ${role}`,
      `GRANT EXECUTE ON FUNCTION ${rewindFunctions.join(', ')} TO ${role}`,
    ];
    unwrap(await queryOnce(installation, statements.join(';'), options));
  });
}

/** Returns the lines of pg_hba.conf that admit the role from these addresses or host names. */
export function accessRules(name: string, addresses: readonly string[]): string[] {
  const role = /^\w+$/.test(name) ? name : sqlName(name);
  return addresses.flatMap((address) => {
    const source = isIP(address) === 0 ? address : `${address.replace(/%.*/, '')}/${isIP(address) === 4 ? 32 : 128}`;
    return ['replication', 'postgres'].map((database) => `host ${database} ${role} ${source} scram-sha-256`);
  });
}
