/**
 * Declares the C library calls that Node does not offer, through koffi. The adapters need them for sockets bound to a
 * device, netlink, raw and Unix datagram sockets, serial line settings, locks, scheduling, and a clock that includes
 * suspend. A call takes 0.1 to 2 microseconds.
 *
 * koffi is loaded on first use. If it has no build for this platform, `libc()` returns undefined, and each adapter
 * falls back or reports what it cannot do.
 */
import { endianness } from 'node:os';
import { getSystemErrorName } from 'node:util';
import { type Koffi, loadKoffi } from './koffi.ts';

/**
 * koffi is a library for calling C from JavaScript. The calls return what the C functions return: usually -1 on
 * failure, after which `lastError` has the reason.
 */
export interface Libc {
  /** Takes a CLOCK_* ID and a buffer for `struct timespec`. */
  clockGettime(clockId: number, timespec: Uint8Array): number;
  socket(family: number, type: number, protocol: number): number;
  setsockopt(fd: number, level: number, option: number, value: Uint8Array, length: number): number;
  getsockopt(fd: number, level: number, option: number, value: Uint8Array, length: Uint8Array): number;
  bind(fd: number, address: Uint8Array, length: number): number;
  sendto(
    fd: number,
    bytes: Uint8Array,
    length: number,
    flags: number,
    address: Uint8Array,
    addressLength: number,
  ): number;
  recvfrom(
    fd: number,
    bytes: Uint8Array,
    length: number,
    flags: number,
    address: Uint8Array,
    addressLength: Uint8Array,
  ): number;
  ioctl(fd: number, request: number, argument: Uint8Array): number;
  close(fd: number): number;
  /** dup3(2): makes `to` refer to the same file as `from`. */
  dup3(from: number, to: number, flags: number): number;
  mkfifo(path: string, mode: number): number;
  /** Returns the size of the extended attribute, or -1. */
  getxattr(path: string, name: string, value: null, size: 0): number;
  /** The termios(3) functions. The buffer must be large enough for `struct termios`. */
  tcgetattr(fd: number, termios: Uint8Array): number;
  tcsetattr(fd: number, actions: number, termios: Uint8Array): number;
  cfmakeraw(termios: Uint8Array): void;
  cfsetspeed(termios: Uint8Array, speed: number): number;
  /** syscall(2) with three arguments, for calls that the C library lacks or wraps with extra behaviour. */
  syscall(number: number, first: bigint, second: bigint, third: bigint): bigint | number;
  reboot(command: number): number;
  waitpid(pid: number, status: null, options: number): number;
  /** _exit(2): ends the process at once, without running any exit handler. */
  exitNow(code: number): void;
  /** flock(2): a lock that the kernel releases when its holder ends. */
  flock(fd: number, operation: number): number;
  /** sched_setscheduler(2) for one thread. The pid 0 means the calling thread. */
  schedSetscheduler(pid: number, policy: number, parameter: Uint8Array): number;
  /** Returns the error of this thread's last failed call, such as `EAGAIN`, or `errno 523` for one without a name. */
  lastError(): string;
  /**
   * Returns the memory address of the bytes, for structures that hold a pointer. The caller must keep a reference to
   * them until the call has returned.
   */
  addressOf(bytes: Uint8Array): bigint;
  /** `sizeof(long)`, on which the layout of structures such as `struct timespec` depends. */
  readonly longBytes: number;
}

export const littleEndian = endianness() === 'LE';

/** Linux constants that are the same on every architecture that Node supports. */
export const linux = {
  AF_UNIX: 1,
  AF_INET: 2,
  AF_INET6: 10,
  AF_NETLINK: 16,
  AF_PACKET: 17,
  SOCK_DGRAM: 2,
  SOCK_RAW: 3,
  SOCK_NONBLOCK: 0o4000,
  SOCK_CLOEXEC: 0o2000000,
  MSG_DONTWAIT: 0x40,
  MSG_NOSIGNAL: 0x4000,
  CLOCK_BOOTTIME: 7,
} as const;

let loaded: Libc | undefined;
let tried = false;

export function libc(): Libc | undefined {
  if (!tried) {
    tried = true;
    loaded = load();
  }
  return loaded;
}

/** Encodes a C `int` in host byte order, for example for a socket option. */
export function intBytes(value: number): Uint8Array {
  const bytes = new Uint8Array(4);
  new DataView(bytes.buffer).setInt32(0, value, littleEndian);
  return bytes;
}

function load(): Libc | undefined {
  try {
    return declare(loadKoffi());
  } catch {
    return undefined;
  }
}

function declare(koffi: Koffi): Libc {
  // `null` looks the functions up in the running process, so the file name of the C library does not matter.
  const library = koffi.load(null);
  return {
    clockGettime: library.func('int clock_gettime(int clock, void *timespec)'),
    socket: library.func('int socket(int family, int type, int protocol)'),
    setsockopt: library.func('int setsockopt(int fd, int level, int option, const void *value, uint32_t length)'),
    getsockopt: library.func('int getsockopt(int fd, int level, int option, void *value, void *length)'),
    bind: library.func('int bind(int fd, const void *address, uint32_t length)'),
    sendto: library.func(
      'intptr_t sendto(int fd, const void *bytes, size_t length, int flags, const void *address, uint32_t addressLength)',
    ),
    recvfrom: library.func(
      'intptr_t recvfrom(int fd, void *bytes, size_t length, int flags, void *address, void *addressLength)',
    ),
    ioctl: library.func('int ioctl(int fd, unsigned long request, void *argument)'),
    close: library.func('int close(int fd)'),
    dup3: library.func('int dup3(int from, int to, int flags)'),
    getxattr: library.func('long getxattr(const char *path, const char *name, void *value, size_t size)'),
    mkfifo: library.func('int mkfifo(const char *path, uint32_t mode)'),
    tcgetattr: library.func('int tcgetattr(int fd, void *termios)'),
    tcsetattr: library.func('int tcsetattr(int fd, int actions, const void *termios)'),
    cfmakeraw: library.func('void cfmakeraw(_Inout_ void *termios)'),
    cfsetspeed: library.func('int cfsetspeed(_Inout_ void *termios, unsigned int speed)'),
    syscall: library.func('long syscall(long number, long first, long second, long third)'),
    reboot: library.func('int reboot(int command)'),
    waitpid: library.func('int waitpid(int pid, void *status, int options)'),
    exitNow: library.func('void _exit(int code)'),
    flock: library.func('int flock(int fd, int operation)'),
    schedSetscheduler: library.func('int sched_setscheduler(int pid, int policy, const void *parameter)'),
    lastError: () => errorName(koffi.errno()),
    addressOf: (bytes) => koffi.address(bytes),
    longBytes: koffi.sizeof('long'),
  };
}

function errorName(code: number): string {
  try {
    // Node numbers system errors as libuv does, by the negated errno.
    return getSystemErrorName(-code);
  } catch {
    return `errno ${code}`;
  }
}
