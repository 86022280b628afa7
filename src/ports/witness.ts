/**
 * The port through which the daemon asks the witness, the server that gives its vote to one node when the nodes lose
 * contact. Each back end implements it, and so does the daemon's connection to the process in which the back end runs.
 */
import type { WitnessAnswer, WitnessRequest } from '../core/lease/witness-request.ts';

export interface Witness {
  /** Resolves within `timeoutMs`, and never rejects. Requests take effect in the order in which they were made. */
  ask(request: WitnessRequest, timeoutMs: number): Promise<WitnessAnswer>;
  close(): void;
}

/** The node for which a back end asks. */
export interface WitnessIdentity {
  readonly self: string;
  readonly peer: string;
}
