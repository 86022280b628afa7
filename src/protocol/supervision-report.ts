/**
 * Defines the parts of `pairbeat status --json` that describe the supervised programs (the `respawn` and `failfast`
 * lines of ha.cf) and the watchdog device. `StatusReport` in `status.ts` includes them.
 */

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
  /**
   * The number of seconds without a keepalive after which the watchdog resets this machine. It is absent if the device
   * does not report it.
   */
  readonly timeoutSeconds?: number;
  readonly reason?: string;
}
