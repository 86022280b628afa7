/** The table that gives the database its size, and the changes that a crashed node misses. */
import { readdirSync } from 'node:fs';
import { type Host, signal, textOf } from '../../system/hosts/host.ts';
import { sql } from '../../system/postgresql/pair.ts';
import { Session } from '../../system/postgresql/session.ts';
import { until } from './contender.ts';

/** Eight of these rows fill a page of 8 kB. */
const rowsPerMegabyte: number = 1024;
const filler: string = 'repeat(md5(random()::text), 30)';
/** Each commit waits for the replica, which therefore never needs more WAL than any product retains. */
const rowsPerCommit: number = 25 * rowsPerMegabyte;

export async function growTo(primary: Host, megabytes: number): Promise<void> {
  const create =
    'create table if not exists bulk (id integer primary key, filler text) with (autovacuum_enabled = off)';
  const present = Number(await sql(primary, create, 'select count(*) from bulk'));
  const wanted = megabytes * rowsPerMegabyte;
  if (present >= wanted) return;
  for (let rows = present; rows < wanted; rows += rowsPerCommit) {
    const last = Math.min(rows + rowsPerCommit, wanted);
    await sql(primary, `insert into bulk select n, ${filler} from generate_series(${rows + 1}, ${last}) n`);
  }
  // Otherwise the first reader would change every page.
  await sql(primary, 'vacuum freeze bulk');
}

export async function change(primary: Host, megabytes: number): Promise<void> {
  await sql(primary, `update bulk set filler = ${filler} where id <= ${megabytes * rowsPerMegabyte}`);
}

/**
 * Cuts the power just after a write that the replica does not get, as is usual on a busy primary. Otherwise chance would
 * decide whether a rewind is needed. The benchmark sees the processes of its own hosts only.
 */
export async function crashWithDivergedWal(primary: Host): Promise<void> {
  const session = new Session(primary.address, 0);
  const write = 'set synchronous_commit = local; insert into ledger values (0)';
  await session.logIn('postgres');
  // The first write of a session is slow, and must not count as outage.
  await session.query(write);
  const sender = readdirSync('/proc').find((pid) => /^postgres: .*walsender/.test(textOf(`/proc/${pid}/cmdline`)));
  if (sender === undefined) throw new Error(`${primary.name} has no WAL sender.`);
  signal(Number(sender), 'SIGSTOP');
  if ((await session.query(write)) === undefined) throw new Error(`${primary.name} refused a write.`);
  await primary.powerOff();
  session.close();
}

/** Leaves neither server any work from earlier events. */
export async function checkpoint(primary: Host, replica: Host): Promise<void> {
  const position = await sql(primary, 'checkpoint', 'select pg_current_wal_flush_lsn()');
  const hasReplayed = async (): Promise<boolean> =>
    (await sql(replica, `select pg_last_wal_replay_lsn() >= '${position}'`)) === 't';
  await until(`${replica.name} has replayed everything`, hasReplayed, 200);
  await sql(replica, 'checkpoint');
}
