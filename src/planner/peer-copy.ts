/** Finds out whether the peer has the current version of the configuration, and if not, whether it can act without it. */
import { relationTo } from '../core/cib/store/ancestry.ts';
import type { StoreState } from '../core/cib/store/state.ts';
import type { CrmQuestion } from '../core/node/crm-plan.ts';
import type { PeerCopy } from '../protocol/cib-messages.ts';

/** `situation` is the daemon's view of both nodes. It is undefined if the daemon has not answered in time. */
export function peerCopyOf(store: StoreState, situation: CrmQuestion | undefined): PeerCopy {
  const { isMember, head } = store.peer;
  // `behind` means that this node is: the peer has a later version, which contains this one.
  if (isMember && head !== undefined && ['same', 'behind'].includes(relationTo(store, head))) return 'stored';
  if (situation === undefined) return 'lacking';
  const state = situation.nodes.find(({ name }) => name !== store.options.node)?.state ?? 'never';
  if (state === 'gone' || state === 'never') return 'absent';
  return state === 'lost' ? 'unfenced' : 'lacking';
}

/** Unlike `absent`, this excludes a peer for which a daemon that has just started is still waiting. */
export function isPeerGone({ options }: StoreState, situation: CrmQuestion | undefined): boolean {
  const own = situation?.nodes.find(({ name }) => name === options.node);
  const peer = situation?.nodes.find(({ name }) => name !== options.node);
  return peer?.state === 'gone' || (peer?.state === 'never' && own?.state === 'member' && situation?.quorum === true);
}
