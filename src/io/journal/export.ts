/**
 * Exports the recent part of a journal (the daemon's record of its events and decisions) into one file that can be
 * copied to the peer. Records are copied with any given secrets masked, together with the header and checkpoint of their segment, so that
 * `pairbeat timeline --peer` can read the file like a journal.
 *
 * A segment is one file of the journal. Its header relates the records' boot-time timestamps (`us`) to the wall clock,
 * and its checkpoint is the daemon's state at that point. Damaged parts of the journal are skipped.
 */

import { open } from 'node:fs/promises';
import { failure, type Result, success } from '../../core/base/result.ts';
import { type JournalRecord, type SegmentRecord, wallSecondsOf } from '../../core/journal/records.ts';
import { syncTree } from '../../durable/files.ts';
import { encodeLine, type Masking } from './line.ts';
import { openJournal } from './read.ts';

/**
 * Exports the records from `sinceSeconds` (wall clock) on, and returns their number. It never overwrites an existing
 * file.
 */
export async function exportJournal(
  path: string,
  file: string,
  sinceSeconds: number,
  secrets?: Masking,
): Promise<Result<number>> {
  const opened = await openJournal(path);
  if (!opened.ok) return opened;
  try {
    const out = await open(file, 'wx', 0o640);
    try {
      let written = 0;
      // `head` holds the header (the record of the kind `segment`) and the checkpoint until they have been written.
      let head: JournalRecord[] = [];
      let segment: SegmentRecord | undefined;
      for await (const entry of opened.value) {
        if (entry.type !== 'record') continue;
        const { record } = entry;
        if (record.kind === 'segment') {
          segment = record;
          head = [];
        }
        const isHead = record.kind === 'segment' || record.kind === 'checkpoint';
        if (isHead) head.push(record);
        else if (segment !== undefined && wallSecondsOf(segment, record.us) >= sinceSeconds) {
          // The header and checkpoint are written once, before the first exported record of their segment. `encodeLine`
          // returns undefined for an overlong record, which is left out.
          for (const exported of [...head.splice(0), record]) await out.appendFile(encodeLine(exported, secrets) ?? '');
          written += 1;
        }
      }
      syncTree(file);
      return success(written);
    } finally {
      await out.close();
    }
  } catch (error) {
    const { code = 'unknown' } = error as NodeJS.ErrnoException;
    return failure(code === 'EEXIST' ? 'export-exists' : 'file-not-writable', { path: file, error: code });
  }
}
