/** Tells which inventory entries the guardian leaves running: those that the cluster configuration leaves unmanaged (S21). */
import type { GroupKey } from '../../core/base/types.ts';
import type { StopOrderTable } from '../../core/config/resources/stop-order.ts';
import type { InventoryEntry } from '../../ports/agents.ts';

/** A failed stop was ordered before maintenance began, and stays a failed stop (S9). */
export const isLeftRunning = ({ group, state }: InventoryEntry, table: StopOrderTable | undefined): boolean =>
  table?.[group]?.isUnmanaged === true && state !== 'stop-failed';

export const groupsLeftRunning = (
  entries: readonly InventoryEntry[],
  table: StopOrderTable | undefined,
): Set<GroupKey> => new Set(entries.filter((entry) => isLeftRunning(entry, table)).map(({ group }) => group));

/** The inventory as the daemon is told it. An older agent host marks nothing, and stops everything. */
export const markLeftRunning = (
  entries: readonly InventoryEntry[],
  table: StopOrderTable | undefined,
): InventoryEntry[] =>
  entries.map((entry) => (isLeftRunning(entry, table) ? { ...entry, isLeftRunning: true } : entry));
