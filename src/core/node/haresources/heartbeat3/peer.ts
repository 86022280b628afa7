/** Whether the other node is a real Heartbeat, and which groups its words for classes mean (peer-state.ts). */

import type { StandbyScope } from '../../groups/command-types.ts';
import type { GroupState } from '../../groups/group-state.ts';
import type { ClassFlags, ResourceClass } from '../../heartbeat3-state.ts';
import { isOwnerOf, type NodeState } from '../../state.ts';

export const classOf = (state: NodeState, group: GroupState): ResourceClass =>
  isOwnerOf(state, group) ? 'ours' : 'theirs';

/** Classes of a scope; `local` means the giver's own. */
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
