/**
 * The one-letter codes of ownership states and probe results. They are fixed formats: reports carry them on the wire
 * (report.ts), and they are stored in journals (the daemon's recordings of its events), in the evidence for a start,
 * and in the `letter` field of error messages. All logic uses the named values, and converts here where it reads or
 * writes one of those formats.
 *
 * A report holds the group states that a node sends in every keepalive.
 */
import type { OwnershipState } from './ownership-state.ts';
import type { ProbeResult } from './report-state.ts';

const stateLetters = {
  stopped: '-',
  offered: 'o',
  startFailed: 'x',
  starting: 's',
  running: 'r',
  stopping: 'p',
  stopFailed: 'f',
  unknown: 'u',
  migrating: 'm',
  migrated: 'a',
} as const satisfies Record<OwnershipState, string>;

export type StateLetter = (typeof stateLetters)[OwnershipState];

/**
 * A probe is still `probing`, or has found the group's `address` running, only another resource (`service`), or
 * `nothing`. A probe is the check whether a group's resources already run on a node.
 */
const probeLetters: Readonly<Record<ProbeResult, string>> = { probing: '?', address: 'a', service: 's', nothing: '-' };

const statesByLetter = invert<OwnershipState>(stateLetters);
const probeResultsByLetter = invert(probeLetters);

export const encodeOwnership = (ownership: OwnershipState): StateLetter => stateLetters[ownership];

/** Returns `undefined` if the text is not the letter of a state. */
export const decodeOwnership = (letter: string): OwnershipState | undefined => statesByLetter.get(letter);

export const encodeProbeResult = (result: ProbeResult): string => probeLetters[result];

/** Returns `undefined` if the text is not the letter of a probe result. */
export const decodeProbeResult = (letter: string): ProbeResult | undefined => probeResultsByLetter.get(letter);

function invert<Name extends string>(letters: Readonly<Record<Name, string>>): ReadonlyMap<string, Name> {
  return new Map((Object.keys(letters) as Name[]).map((name) => [letters[name], name]));
}
