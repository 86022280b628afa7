/**
 * The settings and the status of the hardware watchdog that the `watchdog` line of ha.cf names. The daemon sends the
 * settings to the agent host, the separate process that runs resource agents. That process feeds the device and reports
 * its state for `pairbeat status`.
 */
import type { WatchdogDriver } from './watchdog-driver.ts';

export interface WatchdogSettings {
  readonly device: string;
  readonly timeoutSeconds: number;
  readonly keepaliveMs: number;
}

export interface WatchdogView {
  readonly device: string;
  /**
   * `waiting`: the device will be opened at the first keepalive. `armed`: the machine is reset if keepalives stop.
   * `unavailable`: the device cannot be used, and is retried. `condemned`: a resource could not be released, so the
   * device is no longer fed and will reset the machine.
   */
  readonly state: 'waiting' | 'armed' | 'unavailable' | 'condemned';
  /** The timeout that the device reports. Absent if it cannot be queried. */
  readonly timeoutSeconds?: number;
  /** The driver of an open device. An agent host of release 1.0.0 or earlier does not report it. */
  readonly driver?: WatchdogDriver;
  /** The device is not fed, for `pairbeat watchdog-test`. */
  readonly isTesting?: true;
  readonly reason?: string;
}

/** Returns the timeout that Heartbeat 3.0.6 uses: the deadtime plus 10 ms, rounded up to whole seconds. */
export function watchdogTimeoutSeconds(deadtimeMs: number): number {
  return Math.ceil((deadtimeMs + 10) / 1000);
}
