/**
 * Defines the parts of `pairbeat status --json` that describe the supervised programs (the `respawn` and `failfast`
 * lines of ha.cf) and the watchdog device. `StatusReport` in `status.ts` includes them.
 */
import type { WatchdogDoubt } from '../core/config/runtime/watchdog-driver.ts';

export interface RespawnReport {
  readonly kind: 'respawn' | 'failfast';
  readonly user: string;
  /** The program's path and arguments. */
  readonly program: string;
  /**
   * One of running, pausing (before a restart), stopping, finished (exit code 100), given-up (it kept exiting soon
   * after its start) and reboot-failed (a `failfast` program failed, but the machine could not be rebooted).
   */
  readonly phase: string;
}

export interface WatchdogReport {
  readonly device: string;
  /** One of waiting, armed, unavailable and condemned (no longer fed, so that it resets the machine). */
  readonly state: string;
  /** The timeout of the device. It is absent if the device does not report it. */
  readonly timeoutSeconds?: number;
  readonly reason?: string;
  /** The driver's name for the device. */
  readonly identity?: string;
  /** The longest time from the last feed to the reset: the timeout, or twice that. */
  readonly resetSeconds?: number;
  /** Why the peer must not rely on the device. */
  readonly doubt?: WatchdogDoubt;
  /** `pairbeat watchdog-test` is waiting for the reset. */
  readonly isTesting?: true;
  /** The last test of this driver on this machine. */
  readonly lastTest?: WatchdogTestReport;
}

export interface WatchdogTestReport {
  /** When the test began, in milliseconds since 1970. */
  readonly atMs: number;
  readonly outcome: 'passed' | 'failed';
  readonly timeoutSeconds: number;
  /** The time within which the reset had to come. */
  readonly limitMs: number;
  /** The time that the peer has measured, if the test passed. */
  readonly resetAfterMs?: number;
}

export interface WatchdogTestPlan extends Pick<WatchdogTestReport, 'timeoutSeconds' | 'limitMs'> {
  readonly node: string;
  readonly peer: string;
  readonly device: string;
  readonly identity: string;
}
