import type { FenceDevice } from '../../core/config/fencing/fence-device.ts';
import type { StopOrderTable } from '../../core/config/resources/stop-order.ts';
import type { WatchdogSettings } from '../../core/config/runtime/watchdog.ts';
import type { AgentCall } from '../../ports/planner.ts';

/** What the host needs to know about this installation; a restarted daemon may bring other values. */
export interface HostSettings {
  readonly haDir: string;
  readonly initDir: string;
  readonly ocfRoot: string;
  /** Directory for agents' own state files (HA_RSCTMP). */
  readonly agentStateDir: string;
  /** Variables for agents beside PATH, LANG and the OCF ones; names as they appear to the agent. */
  readonly environment: Readonly<Record<string, string>>;
  readonly conflictCheck: boolean;
  /** The guardian's patience with one stop of one resource. */
  readonly stopTimeoutMs: number;
  readonly watchdog?: WatchdogSettings;
  /** Passwords included: over a socket that only root can open, and nowhere else. */
  readonly fenceDevices?: readonly FenceDevice[];
  /** Of crm mode, passwords included. */
  readonly calls?: Readonly<Record<string, AgentCall>>;
  /** Crm mode: how things are let go of when the daemon is gone. */
  readonly lettingGo?: StopOrderTable;
  /** Directory for the tools that fence scripts expect; programs can be run from there. */
  readonly fenceToolsDir?: string;
}

/** Of a host to which no daemon has spoken yet. */
export const initialHostSettings: HostSettings = {
  haDir: '',
  initDir: '',
  ocfRoot: '',
  agentStateDir: '',
  environment: {},
  conflictCheck: true,
  stopTimeoutMs: 20_000,
};
