/**
 * A node that comes back with an older state directory than it had (restored, set back, or a copy of another machine) is
 * refused by its peer, and must not be taken for dead for that: it may run anything. Here is what follows on both sides; how
 * the two find out, and how the peer invites the other to a newer generation, is in core/transport/liveness/stale-incarnation.ts.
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
import { sendToMembership, waitForPeer } from './stage.ts';

type EventOf<Type extends NodeEvent['type']> = Extract<NodeEvent, { type: Type }>;

const ownCodes = ['own-state-is-old', 'own-identity-twice'] as const;
const peerCodes = ['peer-state-is-old', 'peer-identity-twice'] as const;

/** Said again with every sign of life. Beside a peer that is believed and talks, the other one is only an alarm. */
export function refusedPeer(state: NodeState, { node, generation, twin }: EventOf<'refusedPeer'>): void {
  const { peer, nowUs, options } = state;
  const [staleCode, duplicateCode] = peerCodes;
  raiseRefusalAlarm(
    state,
    { code: twin ? duplicateCode : staleCode, fields: { peer: node, generation } },
    twin ? staleCode : duplicateCode,
  );
  peer.refusedUntilUs = nowUs + Math.max(peer.deadtimeMs, options.deadtimeMs) * usPerMs;
  arm(state.timers, 'refused', peer.refusedUntilUs);
}

/** The peer lives, and reads what this node says: nothing is started on its silence, whatever else is believed of it. */
export function refusedHere(state: NodeState, { node, twin, invited }: EventOf<'refusedHere'>): void {
  const { peer, nowUs, options } = state;
  const [staleCode, duplicateCode] = ownCodes;
  raiseRefusalAlarm(
    state,
    { code: twin ? duplicateCode : staleCode, fields: { peer: node, node: options.self } },
    twin ? staleCode : duplicateCode,
  );
  endAlarm(state, 'peer-does-not-hear-us');
  // The other machine may run everything, also when the peer that told us so is gone.
  peer.refusedUntilUs = twin ? Number.MAX_SAFE_INTEGER : nowUs + 2 * options.deadtimeMs * usPerMs;
  if (!twin) arm(state.timers, 'refused', peer.refusedUntilUs);
  if (invited !== undefined) acceptInvitation(state, invited);
}

export const isRefusedHere = (state: NodeState): boolean => ownCodes.some((code) => hasAlarm(state, code));

/** Called after every event: an alarm lasts as long as its cause. */
export function settleRefusal(state: NodeState): void {
  if (state.peer.refusedUntilUs !== undefined && !isStalePeerAlive(state)) endRefusal(state);
}

/** Both believe each other again, or nobody is there any more. */
export function endRefusal(state: NodeState): void {
  state.peer.refusedUntilUs = undefined;
  for (const code of [...ownCodes, ...peerCodes]) endAlarm(state, code);
}

/**
 * A new incarnation as after a restart of the daemon whose host has watched all the time: what runs goes on running, and the
 * report says so. In the middle of a start or stop it waits; the invitation is repeated.
 */
function acceptInvitation(state: NodeState, generation: number): void {
  const stage = stageOf(state);
  if (state.rejoinAsked || state.rejoinDue || (stage !== 'joining' && stage !== 'member')) return;
  // What was found running may be waiting for the peer's word, which it only gets this way.
  if (state.groups.some(({ ownership, probe: found }) => isInTransition(ownership) && found === undefined)) return;
  state.rejoinAsked = true;
  state.renewing = true;
  state.effects.push({ type: 'rejoin', atLeast: generation });
}

/** The new generation is on disk, and nothing was let go of for it. */
export function renewed(state: NodeState, generation: number): void {
  state.generation = generation;
  state.rejoinAsked = false;
  state.renewing = false;
  forgetPeerReports(state);
  resetFencing(state);
  endRefusal(state);
  state.peer.presence = 'never';
  // It stood still meanwhile: that is dealt with first, and ends in another new incarnation.
  if (state.rejoinDue) return;
  sendToMembership(state, { type: 'paused' });
  sendToMembership(state, { type: 'rejoined' });
  waitForPeer(state, 2 * state.options.deadtimeMs);
  state.effects.push({ type: 'log', level: 'notice', message: { code: 'rejoined', fields: { generation } } });
}

function raiseRefusalAlarm(state: NodeState, problem: Problem, instead: string): void {
  if (hasAlarm(state, problem.code)) return;
  endAlarm(state, instead);
  raiseAlarm(state, problem);
  state.effects.push({ type: 'log', level: 'critical', message: problem });
}
