/**
 * Opens, configures and locks the terminal device of a serial link, for `serial-port.ts`. The settings are Heartbeat's:
 * raw mode, 8 bits, no parity, hardware flow control, and modem control lines ignored. The device never becomes the
 * controlling terminal.
 */
import { closeSync, constants, openSync } from 'node:fs';
import { failure, type Result, success } from '../../core/base/result.ts';
import { intBytes, type Libc, littleEndian } from '../system/libc.ts';

/** This is larger than `struct termios` on any platform (60 bytes with glibc). */
const termiosBytes = 256;
const controlFlagsOffset = 8;
/** Constants of asm-generic/termbits.h. */
const CREAD = 0o200;
const HUPCL = 0o2000;
const CLOCAL = 0o4000;
const CRTSCTS = 0o20000000000;
const TCSAFLUSH = 2;
/** The speeds that `baud` in ha.cf accepts, with their constants B9600 to B460800. */
const speeds: ReadonlyMap<number, number> = new Map([
  [9600, 0o15],
  [19_200, 0o16],
  [38_400, 0o17],
  [57_600, 0o10001],
  [115_200, 0o10002],
  [230_400, 0o10003],
  [460_800, 0o10004],
]);
/** Constants of asm-generic/ioctls.h. */
const TIOCEXCL = 0x540c;
const TIOCNXCL = 0x540d;
const TIOCOUTQ = 0x5411;
const LOCK_EX_NB = 2 | 4;
const LOCK_UN = 8;

/** Returns a non-blocking descriptor. Fails with the problem code `serial-open-failed`. */
export function openTty(native: Libc, path: string, baud: number): Result<number> {
  let fd: number;
  try {
    fd = openSync(path, constants.O_RDWR | constants.O_NOCTTY | constants.O_NONBLOCK);
  } catch (error) {
    return failure('serial-open-failed', { device: path, error: (error as NodeJS.ErrnoException).code ?? 'unknown' });
  }
  if (makeRaw(native, fd, baud)) return success(fd);
  const error = native.lastError();
  closeSync(fd);
  return failure('serial-open-failed', { device: path, error });
}

function makeRaw(native: Libc, fd: number, baud: number): boolean {
  const termios = new Uint8Array(termiosBytes);
  if (native.tcgetattr(fd, termios) !== 0) return false;
  native.cfmakeraw(termios);
  // Alpine's C library (musl) accepts only the kernel's speed constants, and not a number of bits per second.
  const speed = speeds.get(baud);
  if (speed === undefined || native.cfsetspeed(termios, speed) !== 0) return false;
  const view = new DataView(termios.buffer);
  const flags = view.getUint32(controlFlagsOffset, littleEndian);
  // This enables the receiver (CREAD) and flow control (CRTSCTS), and ignores the modem lines (CLOCAL). Without HUPCL,
  // closing the device does not hang up the line.
  view.setUint32(controlFlagsOffset, ((flags | CREAD | CLOCAL | CRTSCTS) & ~HUPCL) >>> 0, littleEndian);
  return native.tcsetattr(fd, TCSAFLUSH, termios) === 0;
}

/**
 * Takes exclusive use of the line. Returns false if another process has it, since two readers would each get part of
 * every message.
 */
export function lockTty(native: Libc, fd: number): boolean {
  if (native.flock(fd, LOCK_EX_NB) !== 0) return false;
  // flock(2) stops only programs that ask for the lock too. TIOCEXCL also refuses further opens, except by root.
  native.ioctl(fd, TIOCEXCL, intBytes(0));
  return true;
}

/** Releases the lock. The event loop closes the descriptor itself a moment later. */
export function unlockTty(native: Libc, fd: number): void {
  native.flock(fd, LOCK_UN);
  native.ioctl(fd, TIOCNXCL, intBytes(0));
}

/**
 * Returns the number of bytes that the kernel has accepted but not yet transmitted, or 0 if the driver does not tell.
 * The sender drops a message that would wait too long behind them.
 */
export function waitingOutput(native: Libc, fd: number): number {
  const count = new Uint8Array(4);
  return native.ioctl(fd, TIOCOUTQ, count) === 0 ? new DataView(count.buffer).getInt32(0, littleEndian) : 0;
}
