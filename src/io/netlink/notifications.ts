/**
 * Subscribes to the kernel's netlink notifications about devices, addresses, routes and packet filter rules, through
 * the event loop. The subscriber reads the current state itself, so a lost notification does no harm.
 * `openNotificationSocket` instead returns a bare socket, for a caller that reads it when it wants to.
 */

import { failure, type Result, success } from '../../core/base/result.ts';
import { type Libc, linux, littleEndian } from '../system/libc.ts';
import { watchSocket } from '../system/watch-socket.ts';
import { encodeDumpBody, encodeRequest, messageType, requestFlag } from './messages.ts';

export interface Subscription {
  close(): void;
}

/** `notification` is absent if notifications were lost. */
type OnChange = (notification?: Uint8Array) => void;

/** The RTMGRP_* multicast groups of rtnetlink(7). */
const groups = { link: 1, address4: 0x10, route4: 0x40, address6: 0x100, route6: 0x400 } as const;
const socketFlags = linux.SOCK_NONBLOCK | linux.SOCK_CLOEXEC;
const NETLINK_ROUTE = 0;
const NETLINK_NETFILTER = 12;
/** The bit of NFNLGRP_NFTABLES, which is group 7. */
const packetFilterGroup = 1 << 6;

/**
 * Asks the kernel for its devices right after subscribing, so that a first call of `onChange` shows the caller that
 * notifications work. `withRoutes` is false on a router, whose routing tables are too large to read after each change.
 */
export function subscribeToNetwork(system: Libc, withRoutes: boolean, onChange: OnChange): Result<Subscription> {
  const opened = openGroups(system, NETLINK_ROUTE, wantedGroups(withRoutes), onChange);
  if (!opened.ok) return opened;
  // The kernel's answer to this request causes that first call. The 1 is its sequence number, which is never checked.
  const request = encodeRequest(
    messageType.getLink,
    requestFlag.request | requestFlag.dump,
    1,
    encodeDumpBody(messageType.getLink, undefined),
  );
  system.sendto(opened.value.fd, request, request.length, 0, sockaddr(0), sockaddr(0).length);
  return opened;
}

/** Opens a socket with the same notifications, for a caller that reads them itself. */
export const openNotificationSocket = (system: Libc, withRoutes: boolean): Result<number> =>
  openSocket(system, NETLINK_ROUTE, wantedGroups(withRoutes));

const wantedGroups = (withRoutes: boolean): number =>
  groups.link | groups.address4 | groups.address6 | (withRoutes ? groups.route4 | groups.route6 : 0);

function openSocket(system: Libc, protocol: number, wanted: number): Result<number> {
  const netlink = system.socket(linux.AF_NETLINK, linux.SOCK_RAW | socketFlags, protocol);
  if (netlink < 0) return failure('netlink-unavailable', { reason: system.lastError() });
  const address = sockaddr(wanted);
  if (system.bind(netlink, address, address.length) >= 0) return success(netlink);
  const reason = system.lastError();
  system.close(netlink);
  return failure('netlink-unavailable', { reason });
}

/** Subscribes to changes of the nftables rules. */
export const subscribeToPacketFilter = (system: Libc, onChange: () => void): Result<Subscription> =>
  openGroups(system, NETLINK_NETFILTER, packetFilterGroup, onChange);

function openGroups(
  system: Libc,
  protocol: number,
  wanted: number,
  onChange: OnChange,
): Result<Subscription & { readonly fd: number }> {
  const opened = openSocket(system, protocol, wanted);
  if (!opened.ok) return opened;
  const watched = watchSocket(system, opened.value);
  // The watcher has its own duplicate of the descriptor, `watchedFd`, so the original is no longer needed.
  system.close(opened.value);
  if (!watched.ok) return failure('netlink-unavailable', { reason: String(watched.problem.fields['error']) });
  const { watcher, watchedFd } = watched.value;
  watcher.on('message', onChange);
  // ENOBUFS means that notifications were lost. Any other error is also a reason to read the state again.
  watcher.on('error', () => onChange());
  return success({ fd: watchedFd, close: () => void watcher.close() });
}

/** Encodes `struct sockaddr_nl` with port 0, which means the kernel as a destination and any free port in `bind`. */
function sockaddr(multicast: number): Uint8Array {
  const bytes = new Uint8Array(12);
  const view = new DataView(bytes.buffer);
  view.setUint16(0, linux.AF_NETLINK, littleEndian);
  view.setUint32(8, multicast, littleEndian);
  return bytes;
}
