/**
 * Small functions on resource classes, for the rules that deal with a Heartbeat 3 peer. Heartbeat holds and hands over
 * groups only by class: `ours` are all groups that haresources assigns to this node, and `theirs` those of the peer.
 * `ClassFlags` is a set of these two classes.
 */

import type { StandbyScope } from '../../groups/command-types.ts';
import type { GroupState } from '../../groups/group-state.ts';
import type { ClassFlags, ResourceClass } from '../../heartbeat3-state.ts';
import { isOwnerOf, type NodeState } from '../../state.ts';

/** Returns `ours` if the group's line in haresources names this node, wherever the group runs now. */
export const classOf = (state: NodeState, group: GroupState): ResourceClass =>
  isOwnerOf(state, group) ? 'ours' : 'theirs';

/**
 * Returns the classes of a handover scope. `local` means the giver's own groups. `foreign` means those of the taker, so
 * both depend on which node gives.
 */
export function classesInScope(scope: StandbyScope, giver: 'us' | 'peer'): ClassFlags {
  const local = giver === 'us' ? 'ours' : 'theirs';
  return {
    ours: scope === 'all' || (scope === 'local') === (local === 'ours'),
    theirs: scope === 'all' || (scope === 'local') === (local === 'theirs'),
  };
}

export const eitherOf = (left: ClassFlags, right: ClassFlags): ClassFlags => ({
  ours: left.ours || right.ours,
  theirs: left.theirs || right.theirs,
});

export const without = (flags: ClassFlags, removed: ClassFlags): ClassFlags => ({
  ours: flags.ours && !removed.ours,
  theirs: flags.theirs && !removed.theirs,
});
