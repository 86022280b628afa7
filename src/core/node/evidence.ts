/**
 * The kinds of evidence that permit a resource to start on this node. Evidence is the reason why the resource cannot be
 * running on the peer. The ownership gate (ownership/gate.ts) attaches it to every start; the log, `pairbeat status`
 * and the journal show it, and the simulator checks that it is true.
 *
 * A report holds the group states that a node sends in every keepalive. An incarnation is one run of a daemon, and its
 * generation is the increasing number of that run. A node's guardian is a separate process that stops its resources if
 * its daemon dies or hangs. The peer's report is fresh if it was written for the current run of this daemon, and
 * received since the last silence. A node holds a group that runs or may run there.
 */

import type { Microseconds } from '../base/types.ts';
import type { Enforcement } from '../config/runtime/lease-timing.ts';
import type { FenceAction } from './fencing/settings.ts';
import type { StateLetter } from './ownership/state-letters.ts';

/** The reason why a start is permitted. `unprotected` is only an assumption, and never counts as protection. */
export type StartEvidence =
  /** A fresh report of the peer's current incarnation shows that it does not hold the group and will not start it. */
  | {
      readonly kind: 'peerConfirmedStopped';
      readonly peerGeneration: number;
      readonly reportVersion: number;
      /** The peer's ownership state in that report, encoded as journals store it. Read it with `decodeOwnership`. */
      readonly letter: StateLetter;
      /**
       * The group was found running here, and the peer has read that this node holds it. So this node need
       * not be the group's owner, which is normally the only node that may start it without the other's permission.
       */
      readonly found?: true;
    }
  /** The peer has shut down cleanly and has not returned. */
  | { readonly kind: 'peerShutDown'; readonly peerGeneration: number }
  /** The peer's daemon is gone. Its guardian has stopped the group and refuses further starts by that incarnation. */
  | { readonly kind: 'guardianStopped'; readonly peerGeneration: number; readonly incarnation: string }
  /** A fence device has fenced the peer's current incarnation, and no newer one has been heard since. */
  | {
      readonly kind: 'peerFenced';
      readonly device: string;
      readonly action: FenceAction;
      /** The device's status query returned OFF afterwards. */
      readonly verified: boolean;
      readonly peerGeneration: number;
      readonly requestedUs: Microseconds;
      readonly confirmedUs: Microseconds;
    }
  /**
   * This node has the witness's vote, the peer's lease has ended, and the peer's watchdog or the lifetime of its
   * addresses has had the time to act.
   */
  | {
      readonly kind: 'leaseEnded';
      readonly enforcement: 'watchdog' | 'lifetime';
      readonly peerGeneration: number;
      readonly confirmedUs: Microseconds;
    }
  /**
   * The peer has been silent for its deadtime, or was not heard during initdead, and there is no fencing.
   * `linkViewVersion` is the transport's count of changes in the peer's liveness, at the time of the decision.
   */
  | {
      readonly kind: 'unprotected';
      /** False if the peer was never heard, so that the wait was initdead. */
      readonly peerSeen: boolean;
      readonly silentSinceUs: Microseconds;
      readonly deadtimeMs: number;
      readonly linkViewVersion: number;
    }
  /** The administrator `who` has confirmed that the peer is off, or that the group has stopped there. */
  | { readonly kind: 'operator'; readonly who: string }
  /** The peer reports that it has migrated the running resource here. It is taken over without a start. */
  | { readonly kind: 'migration'; readonly peerGeneration: number; readonly reportVersion: number }
  /**
   * The configuration that both nodes use permits the resource to run on both at once. The field `configuration` is the
   * shortened digest of that CIB.
   */
  | { readonly kind: 'shared'; readonly configuration: string }
  /**
   * A reload adds or restarts a resource of a group that this node has held continuously since a start with the
   * evidence `first`. It is only as strong as that evidence.
   */
  | {
      readonly kind: 'heldHere';
      readonly sinceUs: Microseconds;
      readonly first: FirstEvidence;
    };

declare const issuedFor: unique symbol;

/**
 * Evidence for which the gate has also checked every other condition. The mark exists only for the compiler, so a permit
 * is stored and recorded as plain evidence. Only ownership/gate.ts may apply the mark.
 */
export type Permit<Purpose extends PermitPurpose = PermitPurpose> = StartEvidence & { readonly [issuedFor]: Purpose };

/** To start a stopped group, keep one that was found running, receive a migration, or start part of a running group. */
export type PermitPurpose = 'start' | 'keep' | 'arrival' | 'part';

/**
 * The kind of evidence of a group's original start. `adopted` means that a previous daemon of this boot started the
 * group, and only its journal has the evidence.
 */
export type FirstEvidence =
  | 'peerConfirmedStopped'
  | 'peerShutDown'
  | 'guardianStopped'
  | 'peerFenced'
  | 'leaseEnded'
  | 'unprotected'
  | 'operator'
  | 'shared'
  | 'migration'
  | 'adopted';

/**
 * A confirmation that the peer is off. It permits starting the peer's groups until a newer incarnation of the peer is
 * heard.
 */
export type FenceProof = ProofDetails &
  (
    | { readonly by: 'device'; readonly action: FenceAction }
    /** `word` is the stored name of a manual confirmation. */
    | { readonly by: 'operator'; readonly action: 'word' }
    /** The peer's lease has ended, and the action is what enforced that. The machine itself may still be running. */
    | { readonly by: 'witness'; readonly action: Enforcement['kind'] }
  );

interface ProofDetails {
  /** The name of the device or of the administrator. */
  readonly name: string;
  /** The device's status query returned OFF afterwards. */
  readonly verified: boolean;
  /** The generation of the fenced incarnation. It is 0 if the peer was never heard. */
  readonly peerGeneration: number;
  readonly requestedUs: Microseconds;
  readonly confirmedUs: Microseconds;
  /** When a restarted daemon last took the proof over. */
  readonly adoptedUs?: Microseconds;
}
