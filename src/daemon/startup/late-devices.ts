/**
 * Handles link devices that appear after the daemon is started, such as a bond, a VLAN or a USB adapter at boot.
 *
 * For `pairbeat check` a missing device is an error, because it is usually a typing mistake. The daemon starts without
 * the device and opens the link when the device appears.
 */
import { existsSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import type { LinkConfiguration } from '../../core/config/configuration.ts';
import { libc } from '../../io/system/libc.ts';
import { lookUpDevice } from '../../io/udp/device.ts';
import type { Directories } from '../../protocol/directories.ts';
import { type LoadedConfiguration, loadConfiguration } from '../configuration/load-configuration.ts';

/**
 * If no device appears within this time, the start fails and systemd repeats it. The wait keeps the attempts below the
 * unit's start limit (5 in 25 s), so systemd does not give up.
 */
const deviceTimeoutMs = 10_000;
const pollMs = 200;

/**
 * Loads the configuration for a start of the daemon. `awaitedDevices: 'any'` turns a missing device into a warning. But
 * if no link can be opened and no service manager would repeat the start (`isSupervised` is false), the missing devices
 * are reported as errors.
 */
export async function loadForStart(
  directories: Pick<Directories, 'haDir'>,
  isSupervised: boolean,
): Promise<LoadedConfiguration> {
  const loaded = await loadConfiguration(directories, { awaitedDevices: 'any' });
  const links = loaded.configuration?.links;
  // The second load omits `awaitedDevices`, and so produces those errors.
  return links === undefined || isSupervised || links.some(isDeviceReady) ? loaded : loadConfiguration(directories);
}

/** Resolves when the device of at least one link is ready, or after the timeout. */
export async function waitForLinkDevice(
  links: readonly LinkConfiguration[],
  timeoutMs: number = deviceTimeoutMs,
): Promise<void> {
  for (let waitedMs = 0; waitedMs < timeoutMs && !links.some(isDeviceReady); waitedMs += pollMs) await pause(pollMs);
}

function isDeviceReady({ kind, device }: LinkConfiguration): boolean {
  if (kind === 'serial') return existsSync(device);
  const native = libc();
  // Native calls go directly into the C library. Without them no network link opens, and waiting does not help.
  if (native === undefined) return true;
  const found = lookUpDevice(native, device);
  // A broadcast link also needs the device's broadcast address, which may be assigned after the device appears.
  return found.ok && (kind !== 'bcast' || found.value.broadcast !== undefined);
}
