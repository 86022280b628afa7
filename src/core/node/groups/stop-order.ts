/**
 * What may run here against everybody's will is stopped without a plan: after a pause of this node, or because it was found running.
 * The order is that of the guardian: from the end of each chain, and a role before its instance (S10).
 */

import { heldStoppingBefore, inStopOrder } from '../../config/resources/stop-order.ts';
import type { NodeState } from '../state.ts';
import { traitsOf } from '../traits.ts';
import { findGroup } from './find-group.ts';
import { sendToGroup } from './group-driver.ts';
import type { GroupState } from './group-state.ts';
import { isUnmanaged } from './maintenance.ts';

/** What rests on something that is about to be stopped ends as well, and before it. */
export function stopDependents(state: NodeState): void {
  const { groups, options } = state;
  if (!traitsOf(state).hasStopOrder(state)) return;
  const awaitsStop = ({ ownership, probe }: GroupState): boolean => ownership === 'unknown' && probe === undefined;
  const stopping = new Set<string>(groups.filter(awaitsStop).map(({ key }) => key));
  if (stopping.size === 0) return;
  const isUp = (group: GroupState): boolean =>
    group.ownership === 'running' && group.unmanaged === undefined && !isUnmanaged(state, group);
  const held = new Set<string>(groups.filter(isUp).map(({ key }) => key));
  for (const key of stopping)
    for (const dependent of heldStoppingBefore(key, held, options.crm?.lettingGo)) stopping.add(dependent);
  for (const group of groups)
    if (isUp(group) && stopping.has(group.key)) sendToGroup(state, group, { type: 'suspect' });
}

/**
 * What a group that was found rests on, on this node: `open` while that is being decided, or started. Where two rest on each other
 * somebody has to begin.
 */
export function dependencyStatus(
  state: NodeState,
  { key }: GroupState,
): 'there' | 'open' | { readonly missing: string } {
  const table = state.options.crm?.lettingGo;
  let status: 'there' | 'open' = 'there';
  for (const name of table?.[key]?.restsOn ?? []) {
    const base = findGroup(state, name);
    if (
      base === undefined ||
      base.ownership === 'running' ||
      heldStoppingBefore(key, new Set([name]), table).length > 0
    )
      continue;
    const isUndecided = base.ownership === 'starting' || (base.ownership === 'unknown' && base.probe !== undefined);
    if (!isUndecided) return { missing: name };
    status = 'open';
  }
  return status;
}

const noGroups: ReadonlySet<string> = new Set();

/** The groups that something else has to stop before. What runs, or could not be stopped, is not waited for. */
export function waitingToStop(state: NodeState): ReadonlySet<string> {
  if (!traitsOf(state).hasStopOrder(state)) return noGroups;
  const isAboutToStop = ({ ownership, probe }: GroupState): boolean =>
    (ownership === 'unknown' && probe?.wasUnmanaged !== true) || ownership === 'stopping';
  return waitingAmong(state, state.groups.filter(isAboutToStop));
}

/** Of these, whoever has to stop later than another one of them, or than what is `elsewhere`. */
export function waitingAmong(
  state: NodeState,
  stopping: readonly GroupState[],
  stoppingAtPeer: readonly string[] = [],
): ReadonlySet<string> {
  if (!traitsOf(state).hasStopOrder(state) || stopping.length + stoppingAtPeer.length < 2) return noGroups;
  const lettingGo = state.options.crm?.lettingGo;
  const isUnordered = ({ key, configuration: { roleOf } }: GroupState): boolean =>
    roleOf === undefined && (lettingGo?.[key]?.after.length ?? 0) === 0;
  if (stopping.every(isUnordered)) return noGroups;
  const waiting = new Set<string>(stopping.flatMap(({ configuration: { roleOf } }) => roleOf ?? []));
  // Both nodes find the same one to begin with where the orders are a circle.
  const keys = new Set<string>([...stopping.map(({ key }) => key), ...stoppingAtPeer].sort());
  const earlier = new Set<string>();
  for (const key of inStopOrder(keys, lettingGo)) {
    // In a circle the first one waits for nobody.
    if (heldStoppingBefore(key, keys, lettingGo).some((dependent) => earlier.has(dependent))) waiting.add(key);
    earlier.add(key);
  }
  return waiting;
}
