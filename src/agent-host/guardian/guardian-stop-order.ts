/**
 * Determines the order in which the guardian stops resources after the daemon has died or hung. Groups follow the
 * ordering constraints of crm mode; in haresources mode there are none, and all groups stop in parallel. Within a
 * group, the last resource stops first.
 *
 * The guardian is the part of the agent host (the process that runs resource agents) that stops the resources if the
 * daemon dies or hangs. A group is a line of haresources, or one resource or promoted role in crm mode. The entries are
 * the resources that the agent host has started, and `table` names for each group those that must stop before it.
 */
import { instanceOf } from '../../core/config/crm-configuration.ts';
import { heldStoppingBefore, inStopOrder, type StopOrderTable } from '../../core/config/resources/stop-order.ts';
import type { InventoryEntry } from '../../ports/agents.ts';

/** Stops the entries of one group in the given order, and calls `done` whether or not that succeeded. */
export type StopGroup = (entries: readonly InventoryEntry[], done: () => void) => void;

/** Stops each group as soon as the groups that must stop before it are done. Unrelated groups stop in parallel. */
export function stopInOrder(
  entries: readonly InventoryEntry[],
  table: StopOrderTable | undefined,
  stopGroup: StopGroup,
  allDone: () => void,
): void {
  const groups = byGroup(entries);
  const held = new Set(groups.keys());
  /** The groups that have not begun, each with the groups that it waits for. */
  const waiting = new Map<string, readonly string[]>();
  // `inStopOrder` lists every group after those that must stop before it, as far as cycles allow. `heldStoppingBefore`
  // returns those groups, also if the dependency leads through a group that does not run here.
  for (const key of inStopOrder(held, table)) {
    // In a cycle a group waits only for the groups before it, so that one of them begins.
    const before = heldStoppingBefore(key, held, table).filter((earlier) => waiting.has(earlier));
    waiting.set(key, before);
  }
  const finished = new Set<string>();
  const beginReadyGroups = (): void => {
    for (const [key, before] of waiting) {
      if (!before.every((earlier) => finished.has(earlier))) continue;
      waiting.delete(key);
      stopGroup((groups.get(key) ?? []).toSorted(lastFirst), () => {
        finished.add(key);
        if (finished.size === held.size) allDone();
        else beginReadyGroups();
      });
    }
  };
  if (held.size === 0) allDone();
  else beginReadyGroups();
}

/**
 * The Promoted role of a clone instance has a group key of its own, which `instanceOf` maps to the key of the instance.
 * The two are stopped as one group.
 */
function byGroup(entries: readonly InventoryEntry[]): ReadonlyMap<string, InventoryEntry[]> {
  const groups = new Map<string, InventoryEntry[]>();
  for (const entry of entries) {
    const key = instanceOf(entry.group);
    groups.set(key, [...(groups.get(key) ?? []), entry]);
  }
  return groups;
}

const isRole = ({ group }: InventoryEntry): boolean => instanceOf(group) !== group;

/**
 * Sorts by descending `index`, the position in the group. The Promoted role comes first: stopping the role demotes the
 * instance, and many agents refuse to stop an instance that is still promoted.
 */
function lastFirst(left: InventoryEntry, right: InventoryEntry): number {
  return Number(isRole(right)) - Number(isRole(left)) || right.index - left.index;
}
