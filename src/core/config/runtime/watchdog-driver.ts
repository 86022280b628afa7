/**
 * What is known about the drivers of watchdog devices. The timeout that a device reports is not always the time until
 * the reset, and some devices never reset their machine.
 */

export interface WatchdogDriver {
  /** The driver's own name for the device, or '' if it gives none. */
  readonly identity: string;
  /** The device keeps running when its process is killed. Without this, any close disarms it. */
  readonly hasMagicClose: boolean;
}

export const softdog: WatchdogDriver = { identity: 'Software Watchdog', hasMagicClose: true };
/** Stands for a device that another process holds, and that sysfs does not describe. */
export const unlistedDriver: WatchdogDriver = { identity: '', hasMagicClose: true };

const WDIOF_MAGICCLOSE = 0x0100;
/** These devices reset the machine when their timeout ends. */
const singleStage: ReadonlySet<string> = new Set([softdog.identity, 'i6300ESB timer', 'IPMI']);

/** `options` are the flags of WDIOC_GETSUPPORT. The IPMI driver implements the magic close without declaring it. */
export function driverOf(identity: string, options: number): WatchdogDriver {
  return { identity, hasMagicClose: (options & WDIOF_MAGICCLOSE) !== 0 || identity === 'IPMI' };
}

/** Intel's TCO timer may reset only at its second expiry, and so may a device that is not known. */
export const isTwoStage = ({ identity }: WatchdogDriver): boolean => !singleStage.has(identity);

/** Returns the longest time from the last feed to the reset. */
export function resetSeconds(driver: WatchdogDriver, timeoutSeconds: number): number {
  return isTwoStage(driver) ? 2 * timeoutSeconds : timeoutSeconds;
}

/** Why the peer must not rely on a device. */
export type WatchdogDoubt = 'no-magic-close' | 'untested' | 'test-failed';

/** `test` is the outcome of the last `pairbeat watchdog-test` of this driver on this machine. */
export function doubtAbout(
  driver: WatchdogDriver,
  isGuest: boolean,
  test: 'passed' | 'failed' | undefined,
): WatchdogDoubt | undefined {
  if (!driver.hasMagicClose) return 'no-magic-close';
  if (test !== undefined) return test === 'failed' ? 'test-failed' : undefined;
  // Every q35 guest has a TCO timer, and it cannot see whether the hypervisor acts on it. ACPI may present it as WDAT.
  return isGuest && ['iTCO_wdt', 'wdat_wdt'].includes(driver.identity) ? 'untested' : undefined;
}
