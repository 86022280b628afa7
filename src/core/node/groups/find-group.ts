/** The group of that name. There may be hundreds, and this is asked for each of them in every step. */
import { byKey } from '../../base/derived.ts';
import type { NodeState } from '../state.ts';
import type { GroupState } from './group-state.ts';

/** A list of groups only grows: when one leaves, there is a new list. */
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
