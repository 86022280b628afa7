/**
 * `confirm-off`: an operator says that the peer is off. If he is mistaken everything runs twice, so the fence devices are
 * asked first whether the peer has power (F18).
 *
 * - One says OFF: that is a proof by itself.
 * - None can tell (the board has lost its power with the machine): his word counts, as it always did.
 * - One says ON: he is refused. If he says it again, he means that the peer has to go: then the device switches it off, and
 *   that is the proof. Against a device that is wrong there is `--force`, with a reason that stays in the journal.
 */

import type { Problem } from '../../base/result.ts';
import { arm } from '../../base/timers.ts';
import { usPerMs, usPerSecond } from '../../base/types.ts';
import type { NodeState } from '../state.ts';
import { stageOf } from '../state.ts';
import { fencePhaseOf } from './fencing-state.ts';
import { askPower, trustedDevices } from './power.ts';

/** So long a second word means the same peer in the same trouble. */
const insistsWithinUs = 300 * usPerSecond;
/** On top of the device's own time limit. */
const answerGraceUs = 5 * usPerSecond;

export interface ConfirmOff {
  readonly node: string;
  readonly force?: string;
}

/** What the workflow does with it. */
export interface ConfirmationActions {
  /** It is a proof from here on. */
  readonly accept: (state: NodeState, who: string, device: string | undefined, reason: string | undefined) => void;
  /** Silent, and not known to live by other signs: its guardian, packets that are refused. */
  readonly isGone: (state: NodeState) => boolean;
  /** The device is to switch the peer off now. */
  readonly fenceNow: (state: NodeState) => void;
}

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
  if (force !== undefined || trustedDevices(state).length === 0) {
    acceptConfirmation(state, who, undefined, force);
    return reply(state, requestId, undefined);
  }
  fencing.confirmation = { requestId, who, answers: undefined, limitUs: 0, attemptsBeforeInsisting: undefined };
}

function checkConfirmation(state: NodeState, node: string, isGone: ConfirmationActions['isGone']): Problem | undefined {
  const { peer, options, fencing } = state;
  const fields = { peer: options.peer, node };
  if (node !== options.peer) return { code: 'confirm-off-not-the-peer', fields };
  if (peer.presence === 'up') return { code: 'confirm-off-peer-is-there', fields };
  const stage = stageOf(state);
  if (stage !== 'member' && stage !== 'joining') return { code: 'not-a-member', fields: { stage } };
  const isProven = fencing.proof !== undefined || fencing.unrecorded !== undefined;
  if ((peer.presence === 'left' && !isGone(state)) || isProven) return { code: 'confirm-off-not-needed', fields };
  return isGone(state) ? undefined : { code: 'confirm-off-peer-is-there', fields };
}

/** A rule, before those of the request itself: no attempt begins while a device is asked because of his word. */
export function settleConfirmation(state: NodeState, effects: ConfirmationActions): void {
  const { fencing, options, nowUs } = state;
  const { confirmation } = fencing;
  if (confirmation === undefined) return;
  if (fencing.proof !== undefined || fencing.unrecorded !== undefined) return answer(state, undefined);
  const refused = checkConfirmation(state, options.peer, effects.isGone);
  if (refused !== undefined) return answer(state, refused);
  if (confirmation.attemptsBeforeInsisting !== undefined)
    return settleInsistedFencing(state, confirmation.attemptsBeforeInsisting);
  // One thing at a time: what is under way may be the end of the peer.
  if (fencing.attempt !== undefined && nowUs < fencing.attempt.limitUs) return;
  if (confirmation.answers === undefined) {
    confirmation.answers = new Map();
    confirmation.limitUs = nowUs + (options.fencing?.timeoutMs ?? 0) * usPerMs + answerGraceUs;
    arm(state.timers, 'fencing word', confirmation.limitUs);
    return askPower(state);
  }
  const { answers } = confirmation;
  const devices = trustedDevices(state);
  const off = devices.find((name) => answers.get(name) === 'off');
  if (off === undefined && nowUs < confirmation.limitUs && !devices.every((name) => answers.has(name))) return;
  const on = devices.find((name) => answers.get(name) === 'on');
  if (off !== undefined || on === undefined) {
    effects.accept(state, confirmation.who, off, undefined);
    return answer(state, undefined);
  }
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
  effects.fenceNow(state);
}

/** One round over the devices; after that he must know that it has failed. */
function settleInsistedFencing(state: NodeState, before: number): void {
  const { fencing, options } = state;
  const isOver = fencePhaseOf(fencing) === 'waiting' && fencing.attempts - before >= trustedDevices(state).length;
  if (!isOver) return;
  fencing.contradictedUs = undefined;
  const fields = { node: options.peer, detail: fencing.lastFailure ?? '' };
  answer(state, { code: 'confirm-off-not-switched-off', fields });
}

function answer(state: NodeState, problem: Problem | undefined): void {
  const { confirmation } = state.fencing;
  state.fencing.confirmation = undefined;
  if (confirmation !== undefined) reply(state, confirmation.requestId, problem);
}

function reply(state: NodeState, requestId: number, problem: Problem | undefined): void {
  if (problem === undefined) state.effects.push({ type: 'reply', requestId, ok: true, final: true });
  else state.effects.push({ type: 'reply', requestId, ok: false, problem, final: true });
}
