/**
 * Builds the BPF filter for the daemon's receiving UDP sockets. The kernel drops datagrams that do not begin like a
 * cluster packet, so that a flood neither wakes the daemon nor crowds keepalives out of the receive buffer. The filter
 * can also drop broadcasts that belong to another socket on the same port, and the looped-back copies of this machine's
 * own keepalives.
 */

import type { Libc } from '../system/libc.ts';
import { attachProgram, type Instruction } from './bpf.ts';
import { encodeAddress } from './ipv4.ts';

/**
 * Offsets from this base count from the IP header, in which the destination address is at offset 16 (linux/filter.h).
 */
const SKF_NET_OFF = -0x100000;
const destinationAddressOffset = 16;
/** The filter of a UDP socket sees the UDP header first. A load beyond the end of the datagram drops it. */
const payloadOffset = 8;

/** The pseudo-offset at which the kernel provides the packet type (linux/filter.h, linux/if_packet.h). */
const packetTypeOffset = -0x1000 + 4;
const PACKET_HOST = 0;
const PACKET_LOOPBACK = 5;

/** The three opcodes load 32 bits from an offset, jump depending on equality with a constant, and return a constant. */
const BPF_LD_W_ABS = 0x20;
const BPF_JEQ_K = 0x15;
const BPF_RET_K = 0x06;
/** A filter returns the number of bytes to keep, so this accepts the whole datagram, and 0 drops it. */
const wholeDatagram = 0xffffffff;
/** The address 255.255.255.255. */
const limitedBroadcast = 0xffffffff;
const dropDatagram: Instruction = { code: BPF_RET_K, ifTrue: 0, ifFalse: 0, value: 0 };

export interface Unwanted {
  /** The device's broadcast address, or `all` to accept only unicast datagrams for this machine. */
  readonly broadcast?: string | undefined;
  /** Drops the copy that the kernel loops back to the sender of a multicast or broadcast. */
  readonly ownCopies?: boolean;
}

/**
 * Attaches the filter. `starts` lists the accepted first four characters of a datagram; an empty list accepts any.
 * Returns false if the kernel refuses, and `native.lastError()` then has the reason.
 */
export function attachDatagramFilter(
  native: Libc,
  fd: number,
  starts: readonly string[],
  { broadcast: refusedBroadcast, ownCopies = false }: Unwanted,
): boolean {
  if (starts.length === 0 && refusedBroadcast === undefined && !ownCopies) return true;
  const choice = starts.length === 0 ? [] : requirePrefix(starts.map(uint32OfText));
  return attachProgram(native, fd, [
    ...(ownCopies ? refuseOwnCopies : []),
    ...(refusedBroadcast === undefined
      ? []
      : refusedBroadcast === 'all'
        ? requireUnicast
        : refuseBroadcasts(refusedBroadcast)),
    ...choice,
    { code: BPF_RET_K, ifTrue: 0, ifFalse: 0, value: wholeDatagram },
  ]);
}

const requireUnicast: readonly Instruction[] = [
  { code: BPF_LD_W_ABS, ifTrue: 0, ifFalse: 0, value: packetTypeOffset },
  { code: BPF_JEQ_K, ifTrue: 1, ifFalse: 0, value: PACKET_HOST },
  dropDatagram,
];

const refuseOwnCopies: readonly Instruction[] = [
  { code: BPF_LD_W_ABS, ifTrue: 0, ifFalse: 0, value: packetTypeOffset },
  { code: BPF_JEQ_K, ifTrue: 0, ifFalse: 1, value: PACKET_LOOPBACK },
  dropDatagram,
];

function requirePrefix(prefixes: readonly number[]): Instruction[] {
  return [
    { code: BPF_LD_W_ABS, ifTrue: 0, ifFalse: 0, value: payloadOffset },
    // A match skips the remaining comparisons and the drop.
    ...prefixes.map((value, at) => ({ code: BPF_JEQ_K, ifTrue: prefixes.length - at, ifFalse: 0, value })),
    dropDatagram,
  ];
}

/** Drops datagrams to the device's broadcast address or to 255.255.255.255. */
function refuseBroadcasts(broadcast: string): Instruction[] {
  return [
    { code: BPF_LD_W_ABS, ifTrue: 0, ifFalse: 0, value: SKF_NET_OFF + destinationAddressOffset },
    { code: BPF_JEQ_K, ifTrue: 1, ifFalse: 0, value: uint32Of(encodeAddress(broadcast)) },
    { code: BPF_JEQ_K, ifTrue: 0, ifFalse: 1, value: limitedBroadcast },
    dropDatagram,
  ];
}

const uint32OfText = (text: string): number => uint32Of(new TextEncoder().encode(text));
const uint32Of = (bytes: Uint8Array): number => new DataView(bytes.buffer, bytes.byteOffset).getUint32(0, false);
