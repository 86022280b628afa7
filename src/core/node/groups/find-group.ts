/**
 * Looks up a group by its key. The rules of the node machine do that for each of possibly hundreds of groups in every
 * step, so the lookup uses a cached index.
 *
 * The node machine is the daemon's pure state machine, which takes events and returns effects. A group is a line of
 * haresources, or one resource or Promoted role in crm mode.
 */
import { byKey } from '../../base/derived.ts';
import type { NodeState } from '../state.ts';
import type { GroupState } from './group-state.ts';

/**
 * The index of each array of groups. An array only grows, and removing a group makes a new array, so the length shows
 * whether the index is current.
 */
const indexes = new WeakMap<readonly GroupState[], ReadonlyMap<string, GroupState>>();

export function findGroup({ groups }: Pick<NodeState, 'groups'>, name: string | undefined): GroupState | undefined {
  if (name === undefined) return undefined;
  let index = indexes.get(groups);
  if (index === undefined || index.size !== groups.length) {
    index = byKey(groups);
    indexes.set(groups, index);
  }
  return index.get(name);
}
