/** The filter of the capture: IPv4, UDP, this destination port, no later fragment. */
import type { Instruction } from '../udp/bpf.ts';

const loadWord = 0x20;
const loadHalf = 0x28;
const loadByte = 0x30;
const loadHeaderLength = 0xb1;
const loadHalfBehindHeader = 0x48;
const jumpIfEqual = 0x15;
const jumpIfAnyBit = 0x45;
const returnValue = 0x06;

/** linux/filter.h: SKF_AD_OFF + SKF_AD_PROTOCOL reads the Ethernet protocol, which SOCK_DGRAM has taken off. */
const protocolOfFrame = -0x1000;
const ipv4 = 0x0800;
const udp = 17;
const fragmentOffset = 0x1fff;

export function udpFilter(port: number): readonly Instruction[] {
  const instruction = (code: number, value: number, ifTrue = 0, ifFalse = 0): Instruction => ({
    code,
    ifTrue,
    ifFalse,
    value,
  });
  return [
    instruction(loadWord, protocolOfFrame),
    instruction(jumpIfEqual, ipv4, 0, 8),
    instruction(loadByte, 9),
    instruction(jumpIfEqual, udp, 0, 6),
    instruction(loadHalf, 6),
    instruction(jumpIfAnyBit, fragmentOffset, 4, 0),
    instruction(loadHeaderLength, 0),
    instruction(loadHalfBehindHeader, 2),
    instruction(jumpIfEqual, port, 0, 1),
    instruction(returnValue, 0xffff),
    instruction(returnValue, 0),
  ];
}
