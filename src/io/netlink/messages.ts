/**
 * Encodes and decodes the netlink messages for devices, addresses and routes (rtnetlink(7), netlink(7)), which
 * `route-socket.ts` exchanges with the kernel. A message has a header, a fixed body for its type, and attributes
 * aligned to four bytes. Integers are in host byte order and addresses in network byte order. The functions are pure.
 */
import { getSystemErrorName } from 'node:util';
import type { AddressFamily, NetworkAddress, NetworkLink, NetworkRoute } from '../../../resource-agents/context.ts';
import { linux, littleEndian } from '../system/libc.ts';
import { type ListedAddress, retainedFlags } from './address-lifetimes.ts';

export const messageType = {
  error: 2,
  done: 3,
  newLink: 16,
  getLink: 18,
  newAddress: 20,
  deleteAddress: 21,
  getAddress: 22,
  newRoute: 24,
  deleteRoute: 25,
  getRoute: 26,
} as const;

export const requestFlag = {
  request: 1,
  acknowledge: 4,
  replace: 0x100,
  exclusive: 0x200,
  create: 0x400,
  dump: 0x300,
} as const;

const headerSize = 16;
const AF_UNSPEC = 0;
const ARPHRD_ETHER = 1;
const ARPHRD_INFINIBAND = 32;
const IFF_UP = 1;
const IFF_LOOPBACK = 8;
const IFF_NOARP = 0x80;
const IFA_F_SECONDARY = 1;
const IFA_F_NODAD = 2;
/** This flag fits only into the IFA_FLAGS attribute, because the flags in the fixed body have eight bits. */
const IFA_F_NOPREFIXROUTE = 0x200;
const IFA_F_DEPRECATED = 0x20;
const IFA_F_MCAUTOJOIN = 0x400;
const forever = 0xffff_ffff;
const RT_TABLE_MAIN = 254;
const RTN_UNICAST = 1;
/** The routing protocol that `ip route add` uses by default. */
const RTPROT_BOOT = 3;

const addressAttribute = {
  address: 1,
  local: 2,
  label: 3,
  broadcast: 4,
  lifetime: 6,
  flags: 8,
  metric: 9,
  protocol: 11,
} as const;
const linkAttribute = { address: 1, name: 3 } as const;
const routeAttribute = {
  destination: 1,
  outInterface: 4,
  gateway: 5,
  priority: 6,
  source: 7,
  table: 15,
  via: 18,
} as const;
const RT_SCOPE_UNIVERSE = 0;
const RT_SCOPE_LINK = 253;
const RTNH_F_ONLINK = 4;

/**
 * Identifies a source route: a route that Pairbeat adds to set the preferred source address. No routing daemon uses
 * this protocol number (rt_protos). The metrics are higher than usual ones, so that an administrator's route to the
 * same destination takes precedence.
 */
export const sourceRouteMark = { protocol: 77, metric: 4077, sparedMetric: 4076 } as const;

export const isSourceRoute = ({ protocol, metric }: NetworkRoute): boolean =>
  protocol === sourceRouteMark.protocol &&
  (metric === sourceRouteMark.metric || metric === sourceRouteMark.sparedMetric);

export const markedRoute = (route: NetworkRoute): NetworkRoute => ({
  ...route,
  protocol: sourceRouteMark.protocol,
  metric: route.spared === true ? sourceRouteMark.sparedMetric : sourceRouteMark.metric,
});

/**
 * Returns whether a source route is a host route to the peer or a ping node, which must still see the node's own
 * address as the source and not the service address.
 */
export const isSpared = (protocol: number, metric: number): boolean =>
  protocol === sourceRouteMark.protocol && metric === sourceRouteMark.sparedMetric;

export interface NetlinkMessage {
  readonly type: number;
  /** The NLM_F_* flags. */
  readonly flags: number;
  readonly sequence: number;
  readonly body: Uint8Array;
}

/** Prepends `struct nlmsghdr`: the length, type, flags, sequence number, and the sender's port ID, which is left 0. */
export function encodeRequest(type: number, flags: number, sequence: number, body: Uint8Array): Uint8Array {
  const bytes = new Uint8Array(headerSize + body.length);
  const view = new DataView(bytes.buffer);
  view.setUint32(0, bytes.length, littleEndian);
  view.setUint16(4, type, littleEndian);
  view.setUint16(6, flags, littleEndian);
  view.setUint32(8, sequence, littleEndian);
  view.setUint32(12, 0, littleEndian);
  bytes.set(body, headerSize);
  return bytes;
}

/** Splits one datagram into messages. It stops at a message whose length is invalid. */
export function decodeMessages(bytes: Uint8Array): NetlinkMessage[] {
  const messages: NetlinkMessage[] = [];
  const view = viewOf(bytes);
  let offset = 0;
  while (offset + headerSize <= bytes.length) {
    const length = view.getUint32(offset, littleEndian);
    if (length < headerSize || offset + length > bytes.length) break;
    messages.push({
      type: view.getUint16(offset + 4, littleEndian),
      flags: view.getUint16(offset + 6, littleEndian),
      sequence: view.getUint32(offset + 8, littleEndian),
      body: bytes.subarray(offset + headerSize, offset + length),
    });
    offset += aligned(length);
  }
  return messages;
}

/** Decodes `struct nlmsgerr`. Returns the name of the error, such as `EEXIST`, or undefined for an acknowledgement. */
export function errorName(body: Uint8Array): string | undefined {
  const error = body.length < 4 ? 0 : viewOf(body).getInt32(0, littleEndian);
  if (error === 0) return undefined;
  try {
    return getSystemErrorName(error);
  } catch {
    return `errno ${-error}`;
  }
}

/** The fixed body is `struct ifaddrmsg`: family, prefix length, flags and scope as bytes, then the device's index. */
export function encodeAddress(address: NetworkAddress): Uint8Array {
  const attributes = [
    encodeAttribute(addressAttribute.local, address.address),
    encodeAttribute(addressAttribute.address, address.address),
  ];
  if (address.broadcast !== undefined) attributes.push(encodeAttribute(addressAttribute.broadcast, address.broadcast));
  if (address.label !== undefined) attributes.push(encodeAttribute(addressAttribute.label, terminated(address.label)));
  const fixed = new Uint8Array(8);
  fixed[0] = familyNumber(address.family);
  fixed[1] = address.prefixLength;
  // Duplicate address detection would delay an IPv6 address by a second. The agent checks for conflicts itself.
  const flags = address.family === 'ipv6' ? IFA_F_NODAD : 0;
  fixed[2] = flags;
  if (address.noPrefixRoute === true)
    attributes.push(encodeAttribute(addressAttribute.flags, encodeNumber(flags | IFA_F_NOPREFIXROUTE)));
  if (address.preferredSeconds !== undefined || address.validSeconds !== undefined)
    attributes.push(encodeLifetime(address.preferredSeconds, address.validSeconds));
  viewOf(fixed).setUint32(4, address.index, littleEndian);
  return concatenate([fixed, ...attributes]);
}

export function decodeAddress(body: Uint8Array): NetworkAddress | undefined {
  const family = familyName(body[0]);
  if (body.length < 8 || family === undefined) return undefined;
  const attributes = decodeAttributes(body.subarray(8));
  // On a point-to-point link, `address` is the remote end and `local` is this machine's address (rtnetlink(7)).
  const address = attributes.get(addressAttribute.local) ?? attributes.get(addressAttribute.address);
  if (address === undefined) return undefined;
  const label = attributes.get(addressAttribute.label);
  const broadcast = attributes.get(addressAttribute.broadcast);
  return {
    index: viewOf(body).getUint32(4, littleEndian),
    family,
    address: address.slice(),
    prefixLength: body[1] ?? 0,
    secondary: family === 'ipv4' && ((body[2] ?? 0) & IFA_F_SECONDARY) !== 0,
    ...(label === undefined ? {} : { label: text(label) }),
    ...(broadcast === undefined ? {} : { broadcast: broadcast.slice() }),
    ...(((number(attributes.get(addressAttribute.flags)) ?? 0) & IFA_F_NOPREFIXROUTE) === 0
      ? {}
      : { noPrefixRoute: true }),
  };
}

export function decodeListedAddress(body: Uint8Array): ListedAddress | undefined {
  const address = decodeAddress(body);
  if (address === undefined) return undefined;
  const attributes = decodeAttributes(body.subarray(8));
  const flags = number(attributes.get(addressAttribute.flags)) ?? body[2] ?? 0;
  const metric = number(attributes.get(addressAttribute.metric));
  const protocol = attributes.get(addressAttribute.protocol)?.[0];
  const peer = attributes.get(addressAttribute.address);
  return {
    ...address,
    expires: (number(attributes.get(addressAttribute.lifetime)?.subarray(4)) ?? forever) !== forever,
    flags: flags & (retainedFlags.nodad | retainedFlags.home | retainedFlags.mngtmpaddr),
    ...((flags & IFA_F_DEPRECATED) === 0 ? {} : { preferredSeconds: 0 }),
    ...(metric === undefined ? {} : { metric }),
    ...(protocol === undefined ? {} : { protocol }),
    ...(peer === undefined || Buffer.compare(peer, address.address) === 0 ? {} : { peer: peer.slice() }),
  };
}

/**
 * Encodes the request that replaces the lifetime of an address. The kernel would create a missing address. With
 * `mustExist` it cannot, because the request has a fault that only a creation checks: an IPv4 address is to be joined as
 * a multicast group, and an IPv6 address has an impossible prefix length.
 */
export function encodeLifetimeChange(
  address: ListedAddress,
  validSeconds: number | undefined,
  mustExist: boolean,
): Uint8Array {
  const { family, metric, protocol } = address;
  const fixed = new Uint8Array(8);
  fixed[0] = familyNumber(family);
  fixed[1] = mustExist && family === 'ipv6' ? 0xff : address.prefixLength;
  viewOf(fixed).setUint32(4, address.index, littleEndian);
  const flags =
    address.flags |
    (address.noPrefixRoute === true ? IFA_F_NOPREFIXROUTE : 0) |
    (mustExist && family === 'ipv4' ? IFA_F_MCAUTOJOIN : 0);
  return concatenate([
    fixed,
    encodeAttribute(addressAttribute.local, address.address),
    encodeAttribute(addressAttribute.address, address.peer ?? address.address),
    encodeAttribute(addressAttribute.flags, encodeNumber(flags)),
    encodeLifetime(address.preferredSeconds, validSeconds),
    ...(metric === undefined ? [] : [encodeAttribute(addressAttribute.metric, encodeNumber(metric))]),
    ...(protocol === undefined ? [] : [encodeAttribute(addressAttribute.protocol, Uint8Array.of(protocol))]),
  ]);
}

/**
 * Encodes `struct ifa_cacheinfo`: the preferred and valid lifetimes in seconds, and two timestamps that the kernel
 * sets.
 */
function encodeLifetime(preferredSeconds = forever, validSeconds = forever): Uint8Array {
  const lifetimes = [Math.min(preferredSeconds, validSeconds), validSeconds].map(encodeNumber);
  return encodeAttribute(addressAttribute.lifetime, concatenate([...lifetimes, new Uint8Array(8)]));
}

/** The fixed body is `struct ifinfomsg`, with the hardware type at offset 2, the index at 4 and the flags at 8. */
export function decodeLink(body: Uint8Array): NetworkLink | undefined {
  if (body.length < 16) return undefined;
  const view = viewOf(body);
  const flags = view.getUint32(8, littleEndian);
  const attributes = decodeAttributes(body.subarray(16));
  const name = attributes.get(linkAttribute.name);
  if (name === undefined) return undefined;
  const hardware = attributes.get(linkAttribute.address)?.slice() ?? new Uint8Array(0);
  return {
    index: view.getInt32(4, littleEndian),
    name: text(name),
    hardware,
    up: (flags & IFF_UP) !== 0,
    loopback: (flags & IFF_LOOPBACK) !== 0,
    // Only a device that uses ARP counts, because this field decides whether addresses are announced on it.
    ethernet:
      view.getUint16(2, littleEndian) === ARPHRD_ETHER &&
      hardware.length === 6 &&
      (flags & (IFF_NOARP | IFF_LOOPBACK)) === 0,
    ...(view.getUint16(2, littleEndian) === ARPHRD_INFINIBAND ? { infiniband: true } : {}),
  };
}

/** Decodes a unicast route that leaves through one device. Returns undefined for any other route. */
export function decodeRoute(body: Uint8Array): NetworkRoute | undefined {
  const family = familyName(body[0]);
  if (body.length < 12 || family === undefined || body[7] !== RTN_UNICAST) return undefined;
  const attributes = decodeAttributes(body.subarray(12));
  const table = number(attributes.get(routeAttribute.table)) ?? body[4] ?? RT_TABLE_MAIN;
  const index = number(attributes.get(routeAttribute.outInterface));
  if (index === undefined) return undefined;
  const { gateway, via, source } = routeAttribute;
  const protocol = body[5] ?? 0;
  const metric = number(attributes.get(routeAttribute.priority)) ?? 0;
  return {
    family,
    destination: attributes.get(routeAttribute.destination)?.slice() ?? new Uint8Array(family === 'ipv4' ? 4 : 16),
    prefixLength: body[1] ?? 0,
    index,
    viaGateway: attributes.has(gateway) || attributes.has(via),
    metric,
    protocol,
    ...(isSpared(protocol, metric) ? { spared: true } : {}),
    ...(attributes.has(gateway) ? { gateway: attributes.get(gateway)!.slice() } : {}),
    ...(attributes.has(via) ? { via: attributes.get(via)!.slice() } : {}),
    ...(attributes.has(source) ? { source: attributes.get(source)!.slice() } : {}),
    ...((viewOf(body).getUint32(8, littleEndian) & RTNH_F_ONLINK) !== 0 ? { onlink: true } : {}),
    ...(table === RT_TABLE_MAIN ? {} : { table }),
  };
}

export function encodeSourceRoute(route: NetworkRoute): Uint8Array {
  return encodeRoute(markedRoute(route));
}

/**
 * The fixed body is `struct rtmsg`: family, destination length, source length, TOS, table, protocol, scope and type as
 * bytes, then the flags. `via` is a gateway of another address family, and the device index 0 lets the kernel choose
 * the device.
 */
export function encodeRoute(route: NetworkRoute): Uint8Array {
  const { destination, outInterface, gateway, priority, source, table, via } = routeAttribute;
  const fixed = new Uint8Array(12);
  const tableNumber = route.table ?? RT_TABLE_MAIN;
  fixed[0] = familyNumber(route.family);
  fixed[1] = route.prefixLength;
  // A table number above 255 is given only in its attribute.
  fixed[4] = tableNumber < 256 ? tableNumber : 0;
  fixed[5] = route.protocol ?? RTPROT_BOOT;
  fixed[6] = route.family === 'ipv4' && !route.viaGateway ? RT_SCOPE_LINK : RT_SCOPE_UNIVERSE;
  fixed[7] = RTN_UNICAST;
  viewOf(fixed).setUint32(8, route.onlink === true ? RTNH_F_ONLINK : 0, littleEndian);
  return concatenate([
    fixed,
    encodeAttribute(destination, route.destination),
    ...(route.index === 0 ? [] : [encodeAttribute(outInterface, encodeNumber(route.index))]),
    ...(route.metric === 0 ? [] : [encodeAttribute(priority, encodeNumber(route.metric))]),
    encodeAttribute(table, encodeNumber(tableNumber)),
    ...(route.gateway === undefined ? [] : [encodeAttribute(gateway, route.gateway)]),
    ...(route.via === undefined ? [] : [encodeAttribute(via, route.via)]),
    ...(route.source === undefined ? [] : [encodeAttribute(source, route.source)]),
  ]);
}

export function encodeDumpBody(type: number, family: AddressFamily | undefined): Uint8Array {
  const body = new Uint8Array(type === messageType.getLink ? 16 : type === messageType.getRoute ? 12 : 8);
  body[0] = family === undefined ? AF_UNSPEC : familyNumber(family);
  return body;
}

export function encodeLinkUp(index: number): Uint8Array {
  const body = new Uint8Array(16);
  const view = viewOf(body);
  view.setInt32(4, index, littleEndian);
  view.setUint32(8, IFF_UP, littleEndian);
  // The second field is the mask of the flags to change, so all other flags stay as they are.
  view.setUint32(12, IFF_UP, littleEndian);
  return body;
}

export function encodeAttribute(type: number, value: Uint8Array): Uint8Array {
  const bytes = new Uint8Array(aligned(4 + value.length));
  const view = viewOf(bytes);
  view.setUint16(0, 4 + value.length, littleEndian);
  view.setUint16(2, type, littleEndian);
  bytes.set(value, 4);
  return bytes;
}

export function decodeAttributes(bytes: Uint8Array): Map<number, Uint8Array> {
  const attributes = new Map<number, Uint8Array>();
  const view = viewOf(bytes);
  let offset = 0;
  while (offset + 4 <= bytes.length) {
    const length = view.getUint16(offset, littleEndian);
    if (length < 4 || offset + length > bytes.length) break;
    // The two top bits of the type are flags for nesting and byte order (netlink(7)).
    attributes.set(view.getUint16(offset + 2, littleEndian) & 0x3fff, bytes.subarray(offset + 4, offset + length));
    offset += aligned(length);
  }
  return attributes;
}

export function viewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}

function aligned(length: number): number {
  return (length + 3) & ~3;
}

function familyNumber(family: AddressFamily): number {
  return family === 'ipv4' ? linux.AF_INET : linux.AF_INET6;
}

function familyName(number: number | undefined): AddressFamily | undefined {
  return number === linux.AF_INET ? 'ipv4' : number === linux.AF_INET6 ? 'ipv6' : undefined;
}

export function number(value: Uint8Array | undefined): number | undefined {
  return value === undefined || value.length < 4 ? undefined : viewOf(value).getUint32(0, littleEndian);
}

function encodeNumber(value: number): Uint8Array {
  const bytes = new Uint8Array(4);
  viewOf(bytes).setUint32(0, value, littleEndian);
  return bytes;
}

function terminated(value: string): Uint8Array {
  return Uint8Array.from([...Buffer.from(value, 'utf8'), 0]);
}

export function text(value: Uint8Array): string {
  const end = value.indexOf(0);
  return Buffer.from(end < 0 ? value : value.subarray(0, end)).toString('utf8');
}

function concatenate(parts: readonly Uint8Array[]): Uint8Array {
  const bytes = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0));
  let offset = 0;
  for (const part of parts) {
    bytes.set(part, offset);
    offset += part.length;
  }
  return bytes;
}
