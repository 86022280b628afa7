/** Which groups a handover is about: those of a node, all, or some by name. */

import type { Problem } from '../../base/result.ts';
import { type Message, textOf } from '../../transport/codec/message.ts';
import type { StandbyScope } from '../groups/command-types.ts';
import type { GroupState } from '../groups/group-state.ts';
import { noSuchGroup } from '../groups/no-such-group.ts';
import { isOwnerOf, type NodeState } from '../state.ts';

/** Groups of the scope, seen from this node; of these only the ones named, where any are. */
export function groupsInScope(state: NodeState, scope: StandbyScope, only?: readonly string[]): GroupState[] {
  return state.groups.filter(
    (group) =>
      (scope === 'all' || (scope === 'local') === isOwnerOf(state, group)) &&
      (only === undefined || only.includes(group.configuration.key)),
  );
}

/** The groups that a message of the peer names; `undefined` when it means the whole scope. */
export function askedGroups(message: Message): readonly string[] | undefined {
  return textOf(message, 'pbask')
    ?.split(' ')
    .filter((key) => key !== '');
}

/**
 * Why a handover of single groups is impossible: one of them does not exist, or the peer is a real Heartbeat, which
 * counts what it holds by class. There, all groups of the class or none.
 */
export function cannotNarrow(
  state: NodeState,
  scope: StandbyScope,
  only: readonly string[] | undefined,
): Problem | undefined {
  if (only === undefined) return undefined;
  const unknown = only.find((key) => !state.groups.some((group) => group.configuration.key === key));
  if (unknown !== undefined) return noSuchGroup(state, unknown);
  if (state.peer.product !== 'heartbeat') return undefined;
  const whole = groupsInScope(state, scope).every((group) => only.includes(group.configuration.key));
  return whole ? undefined : { code: 'peer-takes-classes', fields: { peer: state.options.peer } };
}
