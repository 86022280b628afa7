/**
 * The sockets of the detour, which the nodes use when all configured links are down. They then send keepalives by
 * unicast over any route that the machines have. There is one socket for IPv4 and one for IPv6, bound to no device.
 * They send from the port on which they listen, so a stateful firewall needs no extra rule for the replies.
 *
 * The kernel delivers a datagram to the most specific socket, so traffic on a link's device still goes to that link's
 * socket.
 */
import { failure, type Problem, type Result, success } from '../../core/base/result.ts';
import { type Libc, linux } from '../system/libc.ts';
import { attachDatagramFilter } from './datagram-filter.ts';
import { anyAddress, encodeSockaddr } from './ipv4.ts';
import { anyAddress6, encodeSockaddr6 } from './ipv6.ts';
import { allowSharing, queueLimit, type ReceiveSocket } from './open-socket.ts';
import { createReceiver, type Receiver } from './receiver.ts';
import { options, setOptions } from './socket-options.ts';

export interface DetourHandlers {
  datagram(bytes: Uint8Array, source: string): void;
}

export interface DetourSockets {
  readonly fds: readonly number[];
  send(to: string, bytes: Uint8Array): void;
  drain(): void;
  close(): void;
}

const families = [4, 6] as const;

/**
 * Opens the families that are available. `starts` lists the accepted first four characters of a datagram. It fails only
 * if neither opens, and then reports the IPv4 problem. An empty `starts` accepts every datagram.
 */
export function openDetourSockets(
  native: Libc,
  port: number,
  starts: readonly string[],
  handlers: DetourHandlers,
): Result<DetourSockets> {
  const receivers = new Map<4 | 6, Receiver>();
  let problem: Problem | undefined;
  for (const family of families) {
    const socket = openSocket(native, family, port, starts);
    if (!socket.ok) {
      if (family === 4) problem = socket.problem;
      continue;
    }
    const receiver = createReceiver(native, socket.value, {
      datagram: (bytes, address, from) =>
        handlers.datagram(bytes, family === 4 ? `${address}:${from}` : `[${address}]:${from}`),
      // A broken socket is not reopened until the daemon restarts. The other family may still work.
      broken: () => receivers.delete(family),
    });
    receivers.set(family, receiver);
  }
  if (receivers.size === 0) return { ok: false, problem: problem! };
  const flags = linux.MSG_DONTWAIT | linux.MSG_NOSIGNAL;
  return success({
    fds: [...receivers.values()].map(({ fd }) => fd),
    /** Errors are ignored. The next keepalive tries again, and another address of the peer may work. */
    send(to, bytes) {
      const target = /^\[?([^\]]+)\]?:(\d+)$/.exec(to);
      if (target === null) return;
      const [, address = '', toPort = ''] = target;
      const isVersion6 = address.includes(':');
      const fd = receivers.get(isVersion6 ? 6 : 4)?.fd;
      if (fd === undefined) return;
      // The IPv6 scope ID is 0, because the detour names no device and leaves the choice to the routing table.
      const destination = isVersion6
        ? encodeSockaddr6(address, Number(toPort), 0)
        : encodeSockaddr(address, Number(toPort));
      native.sendto(fd, bytes, bytes.length, flags, destination, destination.length);
    },
    drain() {
      for (const receiver of receivers.values()) receiver.drain();
    },
    close() {
      for (const receiver of receivers.values()) receiver.close();
      receivers.clear();
    },
  });
}

function openSocket(native: Libc, family: 4 | 6, port: number, starts: readonly string[]): Result<ReceiveSocket> {
  const domain = family === 4 ? linux.AF_INET : linux.AF_INET6;
  const fd = native.socket(domain, linux.SOCK_DGRAM | linux.SOCK_NONBLOCK | linux.SOCK_CLOEXEC, 0);
  const failed = (call: string): Result<never> => {
    const error = native.lastError();
    if (fd >= 0) native.close(fd);
    return failure('detour-unavailable', { port, call, error });
  };
  if (fd < 0) return failed('socket');
  // These options restrict the socket to its own address family, and keep out the multicast groups of other sockets.
  const only = family === 4 ? [options.multicastAll(0)] : [options.onlyVersion6(1), options.multicastAll6(0)];
  const warnings = setOptions(native, fd, 'detour', [options.reuseAddress(1), ...only]);
  // The filter drops all broadcasts and multicasts. It is attached before binding, so that no unwanted datagram gets
  // in.
  if (!attachDatagramFilter(native, fd, starts, { broadcast: 'all' })) return failed('SO_ATTACH_FILTER');
  const local = family === 4 ? encodeSockaddr(anyAddress, port) : encodeSockaddr6(anyAddress6, port, 0);
  if (native.bind(fd, local, local.length) !== 0) return failed('bind');
  // SO_REUSEADDR was needed only for the bind. It is turned off, so that no other process can take the port.
  allowSharing(native, fd, false);
  return success({ fd, warnings, family, queueLimit: queueLimit(native, fd) });
}
