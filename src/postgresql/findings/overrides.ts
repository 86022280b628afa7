/** Undoes the overrides of managed settings, and reports those that only the administrator may change. */
import { sqlLiteral } from '../server/connection.ts';
import { isSynchronousSql } from '../server/observe.ts';
import { writeSettings, writtenMode } from '../server/settings.ts';
import { replicaSlot } from '../server/slots.ts';
import { senders } from '../server/views.ts';
import { type Check, listOf, rowsOf, warning } from './check.ts';

export const settingsCheck: Check = {
  intervalMs: 5000,
  async run(context) {
    const { server, seen, isManaged } = context;
    if (!isManaged || (seen.kind !== 'primary' && seen.kind !== 'standby')) return [];
    const mode = writtenMode(server.installation);
    const shouldWait = seen.kind === 'primary' && mode?.role === 'primary' && mode.isSynchronous;
    // If commits have stopped waiting, the rules must see that and revoke the grant. They restore the settings afterwards.
    if (mode === undefined || (shouldWait && !seen.isSynchronousConfigured)) return [];
    if (!writeSettings(server.options, mode)) return [];
    if (!shouldWait || (await rowsOf(context, `SELECT WHERE ${isSynchronousSql}`)).length > 0) server.reload();
    return [];
  },
};

const weakDefaultsSql = `
  SELECT CASE WHEN setrole = 0 AND setdatabase <> 0 THEN 'DATABASE ' || quote_ident(datname)
    ELSE 'ROLE ' || CASE setrole WHEN 0 THEN 'ALL' ELSE setrole::regrole::text END || coalesce(' IN DATABASE ' || quote_ident(datname), '') END AS name
  FROM pg_db_role_setting LEFT JOIN pg_database ON oid = setdatabase, unnest(setconfig) setting
  WHERE setting ~* '^synchronous_commit=(off|false|no|0|local)$' ORDER BY 1 LIMIT 100`;

export const commitsCheck: Check = {
  intervalMs: 5000,
  async run(context) {
    if (context.seen.kind !== 'primary') return [];
    const namesOf = async (sql: string): Promise<string[]> =>
      (await rowsOf(context, sql)).map((row) => row['name'] ?? '');
    const weak = await namesOf(weakDefaultsSql);
    const receivers = await namesOf(
      `SELECT DISTINCT usename AS name FROM ${senders} WHERE sync_priority > 0 AND usename <> ${sqlLiteral(context.server.options.replicationUser)}`,
    );
    const ofWeak = `Commits of ${listOf(weak)} do not wait for the replica, so a failover can lose them. Run "ALTER ${weak[0]} RESET synchronous_commit". A session that accepts this loss can set the value itself.`;
    const ofReceivers = `A client of the role ${listOf(receivers)} confirms commits in place of the replica, so a failover can lose them. Give it another application_name than ${replicaSlot}.`;
    return [...(weak.length > 0 ? [warning(ofWeak)] : []), ...(receivers.length > 0 ? [warning(ofReceivers)] : [])];
  },
};
