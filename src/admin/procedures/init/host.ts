/**
 * What `pairbeat init` can ask of a host. A process on each host performs the steps (`local-host.ts`), and the command
 * reaches both through the same protocol (`channel.ts`). So each host can undo its changes if the command is killed.
 */
import type { Result } from '../../../core/base/result.ts';
import type { LinkTestReport } from '../../../protocol/link-test.ts';
import type { SurveyedService, SurveyOrder } from '../../../protocol/requests.ts';
import type { FirewallBlock } from '../../firewall.ts';
import type { Mode } from '../../setup-files.ts';

export interface DeviceAddress {
  readonly device: string;
  readonly ip: string;
  readonly prefix: number;
}

export interface HostNetworks {
  readonly name: string;
  /** An address is usable for a link if it is permanent and global, and its device is up. */
  readonly addresses: readonly (DeviceAddress & { readonly isUsable: boolean })[];
  /** In the order in which the kernel prefers them. */
  readonly routes: readonly (DeviceAddress & { readonly viaGateway: boolean })[];
}

/** A Compose project that has no unit yet, with the containers that it has on one host. */
export interface NewProject {
  readonly name: string;
  readonly file: string;
  /** Its unit starts without the checks that came after 1.3.0. */
  readonly isExempt?: boolean;
  readonly former: readonly { readonly name: string; readonly policy: string; readonly isRunning: boolean }[];
}

export interface UnitFacts {
  /** The unit's main name, because disabling it removes its aliases. */
  readonly id: string;
  readonly load: string;
  readonly isEnabled: boolean;
  readonly isActive: boolean;
  /** A one-shot unit without RemainAfterExit. */
  readonly endsAtOnce: boolean;
  readonly triggeredBy: string;
  /** Debian's postgresql.service, which runs no server itself. */
  readonly isUmbrella?: boolean;
  /** For the plan, such as a missing image. */
  readonly warnings?: readonly string[];
  /** The unit does not exist yet, and will be written for this Compose project. */
  readonly project?: NewProject;
}

/** The choices by which a second run recognizes its own pair. */
export interface Purpose {
  readonly ip: string;
  /** It is absent with one address, as in the records of earlier releases. */
  readonly moreIps?: readonly string[];
  readonly units: readonly string[];
  readonly mode: Mode;
  readonly witness: string;
}

/** A host undoes a `begun` run when it loses the command. A `tested` run stays if the peer has come as far. */
export interface Run {
  readonly id: string;
  readonly stage: 'begun' | 'tested' | 'done';
  readonly purpose: Purpose;
}

export interface HostSurvey {
  readonly units: readonly UnitFacts[];
  /** The socket, timer and path units that can start one of them. */
  readonly triggers: readonly UnitFacts[];
  readonly daemon: UnitFacts;
  /** The paths of an existing configuration, apart from the key. */
  readonly existing: readonly string[];
  readonly authkeys?: string;
  readonly hasWatchdog: boolean;
  /** An administrator has turned the automatic rehearsal off, in an earlier pair whose state is still there. */
  readonly isRehearsalOff?: boolean;
  /** The choices for each folder in which a unit keeps data. */
  readonly dataChoices?: readonly string[];
  readonly run?: Run;
}

export type HostFacts = HostNetworks & HostSurvey;

export interface NewFiles {
  readonly 'ha.cf': string;
  readonly authkeys: string;
  readonly haresources?: string;
  readonly 'cib.xml'?: string;
}

type Step<Request = void, Answer = void> = (request: Request) => Promise<Result<Answer>>;

export interface Host {
  readonly networks: Step<void, HostNetworks>;
  /** Keeps other runs off this host until the connection ends. */
  readonly lock: Step<{ readonly waitMs: number }>;
  readonly survey: Step<{ readonly units: readonly string[] }, HostSurvey>;
  readonly findServices: Step<SurveyOrder, readonly SurveyedService[]>;
  readonly findBlocks: Step<readonly { readonly device: string; readonly from: string }[], readonly FirewallBlock[]>;
  readonly checkAddress: Step<{ readonly ip: string; readonly device: string }>;
  readonly testLinks: Step<{ readonly haCf: string; readonly authkeys: string }, LinkTestReport>;
  /** Records the state of the host. Only the steps from here on change anything. */
  readonly begin: Step<
    Omit<Run, 'stage'> & {
      readonly device: string;
      readonly activeOnPeer: readonly string[];
      readonly rehearses?: boolean;
      readonly projects?: readonly NewProject[];
    }
  >;
  readonly openFirewall: Step<readonly FirewallBlock[]>;
  readonly writeFiles: Step<NewFiles>;
  readonly releaseUnits: Step;
  readonly start: Step;
  /** Fails with the log of a unit that has failed during this run. */
  readonly checkUnits: Step;
  /** Passes a request of `pairbeat witness` on. */
  readonly witness: Step<string, string>;
  /** Performs a step of `pairbeat replace`. */
  readonly replace: Step<{ readonly step: string; readonly input: object }, unknown>;
  readonly keep: Step<'tested' | 'done'>;
  /** The first half of the undo. Units are restored only when neither node runs the cluster. */
  readonly stop: Step;
  /** Returns the folder with the files that others wrote during the run, if there were any. */
  readonly restore: Step<void, string | undefined>;
}

export type Both<Value> = readonly [here: Value, there: Value];

export const clusterPort = 694;
