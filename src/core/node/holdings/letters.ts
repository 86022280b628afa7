/**
 * What a node says of a group, in one letter, in every keepalive. The letters are a level, not an event: a lost
 * message loses nothing, the next keepalive says it again. docs/internals/safety.md carries the safety argument.
 */
export type GroupLetter = '-' | 'o' | 'x' | 's' | 'r' | 'p' | 'f' | 'u' | 'm' | 'a';

export const letterMeaning: Readonly<Record<GroupLetter, string>> = {
  /** Not held here, and nobody else may start it on the strength of this letter. */
  '-': 'stopped',
  /** Offered: not held, and not started here again before the offer was withdrawn and the peer has seen that. */
  o: 'offered',
  /** The start failed here, everything was stopped cleanly: offered as well, until an operator's cleanup. */
  x: 'start-failed',
  s: 'starting',
  r: 'running',
  p: 'stopping',
  /** A stop failed: it may still run. Sticky (S9). */
  f: 'stop-failed',
  /** An operation was lost with its host: it may run. */
  u: 'unknown',
  /** It is about to move to the other node while it runs, or does so: whatever comes there is held there from now on. */
  m: 'migrating',
  /** It has left; the other node takes it in on the strength of this letter, and then it is stopped here. */
  a: 'migrated',
};

const heldLetters: ReadonlySet<GroupLetter> = new Set(['s', 'r', 'p', 'f', 'u', 'm', 'a']);
const offeringLetters: ReadonlySet<GroupLetter> = new Set(['o', 'x']);

/** It runs there, or may run there. */
export const isHeld = (letter: GroupLetter): boolean => heldLetters.has(letter);

/** The other node may start it. */
export const isOffered = (letter: GroupLetter): boolean => offeringLetters.has(letter);

/** On its way to the other node while it runs. */
export const isMigrating = (letter: GroupLetter | undefined): boolean => letter === 'm' || letter === 'a';

export function isLetter(text: string): text is GroupLetter {
  return Object.hasOwn(letterMeaning, text);
}
