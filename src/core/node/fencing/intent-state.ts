/** What each node announces about its fencing of the other, and the rule that lets only one of them act (intent.ts). */
import type { Microseconds } from '../../base/types.ts';

/** `attempts` counts the failed attempts of the request, so that a broken device cannot keep the peer waiting. */
export type Intent = { readonly kind: 'none' | 'acts' } | { readonly kind: 'wants'; readonly attempts: number };

export interface IntentStatement {
  /** Grows with each change. It is 0 until the sender has had an intent. */
  readonly version: number;
  readonly intent: Intent;
  /** A device may still carry out an attempt of the sender that has ended. */
  readonly mayActLate: boolean;
  /** The newest version of the receiver that the sender has read. */
  readonly ack: number;
}

export const noStatement: IntentStatement = { version: 0, intent: { kind: 'none' }, mayActLate: false, ack: 0 };

export interface Asking {
  readonly kind: 'asking';
  readonly version: number;
  readonly attempts: number;
  readonly sinceUs: Microseconds;
  repeatUs: Microseconds;
  hasLoggedWait: boolean;
}

export interface IntentState {
  /** An `uncontested` attempt began while the peer had announced nothing. */
  own: { readonly kind: 'idle' | 'uncontested' | 'contested' | 'resetting' } | Asking;
  published: Omit<IntentStatement, 'ack'>;
  actsLateUntilUs: Microseconds;
  /** It is `undefined` once the peer runs a release that announces no intent. */
  peer: { readonly uuid: string; readonly generation: number; readonly statement: IntentStatement } | undefined;
  /** A device may carry out an attempt of the peer's previous daemon until this time. */
  peerActsLateUntilUs: Microseconds;
}

export type IntentAnswer = 'proceed' | 'wait' | 'unanswered';

export const mayTakeEffect = ({ intent, mayActLate }: IntentStatement): boolean => intent.kind === 'acts' || mayActLate;

/** Returns what the peer's statement means for a node that wants to fence it. */
export function answerTo(
  own: Pick<Asking, 'version' | 'attempts'>,
  theirs: IntentStatement,
  hasLowerName: boolean,
): IntentAnswer {
  if (theirs.ack < own.version) return 'unanswered';
  if (mayTakeEffect(theirs)) return 'wait';
  if (theirs.intent.kind !== 'wants') return 'proceed';
  const isFirst = own.attempts === theirs.intent.attempts ? hasLowerName : own.attempts < theirs.intent.attempts;
  return isFirst ? 'proceed' : 'wait';
}
