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
import { askPower, believedDevices } from './power.ts';

/** So long a second word means the same peer in the same trouble. */
const insistsWithinUs = 300 * usPerSecond;
/** On top of the device's own time limit. */
const answerGraceUs = 5 * usPerSecond;

export interface ConfirmOff {
  readonly node: string;
  readonly force?: string;
}

/** What the workflow does with it. */
export interface WordEffects {
  /** It is a proof from here on. */
  readonly believe: (state: NodeState, who: string, device: string | undefined, reason: string | undefined) => void;
  /** Silent, and not known to live by other signs: its guardian, packets that are refused. */
  readonly isGone: (state: NodeState) => boolean;
  /** The device is to switch the peer off now. */
  readonly strike: (state: NodeState) => void;
}

export function confirmOff(
  state: NodeState,
  { node, force }: ConfirmOff,
  requestId: number,
  who: string,
  { believe, isGone }: WordEffects,
): void {
  const { fencing } = state;
  const refused = whyNot(state, node, isGone);
  if (refused !== undefined) return reply(state, requestId, refused);
  if (fencing.word !== undefined)
    return reply(state, requestId, { code: 'confirm-off-being-checked', fields: { node } });
  if (force !== undefined || believedDevices(state).length === 0) {
    believe(state, who, undefined, force);
    return reply(state, requestId, undefined);
  }
  fencing.word = { requestId, who, answers: undefined, limitUs: 0, strikesAfter: undefined };
}

function whyNot(state: NodeState, node: string, isGone: WordEffects['isGone']): Problem | undefined {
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
export function settleWord(state: NodeState, effects: WordEffects): void {
  const { fencing, options, nowUs } = state;
  const { word } = fencing;
  if (word === undefined) return;
  if (fencing.proof !== undefined || fencing.unrecorded !== undefined) return answer(state, undefined);
  const refused = whyNot(state, options.peer, effects.isGone);
  if (refused !== undefined) return answer(state, refused);
  if (word.strikesAfter !== undefined) return settleStrike(state, word.strikesAfter);
  // One thing at a time: what is under way may be the end of the peer.
  if (fencing.attempt !== undefined && nowUs < fencing.attempt.limitUs) return;
  if (word.answers === undefined) {
    word.answers = new Map();
    word.limitUs = nowUs + (options.fencing?.timeoutMs ?? 0) * usPerMs + answerGraceUs;
    arm(state.timers, 'fencing word', word.limitUs);
    return askPower(state);
  }
  const { answers } = word;
  const devices = believedDevices(state);
  const off = devices.find((name) => answers.get(name) === 'off');
  if (off === undefined && nowUs < word.limitUs && !devices.every((name) => answers.has(name))) return;
  const on = devices.find((name) => answers.get(name) === 'on');
  if (off !== undefined || on === undefined) {
    effects.believe(state, word.who, off, undefined);
    return answer(state, undefined);
  }
  const { contradictedUs } = fencing;
  fencing.contradictedUs = nowUs;
  if (contradictedUs === undefined || nowUs - contradictedUs > insistsWithinUs) {
    const fields = { node: options.peer, device: on };
    state.effects.push({ type: 'log', level: 'warning', message: { code: 'confirm-off-device-says-on', fields } });
    return answer(state, { code: 'confirm-off-device-says-on', fields });
  }
  word.strikesAfter = fencePhaseOf(fencing) === 'idle' ? 0 : fencing.attempts;
  const fields = { node: options.peer, device: on, who: word.who };
  state.effects.push({ type: 'log', level: 'warning', message: { code: 'confirm-off-insisted', fields } });
  effects.strike(state);
}

/** One round over the devices; after that he must know that it has failed. */
function settleStrike(state: NodeState, before: number): void {
  const { fencing, options } = state;
  const isOver = fencePhaseOf(fencing) === 'waiting' && fencing.attempts - before >= believedDevices(state).length;
  if (!isOver) return;
  fencing.contradictedUs = undefined;
  const fields = { node: options.peer, detail: fencing.lastFailure ?? '' };
  answer(state, { code: 'confirm-off-not-switched-off', fields });
}

function answer(state: NodeState, problem: Problem | undefined): void {
  const { word } = state.fencing;
  state.fencing.word = undefined;
  if (word !== undefined) reply(state, word.requestId, problem);
}

function reply(state: NodeState, requestId: number, problem: Problem | undefined): void {
  if (problem === undefined) state.effects.push({ type: 'reply', requestId, ok: true, final: true });
  else state.effects.push({ type: 'reply', requestId, ok: false, problem, final: true });
}
