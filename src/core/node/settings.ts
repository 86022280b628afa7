/** What the node machine is told to be, at the start and by a reload. */

import type { NodeName } from '../base/types.ts';
import type { GroupConfiguration } from '../config/configuration.ts';
import type { CrmConfiguration } from '../config/crm-configuration.ts';
import type { MonitoringOptions } from '../config/resources/monitoring.ts';
import type { TuningFor } from '../config/tuning.ts';
import type { FencingSettings } from './fencing/settings.ts';
import type { ReachOptions } from './ping/reach-state.ts';

export interface NodeOptions extends NodeSettings {
  readonly self: NodeName;
  readonly peer: NodeName;
  readonly uuid: string;
}

/** What a reload may change while the node runs. */
export interface NodeSettings extends Partial<TuningFor<'node'>> {
  readonly groups: readonly GroupConfiguration[];
  readonly deadtimeMs: number;
  readonly keepaliveMs: number;
  readonly initdeadMs: number;
  readonly autoFailback: boolean;
  /** `auto_failback legacy`: matters only where the peer is a real Heartbeat, which then makes no claims. */
  readonly legacyFailback?: boolean;
  readonly configurationDigest: string;
  /** The lines behind the digest (`Configuration.meaning`). */
  readonly configurationMeaning: readonly string[];
  /** Names of the helpers that this node runs, as `cl_status clientstatus` asks for them. */
  readonly clients?: readonly string[];
  readonly startTimeoutMs: number;
  readonly stopTimeoutMs: number;
  readonly statusTimeoutMs: number;
  readonly stopRetryDelayMs: number;
  readonly stopRetryMax: number;
  readonly announceIntervalMs: number;
  readonly monitoring: MonitoringOptions;
  readonly reach: ReachOptions;
  /** `undefined`: nothing is fenced, silence alone permits a takeover. */
  readonly fencing?: FencingSettings | undefined;
  /** Crm mode: `false` where a node alone is to have no majority. */
  readonly isTwoNode?: boolean;
  /** Crm mode with a configuration: its resources are the groups, and the planner says where they run. */
  readonly crm?: CrmConfiguration | undefined;
  /** Crm mode without one: nothing is started or stopped until there is one, and everybody is told so. */
  readonly awaitsCib?: boolean;
}
