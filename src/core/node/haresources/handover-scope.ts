/**
 * Determines which groups a handover covers, for `hb_standby` and `hb_takeover`. The scope is `local` (the groups that
 * haresources assigns to this node), `foreign` (the peer's) or `all`. Between Pairbeat nodes, a list of names can
 * narrow it.
 */

import type { Problem } from '../../base/result.ts';
import { type Message, textOf } from '../../transport/codec/message.ts';
import type { StandbyScope } from '../groups/command-types.ts';
import type { GroupState } from '../groups/group-state.ts';
import { noSuchGroup } from '../groups/no-such-group.ts';
import { isOwnerOf, type NodeState } from '../state.ts';

/**
 * Returns the groups of the scope, as seen from this node, restricted to `only` if that is given. `isOwnerOf` tells
 * whether haresources assigns a group to this node.
 */
export function groupsInScope(state: NodeState, scope: StandbyScope, only?: readonly string[]): GroupState[] {
  return state.groups.filter(
    (group) =>
      (scope === 'all' || (scope === 'local') === isOwnerOf(state, group)) &&
      (only === undefined || only.includes(group.configuration.key)),
  );
}

/** Returns the groups that a message names in `pbask`, or `undefined` for the whole scope. */
export function askedGroups(message: Message): readonly string[] | undefined {
  return textOf(message, 'pbask')
    ?.split(' ')
    .filter((key) => key !== '');
}

/**
 * Returns why the handover cannot be narrowed to these groups: one does not exist, or the peer runs Heartbeat 3, which
 * hands over only whole scopes.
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
  // A list that names every group of the scope narrows nothing, so Heartbeat 3 can handle it.
  const whole = groupsInScope(state, scope).every((group) => only.includes(group.configuration.key));
  return whole ? undefined : { code: 'peer-takes-classes', fields: { peer: state.options.peer } };
}
