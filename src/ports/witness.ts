/**
 * The port through which the daemon asks the witness, the server that gives its vote to one node when the nodes lose
 * contact. Each back end implements it, and so does the daemon's connection to the process in which the back end runs.
 */
import type { WitnessAnswer, WitnessRequest } from '../core/lease/witness-request.ts';

export interface Witness {
  /**
   * Resolves within `timeoutMs`, and never rejects. Requests take effect in the order in which they were made.
   * `agreedId` names the source that both nodes use. A `claim` then leaves any other record as it is, and a `release` may
   * give that source a new ID.
   */
  ask(request: WitnessRequest, timeoutMs: number, agreedId?: string): Promise<WitnessAnswer>;
  close(): void;
}

/** The node for which a back end asks. */
export interface WitnessIdentity {
  readonly self: string;
  readonly peer: string;
}
