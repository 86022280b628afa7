/** The options of `pairbeat init`. */
import type { Mode } from '../../../admin/setup-files.ts';
import type { CredentialFlags } from '../witness/credential-options.ts';

export interface InitFlags extends CredentialFlags {
  readonly address?: readonly string[];
  readonly service?: readonly string[];
  readonly interface?: readonly string[];
  readonly witness?: readonly string[];
  readonly watchdog?: string;
  readonly mode: Mode;
  readonly deadtime?: string;
  readonly url?: string;
  readonly request?: boolean;
  readonly drill: boolean;
  readonly ssh: boolean;
  readonly dryRun?: boolean;
  readonly yes?: boolean;
  readonly json?: boolean;
  readonly join?: string;
  readonly undo?: boolean;
  readonly peerStopped?: boolean;
  /** Performs the steps that another `pairbeat init` sends to standard input. */
  readonly serve?: boolean;
  /** Prints the link lines for `crm cluster init --unicast`. */
  readonly printLinks?: boolean;
}
