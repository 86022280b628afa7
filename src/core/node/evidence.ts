/** What a start of a resource rests on: the vocabulary of the ownership gate (core/node/ownership/gate.ts), the journal and `status`. */
import type { Microseconds } from '../base/types.ts';
import type { FenceAction } from './fencing/settings.ts';
import type { StateLetter } from './ownership/state-letters.ts';

/**
 * Why a start is permissible. Logged, shown by `status`, kept in the journal, checked by the simulator.
 * `unprotected` is a statement, not a proof: it is never counted as protection.
 */
export type StartEvidence =
  /** The peer's present incarnation says, freshly, that it does not hold the group and will not start it. */
  | {
      readonly kind: 'peerConfirmedStopped';
      readonly peerGeneration: number;
      readonly reportVersion: number;
      /** The peer's ownership state in that report, encoded as journals store it. Read it with `decodeOwnership`. */
      readonly letter: StateLetter;
      /** It ran here already, and this incarnation has held it from its first report on: it need not own it. */
      readonly found?: true;
    }
  /** The peer said goodbye and has not come back. */
  | { readonly kind: 'peerShutDown'; readonly peerGeneration: number }
  /**
   * The peer's daemon is gone, and its guardian has stopped the group and refuses every further start of that incarnation.
   */
  | { readonly kind: 'guardianStopped'; readonly peerGeneration: number; readonly incarnation: string }
  /** A fence device has put an end to the peer's present incarnation, and nothing newer of it has been heard since. */
  | {
      readonly kind: 'peerFenced';
      readonly device: string;
      readonly action: FenceAction;
      readonly verified: boolean;
      readonly peerGeneration: number;
      readonly requestedUs: Microseconds;
      readonly confirmedUs: Microseconds;
    }
  /** The peer fell silent, or was never seen during initdead. */
  | {
      readonly kind: 'unprotected';
      readonly peerSeen: boolean;
      readonly silentSinceUs: Microseconds;
      readonly deadtimeMs: number;
      readonly linkViewVersion: number;
    }
  | { readonly kind: 'operator'; readonly who: string }
  /** It runs, and has come from the peer, which says so: it is taken in, not started. */
  | { readonly kind: 'migration'; readonly peerGeneration: number; readonly reportVersion: number }
  /** It may run on both nodes at once, by the configuration that both go by. */
  | { readonly kind: 'shared'; readonly configuration: string }
  /**
   * Part of a group that has been held here without a gap since it was started on `first`: a reload adds it, or starts it
   * again. It proves what `first` proved, no more.
   */
  | {
      readonly kind: 'heldHere';
      readonly sinceUs: Microseconds;
      readonly first: FirstEvidence;
    };

/** `adopted`: started by an earlier daemon of this boot, on evidence that only its journal has. */
export type FirstEvidence =
  | 'peerConfirmedStopped'
  | 'peerShutDown'
  | 'guardianStopped'
  | 'peerFenced'
  | 'unprotected'
  | 'operator'
  | 'shared'
  | 'migration'
  | 'adopted';

/** That the peer is off: what a start of its groups may rest on until any newer incarnation of it is heard. */
export interface FenceProof {
  readonly by: 'device' | 'operator';
  /** The device, or who has said so. */
  readonly name: string;
  readonly action: FenceAction | 'word';
  /** The device's own status said OFF afterwards. */
  readonly verified: boolean;
  /** The incarnation that was put to an end; 0: none was ever heard, any. */
  readonly peerGeneration: number;
  readonly requestedUs: Microseconds;
  readonly confirmedUs: Microseconds;
}
