/**
 * The fencing settings of the node machine: the devices that this node may use against its peer, and the timeouts. The
 * daemon derives them from ha.cf or the CIB. The core knows a device only by name; its address and password stay in the
 * agent host.
 *
 * The node machine is the daemon's pure state machine, which takes events and returns effects. The agent host is the
 * separate process that runs resource agents and outlives the daemon.
 */
import type { TuningFor } from '../../config/tuning.ts';

/** The inherited fields are the optional fencing values from the table of tunable settings (config/tuning.ts). */
export interface FencingSettings extends Partial<TuningFor<'fencing'>> {
  /** The devices in configured order. If empty, fencing is configured but this node has no device for its peer. */
  readonly devices: readonly FenceDeviceSettings[];
  /** Neither a device nor the CIB asks for fencing. These settings exist only because the pair has a witness. */
  readonly isWitnessOnly?: true;
  /** `fence_wait` has its default, and no device is a hypervisor's. So the peer's word that it is physical ends the wait. */
  readonly trustsPhysicalPeer?: true;
  /** The devices that act on this node and may fence storage, so that it must unfence itself with them. */
  readonly ownDevices?: readonly OwnDeviceSettings[];
  readonly action: FenceAction;
  /** A device that has not replied within this time has failed. */
  readonly timeoutMs: number;
  /**
   * If both nodes lose contact, the one that runs fewer resource groups waits this long before its first attempt, so
   * that they do not power each other off.
   */
  readonly delayMs: number;
  /** A configured delay for this node, which replaces the comparison of held groups. */
  readonly fixedDelayMs?: number;
  /**
   * If true, a node that boots without hearing its peer waits for it or for an administrator. If false, it fences the
   * peer.
   */
  readonly waitForAll: boolean;
  /** The interval of the device probes. With 0, a device is probed only at startup and when it is new. */
  readonly probeIntervalMs: number;
}

export interface FenceDeviceSettings {
  /** The unique name that the status and the log use. */
  readonly name: string;
  /** The kind of device, as the configuration names its plugin or fence agent. */
  readonly type: string;
  /** A reload has added the device or changed its parameters, so earlier probe results do not apply. */
  readonly isNew?: boolean;
  /** If absent, the common timeout applies. */
  readonly timeoutMs?: number;
  /** The agent of an SBD device is configured to give up after this time. */
  readonly agentTimeoutMs?: number;
  /** The configuration shows that the device leaves its target running, without access to the shared storage. */
  readonly cutsOnlyStorage?: true;
  /** The device is a fence agent, so it can be asked for the power (wrong-outlet.ts). */
  readonly hasPowerQuery?: true;
  /** See first-device.ts. */
  readonly skipsSilentDevices?: true;
}

export interface OwnDeviceSettings {
  readonly name: string;
  readonly type: string;
  /** The configuration shows that the device fences storage. Otherwise its agent's metadata decide. */
  readonly isStorage: boolean;
  /** Changes with the device's parameters. */
  readonly version: string;
}

export type FenceAction = 'reset' | 'off';

/** The power state that a device reports for its target. `unknown`: it does not know or does not reply. */
export type FencePower = 'on' | 'off' | 'unknown';

/**
 * The outcome of an attempt. `confirmed`: the device reported that the target is off or was reset. `unknown`: a
 * timeout, a lost or invalid reply, or a partial action. Only `confirmed` permits a start.
 */
export type FenceOutcome = 'confirmed' | 'failed' | 'unknown';
