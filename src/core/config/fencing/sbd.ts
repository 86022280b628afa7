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
  /** The pause between two reads of the disk. Default: 1. */
  readonly loopSeconds?: number;
}

/** The daemon's default I/O timeout of 3 s, and 1 s for the reset itself. */
const marginSeconds = 4;

/**
 * Returns the shortest `msgwait` that is safe for these disks. After its last good read, the daemon keeps feeding the
 * watchdog until its next read has timed out.
 */
export const safeMsgwaitSeconds = (headers: readonly SbdHeader[]): number =>
  Math.max(...headers.map(({ watchdogSeconds, loopSeconds = 1 }) => watchdogSeconds + loopSeconds + marginSeconds));

export const shortestMsgwaitSeconds = (headers: readonly SbdHeader[]): number =>
  Math.min(...headers.map(({ msgwaitSeconds }) => msgwaitSeconds));

const defaultPowerTimeoutMs = 30_000;

/** Returns the time after which the parameters make `fence_sbd` give up on its message, if they set a limit. */
export function sbdAgentTimeoutMs(device: Pick<FenceDevice, 'type' | 'parameters' | 'parts'>): number | undefined {
  const { type, parameters, parts } = device;
  if (parts !== undefined) {
    const limitsMs = parts.flatMap((part) => sbdAgentTimeoutMs(part) ?? []);
    return limitsMs.length === 0 ? undefined : Math.min(...limitsMs);
  }
  if (fenceProgramOf(type) !== 'fence_sbd' || parameters.form !== 'named') return undefined;
  const { disable_timeout: disabled, power_timeout: seconds } = parameters.values;
  if (/^(1|yes|on|true)$/i.test(disabled ?? '')) return undefined;
  if (Number(seconds) > 0) return Number(seconds) * 1000;
  return disabled === undefined ? undefined : defaultPowerTimeoutMs;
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
  const loopSeconds = Number(/^Timeout \(loop\)\s*:\s*(\d+)/m.exec(output)?.[1]);
  const loop = loopSeconds > 1 ? { loopSeconds } : {};
  return { uuid: uuid.toLowerCase(), watchdogSeconds: Number(watchdog), msgwaitSeconds: Number(msgwait), ...loop };
}

/** `/dev/watchdog` is another name of the first watchdog. */
export function isSameWatchdog(left: string, right: string): boolean {
  const canonical = (path: string): string => (path === '/dev/watchdog' ? '/dev/watchdog0' : path);
  return canonical(left) === canonical(right);
}
