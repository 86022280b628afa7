/**
 * A classic BPF program (socket(7), SO_ATTACH_FILTER) with which the kernel itself throws away what nobody here could
 * ever read: datagrams that do not begin as a packet does, before they cost a wake-up or a place in the receive buffer,
 * where keepalives wait (L5). Where a socket shares its port with one for broadcasts, these too; and what this machine
 * itself has just sent to everybody, which would otherwise wake it with each of its own keepalives.
 */

import type { Libc } from '../system/libc.ts';
import { attachProgram, type Instruction } from './bpf.ts';
import { encodeAddress } from './ipv4.ts';

/** Offsets from here on count from the network header, where the destination address has offset 16 (linux/filter.h). */
const SKF_NET_OFF = -0x100000;
const destinationAddressOffset = 16;
/** A filter of a UDP socket sees the UDP header first. A load beyond the end drops the datagram. */
const payloadOffset = 8;

/** What the kernel knows of a packet besides its bytes (linux/filter.h, linux/if_packet.h). */
const packetTypeOffset = -0x1000 + 4;
const PACKET_HOST = 0;
const PACKET_LOOPBACK = 5;

const BPF_LD_W_ABS = 0x20;
const BPF_JEQ_K = 0x15;
const BPF_RET_K = 0x06;
const everything = 0xffffffff;
const dropDatagram: Instruction = { code: BPF_RET_K, ifTrue: 0, ifFalse: 0, value: 0 };

export interface Unwanted {
  /** The address of a device, or `all`: only what was sent to this machine alone is let through. */
  readonly broadcast?: string | undefined;
  /** The copy that the kernel hands back to whoever sends to a group or to everybody. */
  readonly ownCopies?: boolean;
}

/**
 * `starts`: four characters each, of which one begins every datagram that is let through; none: all are.
 * `false` when the kernel refuses it; `native.lastError()` says why.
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
    { code: BPF_RET_K, ifTrue: 0, ifFalse: 0, value: everything },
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
    ...prefixes.map((value, at) => ({ code: BPF_JEQ_K, ifTrue: prefixes.length - at, ifFalse: 0, value })),
    dropDatagram,
  ];
}

/** Datagrams to the device's broadcast address or 255.255.255.255. */
function refuseBroadcasts(broadcast: string): Instruction[] {
  return [
    { code: BPF_LD_W_ABS, ifTrue: 0, ifFalse: 0, value: SKF_NET_OFF + destinationAddressOffset },
    { code: BPF_JEQ_K, ifTrue: 1, ifFalse: 0, value: uint32Of(encodeAddress(broadcast)) },
    { code: BPF_JEQ_K, ifTrue: 0, ifFalse: 1, value: everything },
    dropDatagram,
  ];
}

const uint32OfText = (text: string): number => uint32Of(new TextEncoder().encode(text));
const uint32Of = (bytes: Uint8Array): number => new DataView(bytes.buffer, bytes.byteOffset).getUint32(0, false);
