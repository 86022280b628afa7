/** Reads what the system says about its watchdogs without opening one, which would arm it. Tests pass another `root`. */
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, realpathSync } from 'node:fs';
import { basename } from 'node:path';
import { driverOf, type WatchdogDriver } from '../../core/config/runtime/watchdog-driver.ts';

export interface MachineIdentity {
  readonly isGuest: boolean;
  /** Differs on other hardware, in a cloned guest, and after a change of QEMU's machine type. */
  readonly id: string;
}

function orElse<Value>(read: () => Value, fallback: Value): Value {
  try {
    return read();
  } catch {
    return fallback;
  }
}

const textOf = (path: string): string => orElse(() => readFileSync(path, 'latin1').trim(), '');

/** Returns an attribute of the device from sysfs, or '' if the kernel does not have it. */
export function watchdogAttribute(device: string, attribute: string, root = ''): string {
  const name = basename(orElse(() => realpathSync(`${root}${device}`), device));
  // /dev/watchdog is the old name of the first device, which sysfs lists only as `watchdog0`.
  return textOf(`${root}/sys/class/watchdog/${name === 'watchdog' ? 'watchdog0' : name}/${attribute}`);
}

/** Older kernels do not list the options, so the magic close is assumed there. */
export function listedDriver(device: string, root = ''): WatchdogDriver | undefined {
  const identity = watchdogAttribute(device, 'identity', root);
  if (identity === '') return undefined;
  const options = watchdogAttribute(device, 'options', root);
  return options === '' ? { identity, hasMagicClose: true } : driverOf(identity, Number(options));
}

export function machineIdentity(root = ''): MachineIdentity {
  const names = ['sys_vendor', 'product_name', 'product_version', 'product_uuid'];
  const firmware = names.map((name) => textOf(`${root}/sys/class/dmi/id/${name}`)).join('\n');
  return {
    // A hypervisor can hide either sign.
    isGuest: /\b(QEMU|KVM)\b/.test(firmware) || /^flags\b.*\bhypervisor\b/m.test(textOf(`${root}/proc/cpuinfo`)),
    id: createHash('sha256').update(firmware).digest('hex').slice(0, 16),
  };
}

export const rebootWatchdog = (root = ''): string | undefined => systemdWatchdog('Reboot', root);

/** Returns `RuntimeWatchdogSec` or `RebootWatchdogSec` from systemd's files, or undefined if it is off or systemd does not run. */
export function systemdWatchdog(phase: 'Runtime' | 'Reboot', root = ''): string | undefined {
  if (!existsSync(`${root}/run/systemd/system`)) return undefined;
  // Of files with the same name, that in the last of these folders counts.
  const folders = ['/usr/lib', '/usr/local/lib', '/run', '/etc'].map((folder) => `${root}${folder}/systemd`);
  const find = (name: string): string[] =>
    folders
      .map((folder) => `${folder}/${name}`)
      .filter((path) => existsSync(path))
      .slice(-1);
  const dropIns = folders
    .flatMap((folder) => orElse(() => readdirSync(`${folder}/system.conf.d`), []))
    .filter((name) => name.endsWith('.conf'))
    .sort();
  const files = ['system.conf', ...dropIns.map((name) => `system.conf.d/${name}`)].flatMap(find);
  const assignments = files
    .map(textOf)
    .join('\n')
    .matchAll(new RegExp(`^[ \t]*${phase === 'Reboot' ? '(?:Reboot|Shutdown)' : phase}WatchdogSec[ \t]*=(.*)$`, 'gm'));
  const value = [...assignments].at(-1)?.[1]?.trim() || (phase === 'Reboot' ? '10min' : 'off');
  return /^(off|0+ ?[a-z]*)$/.test(value) ? undefined : value;
}
