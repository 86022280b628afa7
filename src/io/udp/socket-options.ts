/**
 * The socket options that Pairbeat sets, by name, and the functions that set and read them through the C library. For
 * most options, a refusal by the kernel is only a warning and the link works without it. Heartbeat, in contrast, gave
 * up a ucast link on kernels without SO_REUSEPORT.
 */
import { assert } from '../../core/base/assert.ts';
import type { Problem } from '../../core/base/result.ts';
import { intBytes, type Libc, littleEndian } from '../system/libc.ts';
import { encodeAddress } from './ipv4.ts';
import { encodeAddress6 } from './ipv6.ts';

export interface SocketOption {
  readonly name: string;
  readonly level: number;
  readonly option: number;
  readonly value: Uint8Array;
}

const SOL_SOCKET = 1;
const IPPROTO_IP = 0;
const IPPROTO_IPV6 = 41;

const socketLevel =
  (name: string, option: number) =>
  (value: number | Uint8Array): SocketOption => ({
    name,
    level: SOL_SOCKET,
    option,
    value: typeof value === 'number' ? intBytes(value) : value,
  });
const ipLevel =
  (name: string, option: number, level = IPPROTO_IP) =>
  (value: number | Uint8Array): SocketOption => ({
    name,
    level,
    option,
    value: typeof value === 'number' ? intBytes(value) : value,
  });
const ip6Level = (name: string, option: number) => ipLevel(name, option, IPPROTO_IPV6);

/** The numbers are from asm-generic/socket.h, linux/in.h and linux/in6.h. */
export const options = {
  reuseAddress: socketLevel('SO_REUSEADDR', 2),
  dontRoute: socketLevel('SO_DONTROUTE', 5),
  broadcast: socketLevel('SO_BROADCAST', 6),
  receiveBuffer: socketLevel('SO_RCVBUF', 8),
  /** Like `receiveBuffer`, but it may exceed net.core.rmem_max, and needs CAP_NET_ADMIN. */
  receiveBufferForced: socketLevel('SO_RCVBUFFORCE', 33),
  bindToDevice: (device: string) => socketLevel('SO_BINDTODEVICE', 25)(new TextEncoder().encode(`${device}\0`)),
  attachFilter: socketLevel('SO_ATTACH_FILTER', 26),
  typeOfService: ipLevel('IP_TOS', 1),
  timeToLive: ipLevel('IP_TTL', 2),
  multicastInterface: (deviceIndex: number) => ipLevel('IP_MULTICAST_IF', 32)(ipMreqn('0.0.0.0', deviceIndex)),
  multicastTimeToLive: ipLevel('IP_MULTICAST_TTL', 33),
  multicastLoop: ipLevel('IP_MULTICAST_LOOP', 34),
  addMembership: (group: string, deviceIndex: number) => ipLevel('IP_ADD_MEMBERSHIP', 35)(ipMreqn(group, deviceIndex)),
  /** With 0, the socket receives only the groups that it has joined itself, and not those of other sockets. */
  multicastAll: ipLevel('IP_MULTICAST_ALL', 49),
  trafficClass6: ip6Level('IPV6_TCLASS', 67),
  hops6: ip6Level('IPV6_UNICAST_HOPS', 16),
  multicastInterface6: ip6Level('IPV6_MULTICAST_IF', 17),
  multicastHops6: ip6Level('IPV6_MULTICAST_HOPS', 18),
  multicastLoop6: ip6Level('IPV6_MULTICAST_LOOP', 19),
  joinGroup6: (group: string, deviceIndex: number) => ip6Level('IPV6_JOIN_GROUP', 20)(ipv6Mreq(group, deviceIndex)),
  /** With 1, the socket leaves IPv4 datagrams to the IPv4 sockets on the same port. */
  onlyVersion6: ip6Level('IPV6_V6ONLY', 26),
  multicastAll6: ip6Level('IPV6_MULTICAST_ALL', 29),
} as const;

export function setOption(native: Libc, fd: number, { level, option, value }: SocketOption): boolean {
  return native.setsockopt(fd, level, option, value, value.length) === 0;
}

/** Sets the options, and returns a warning for each that the kernel refused. */
export function setOptions(native: Libc, fd: number, device: string, wanted: readonly SocketOption[]): Problem[] {
  const refused: Problem[] = [];
  for (const option of wanted) {
    if (!setOption(native, fd, option)) refused.push(optionRefused(device, option.name, native.lastError()));
  }
  return refused;
}

export function optionRefused(device: string, option: string, error: string): Problem {
  return { code: 'socket-option-refused', fields: { device, option, error } };
}

/** Returns the actual size of the receive buffer. The kernel limits the request to net.core.rmem_max and doubles it. */
export function receiveBufferBytes(native: Libc, fd: number): number {
  const value = new Uint8Array(4);
  // Only the option's numbers are needed, so the value 0 is a placeholder.
  const { level, option } = options.receiveBuffer(0);
  if (native.getsockopt(fd, level, option, value, intBytes(4)) !== 0) return 0;
  return new DataView(value.buffer).getInt32(0, littleEndian);
}

/**
 * SO_MEMINFO (linux/sock_diag.h) returns nine 32-bit values. The last counts the datagrams dropped by the filter or for
 * a full buffer.
 */
const memoryInformation = { option: 55, words: 9, drops: 8 };

export function datagramsDropped(native: Libc, fd: number): number {
  const value = new Uint8Array(4 * memoryInformation.words);
  if (native.getsockopt(fd, SOL_SOCKET, memoryInformation.option, value, intBytes(value.length)) !== 0) return 0;
  return new DataView(value.buffer).getUint32(4 * memoryInformation.drops, littleEndian);
}

/** Encodes `struct ip_mreqn`: the group, the local address (any), and the device index. */
function ipMreqn(group: string, deviceIndex: number): Uint8Array {
  assert(deviceIndex > 0, 'a multicast socket needs the index of its device');
  const bytes = new Uint8Array(12);
  bytes.set(encodeAddress(group), 0);
  bytes.set(intBytes(deviceIndex), 8);
  return bytes;
}

/** Encodes `struct ipv6_mreq`: the group and the device index. */
function ipv6Mreq(group: string, deviceIndex: number): Uint8Array {
  assert(deviceIndex > 0, 'a multicast socket needs the index of its device');
  const bytes = new Uint8Array(20);
  bytes.set(encodeAddress6(group), 0);
  bytes.set(intBytes(deviceIndex), 16);
  return bytes;
}
