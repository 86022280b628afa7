/** Finds what would fail or be lost when the agent restarts the server as a standby. */
import { join } from 'node:path';
import { findPostmaster } from '../../../../postgresql/server/processes.ts';
import { lastLines, runProgram } from '../../../../postgresql/server/programs.ts';
import { belongsTo } from '../../../../postgresql/server/root-directories.ts';
import { replicaSlot, rewindSlot } from '../../../../postgresql/server/slots.ts';
import type { Installation } from '../../../../postgresql/server/types.ts';
import { listDirectory } from '../../../../postgresql/server/user-files.ts';
import { debianReceiverSlot } from '../../../../postgresql/server/user-slots.ts';
import { databasesOf, valuesOf } from './clusters.ts';

/** A running server ignores a mistake in its files, but would not come back from the restart. */
export async function mistakeInSettings(installation: Installation): Promise<string | undefined> {
  const { pgdata, config, user } = installation;
  // Root creates this path on the peer, so it does not leave the check to a program that runs as the user.
  if (!belongsTo(user, pgdata)) return `The data directory ${pgdata} does not belong to ${user.name}.`;
  const args = ['-C', 'port', '-D', pgdata, '-c', `config_file=${config}`];
  const { isOk, stderr } = await runProgram(installation, 'postgres', args, { timeoutMs: 30_000 });
  if (!isOk) return lastLines(stderr);
  const control = await runProgram(installation, 'pg_controldata', ['-D', pgdata], { timeoutMs: 30_000 });
  if (/^wal_level setting: +minimal/m.test(control.stdout))
    return 'It has run with wal_level=minimal, so it cannot start as a standby. Set wal_level=replica, and restart it.';
  if (findPostmaster(installation) === undefined) return undefined;
  const sql =
    "SELECT format('Line %s of pg_hba.conf: %s.', line_number, error) AS value FROM pg_hba_file_rules WHERE error IS NOT NULL AND type IS NULL";
  return (await valuesOf(installation, sql))[0];
}

/** Names an unlogged table with contents. The files of a stopped server only show that some relation is unlogged. */
export async function unloggedData(installation: Installation): Promise<string | undefined> {
  const { user, pgdata } = installation;
  if (findPostmaster(installation) === undefined) {
    const entries = (folder: string): string[] => listDirectory(user, folder).map((name) => join(folder, name));
    const tablespaces = entries(join(pgdata, 'pg_tblspc'))
      .flatMap(entries)
      .filter((path) => /\/PG_\w+$/.test(path));
    const databases = [join(pgdata, 'base'), ...tablespaces].flatMap(entries).filter((path) => /\/\d+$/.test(path));
    return databases.flatMap(entries).find((path) => path.endsWith('_init'));
  }
  const sql =
    "SELECT oid::regclass AS value FROM pg_class WHERE relpersistence = 'u' AND relkind = 'r' AND pg_relation_size(oid) > 0 LIMIT 1";
  for (const database of await databasesOf(installation)) {
    const [table] = await valuesOf(installation, sql, database);
    if (table !== undefined) return `${table} in the database ${database}`;
  }
  return undefined;
}

/** Names the replication slots that would not survive a move. The files of a stopped server only show the names. */
export async function localSlots(installation: Installation): Promise<string[]> {
  const { user, pgdata, version } = installation;
  const sql = `SELECT slot_name AS value FROM pg_replication_slots WHERE NOT temporary ${version >= 17 ? 'AND NOT failover' : ''} ORDER BY 1`;
  const names =
    findPostmaster(installation) === undefined
      ? listDirectory(user, join(pgdata, 'pg_replslot'))
      : await valuesOf(installation, sql);
  return names.filter((name) => ![replicaSlot, rewindSlot, debianReceiverSlot].includes(name));
}
