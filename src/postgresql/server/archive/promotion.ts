/** Gives the archiver the former primary's backlog. A standby marks all WAL that it receives as archived. */

import { type History, historyFileName, segmentFileName } from '../timelines.ts';
import type { Installation } from '../types.ts';
import { listDirectory } from '../user-files.ts';
import { isSegment, type Queue, queueMax, readQueue, writeQueue } from './queue.ts';
import { filesWith, isWalFile, setStatus, walPath } from './status-files.ts';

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
  // A power cut can lose a mark. A checkpoint would then queue the segment again, which the peer may no longer have.
  const done = new Set(filesWith(installation, 'done'));
  for (const name of present)
    if (/^[0-9A-F]{24}$/.test(name) && !isDue(name) && !done.has(name)) setStatus(installation, name, 'done');
  for (const name of offered) setStatus(installation, name, 'ready');
  writeQueue(installation, {
    ...queue,
    waiting: queue.waiting.filter((name) => !offered.has(name)),
    offered: [...offered],
  });
}

/** Adds the files between the last answer of the former primary and the promotion. */
export function completedQueue(
  installation: Installation,
  history: History,
  segmentBytes: number,
  saved: ReadonlySet<string>,
): Queue {
  const { from, waiting, offered, refused } = readQueue(installation);
  const size = BigInt(segmentBytes);
  const end = ((history.at(-1)?.begin ?? 0n) / size) * size;
  const startOf = (name: string): bigint =>
    (BigInt(`0x${name.slice(8, 16)}`) << 32n) + BigInt(`0x${name.slice(16)}`) * size;
  const isInherited = (name: string): boolean =>
    startOf(name) < end && segmentFileName(history, startOf(name), segmentBytes) === name;
  const later = history
    .slice(1, -1)
    .map(({ timeline }) => historyFileName(timeline))
    .filter((name) => from !== undefined && name > from);
  for (
    let position = from === undefined ? end : startOf(from);
    position < end && later.length < queueMax;
    position += size
  )
    later.push(segmentFileName(history, position, segmentBytes));
  // A power cut can lose the status file of a complete segment.
  const marked = new Set(filesWith(installation, 'ready', 'done'));
  const unmarked = listDirectory(installation.user, walPath(installation)).filter(
    (name) => from === undefined && isWalFile(name) && isSegment(name) && !marked.has(name),
  );
  // Until the promotion, a restartpoint removes a segment together with its status, even if that is `ready`.
  // A segment without a copy is too recent for that, so the archiver has already finished it.
  const given = new Set(offered.filter((name) => from === undefined || marked.has(name) || !saved.has(name)));
  const names = [...new Set([...waiting, ...offered, ...later, ...unmarked])].sort();
  return {
    waiting: names.filter((name) => !given.has(name) && (!isSegment(name) || isInherited(name))),
    offered: [...given],
    refused,
  };
}
