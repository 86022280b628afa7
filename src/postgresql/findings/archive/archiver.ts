/** Finds an archiver that fails or hangs, and a file that it may have archived only in part. */
import { join } from 'node:path';
import type { Finding } from '../../../core/findings/report.ts';
import { Primary } from '../../rejoin/primary.ts';
import { Copies } from '../../server/archive/copies.ts';
import { readQueue } from '../../server/archive/queue.ts';
import { filesWith } from '../../server/archive/status-files.ts';
import { logPlace } from '../../server/server-log.ts';
import { type Check, type CheckContext, rowsOf, warning } from '../check.ts';

/** The statistics count neither a command that hangs, nor one that is missing or exits with a code above 125. */
const limitMs = { failing: 9000, silent: 45_000 };

const archiverSql = `
  SELECT archived_count, last_failed_wal FROM pg_stat_get_archiver()
  WHERE current_setting('archive_mode') = 'always' OR current_setting('archive_mode') = 'on' AND NOT pg_is_in_recovery()`;

export class ArchiverCheck implements Check {
  readonly intervalMs = 4500;
  #stall: { readonly state: string; readonly sinceMs: number } | undefined;

  async run(context: CheckContext): Promise<Finding[]> {
    const { installation } = context.server;
    const ready = context.seen.kind === 'stopped' ? [] : filesWith(installation, 'ready');
    const [row] = ready.length === 0 ? [] : await rowsOf(context, archiverSql);
    if (row === undefined) {
      this.#stall = undefined;
      return [];
    }
    const state = `${ready[0]} ${row['archived_count']}`;
    if (this.#stall?.state !== state) this.#stall = { state, sinceMs: performance.now() };
    const isFailing = ready.includes(row['last_failed_wal'] ?? '');
    if (performance.now() - this.#stall.sinceMs < limitMs[isFailing ? 'failing' : 'silent']) return [];
    return [
      warning(
        `The WAL archiver ${isFailing ? 'fails' : 'makes no progress'}, so backups lack the writes since ${ready[0]}, and pg_wal grows. Check archive_command and the archive, and see ${logPlace(installation)}.`,
      ),
    ];
  }
}

export const interruptedArchivingCheck: Check = {
  intervalMs: 10_000,
  async run({ server, seen, signal }) {
    const copies = new Copies(server.options, 'interrupted', signal);
    const names = [...copies.names()];
    if (names.length === 0 || (seen.kind !== 'primary' && !(seen.kind === 'standby' && seen.isStreaming))) return [];
    const { waiting, offered, refused } = readQueue(server.installation);
    await copies.keepOnly([...waiting, ...offered, ...refused]);
    return names
      .filter((name) => refused.includes(name))
      .map((name) =>
        warning(
          `The archiving of ${name} was interrupted, and the archive refuses a second copy, so its file may be incomplete. Replace it with ${join(copies.directory, name)}, and then delete that copy.`,
        ),
      );
  },
};

const archivesSql = `SELECT current_setting('archive_mode') <> 'off'
  AND concat(current_setting('archive_command'), current_setting('archive_library', true)) <> '' AS archives`;

export const replicaArchiverCheck: Check = {
  intervalMs: 45_000,
  async run(context) {
    const { server, seen, upstream, signal } = context;
    if (seen.kind !== 'standby' || !seen.isStreaming || (await rowsOf(context, archivesSql))[0]?.['archives'] === 't')
      return [];
    if ((await new Primary(server.options, upstream, signal).ask(archivesSql))[0] !== 't') return [];
    return [
      warning(
        'The primary archives its WAL, but this server would not, so a move or failover would leave a gap in the archive. Give it the same archive_mode and archive_command, put its node into standby, and bring it online.',
      ),
    ];
  },
};
