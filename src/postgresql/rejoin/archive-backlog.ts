/** Asks the primary which WAL files it has not archived. */

import { isSegment, parseQueue, type Queue, queueMax, queuePath } from '../server/archive/queue.ts';
import { isWalFile } from '../server/archive/status-files.ts';
import { readConfiguration } from '../server/configuration.ts';
import { parseLsn } from '../server/lsn.ts';
import { segmentSuffix } from '../server/timelines.ts';
import type { Installation, Lsn } from '../server/types.ts';
import type { Primary } from './primary.ts';

export interface Backlog {
  /** The queue that the replica must store. */
  readonly queue: Queue;
  /** The files that wait for the primary's archiver, and so can be fetched. */
  readonly ready: ReadonlySet<string>;
  /** The end of the segment that the primary is writing. */
  readonly segmentEnd: Lsn;
}

/** The listing comes last, so it has every file that was completed or offered before the other values were read. */
const backlogSql = `
  WITH first AS MATERIALIZED (SELECT pg_current_wal_lsn() AS position,
    translate(encode(pg_read_binary_file('${queuePath}', 0, ${queueMax * 60}, true), 'escape'), E'|\\n', '') AS queue)
  SELECT position, left(pg_walfile_name(position), 8), pg_size_bytes(current_setting('wal_segment_size')), queue,
    array_to_string(ARRAY(SELECT left(name, -6) FROM pg_ls_dir('pg_wal/archive_status', true, false) name
      WHERE name LIKE '%.ready' AND position IS NOT NULL AND current_setting('archive_mode') <> 'off' ORDER BY 1 LIMIT ${queueMax + 2}), ' ')
  FROM first`;

/** With `always`, a standby archives what it receives. */
export const archivesOnlyAsPrimary = (installation: Installation): boolean =>
  /^(on|true|yes|1)$/i.test(readConfiguration(installation).values.get('archive_mode') ?? '');

export async function readBacklog(primary: Primary): Promise<Backlog> {
  const [position, timeline = '', size = '', text = '', listing = ''] = await primary.ask(backlogSql);
  const current = timeline + segmentSuffix(parseLsn(position), Number(size));
  const theirs = parseQueue(text);
  const ready = new Set(listing.split(' ').filter(isWalFile));
  const names = [...new Set([...ready, ...theirs.waiting])].sort();
  const from = names.slice(queueMax).find(isSegment) ?? theirs.from ?? current;
  return {
    queue: { from, waiting: names.slice(0, queueMax), offered: [], refused: theirs.refused },
    ready,
    // A primary that has not completed its own queue yet is asked again.
    segmentEnd: from === current ? (parseLsn(position) / BigInt(size) + 1n) * BigInt(size) : 0n,
  };
}
