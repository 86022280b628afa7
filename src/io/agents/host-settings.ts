/**
 * The settings with which agents are run: directories, environment, fence devices, and in crm mode the agent and
 * parameters of each resource. The daemon sends them to the agent host when it connects and after each reload. Property
 * names are part of that protocol and must not change, because the host may be of an older release.
 *
 * The agent host is the separate process that runs resource agents. It outlives the daemon, and its guardian stops the
 * resources if the daemon dies or hangs.
 */
import type { FenceDevice } from '../../core/config/fencing/fence-device.ts';
import type { StopOrderTable } from '../../core/config/resources/stop-order.ts';
import type { WatchdogSettings } from '../../core/config/runtime/watchdog.ts';
import type { TuningFor } from '../../core/config/tuning.ts';
import type { AgentCall } from '../../ports/planner.ts';

/**
 * The inherited properties are the tuning values of pairbeat.conf that concern the host. Each new set of settings
 * replaces the previous one.
 */
export interface HostSettings extends Partial<TuningFor<'agentHost'>> {
  /** Heartbeat's configuration directory, normally /etc/ha.d. */
  readonly haDir: string;
  /** The directory of the init scripts that can serve as resources, normally /etc/init.d. */
  readonly initDir: string;
  readonly ocfRoot: string;
  /** The directory for the agents' state files (HA_RSCTMP). */
  readonly agentStateDir: string;
  /** Variables for agents in addition to PATH, LANG and the OCF variables, under the names that the agents see. */
  readonly environment: Readonly<Record<string, string>>;
  /** Whether the built-in address agents check that no other machine uses an address. */
  readonly conflictCheck: boolean;
  /** The guardian's timeout for one stop of one resource. */
  readonly stopTimeoutMs: number;
  /** The watchdog device, which resets the machine if the host stops feeding it. */
  readonly watchdog?: WatchdogSettings;
  /** These include passwords. They travel only over the host's socket, which only root can open. */
  readonly fenceDevices?: readonly FenceDevice[];
  /**
   * Crm mode: the agent and parameters of each resource, under the name by which its operations refer to them. They may
   * include passwords.
   */
  readonly calls?: Readonly<Record<string, AgentCall>>;
  /** Crm mode: the order and timeouts with which the guardian stops resources when the daemon is gone. */
  readonly stopOrder?: StopOrderTable;
  /** The directory for the helper tools that fence scripts expect. It must allow execution. */
  readonly fenceToolsDir?: string;
  /**
   * The directories for the drop-ins and the start markers of units. The agent host adds them itself if systemd runs.
   * Commands that only probe resources leave them out, and so change no unit.
   */
  readonly systemd?: { readonly runtimeUnitDir: string; readonly runDir: string } | undefined;
}

/** The settings of a host to which no daemon has connected yet. */
export const initialHostSettings: HostSettings = {
  haDir: '',
  initDir: '',
  ocfRoot: '',
  agentStateDir: '',
  environment: {},
  conflictCheck: true,
  stopTimeoutMs: 20_000,
};
