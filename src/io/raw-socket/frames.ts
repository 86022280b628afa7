/**
 * Builds and parses the Ethernet frames that the built-in address agents use. An announcement updates the neighbours'
 * caches after an address has moved, and a probe asks whether an address is in use. IPv4 uses ARP (RFC 826, RFC 5227),
 * and IPv6 uses neighbour discovery (RFC 4861, RFC 4862). The functions are pure.
 */
export const etherType = { arp: 0x0806, ipv6: 0x86dd } as const;

const ethernetHeader = 14;
/**
 * An ARP packet has the hardware type at offset 0, the protocol at 2, the two address lengths at 4 and the operation at
 * 6 (1 is a request, 2 a reply). The sender's hardware and IP addresses are at 8 and 14, and the target's at 18 and 24.
 */
const arpSize = 28;
const ipv6Header = 40;
const ICMPV6 = 58;
const NEIGHBOUR_SOLICITATION = 135;
const NEIGHBOUR_ADVERTISEMENT = 136;
const TARGET_LINK_LAYER_ADDRESS = 2;
const broadcast = Uint8Array.of(0xff, 0xff, 0xff, 0xff, 0xff, 0xff);
const unspecified = new Uint8Array(16);
const allNodes = Uint8Array.of(0xff, 0x02, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1);

/**
 * Builds a gratuitous ARP frame. Both forms are needed, because some switches and hosts learn only from requests and
 * others only from replies. RFC 5227 section 3 specifies the request form with an empty target hardware address.
 */
export function gratuitousArp(form: 'request' | 'reply', hardware: Uint8Array, address: Uint8Array): Uint8Array {
  const operation = form === 'request' ? 1 : 2;
  const target = form === 'request' ? new Uint8Array(6) : hardware;
  return arp(operation, hardware, address, target, address);
}

/** Builds an ARP probe (RFC 5227 2.1.1). Its sender address is zero, so that no cache is changed. */
export function arpProbe(hardware: Uint8Array, address: Uint8Array): Uint8Array {
  return arp(1, hardware, new Uint8Array(4), new Uint8Array(6), address);
}

/** Returns the sender's hardware address if the frame is an ARP packet whose sender uses `address`. */
export function arpSenderUsing(frame: Uint8Array, address: Uint8Array): Uint8Array | undefined {
  if (frame.length < ethernetHeader + arpSize || uint16At(frame, 12) !== etherType.arp) return undefined;
  const body = frame.subarray(ethernetHeader);
  // The packet must be for Ethernet and IPv4, with addresses of six and four bytes.
  if (uint16At(body, 0) !== 1 || uint16At(body, 2) !== 0x0800 || body[4] !== 6 || body[5] !== 4) return undefined;
  return equalBytes(body.subarray(14, 18), address) ? body.slice(8, 14) : undefined;
}

/**
 * Returns the sender's hardware address if the frame is an ARP probe for `address`, which the sender is about to use
 * (RFC 5227 2.1.1).
 */
export function arpSenderProbing(frame: Uint8Array, address: Uint8Array): Uint8Array | undefined {
  if (arpSenderUsing(frame, new Uint8Array(4)) === undefined) return undefined;
  const body = frame.subarray(ethernetHeader);
  return uint16At(body, 6) === 1 && equalBytes(body.subarray(24, 28), address) ? body.slice(8, 14) : undefined;
}

/**
 * Builds an advertisement to all nodes with the override flag, which updates existing cache entries (RFC 4861 7.2.6).
 * `router` must be true on a device that forwards, because hosts drop a default router that advertises itself without
 * that flag (7.2.5).
 */
export function unsolicitedAdvertisement(hardware: Uint8Array, address: Uint8Array, router = false): Uint8Array {
  const message = new Uint8Array(32);
  message[0] = NEIGHBOUR_ADVERTISEMENT;
  // The override flag is 0x20, and the router flag is 0x80.
  message[4] = router ? 0xa0 : 0x20;
  message.set(address, 8);
  message[24] = TARGET_LINK_LAYER_ADDRESS;
  // The length of an option is given in units of eight bytes.
  message[25] = 1;
  message.set(hardware, 26);
  return icmpv6(hardware, address, allNodes, message);
}

/**
 * Builds a solicitation from the unspecified address to the solicited-node group, as in duplicate address detection
 * (RFC 4862 5.4.2).
 */
export function neighbourProbe(hardware: Uint8Array, address: Uint8Array): Uint8Array {
  const message = new Uint8Array(24);
  message[0] = NEIGHBOUR_SOLICITATION;
  message.set(address, 8);
  const group = Uint8Array.of(0xff, 0x02, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1, 0xff, ...address.subarray(13, 16));
  return icmpv6(hardware, unspecified, group, message);
}

/**
 * Takes an ICMPv6 message without its IPv6 header. If it advertises `address`, returns the advertised hardware address,
 * or zeros if it has none.
 */
export function advertiserOf(message: Uint8Array, address: Uint8Array): Uint8Array | undefined {
  if (message.length < 24 || message[0] !== NEIGHBOUR_ADVERTISEMENT) return undefined;
  if (!equalBytes(message.subarray(8, 24), address)) return undefined;
  // Options follow the 24 fixed bytes. Each begins with its type and its length in units of eight bytes.
  for (let offset = 24; offset + 8 <= message.length;) {
    const size = (message[offset + 1] ?? 0) * 8;
    if (size === 0 || offset + size > message.length) break;
    if (message[offset] === TARGET_LINK_LAYER_ADDRESS && size === 8) return message.slice(offset + 2, offset + 8);
    offset += size;
  }
  return new Uint8Array(6);
}

/** Computes the Internet checksum of RFC 1071. */
export function internetChecksum(bytes: Uint8Array): number {
  let sum = 0;
  for (let offset = 0; offset < bytes.length; offset += 2)
    sum += ((bytes[offset] ?? 0) << 8) | (bytes[offset + 1] ?? 0);
  while (sum > 0xffff) sum = (sum & 0xffff) + (sum >>> 16);
  return ~sum & 0xffff;
}

export function hardwareText(hardware: Uint8Array): string {
  return Array.from(hardware, (byte) => byte.toString(16).padStart(2, '0')).join(':');
}

export function equalBytes(left: Uint8Array, right: Uint8Array): boolean {
  return left.length === right.length && left.every((byte, index) => byte === right[index]);
}

function arp(
  operation: number,
  senderHardware: Uint8Array,
  senderAddress: Uint8Array,
  targetHardware: Uint8Array,
  targetAddress: Uint8Array,
): Uint8Array {
  const frame = new Uint8Array(ethernetHeader + arpSize);
  ethernet(frame, broadcast, senderHardware, etherType.arp);
  frame.set([0, 1, 0x08, 0x00, 6, 4, 0, operation], ethernetHeader);
  frame.set(senderHardware, ethernetHeader + 8);
  frame.set(senderAddress, ethernetHeader + 14);
  frame.set(targetHardware, ethernetHeader + 18);
  frame.set(targetAddress, ethernetHeader + 24);
  return frame;
}

function icmpv6(hardware: Uint8Array, source: Uint8Array, destination: Uint8Array, message: Uint8Array): Uint8Array {
  const frame = new Uint8Array(ethernetHeader + ipv6Header + message.length);
  // The multicast hardware address is 33:33 followed by the last four bytes of the group (RFC 2464 section 7).
  ethernet(frame, Uint8Array.of(0x33, 0x33, ...destination.subarray(12, 16)), hardware, etherType.ipv6);
  // The hop limit must be 255. Receivers drop neighbour discovery packets that may have passed a router.
  frame.set([0x60, 0, 0, 0, message.length >> 8, message.length & 0xff, ICMPV6, 255], ethernetHeader);
  frame.set(source, ethernetHeader + 8);
  frame.set(destination, ethernetHeader + 24);
  frame.set(message, ethernetHeader + ipv6Header);
  const sum = internetChecksum(pseudoHeaderAnd(source, destination, message));
  frame[ethernetHeader + ipv6Header + 2] = sum >> 8;
  frame[ethernetHeader + ipv6Header + 3] = sum & 0xff;
  return frame;
}

/** Prepends the pseudo-header that the checksum covers (RFC 8200 section 8.1). */
function pseudoHeaderAnd(source: Uint8Array, destination: Uint8Array, message: Uint8Array): Uint8Array {
  const bytes = new Uint8Array(40 + message.length);
  bytes.set(source, 0);
  bytes.set(destination, 16);
  new DataView(bytes.buffer).setUint32(32, message.length);
  bytes[39] = ICMPV6;
  bytes.set(message, 40);
  return bytes;
}

function ethernet(frame: Uint8Array, destination: Uint8Array, source: Uint8Array, type: number): void {
  frame.set(destination, 0);
  frame.set(source, 6);
  frame[12] = type >> 8;
  frame[13] = type & 0xff;
}

function uint16At(bytes: Uint8Array, offset: number): number {
  return ((bytes[offset] ?? 0) << 8) | (bytes[offset + 1] ?? 0);
}
