/** On the replica, follows the primary's archiver, and keeps a copy of each file that waits for it. */
import { join } from 'node:path';
import type { Finding } from '../../../core/findings/report.ts';
import { archivesOnlyAsPrimary, type Backlog, readBacklog } from '../../rejoin/archive-backlog.ts';
import { Primary } from '../../rejoin/primary.ts';
import { Copies, requireRoom } from '../../server/archive/copies.ts';
import { queuePath, writeReplicaQueue } from '../../server/archive/queue.ts';
import { filesWith, walPath } from '../../server/archive/status-files.ts';
import { attempt, unwrap } from '../../server/outcome.ts';
import { exists, removeFile } from '../../server/user-files.ts';
import { type Check, type CheckContext, warning } from '../check.ts';

const idleMs = 30_000;
/** The queue is read again after this many copies. */
const copiesPerRun = 64;

export class ReplicaArchiveCheck implements Check {
  readonly intervalMs = 1500;
  #last: { readonly backlog: Backlog | undefined; readonly untilMs: number } | undefined;

  async run(context: CheckContext): Promise<Finding[]> {
    const { server, seen, upstream, signal } = context;
    const { installation } = server;
    if (seen.kind !== 'standby' || !seen.isStreaming) {
      this.#last = undefined;
      return [];
    }
    const before = this.#last?.backlog;
    const isIdle = before === undefined || (before.ready.size === 0 && seen.received < before.segmentEnd);
    if (isIdle && performance.now() < (this.#last?.untilMs ?? 0)) return [];
    const primary = archivesOnlyAsPrimary(installation) ? new Primary(server.options, upstream, signal) : undefined;
    const backlog = primary && (await readBacklog(primary));
    this.#last = { backlog, untilMs: performance.now() + idleMs };
    if (primary === undefined || backlog === undefined) {
      removeFile(installation.user, join(installation.pgdata, queuePath));
      return [];
    }
    await writeReplicaQueue(installation, backlog.queue, signal);
    // A working archiver has finished a file before the next run, so it causes no copy.
    const overdue = backlog.queue.waiting.filter((name) => !backlog.ready.has(name) || before?.ready.has(name));
    const copied = await attempt(() => copyFiles(context, primary, backlog, overdue));
    if (copied.ok) return [];
    if (copied.problem.code !== 'no-space') unwrap(copied);
    return [
      warning(
        `The replica cannot keep the WAL that the primary has not archived, so a failover would leave a gap in the archive. ${copied.problem.message} Repair the archiving, or free some space.`,
      ),
    ];
  }
}

async function copyFiles(
  { server, signal }: CheckContext,
  primary: Primary,
  { queue, ready }: Backlog,
  names: readonly string[],
): Promise<void> {
  const { installation } = server;
  const copies = new Copies(server.options, 'queued', signal);
  await copies.keepOnly([...queue.waiting, ...queue.refused]);
  const [saved, complete] = [copies.names(), new Set(filesWith(installation, 'ready', 'done'))];
  const needed = names.filter((name) => !saved.has(name) && (complete.has(name) || ready.has(name)));
  for (const name of needed.slice(0, copiesPerRun)) {
    requireRoom(server.options);
    const isLocal = complete.has(name) && exists(installation.user, walPath(installation, name));
    await copies.add(name, isLocal ? undefined : (path) => primary.download(`pg_wal/${name}`, path));
  }
}
