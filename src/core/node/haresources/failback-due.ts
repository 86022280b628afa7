/**
 * Decides when a failback becomes due: when the peer returns to the cluster. A daemon that is only replaced, on either
 * node, has not been away. So a restart in place neither causes a failback nor forgets one that was waiting.
 */

import { usPerMs, usPerSecond } from '../../base/types.ts';
import { type Message, textOf } from '../../transport/codec/message.ts';
import type { NodeEvent } from '../events.ts';
import { isHeartbeat3Peer, isOwnerOf, type NodeState } from '../state.ts';

export const failbackFile = 'failback.json';
/** An older peer asks as soon as both nodes are members. This allows for the probes that it waits for. */
const oldRequestWithinUs = 30 * usPerSecond;
/** The peer may repeat its request before the refusal reaches it. */
const repeatedWithinUs = 2 * usPerSecond;

/** Called at boot. `isContinued` means that the previous daemon has ended without leaving the cluster. */
export function inheritFailback(
  state: NodeState,
  { awaitingFailback = [], predecessor, hello }: Extract<NodeEvent, { type: 'boot' }>,
  isContinued: boolean,
  wasGuarded: boolean,
): void {
  const { peer, nowUs, options } = state;
  if (awaitingFailback.length > 0) state.persisted.awaitingFailback = awaitingFailback.join(' ');
  if (!isContinued) return;
  peer.expectedUntilUs = nowUs + options.deadtimeMs * usPerMs;
  // After a longer gap the peer may have taken over, and its failback is then right.
  if (wasGuarded || (predecessor?.end.kind === 'restart' && !hello.guardianActed))
    peer.refusesFailbackUntilUs = nowUs + oldRequestWithinUs;
  if (awaitingFailback.length === 0) return;
  peer.failbackDue = true;
  // The reason for the wait is not recorded, so the peer's connectivity has to be stable again in any case.
  state.reach.fetched = true;
  state.carrier.fetched = true;
}

/** Called when the peer is heard anew, before its presence and its report are updated. */
export function noteReturn(state: NodeState): void {
  if (hasBeenAway(state)) state.peer.failbackDue = true;
}

function hasBeenAway(state: NodeState): boolean {
  const { presence, report, generation, expectedUntilUs = 0 } = state.peer;
  if (generation === 0) return state.nowUs >= expectedUntilUs;
  // Heartbeat 3 cannot restart without releasing its resources.
  if (presence !== 'up' || isHeartbeat3Peer(state)) return true;
  return report !== undefined && report.stage !== 'member' && report.stage !== 'joining';
}

/**
 * Returns whether to refuse a request for a handover. Releases up to 1.0.0 take this node's restart for a return, and
 * send no reason (`pbwhy`) with their request. So the first request that looks like their failback is refused.
 */
export function refusesOldFailback(state: NodeState, request: Message): boolean {
  const { peer, nowUs } = state;
  const { refusesFailbackUntilUs: untilUs = 0 } = peer;
  if (nowUs >= untilUs || !state.options.autoFailback || state.pendingTakeover !== undefined) return false;
  if (textOf(request, 'rsc_hold') !== 'foreign' || textOf(request, 'pbwhy') !== undefined) return false;
  peer.refusesFailbackUntilUs = Math.min(untilUs, nowUs + repeatedWithinUs);
  return true;
}

/** Writes the groups that wait for their failback, for the next daemon. This runs at the end of a step. */
export function recordFailback(state: NodeState): void {
  const groups = awaitingFailback(state);
  const text = groups.join(' ');
  if (text === (state.persisted.awaitingFailback ?? '')) return;
  state.persisted.awaitingFailback = text;
  const content = JSON.stringify({ groups });
  state.effects.push({ type: 'persist', recordId: state.nextRecordId++, name: failbackFile, content });
}

function awaitingFailback(state: NodeState): readonly string[] {
  const { peer, options, checkMoves } = state;
  if (!options.autoFailback) return [];
  const isDue = peer.failbackDue || (peer.presence !== 'up' && hasBeenAway(state));
  if (!isDue) return [...(checkMoves?.owed ?? [])];
  return state.groups
    .filter((group) => group.ownership === 'running' && !isOwnerOf(state, group))
    .map(({ key }) => key);
}
