/**
 * Opens and controls a Linux watchdog device (the kernel's Documentation/watchdog/watchdog-api.rst), for the agent
 * host. Once the device is open, it resets the machine unless it is written to ("fed") within its timeout. Writing the
 * letter V just before closing disarms it (the magic close). The agent host is the process that runs resource agents.
 *
 * Native calls are direct calls into the C library through the package koffi. `libc()` provides them, and returns
 * undefined on a platform for which koffi has no build.
 */

import { closeSync, constants, openSync, writeSync } from 'node:fs';
import { failure, type Result, success } from '../../core/base/result.ts';
import { driverOf, type WatchdogDriver } from '../../core/config/runtime/watchdog-driver.ts';
import { intBytes, libc, littleEndian } from './libc.ts';
import { watchdogAttribute } from './watchdog-facts.ts';

export interface WatchdogDevice {
  readonly driver: WatchdogDriver;
  /** Returns undefined if the device does not report its timeout. */
  timeoutSeconds(): number | undefined;
  /**
   * Returns the timeout that the device has actually set, which may differ from the request, or the name of the error.
   */
  setTimeoutSeconds(seconds: number): Result<number, string>;
  feed(): Result<void>;
  /** Closes the device and disarms it, if its driver allows that. */
  release(): void;
  /** The driver has `nowayout` set. The device cannot be disarmed, so closing it leads to a reset. */
  readonly noWayOut: boolean;
}

/** _IOWR('W', 6, int) and _IOR('W', 7, int), which are the same on every architecture that Node supports. */
const WDIOC_SETTIMEOUT = 0xc0045706;
const WDIOC_GETTIMEOUT = 0x80045707;
/** _IOR('W', 0, struct watchdog_info): 32 bits of options, 32 bits of firmware version, and a name of 32 bytes. */
const WDIOC_GETSUPPORT = 0x80285700;
/** The most timeouts that are tried after a refusal. */
const longerTimeoutsMax = 120;

/** Any byte except V feeds the device. */
const feedByte = Buffer.from([0]);
const magicClose = Buffer.from('V');

/** Opens the device in non-blocking mode. A write that would block counts as an error. */
export function openWatchdogDevice(path: string): Result<WatchdogDevice> {
  let descriptor: number;
  try {
    descriptor = openSync(path, constants.O_WRONLY | constants.O_NONBLOCK | constants.O_NOCTTY);
  } catch (error) {
    return failure('watchdog-unavailable', { device: path, reason: codeOf(error) });
  }
  const control = (request: number, seconds: number): Result<number, string> => {
    const value = intBytes(seconds);
    const native = libc();
    if (native === undefined) return { ok: false, problem: 'no native calls on this platform' };
    if (native.ioctl(descriptor, request, value) !== 0) return { ok: false, problem: native.lastError() };
    return success(new DataView(value.buffer).getInt32(0, littleEndian));
  };
  /** A driver refuses a timeout below its minimum and keeps the present one, which may be far longer than that. */
  const setTimeoutSeconds = (seconds: number): Result<number, string> => {
    let set = control(WDIOC_SETTIMEOUT, seconds);
    if (set.ok || set.problem !== 'EINVAL') return set;
    const present = control(WDIOC_GETTIMEOUT, 0);
    const longest = present.ok ? Math.min(present.value, seconds + longerTimeoutsMax) : seconds;
    for (let longer = seconds + 1; !set.ok && longer <= longest; longer += 1) set = control(WDIOC_SETTIMEOUT, longer);
    return set;
  };
  const write = (bytes: Buffer): Result<void> => {
    try {
      writeSync(descriptor, bytes);
      return success(undefined);
    } catch (error) {
      return failure('watchdog-write', { device: path, reason: codeOf(error) });
    }
  };
  return success({
    driver: identify(descriptor),
    noWayOut: watchdogAttribute(path, 'nowayout') === '1',
    timeoutSeconds() {
      const answer = control(WDIOC_GETTIMEOUT, 0);
      return answer.ok ? answer.value : undefined;
    },
    setTimeoutSeconds,
    feed: () => write(feedByte),
    release() {
      write(magicClose);
      closeSync(descriptor);
    },
  });
}

function identify(descriptor: number): WatchdogDriver {
  const info = new Uint8Array(40);
  if (libc()?.ioctl(descriptor, WDIOC_GETSUPPORT, info) !== 0) return driverOf('', 0);
  const [identity = ''] = Buffer.from(info.subarray(8)).toString('latin1').split('\0');
  return driverOf(identity.trim(), new DataView(info.buffer).getUint32(0, littleEndian));
}

const codeOf = (error: unknown): string => (error as NodeJS.ErrnoException).code ?? String(error);
