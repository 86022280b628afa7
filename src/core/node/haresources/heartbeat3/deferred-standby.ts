/**
 * Defers an administrator's handover request while a Heartbeat 3 peer hands over groups that already run here. Its
 * ipfail does that a few seconds after every join. Nothing moves in such a handover, so it is no reason to refuse the
 * request, but Heartbeat ignores other requests until it is over. handover.ts calls these functions.
 */

import { arm } from '../../../base/timers.ts';
import { usPerSecond } from '../../../base/types.ts';
import type { StandbyRequest } from '../../groups/command-types.ts';
import { isHeartbeat3Peer, type NodeState } from '../../state.ts';

/** After this time the request is tried whatever Heartbeat does, and is refused if Heartbeat is still busy. */
const deferUs = 15 * usPerSecond;

/**
 * Puts the request aside if the peer is the giver (`reason` is `peer`) of a handover without groups. Only one request
 * can wait. Returns true if it was put aside; the command then gets a provisional reply.
 */
export function deferStandby(state: NodeState, request: StandbyRequest): boolean {
  const { handover } = state;
  const movesNothing = isHeartbeat3Peer(state) && handover?.reason === 'peer' && handover.keys.length === 0;
  if (!movesNothing || state.deferredStandby !== undefined) return false;
  state.deferredStandby = { request, untilUs: state.nowUs + deferUs };
  arm(state.timers, 'deferred standby', state.deferredStandby.untilUs);
  const { requestId } = request;
  if (requestId !== undefined) state.effects.push({ type: 'reply', requestId, ok: true, final: false });
  return true;
}

/**
 * Calls `ask` once the request is due. The request still counts as deferred during that call, so it is not deferred
 * again.
 */
export function resumeStandby(state: NodeState, ask: (request: StandbyRequest) => void): void {
  const { deferredStandby, handover, peer } = state;
  if (deferredStandby === undefined) return;
  // Heartbeat 3 appears as `joining` for as long as it reports its resources as unstable.
  const isBusy = handover !== undefined || (peer.presence === 'up' && peer.report?.stage === 'joining');
  if (isBusy && state.nowUs < deferredStandby.untilUs) return;
  ask(deferredStandby.request);
  state.deferredStandby = undefined;
}

/**
 * Used when both nodes ask for a handover at once, and ours must yield. Detaches the administrator's request from our
 * handover, so that its end does not fail the command, and returns the request for another try.
 */
export function takeRequest(state: NodeState): StandbyRequest | undefined {
  const { handover } = state;
  // A handover with another reason, such as a failback or ipfail, was not requested by an administrator.
  if (handover?.reason !== 'standby') return undefined;
  state.handover = { ...handover, requestId: undefined };
  // `only` would limit the request to named groups, which is pointless here: Heartbeat 3 hands over only whole scopes.
  return { scope: handover.scope, requestId: handover.requestId, only: undefined };
}
