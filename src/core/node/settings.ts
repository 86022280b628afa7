/**
 * The configuration of the node machine. The daemon derives it from the configuration files (and from the CIB in crm
 * mode), passes it to `createNode`, and sends it again in a `reconfigure` event after a reload. It is part of every
 * journal checkpoint.
 *
 * The node machine is the daemon's pure state machine, which takes events and returns effects. The planner is the
 * process that stores the CIB and runs the scheduler.
 */

import type { NodeName } from '../base/types.ts';
import type { GroupConfiguration } from '../config/configuration.ts';
import type { CrmConfiguration } from '../config/crm-configuration.ts';
import type { MonitoringOptions } from '../config/resources/monitoring.ts';
import type { WitnessSettings } from '../config/runtime/witness.ts';
import type { TuningFor } from '../config/tuning.ts';
import type { FencingSettings } from './fencing/settings.ts';
import type { ReachOptions } from './ping/reach-state.ts';

export interface NodeOptions extends NodeSettings {
  readonly self: NodeName;
  readonly peer: NodeName;
  readonly uuid: string;
}

/** The settings that a reload may change. `TuningFor<'node'>` adds the tuning options that the node machine uses. */
export interface NodeSettings extends Partial<TuningFor<'node'>> {
  /** The lines of haresources, or one entry for each resource in crm mode. */
  readonly groups: readonly GroupConfiguration[];
  readonly deadtimeMs: number;
  readonly keepaliveMs: number;
  readonly initdeadMs: number;
  readonly autoFailback: boolean;
  /**
   * `auto_failback legacy`. It matters only with a Heartbeat 3 peer, which then requests each group by itself instead
   * of announcing what it holds.
   */
  readonly legacyFailback?: boolean;
  /** The nodes compare this hash to detect that their configurations differ. */
  readonly configurationDigest: string;
  /** The normalized configuration lines from which the digest is computed (`Configuration.meaning`). */
  readonly configurationMeaning: readonly string[];
  /** The names of this node's built-in Heartbeat clients, for `cl_status clientstatus`. */
  readonly clients?: readonly string[];
  readonly startTimeoutMs: number;
  readonly stopTimeoutMs: number;
  readonly statusTimeoutMs: number;
  /** The pause before a failed stop is repeated. `stopRetryMax` limits the repetitions. */
  readonly stopRetryDelayMs: number;
  readonly stopRetryMax: number;
  /** How often running addresses are announced to the network again, or 0 for never. */
  readonly announceIntervalMs: number;
  /**
   * `notified` lists the groups with notify scripts. The setting is absent in the journals of releases up to 1.0.0, which
   * replay without groups/reclaim.ts.
   */
  readonly afterSplit?: { readonly notified: readonly string[] };
  readonly monitoring: MonitoringOptions;
  /** The ping nodes, ipfail and pingd. */
  readonly reach: ReachOptions;
  /** `undefined` if fencing is not configured. The peer's silence alone then permits a takeover. */
  readonly fencing?: FencingSettings | undefined;
  readonly witness?: WitnessSettings | undefined;
  /** Crm mode: false if one node alone has no quorum. */
  readonly isTwoNode?: boolean;
  /** Crm mode with a CIB. Each resource is one entry of `groups`, and the planner decides where it runs. */
  readonly crm?: CrmConfiguration | undefined;
  /** Crm mode without a CIB yet. Nothing is started or stopped until there is one, and the status shows that. */
  readonly awaitsCib?: boolean;
}
