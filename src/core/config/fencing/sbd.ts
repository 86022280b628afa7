/**
 * Recognises the fence devices that work through SBD, and reads the settings file of the `sbd` daemon. Such a device
 * switches nothing. It writes a message to the target's slot on one to three shared disks, waits for the time `msgwait`
 * that the disks' header gives, and reports success. Only the target's own `sbd` daemon makes that true: it resets its
 * machine when it reads the message, and its watchdog does so when it cannot read the disks.
 */
import { type FenceDevice, fenceProgramOf } from './fence-device.ts';

/** The settings of the `sbd` daemon that Pairbeat needs. */
export interface SbdSettings {
  readonly disks: readonly string[];
  readonly watchdog: string;
}

/** The header of an SBD disk. Its UUID identifies the disk on both nodes, whatever its path is there. */
export interface SbdHeader {
  readonly uuid: string;
  readonly watchdogSeconds: number;
  readonly msgwaitSeconds: number;
}

/** `type` may be that of a fencing level, which joins the types of its devices with `+`. */
export const usesSbd = (type: string): boolean =>
  type.split('+').some((part) => part === 'external/sbd' || fenceProgramOf(part) === 'fence_sbd');

/** Returns the disks that a device's parameters name. Without any, those of the daemon's settings apply. */
export function sbdDisksOf({ type, parameters, parts }: Pick<FenceDevice, 'type' | 'parameters' | 'parts'>): string[] {
  if (parts !== undefined) return [...new Set(parts.filter((part) => usesSbd(part.type)).flatMap(sbdDisksOf))];
  if (parameters.form === 'positional') return splitDisks(parameters.text.split(/\s+/)[0]);
  return splitDisks(parameters.values[type === 'external/sbd' ? 'sbd_device' : 'devices']);
}

const splitDisks = (text = ''): string[] => text.split(/[\s,;]+/).filter((disk) => disk !== '');

/** Reads /etc/default/sbd or /etc/sysconfig/sbd. The last assignment of a variable counts. */
export function parseSbdSettings(text: string): SbdSettings {
  const assignments = text.matchAll(/^[ \t]*(SBD_\w+)=(?:"([^"]*)"|'([^']*)'|(\S*))/gm);
  const values = new Map([...assignments].map(([, name, double, single, bare]) => [name, double ?? single ?? bare]));
  return { disks: splitDisks(values.get('SBD_DEVICE')), watchdog: values.get('SBD_WATCHDOG_DEV') || '/dev/watchdog' };
}

/** Reads the output of `sbd -d DISK dump`. */
export function parseSbdHeader(output: string): SbdHeader | undefined {
  const uuid = /^UUID\s*:\s*([0-9a-f-]{36})\s*$/im.exec(output)?.[1];
  const watchdog = /^Timeout \(watchdog\)\s*:\s*(\d+)/m.exec(output)?.[1];
  const msgwait = /^Timeout \(msgwait\)\s*:\s*(\d+)/m.exec(output)?.[1];
  if (uuid === undefined || watchdog === undefined || msgwait === undefined) return undefined;
  return { uuid: uuid.toLowerCase(), watchdogSeconds: Number(watchdog), msgwaitSeconds: Number(msgwait) };
}

/** `/dev/watchdog` is another name of the first watchdog. */
export function isSameWatchdog(left: string, right: string): boolean {
  const canonical = (path: string): string => (path === '/dev/watchdog' ? '/dev/watchdog0' : path);
  return canonical(left) === canonical(right);
}
