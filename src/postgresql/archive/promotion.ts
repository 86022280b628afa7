/** Gives the archiver the former primary's backlog. A standby marks all WAL that it receives as archived. */
import type { Installation } from '../server/types.ts';
import { listDirectory } from '../server/user-files.ts';
import { isSegment, readQueue, writeQueue } from './queue.ts';
import { filesWith, setStatus, walPath } from './status-files.ts';

/** This precedes the promotion, whose checkpoint could remove the files. `PrimaryArchiveCheck` does the rest. */
export function offerReceivedWal(installation: Installation): void {
  const queue = readQueue(installation);
  const { from } = queue;
  if (from === undefined) return;
  const listed = new Set([...queue.waiting, ...queue.offered]);
  const present = new Set(listDirectory(installation.user, walPath(installation)));
  const isDue = (name: string): boolean => listed.has(name) || (isSegment(name) && name >= from);
  const offered = new Set(filesWith(installation, 'ready', 'done').filter((name) => present.has(name) && isDue(name)));
  // These marks date from this node's last time as the primary, or a rewind has copied them.
  for (const name of filesWith(installation, 'ready'))
    if (name < from && !offered.has(name)) setStatus(installation, name, 'done');
  for (const name of offered) setStatus(installation, name, 'ready');
  writeQueue(installation, {
    ...queue,
    waiting: queue.waiting.filter((name) => !offered.has(name)),
    offered: [...offered],
  });
}
