/** What an agent host finds of the one before it. */
import type { Problem } from '../../core/base/result.ts';
import type { InventoryEntry } from '../../ports/agents.ts';
import type { LogLevel } from '../../ports/log.ts';
import type { HostFiles } from './host-files.ts';
import { ended, reap } from './reaper.ts';
import { type InventoryRecord, readRecords, recordsLeftBehind } from './record-file.ts';

export interface LeftBehind {
  readonly entries: readonly InventoryEntry[];
  /** More may run than that. */
  readonly lost: boolean;
}

/** What the host before this one held; what it had in flight is ended first. */
export async function leftBehind(
  files: HostFiles,
  log: (level: LogLevel, message: Problem) => void,
): Promise<LeftBehind> {
  const earlier = readRecords(files.inventory);
  const lost = earlier?.complete === false;
  if (lost) log('error', { code: 'host-inventory-damaged', fields: { file: files.inventory } });
  const records = recordsLeftBehind(earlier?.records ?? []);
  const reaped = reap(records);
  for (const { token, pids } of reaped) {
    log('warning', { code: 'operation-reaped', fields: { token, processes: pids.join(' ') } });
  }
  await ended(reaped);
  const entries = records.map((record: InventoryRecord) => record.entry).filter((entry) => entry !== undefined);
  return { entries, lost };
}
