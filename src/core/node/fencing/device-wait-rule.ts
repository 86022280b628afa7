/** The rule by which the end of a lease waits for the fence devices. device-wait.ts applies it. */

export interface DeviceProgress {
  readonly devices: number;
  /** The attempts that have begun, including a running one. */
  readonly attempts: number;
  readonly isAttempting: boolean;
  readonly waitedMs: number;
}

/** Returns whether a device is at work or has not been tried, and the wait is still within its bound. */
export function mayDeviceStillConfirm(progress: DeviceProgress, boundMs: number): boolean {
  if (progress.waitedMs >= boundMs) return false;
  return progress.isAttempting || progress.attempts < progress.devices;
}
