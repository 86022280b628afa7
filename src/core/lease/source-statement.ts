/** What a node tells its peer about the source of its votes (source.ts), and the form of that in a lease message. */
import { type TrialVote, trialVotes, type VoteSource } from './witness-request.ts';

/** A node uses votes only from an `agreed` source. A `proposed` one is a promise to use no other. */
export type SourceChoice = { readonly kind: 'none' } | { readonly kind: 'proposed' | 'agreed'; readonly id: string };

/** The source of the witness's last answer to a node. */
export interface Observation extends VoteSource {
  /** The number of rounds in which each node has asked again, and its answer has contradicted the peer's. */
  readonly conflicts: number;
}

export interface SourceStatement {
  /** `none` until the choice is on the sender's disk. */
  readonly choice: SourceChoice;
  readonly observed: Observation | undefined;
}

export const chosenId = (choice: SourceChoice | undefined): string | undefined =>
  choice?.kind === 'none' ? undefined : choice?.id;

export function encodeObservation(observed: Observation | undefined): string {
  return observed === undefined ? '-' : `${observed.id} ${observed.trial ?? '-'} ${observed.conflicts}`;
}

export function encodeSourceStatement({ choice, observed }: SourceStatement): string {
  return `${choice.kind} ${chosenId(choice) ?? '-'} ${encodeObservation(observed)}`;
}

/** A part that this release cannot read states nothing. */
export function decodeSourceStatement(text: string): SourceStatement {
  const [kind, id = '-', observedId = '-', trialText, conflicts = ''] = text.split(' ');
  const trial: TrialVote | undefined = trialVotes.find((known) => known === trialText);
  const isObserved = observedId !== '-' && /^\d$/.test(conflicts);
  return {
    choice: (kind === 'proposed' || kind === 'agreed') && id !== '-' ? { kind, id } : { kind: 'none' },
    observed: isObserved ? { id: observedId, ...(trial && { trial }), conflicts: Number(conflicts) } : undefined,
  };
}
