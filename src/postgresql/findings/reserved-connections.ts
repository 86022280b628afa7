/** Lets the replication role use the reserved connections. pg_rewind and the synchronization of slots need an ordinary session. */
import { queryOnce, sqlLiteral, sqlName } from '../server/connection.ts';
import { unwrap } from '../server/outcome.ts';
import { type Check, rowsOf } from './check.ts';

const right = 'pg_use_reserved_connections';

export const reservedConnectionsCheck: Check = {
  intervalMs: 60_000,
  async run(context) {
    const { seen, signal, isManaged } = context;
    const { installation, replicationUser } = context.server.options;
    if (seen.kind !== 'primary' || !isManaged || installation.version < 16) return [];
    const lacking = await rowsOf(
      context,
      `SELECT FROM pg_authid WHERE rolname = ${sqlLiteral(replicationUser)} AND NOT pg_has_role(oid, '${right}', 'USAGE')`,
    );
    const grant = `SET synchronous_commit = local; GRANT ${right} TO ${sqlName(replicationUser)} WITH INHERIT TRUE`;
    if (lacking.length > 0) unwrap(await queryOnce(installation, grant, { timeoutMs: 10_000, signal }));
    return [];
  },
};
