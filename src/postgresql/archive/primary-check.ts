/** On the primary, passes the inherited queue to PostgreSQL's archiver, and reports the files that it lacks. */
import { join } from 'node:path';
import type { Finding } from '../../core/findings/report.ts';
import { type Check, type CheckContext, listOf, rowsOf, warning } from '../findings/check.ts';
import { type History, historyFileName, parseHistory, segmentFileName } from '../rejoin/timelines.ts';
import { signalWorker } from '../server/titles.ts';
import type { Installation } from '../server/types.ts';
import { exists, listDirectory, readText, removeFile } from '../server/user-files.ts';
import { Copies } from './copies.ts';
import { copyLabel, isSegment, type Queue, queueMax, queuePath, readQueue, writeQueue } from './queue.ts';
import { Refusals } from './refusals.ts';
import { filesWith, isWalFile, setStatus, walPath } from './status-files.ts';

const refusedMax = 32;
const filesPerRun = 64;

const archiverSql = `
  SELECT current_setting('archive_mode') AS mode, pg_size_bytes(current_setting('wal_segment_size')) AS segment_bytes,
    archived_count, failed_count, last_failed_wal FROM pg_stat_get_archiver()`;

export class PrimaryArchiveCheck implements Check {
  readonly intervalMs = 1000;
  #run: { readonly timeline: number; readonly refusals: Refusals; isFinished: boolean } | undefined;

  async run(context: CheckContext): Promise<Finding[]> {
    const { server, seen, signal } = context;
    const { installation } = server;
    if (seen.kind !== 'primary' || (this.#run?.timeline === seen.timeline && this.#run.isFinished)) return [];
    const [row = {}] = await rowsOf(context, archiverSql);
    if (this.#run?.timeline !== seen.timeline) {
      const text = readText(installation.user, walPath(installation, historyFileName(seen.timeline))) ?? '';
      if (row['mode'] === 'off') removeFile(installation.user, join(installation.pgdata, queuePath));
      else
        writeQueue(
          installation,
          completedQueue(installation, parseHistory(text, seen.timeline, seen.flushed), Number(row['segment_bytes'])),
        );
      this.#run = { timeline: seen.timeline, refusals: new Refusals(), isFinished: false };
    }
    const { refusals } = this.#run;
    const copies = new Copies(server.options, 'queued', signal);
    const failed = refusals.update(Number(row['archived_count']), Number(row['failed_count']), row['last_failed_wal']);
    if (failed !== undefined && (await withdraw(installation, copies, failed))) refusals.add(failed);
    const missing = await offerWaiting(context, copies, refusals);
    const { waiting, offered } = readQueue(installation);
    await copies.keepOnly(waiting);
    this.#run.isFinished = waiting.length + offered.length === 0;
    if (missing.length === 0) return [];
    return [
      warning(
        `The WAL archive may lack ${listOf(missing)}, which this node did not have at its promotion. A restore of an earlier backup would end there. Take a new backup of the primary. If the archive has these files, delete ${join(installation.pgdata, queuePath)}.`,
      ),
    ];
  }
}

/** Adds the files between the last answer of the former primary and the promotion. */
function completedQueue(installation: Installation, history: History, segmentBytes: number): Queue {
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
  const given = new Set(offered);
  const names = [...new Set([...waiting, ...later, ...unmarked])].sort();
  return {
    waiting: names.filter((name) => !given.has(name) && (!isSegment(name) || isInherited(name))),
    offered,
    refused,
  };
}

/** Takes an inherited file back from the archiver, which would otherwise never pass it. */
async function withdraw(installation: Installation, copies: Copies, name: string): Promise<boolean> {
  const { waiting, offered, refused } = readQueue(installation);
  if (!offered.includes(name) || !filesWith(installation, 'ready').includes(name)) return false;
  await copies.add(name);
  writeQueue(installation, {
    waiting: [...waiting, name],
    offered: offered.filter((other) => other !== name),
    refused,
  });
  setStatus(installation, name, 'done');
  wakeArchiver(installation);
  return true;
}

/** Returns the segments that are neither here nor made needless by a later backup. */
async function offerWaiting({ server }: CheckContext, copies: Copies, refusals: Refusals): Promise<string[]> {
  const { installation, log } = server.options;
  const queue = readQueue(installation);
  if (queue.waiting.length + queue.offered.length === 0) return [];
  const present = new Set(listDirectory(installation.user, walPath(installation)));
  const [saved, ready] = [copies.names(), new Set(filesWith(installation, 'ready'))];
  const backup = lastBackup(installation, [...present]);
  const isHere = (name: string): boolean => present.has(name) || saved.has(name);
  const missing = queue.waiting.filter((name) => !isHere(name) && isSegment(name) && name >= backup);
  const refused = queue.waiting.filter((name) => refusals.stateOf(name) === 'final');
  const open = queue.waiting.filter((name) => isHere(name) && refusals.stateOf(name) !== 'final');
  const offered = new Set<string>();
  for (const name of open.filter((entry) => refusals.stateOf(entry) === 'due').slice(0, filesPerRun)) {
    if (!present.has(name)) await copies.copyToWal(name);
    setStatus(installation, name, 'ready');
    // A checkpoint may have removed the file before it had the new status.
    if (exists(installation.user, walPath(installation, name))) offered.add(name);
  }
  writeQueue(installation, {
    waiting: [...missing, ...open.filter((name) => !offered.has(name))],
    offered: [...queue.offered.filter((name) => ready.has(name)), ...offered],
    refused: [...queue.refused, ...refused].slice(-refusedMax),
  });
  if (offered.size > 0) wakeArchiver(installation);
  if (refused.length > 0)
    log(
      'warning',
      `The archive accepts other files, but refuses ${listOf(refused)}. Pairbeat assumes that the former primary has archived that WAL.`,
    );
  return missing;
}

/** Returns the segment in which the latest backup began. The server leaves a history file for it. */
function lastBackup(installation: Installation, names: readonly string[]): string {
  const isBackup = (name: string): boolean =>
    name.endsWith('.backup') &&
    readText(installation.user, walPath(installation, name))?.includes(`LABEL: ${copyLabel}`) === false;
  return names.findLast(isBackup)?.slice(0, 24) ?? '';
}

/** The archiver looks for files only once a minute, unless it gets a signal. */
const wakeArchiver = (installation: Installation): void => signalWorker(installation, 'archiver', 'SIGHUP');
