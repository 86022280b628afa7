/**
 * The BPF program for the packet capture (`capture.ts`). It accepts the wanted IPv4 UDP packets, except
 * later fragments, which have no UDP header. A jump gives the number of instructions to skip, and every failed test
 * jumps to the last instruction, which drops the packet.
 */
import type { Instruction } from '../udp/bpf.ts';

const loadWord = 0x20;
const loadHalf = 0x28;
const loadByte = 0x30;
const loadHeaderLength = 0xb1;
const loadHalfBehindHeader = 0x48;
const loadWordBehindHeader = 0x40;
const jumpIfEqual = 0x15;
const jumpIfAnyBit = 0x45;
const returnValue = 0x06;

/** SKF_AD_OFF + SKF_AD_PROTOCOL (linux/filter.h) loads the Ethernet protocol, whose header SOCK_DGRAM has removed. */
const protocolOfFrame = -0x1000;
const ipv4 = 0x0800;
const udp = 17;
const fragmentOffset = 0x1fff;

/** A destination port, or the first four characters of the wanted datagrams on any port. */
export type PortOrStarts = number | readonly string[];

export function udpFilter(wanted: PortOrStarts): readonly Instruction[] {
  const instruction = (code: number, value: number, ifTrue = 0, ifFalse = 0): Instruction => ({
    code,
    ifTrue,
    ifFalse,
    value,
  });
  const isPort = typeof wanted === 'number';
  const values = isPort ? [wanted] : wanted.map((start) => Buffer.from(start).readUInt32BE());
  const last = values.length - 1;
  return [
    instruction(loadWord, protocolOfFrame),
    instruction(jumpIfEqual, ipv4, 0, 8 + last),
    // Byte 9 of the IPv4 header is the protocol, and bytes 6 and 7 hold the fragment offset.
    instruction(loadByte, 9),
    instruction(jumpIfEqual, udp, 0, 6 + last),
    instruction(loadHalf, 6),
    instruction(jumpIfAnyBit, fragmentOffset, 4 + last, 0),
    // The destination port is at offset 2 of the UDP header, which follows the IPv4 header.
    instruction(loadHeaderLength, 0),
    isPort ? instruction(loadHalfBehindHeader, 2) : instruction(loadWordBehindHeader, 8),
    ...values.map((value, at) => instruction(jumpIfEqual, value, last - at, at === last ? 1 : 0)),
    instruction(returnValue, 0xffff),
    instruction(returnValue, 0),
  ];
}
