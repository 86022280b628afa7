/** The types of a chaos round's results. Fields that end in Us are microseconds of the boot-time clock. */
import type { BmcRequest } from './bmc.ts';
import type { CommitCount } from './commits.ts';
import type { ProtectionKind } from './configuration.ts';
import type { PlayedFault } from './episode.ts';
import type { ChangedCore, ReplayedJournal } from './journals.ts';
import type { Growth } from './leaks.ts';
import type { LockLog } from './lock-log.ts';
import type { OverlapPeriod } from './ownerships.ts';
import type { Recovery } from './recovery.ts';
import type { RelayCount } from './relay.ts';
import type { LockConflict } from './watcher.ts';

export interface PlayedEpisode {
  readonly index: number;
  readonly fromUs: number;
  readonly healedUs: number;
  readonly toUs: number;
  readonly faults: readonly PlayedFault[];
  readonly recovery: Recovery;
  /** The longest outage of each address, from the first fault to the recovery. */
  readonly outageMs: Readonly<Record<string, number>>;
}

/** A period in which two nodes answered the same request for an address. */
export interface DoubleAnswer {
  readonly address: string;
  readonly fromUs: number;
  readonly toUs: number;
}

/** The observations of a round, before they are evaluated. */
export interface RoundObservations {
  readonly protection: ProtectionKind;
  readonly seed: number;
  readonly seconds: number;
  readonly kinds: readonly string[];
  readonly skipped: Readonly<Record<string, string>>;
  readonly episodes: readonly PlayedEpisode[];
  readonly boundMs: number;
  readonly protectedMs: number;
  /** The protection states that the nodes reported, and how often. */
  readonly protectionWords: Readonly<Record<string, number>>;
  readonly overlaps: readonly OverlapPeriod[];
  /** The number of promotions. It is absent without a promotable clone. */
  readonly promotions?: number;
  readonly doubleAnswers: readonly DoubleAnswer[];
  /** The commits, in crm mode only. */
  readonly commits?: CommitCount;
  readonly lockConflicts: readonly LockConflict[];
  /** The writers' log of each service. */
  readonly lockLogs: Readonly<Record<string, LockLog>>;
  readonly relay: RelayCount;
  /** Requests to the fence device. */
  readonly fencing: readonly BmcRequest[];
  readonly journals: readonly ReplayedJournal[];
  readonly changedCores: readonly ChangedCore[];
  readonly boots: number;
  readonly daemonStarts: number;
  readonly daemon: Growth;
  readonly agentHost: Growth;
  readonly leftovers: readonly string[];
  /** The exit codes of the daemons at the final stop. */
  readonly ends: readonly string[];
  readonly watcher: { readonly polls: number; readonly longestStallMs: number };
  readonly load: number;
  /** The errors of the lab itself. */
  readonly labTroubles: readonly string[];
}

export interface RoundResult extends RoundObservations {
  /** The violations, each as a sentence. A round without any has passed. */
  readonly violations: readonly string[];
}
