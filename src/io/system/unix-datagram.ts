/**
 * Sends datagrams to a Unix socket (unix(7)) through the C library, because Node cannot. Syslog and systemd's
 * notification socket both listen on such sockets.
 *
 * Native calls are direct calls into the C library through the package koffi. `libc()` provides them, and returns
 * undefined on a platform for which koffi has no build.
 */
import { type Libc, libc, linux, littleEndian } from './libc.ts';

export interface UnixDatagramSender {
  /** Never blocks. Returns undefined on success, and otherwise the name of the error. */
  send(text: string): string | undefined;
  close(): void;
}

/** The size of `sun_path`, including the terminating zero. */
const pathLimitBytes = 108;

/**
 * A `path` that begins with `@` names an abstract socket. Returns undefined without native calls, or if the path is too
 * long.
 */
export function openUnixDatagram(path: string, native: Libc | undefined = libc()): UnixDatagramSender | undefined {
  const address = encodeAddress(path);
  if (native === undefined || address === undefined) return undefined;
  const fd = native.socket(linux.AF_UNIX, linux.SOCK_DGRAM | linux.SOCK_CLOEXEC | linux.SOCK_NONBLOCK, 0);
  if (fd < 0) return undefined;
  const flags = linux.MSG_DONTWAIT | linux.MSG_NOSIGNAL;
  return {
    send(text) {
      const bytes = Buffer.from(text);
      const sent = native.sendto(fd, bytes, bytes.length, flags, address, address.length);
      return sent === bytes.length ? undefined : native.lastError();
    },
    close: () => void native.close(fd),
  };
}

function encodeAddress(path: string): Uint8Array | undefined {
  const abstract = path.startsWith('@');
  // An abstract name begins with a zero byte and has no terminator. A path ends with a zero byte.
  const name = Buffer.from(abstract ? `\0${path.slice(1)}` : `${path}\0`);
  if (path === '' || name.length > pathLimitBytes) return undefined;
  const bytes = new Uint8Array(2 + name.length);
  new DataView(bytes.buffer).setUint16(0, linux.AF_UNIX, littleEndian);
  bytes.set(name, 2);
  return bytes;
}
