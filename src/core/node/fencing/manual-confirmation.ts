/**
 * Implements `pairbeat confirm-off`, by which an administrator confirms that the peer is off. A mistake would run
 * resources on both nodes, so the fence devices are first asked for the peer's power state. workflow.ts calls this
 * file.
 *
 *  - If a device reports OFF, the confirmation is accepted as verified.
 *  - If no device knows (a BMC may lose power with its machine), the confirmation is accepted.
 *  - If a device reports ON, the confirmation is refused. If the administrator repeats it, the peer is fenced.
 *  - `--force` overrides a faulty device, with a reason that is kept in the journal.
 *
 * A node's guardian is a separate process that stops its resources if its daemon dies or hangs. A proof is the
 * confirmation, by a fence device or an administrator, that the peer is off.
 */

import type { Problem } from '../../base/result.ts';
import { arm } from '../../base/timers.ts';
import { usPerMs, usPerSecond } from '../../base/types.ts';
import type { NodeState } from '../state.ts';
import { stageOf } from '../state.ts';
import { fencePhaseOf } from './fencing-state.ts';
import { askPower, trustedDevices } from './power.ts';

/** A second confirmation within this time counts as insisting. */
const insistsWithinUs = 300 * usPerSecond;
/** The extra wait for a reply, beyond the device's own timeout. */
const answerGraceUs = 5 * usPerSecond;

export interface ConfirmOff {
  readonly node: string;
  readonly force?: string;
}

/** The functions of workflow.ts that this file needs. They are passed in to avoid an import cycle. */
export interface ConfirmationActions {
  /**
   * Accepts the confirmation as proof that the peer is off. `device` is the one that reported OFF, if any, and `reason`
   * is the text given with `--force`.
   */
  readonly accept: (state: NodeState, who: string, device: string | undefined, reason: string | undefined) => void;
  /** Returns whether the peer is silent, with no other sign of life such as guardian reports or rejected packets. */
  readonly isGone: (state: NodeState) => boolean;
  /** Fences the peer at once. */
  readonly fenceNow: (state: NodeState) => void;
}

/**
 * Handles the command. `force` is the reason given with `--force`. With it, or without a usable device, the
 * confirmation is accepted at once; otherwise `settleConfirmation` queries the devices and replies later.
 */
export function confirmOff(
  state: NodeState,
  { node, force }: ConfirmOff,
  requestId: number,
  who: string,
  { accept: acceptConfirmation, isGone }: ConfirmationActions,
): void {
  const { fencing } = state;
  const refused = checkConfirmation(state, node, isGone);
  if (refused !== undefined) return reply(state, requestId, refused);
  if (fencing.confirmation !== undefined)
    return reply(state, requestId, { code: 'confirm-off-being-checked', fields: { node } });
  // The trusted devices are those that are not disabled after a false confirmation.
  if (force !== undefined || trustedDevices(state).length === 0) {
    acceptConfirmation(state, who, undefined, force);
    return reply(state, requestId, undefined);
  }
  fencing.confirmation = { requestId, who, answers: undefined, limitUs: 0, attemptsBeforeInsisting: undefined };
}

/**
 * Returns why the confirmation cannot be accepted or is not needed. `unrecorded` is a proof that is not on disk yet.
 */
function checkConfirmation(state: NodeState, node: string, isGone: ConfirmationActions['isGone']): Problem | undefined {
  const { peer, options } = state;
  const fields = { peer: options.peer, node };
  if (node !== options.peer) return { code: 'confirm-off-not-the-peer', fields };
  if (peer.presence === 'up') return { code: 'confirm-off-peer-is-there', fields };
  const stage = stageOf(state);
  if (stage !== 'member' && stage !== 'joining') return { code: 'not-a-member', fields: { stage } };
  // A peer that has shut down cleanly needs no confirmation, unless it left unmanaged resources running. In that case
  // `isGone` is true.
  if ((peer.presence === 'left' && !isGone(state)) || isProven(state))
    return { code: 'confirm-off-not-needed', fields };
  return isGone(state) ? undefined : { code: 'confirm-off-peer-is-there', fields };
}

/**
 * Returns whether a confirmation would add nothing. With a witness it always does: this node then keeps its lease
 * without the vote, and may start what the peer left unmanaged.
 */
function isProven({ fencing, lease }: NodeState): boolean {
  const proof = fencing.proof ?? fencing.unrecorded;
  return proof !== undefined && (proof.by === 'operator' || lease === undefined);
}

const hasProof = ({ fencing }: NodeState): boolean => (fencing.proof ?? fencing.unrecorded) !== undefined;

/**
 * Advances a pending confirmation. It runs before the rules of the fence request, so that no attempt begins while the
 * devices are queried.
 */
export function settleConfirmation(state: NodeState, actions: ConfirmationActions): void {
  const { fencing, options, nowUs } = state;
  const { confirmation } = fencing;
  if (confirmation === undefined) return;
  if (isProven(state)) return answer(state, undefined);
  const refused = checkConfirmation(state, options.peer, actions.isGone);
  if (refused !== undefined) return answer(state, refused);
  if (confirmation.attemptsBeforeInsisting !== undefined)
    return settleInsistedFencing(state, confirmation.attemptsBeforeInsisting);
  // A running attempt is awaited first, since it may fence the peer anyway.
  if (fencing.attempt !== undefined && nowUs < fencing.attempt.limitUs) return;
  if (confirmation.answers === undefined) {
    confirmation.answers = new Map();
    confirmation.limitUs = nowUs + (options.fencing?.timeoutMs ?? 0) * usPerMs + answerGraceUs;
    // The timer only wakes the daemon at the limit. `askPower` queries every trusted device, and the replies are
    // entered in `answers` as they arrive.
    arm(state.timers, 'fencing word', confirmation.limitUs);
    return askPower(state);
  }
  const { answers } = confirmation;
  const devices = trustedDevices(state);
  const off = devices.find((name) => answers.get(name) === 'off');
  if (off === undefined && nowUs < confirmation.limitUs && !devices.every((name) => answers.has(name))) return;
  const on = devices.find((name) => answers.get(name) === 'on');
  if (off !== undefined || on === undefined) {
    actions.accept(state, confirmation.who, off, undefined);
    return answer(state, undefined);
  }
  // Only a node with a witness gets here although it has a proof. Fencing the peer again would add nothing to it.
  if (hasProof(state))
    return answer(state, { code: 'confirm-off-peer-has-power', fields: { node: options.peer, device: on } });
  // A device reports ON. `contradictedUs` is when that last refused a confirmation, which shows whether this one is a
  // repetition.
  const { contradictedUs } = fencing;
  fencing.contradictedUs = nowUs;
  if (contradictedUs === undefined || nowUs - contradictedUs > insistsWithinUs) {
    const fields = { node: options.peer, device: on };
    state.effects.push({ type: 'log', level: 'warning', message: { code: 'confirm-off-device-says-on', fields } });
    return answer(state, { code: 'confirm-off-device-says-on', fields });
  }
  confirmation.attemptsBeforeInsisting = fencePhaseOf(fencing) === 'idle' ? 0 : fencing.attempts;
  const fields = { node: options.peer, device: on, who: confirmation.who };
  state.effects.push({ type: 'log', level: 'warning', message: { code: 'confirm-off-insisted', fields } });
  actions.fenceNow(state);
}

/**
 * After the administrator has insisted, reports success once a device has fenced the peer, or failure once every
 * device has been tried. `before` is the number of attempts that had been made until then, and the phase `waiting`
 * means that none is running.
 */
function settleInsistedFencing(state: NodeState, before: number): void {
  const { fencing, options } = state;
  const proof = fencing.proof ?? fencing.unrecorded;
  if (proof?.by === 'device') return answer(state, undefined);
  const hasTriedAll = fencePhaseOf(fencing) === 'waiting' && fencing.attempts - before >= trustedDevices(state).length;
  // The end of the peer's lease ends the attempts too, but the peer still has power.
  if (!hasTriedAll && proof === undefined) return;
  fencing.contradictedUs = undefined;
  const fields = { node: options.peer, detail: fencing.lastFailure ?? '' };
  answer(state, { code: 'confirm-off-not-switched-off', fields });
}

/** Ends the pending confirmation, and replies to its command. Without a problem, the reply is a success. */
function answer(state: NodeState, problem: Problem | undefined): void {
  const { confirmation } = state.fencing;
  state.fencing.confirmation = undefined;
  if (confirmation !== undefined) reply(state, confirmation.requestId, problem);
}

function reply(state: NodeState, requestId: number, problem: Problem | undefined): void {
  if (problem === undefined) state.effects.push({ type: 'reply', requestId, ok: true, final: true });
  else state.effects.push({ type: 'reply', requestId, ok: false, problem, final: true });
}
