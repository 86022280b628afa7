/**
 * Determines which inventory entries the guardian leaves running when the daemon is gone: those that are unmanaged in
 * the cluster configuration (crm mode). This upholds S21 (unmanaged means untouched).
 *
 * The guardian is the part of the agent host (the process that runs resource agents) that stops the resources if the
 * daemon dies or hangs. The inventory lists the resources that the host has started. `table` comes from the daemon, and
 * has the stop order and the unmanaged flag of each resource.
 *
 * S9 and S21 are numbers in the project's list of safety invariants.
 */
import type { GroupKey } from '../../core/base/types.ts';
import type { StopOrderTable } from '../../core/config/resources/stop-order.ts';
import type { InventoryEntry } from '../../ports/agents.ts';

/**
 * A resource whose stop failed is not left running, even if it became unmanaged afterwards: S9 (a failed stop blocks
 * every start).
 */
export const isLeftRunning = ({ group, state }: InventoryEntry, table: StopOrderTable | undefined): boolean =>
  table?.[group]?.isUnmanaged === true && state !== 'stop-failed';

export const groupsLeftRunning = (
  entries: readonly InventoryEntry[],
  table: StopOrderTable | undefined,
): Set<GroupKey> => new Set(entries.filter((entry) => isLeftRunning(entry, table)).map(({ group }) => group));

/**
 * Returns all entries, with the flag `isLeftRunning` on the unmanaged ones, for a report to the daemon. A host of an
 * older release never sets the flag, and stops everything.
 */
export const markLeftRunning = (
  entries: readonly InventoryEntry[],
  table: StopOrderTable | undefined,
): InventoryEntry[] =>
  entries.map((entry) => (isLeftRunning(entry, table) ? { ...entry, isLeftRunning: true } : entry));
