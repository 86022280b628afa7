/**
 * Writes the lease record (record.ts) to disk whenever it changes. A damaged file is replaced by its previous copy, and
 * that copy must not lack a promise. So each record is written twice, and counts as stored only then.
 */
import { usPerSecond } from '../base/types.ts';
import { isSameRecord, recordText } from './record.ts';
import { type LeaseState, type LeaseStep, wakeAt } from './state.ts';

const copies = 2;
const writeAgainUs = usPerSecond;

/** A failed write is repeated with the same content, until it is certain what the disk holds. */
export function writeRecord({ state, effects }: LeaseStep): void {
  const { disk } = state;
  if (disk.unconfirmed === undefined && isSameRecord(disk.stored, state.record)) return;
  if (state.nowUs < disk.nextWriteUs) return wakeAt(state, disk.nextWriteUs);
  disk.unconfirmed ??= state.record;
  disk.nextWriteUs = Number.POSITIVE_INFINITY;
  effects.push({ type: 'persistLease', content: recordText(disk.unconfirmed) });
}

export function recordWritten({ disk, nowUs }: LeaseState, ok: boolean): void {
  disk.nextWriteUs = nowUs + (ok ? 0 : writeAgainUs);
  disk.copiesWritten = ok ? disk.copiesWritten + 1 : 0;
  if (disk.copiesWritten < copies || disk.unconfirmed === undefined) return;
  disk.stored = disk.unconfirmed;
  disk.unconfirmed = undefined;
  disk.copiesWritten = 0;
}
