/**
 * The part of the configuration store that keeps both nodes on the same version while they are members.
 *
 * The nodes exchange heads (summaries of their histories) when they meet and whenever they differ. The node that is
 * ahead offers its current version until the peer acknowledges it. It retries quickly at first and then every ten
 * seconds, so that a peer with a full disk is not flooded. If the histories have diverged (`apart`), the coordinator
 * (Pacemaker's DC) requests the peer's version for divergence.ts.
 */
import { headOf, mergePrecedence, relationTo } from './ancestry.ts';
import { answer, localOnlyNotice } from './commit.ts';
import type { Head } from './messages.ts';
import { giveUpProposal } from './propose.ts';
import {
  coordinates,
  currentDigest,
  never,
  quickRetryUs,
  quickTries,
  type StoreEvent,
  type StoreState,
  type StoreStep,
  send,
  slowRetryUs,
} from './state.ts';
import { forgetTransfers, offer, resendOffer } from './transfer.ts';
import { type Digest, noPrecedence } from './version-file.ts';

/** Handles a change of the membership. The peer may have restarted, so its head and all transfers are forgotten. */
export function onPeer(
  step: StoreStep,
  { isMember, isLocalCoordinator }: StoreEvent & { readonly type: 'peer' },
): void {
  const { state } = step;
  state.peer = { isMember, isLocalCoordinator, head: undefined, refusal: undefined };
  state.wanted = undefined;
  state.tries = 0;
  forgetTransfers(step);
  if (isMember) synchronize(step, true);
  else onPeerGone(step);
}

/** Handles the peer's head. With `wantsAnswer`, the peer asks for this node's head in return. */
export function onHead(step: StoreStep, head: Head, wantsAnswer: boolean): void {
  const { state } = step;
  if (!state.peer.isMember) return;
  // A peer that reports a different version has written it, so its disk works again.
  if (head.current?.digest !== state.peer.head?.current?.digest) state.peer.refusal = undefined;
  state.peer.head = head;
  // The file of this version is protected from removal, so that a peer that is far behind is recognized as such.
  state.lastAtPeer = head.current?.digest ?? '';
  if (wantsAnswer) sendHead(step, false);
  if (head.current?.digest === currentDigest(state)) onAccepted(step, currentDigest(state));
  else synchronize(step, false);
}

/**
 * Sends whatever brings the nodes closer: an offer, a request or the head.
 * @param isRetry - if true, a message is sent even if it was sent before.
 */
export function synchronize(step: StoreStep, isRetry: boolean): void {
  const { state } = step;
  const { isMember, head } = state.peer;
  if (!isMember) return;
  const relation = head === undefined ? undefined : relationTo(state, head);
  if (relation === 'same') return markInSync(state);
  if (isRetry || state.retryAtUs === never) retryLater(step);
  if (relation === 'ahead') offerCurrent(step, head!.current?.digest ?? '', isRetry);
  // `coordinates` is true on the coordinator, or on its peer while the coordinator cannot write to its disk.
  else if (relation === 'apart' && coordinates(state)) requestPeerVersion(step, head!.current!.digest, isRetry);
  // While a copy is awaited, no head is requested, because the answer would seem to say that the peer has no copy.
  else if (isRetry) sendHead(step, state.incoming.version?.copyRequests === undefined);
}

export function sendHead(step: StoreStep, wantsAnswer: boolean): void {
  send(step, { kind: 'head', head: headOf(step.state), wantsAnswer });
}

/** Handles the report that the peer has this version on disk. If it is the current version, the nodes are in sync. */
export function onAccepted(step: StoreStep, digest: Digest): void {
  const { state } = step;
  const { unacknowledged, peer } = state;
  if (!peer.isMember) return;
  if (unacknowledged?.digest === digest) {
    state.unacknowledged = undefined;
    const { requester, version } = unacknowledged;
    answer(step, requester, { ok: true, value: { version, digest, where: 'both' } });
  }
  if (digest !== currentDigest(state)) return;
  // Both nodes now have the same version, so this node's head stands in for the peer's, which saves a message.
  peer.head = headOf(state);
  peer.refusal = undefined;
  synchronize(step, false);
}

/**
 * Handles the report that the peer could not write this node's current version. A local commit that waits for the
 * peer's acknowledgement (`unacknowledged`) then succeeds, with the notice that it is stored only `here`.
 */
export function onRefused(step: StoreStep, digest: Digest, code: string, reason: string): void {
  const { state } = step;
  const { unacknowledged, peer } = state;
  if (!peer.isMember || digest !== currentDigest(state)) return;
  // Only the first refusal is reported. It can make this node the one that settles a divergence, hence `synchronize`.
  if (peer.refusal === undefined) {
    peer.refusal = { code: 'configuration-peer-refuses', fields: { reason: `${code} ${reason}`.trim() } };
    step.effects.push({ type: 'report', problem: peer.refusal });
    synchronize(step, false);
  }
  if (unacknowledged?.digest !== digest) return;
  state.unacknowledged = undefined;
  const { requester, version } = unacknowledged;
  const notice = localOnlyNotice('refused', `${code} ${reason}`.trim());
  answer(step, requester, { ok: true, value: { version, digest, where: 'here', notice } });
}

/**
 * Records the facts by which this node would win or lose a divergence: whether it fenced the peer, had quorum, and how
 * many resources it ran. They accumulate only while the nodes are not in sync.
 */
export function onPrecedenceFacts(step: StoreStep, { precedence }: StoreEvent & { readonly type: 'precedence' }): void {
  const { state } = step;
  state.currentPrecedence = precedence;
  const { isMember, head } = state.peer;
  const isAgreed = isMember && head !== undefined && relationTo(state, head) === 'same';
  if (!isAgreed) state.precedenceSinceSync = mergePrecedence(state.precedenceSinceSync, precedence);
}

function onPeerGone(step: StoreStep): void {
  const { state } = step;
  const { unacknowledged } = state;
  state.precedenceSinceSync = mergePrecedence(state.precedenceSinceSync, state.currentPrecedence);
  state.retryAtUs = never;
  // The peer's queued proposals are dropped, because it can no longer be told the result.
  state.waiting = state.waiting.filter(({ requester }) => requester.from === 'here');
  if (unacknowledged !== undefined) {
    state.unacknowledged = undefined;
    const { requester, version, digest } = unacknowledged;
    answer(step, requester, {
      ok: true,
      value: { version, digest, where: 'here', notice: localOnlyNotice('gone', '') },
    });
  }
  giveUpProposal(step);
}

function markInSync(state: StoreState): void {
  state.retryAtUs = never;
  state.tries = 0;
  state.precedenceSinceSync = noPrecedence;
  state.lastAtPeer = currentDigest(state);
  state.wanted = undefined;
  state.peer.refusal = undefined;
  delete state.outgoing.version;
  delete state.outgoing.copy;
  delete state.incoming.copy;
}

function retryLater({ state, nowUs }: StoreStep): void {
  state.tries += 1;
  state.retryAtUs = nowUs + (state.tries <= quickTries ? quickRetryUs : slowRetryUs);
}

/** Offers the current version to the peer. `base` is the version that the peer has, according to its last head. */
function offerCurrent(step: StoreStep, base: Digest, isRetry: boolean): void {
  const { current, outgoing } = step.state;
  if (current === undefined) return;
  const { version } = outgoing;
  if (version?.digest !== current.entry.digest || version.base !== base) offer(step, 'version', current, base);
  else if (isRetry) {
    resendOffer(step, 'version');
    // If the peer's version has changed meanwhile, `base` is wrong. Its answer to the head will show that.
    sendHead(step, true);
  }
}

function requestPeerVersion(step: StoreStep, digest: Digest, isRetry: boolean): void {
  const { state } = step;
  if (state.wanted === digest && !isRetry) return;
  state.wanted = digest;
  send(step, { kind: 'want', digest });
}
