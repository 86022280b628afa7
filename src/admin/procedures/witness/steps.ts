/**
 * The steps into which `pairbeat witness add` and `remove` are divided. The command directs both nodes: it performs a
 * step on its own node directly (`local-node.ts`), and on the peer through `pairbeat witness step` (`remote-node.ts`).
 * Requests and answers then travel as JSON between two releases, so fields may only be added.
 */
import type { Result } from '../../../core/base/result.ts';
import type { WitnessConfiguration } from '../../../core/config/runtime/witness.ts';
import type { StatusReport } from '../../../protocol/status.ts';
import type { Credentials, WitnessFiles } from './witness-files.ts';

export type WitnessChoice = Omit<WitnessConfiguration, 'credentialsDirectory'>;

export interface NodeSurvey {
  readonly status: StatusReport;
  readonly files: WitnessFiles;
  /** The witness in the node's files. */
  readonly witness?: WitnessChoice;
  /** The changes in the node's files that the daemon has not applied, apart from the `witness` line. */
  readonly unapplied: readonly { readonly line: string; readonly needsRestart: boolean }[];
}

export interface WitnessAccess {
  readonly witness: WitnessChoice;
  readonly credentials: Credentials;
}

export interface Steps {
  /** Describes the node. It fails unless the daemon runs, the files are valid, and the user is root. */
  survey: { request: object; answer: NodeSurvey };
  /** Tests the witness and the watchdog device, and changes nothing. `isOwnName`: the pair uses the name already. */
  test: {
    request: WitnessAccess & {
      readonly isOwnName: boolean;
      readonly watchdog?: string;
      /** A random decimal number, the same for both nodes, that is left at each etcd cluster for a minute. */
      readonly marker?: string;
    };
    answer: {
      readonly warnings: readonly string[];
      /** This node has reached an etcd cluster that did not have the marker yet. */
      readonly hasMarked?: boolean;
      /** Identifies the qnetd server that has answered. */
      readonly serverId?: string | undefined;
    };
  };
  /** Replaces the files if they are still as in `from`, and makes the daemon apply them. */
  install: { request: { readonly from: WitnessFiles; readonly to: WitnessFiles }; answer: object };
  /** Waits until the node is bound to a lease and can use the witness, or until it is no longer bound. */
  wait: { request: { readonly isBound: boolean }; answer: { readonly status: StatusReport } };
  /** Deletes the pair's record at a witness that keeps one. */
  forget: { request: WitnessAccess; answer: object };
}

export type StepName = keyof Steps;

/** One node of the pair, as the command sees it. */
export type PairNode = {
  readonly [Name in StepName]: (request: Steps[Name]['request']) => Promise<Result<Steps[Name]['answer']>>;
};
