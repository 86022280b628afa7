/**
 * Takes over the inventory of the previous agent host when a new host starts. Processes of operations that were still
 * in progress are killed first, so that they cannot run in parallel with new ones.
 *
 * The agent host is the separate process that runs resource agents and outlives the daemon. The inventory is the agent
 * host's list of the resources that it has started and not stopped. A token is the ID of one
 * operation.
 */
import type { Problem } from '../../core/base/result.ts';
import type { HostFiles } from '../../io/agent-host/host-files.ts';
import { currentRecords, type InventoryRecord, readInventoryFile } from '../../io/agent-host/inventory-file.ts';
import type { InventoryEntry } from '../../ports/agents.ts';
import type { LogLevel } from '../../ports/log.ts';
import { reap, waitUntilEnded } from './reaper.ts';

export interface InheritedInventory {
  readonly entries: readonly InventoryEntry[];
  /** The inventory file is damaged, so more resources may run than `entries` lists. */
  readonly lost: boolean;
}

export async function takeOverFromPredecessor(
  files: HostFiles,
  log: (level: LogLevel, message: Problem) => void,
): Promise<InheritedInventory> {
  // This is undefined if no host has written the file since the machine booted.
  const earlier = readInventoryFile(files.inventory);
  const lost = earlier?.complete === false;
  if (lost) log('error', { code: 'host-inventory-damaged', fields: { file: files.inventory } });
  // The file is a log of changes, and the last record of each resource counts. A record without an `entry` only
  // describes an operation in progress.
  const records = currentRecords(earlier?.records ?? []);
  // `reap` sends SIGKILL to the processes of those operations. `waitUntilEnded` gives them up to a second to exit.
  const reaped = reap(records);
  for (const { token, pids } of reaped) {
    log('warning', { code: 'operation-reaped', fields: { token, processes: pids.join(' ') } });
  }
  await waitUntilEnded(reaped);
  const entries = records.map((record: InventoryRecord) => record.entry).filter((entry) => entry !== undefined);
  return { entries, lost };
}
