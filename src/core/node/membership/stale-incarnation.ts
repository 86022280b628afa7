/**
 * Handles a node whose generation is out of date, after a restore from backup or the cloning of a machine. Its peer
 * rejects its messages but must not treat it as dead, because it may run resources. This file has the node machine's
 * part on both sides: alarms, blocking takeovers, and adopting the newer generation that the peer proposes.
 * transport/liveness/stale-incarnation.ts detects the situation.
 *
 * Terms:
 * - An incarnation is one run of a daemon, and its generation is the increasing number of that run.
 * - The node machine is the daemon's pure state machine, which takes events and returns effects.
 * - A stall means that the daemon did not run for longer than the deadtime.
 * - The proposal is called an invitation.
 */

import type { Problem } from '../../base/result.ts';
import { arm } from '../../base/timers.ts';
import { usPerMs } from '../../base/types.ts';
import { endAlarm, hasAlarm, raiseAlarm } from '../alarms.ts';
import type { NodeEvent } from '../events.ts';
import { resetFencing } from '../fencing/workflow.ts';
import { forgetPeerReports, isStalePeerAlive } from '../ownership/facts.ts';
import { isInTransition } from '../ownership/ownership-state.ts';
import { type NodeState, stageOf } from '../state.ts';
import { sendToMembership, waitForPeerAfterRejoin } from './stage.ts';

type EventOf<Type extends NodeEvent['type']> = Extract<NodeEvent, { type: Type }>;

const ownCodes = ['own-state-is-old', 'own-identity-twice'] as const;
const peerCodes = ['peer-state-is-old', 'peer-identity-twice'] as const;

/**
 * Called each time the rejected peer proves that it is alive. `isDuplicate` means that the accepted incarnation is
 * sending too. Then two machines share one identity. Until `refusedUntilUs`, the peer is neither fenced nor taken over.
 */
export function refusedPeer(state: NodeState, { node, generation, isDuplicate }: EventOf<'refusedPeer'>): void {
  const { peer, nowUs, options } = state;
  const [staleCode, duplicateCode] = peerCodes;
  raiseRefusalAlarm(
    state,
    { code: isDuplicate ? duplicateCode : staleCode, fields: { peer: node, generation } },
    isDuplicate ? staleCode : duplicateCode,
  );
  peer.refusedUntilUs = nowUs + Math.max(peer.deadtimeMs, options.deadtimeMs) * usPerMs;
  arm(state.timers, 'refused', peer.refusedUntilUs);
}

/** Called when the peer rejects this node. The peer is evidently alive, so its silence permits no start. */
export function refusedHere(state: NodeState, { node, isDuplicate, invited }: EventOf<'refusedHere'>): void {
  const { peer, nowUs, options } = state;
  const [staleCode, duplicateCode] = ownCodes;
  raiseRefusalAlarm(
    state,
    { code: isDuplicate ? duplicateCode : staleCode, fields: { peer: node, node: options.self } },
    isDuplicate ? staleCode : duplicateCode,
  );
  endAlarm(state, 'peer-does-not-hear-us');
  // Another machine with our identity may run everything, even after the peer that reported it has gone.
  peer.refusedUntilUs = isDuplicate ? Number.MAX_SAFE_INTEGER : nowUs + 2 * options.deadtimeMs * usPerMs;
  if (!isDuplicate) arm(state.timers, 'refused', peer.refusedUntilUs);
  if (invited !== undefined) acceptInvitation(state, invited);
}

/** Returns whether the peer currently rejects this node. */
export const isRefusedHere = (state: NodeState): boolean => ownCodes.some((code) => hasAlarm(state, code));

/** Ends the refusal and its alarms once the rejected node has been silent for long enough. */
export function settleRefusal(state: NodeState): void {
  // `isStalePeerAlive` is true until `refusedUntilUs`, when the timer `refused` makes this rule run.
  if (state.peer.refusedUntilUs !== undefined && !isStalePeerAlive(state)) endRefusal(state);
}

/** Called when both nodes accept each other again, or the rejected one is gone. */
export function endRefusal(state: NodeState): void {
  state.peer.refusedUntilUs = undefined;
  for (const code of [...ownCodes, ...peerCodes]) endAlarm(state, code);
}

/**
 * Requests the generation that the peer proposes. As after a quick restart of the daemon, running resources keep
 * running. During a start or stop this is skipped, and the peer repeats its invitation.
 */
function acceptInvitation(state: NodeState, generation: number): void {
  const stage = stageOf(state);
  // `rejoinAsked`: a new generation is already being written. `rejoinDue`: a stall requires one anyway.
  if (state.rejoinAsked || state.rejoinDue || (stage !== 'joining' && stage !== 'member')) return;
  // A group that was found running may be waiting for the peer's report, which can only arrive after the renewal.
  if (state.groups.some(({ ownership, probe: found }) => isInTransition(ownership) && found === undefined)) return;
  state.rejoinAsked = true;
  // This makes the reply to the `rejoin` effect go to `renewed`, instead of the handler for a stall.
  state.renewing = true;
  state.effects.push({ type: 'rejoin', atLeast: generation });
}

/** Continues with the new generation, which is now on disk, without releasing any resource. */
export function renewed(state: NodeState, generation: number): void {
  state.generation = generation;
  state.rejoinAsked = false;
  state.renewing = false;
  // What the peer reported, and any fencing in progress, belong to the previous incarnation.
  forgetPeerReports(state);
  resetFencing(state);
  endRefusal(state);
  state.peer.presence = 'never';
  // The node has stalled in the meantime. That is handled first, and leads to yet another incarnation.
  if (state.rejoinDue) return;
  // The membership machine returns to `joining` only by way of `paused`.
  sendToMembership(state, { type: 'paused' });
  sendToMembership(state, { type: 'rejoined' });
  waitForPeerAfterRejoin(state);
  state.effects.push({ type: 'log', level: 'notice', message: { code: 'rejoined', fields: { generation } } });
}

/** Raises and logs the alarm once. `instead` is the code of the alternative diagnosis, whose alarm ends. */
function raiseRefusalAlarm(state: NodeState, problem: Problem, instead: string): void {
  if (hasAlarm(state, problem.code)) return;
  endAlarm(state, instead);
  raiseAlarm(state, problem);
  state.effects.push({ type: 'log', level: 'critical', message: problem });
}
