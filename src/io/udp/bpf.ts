/**
 * Attaches a classic BPF program to a socket (SO_ATTACH_FILTER in socket(7), linux/filter.h). The kernel then drops
 * unwanted packets before they wake the process. The link sockets, the ping socket and the packet capture use it.
 */

import { type Libc, littleEndian } from '../system/libc.ts';
import { options, setOption } from './socket-options.ts';

export interface Instruction {
  /** The opcode, such as a load, a conditional jump or a return. */
  readonly code: number;
  /** The number of instructions to skip if the condition is true, and if it is false. */
  readonly ifTrue: number;
  readonly ifFalse: number;
  /** The operand (`k` in linux/filter.h): an offset to load from, a number to compare with, or the result. */
  readonly value: number;
}

const instructionBytes = 8;

/** Returns false if the kernel refuses the program. `native.lastError()` then has the reason. */
export function attachProgram(native: Libc, fd: number, instructions: readonly Instruction[]): boolean {
  const program = encodeProgram(instructions);
  return setOption(native, fd, options.attachFilter(encodePointerTo(native, program)));
}

/** Encodes `struct sock_fprog`: the number of instructions, padding, and a pointer. */
export function encodePointerTo(native: Libc, program: Uint8Array): Uint8Array {
  const bytes = new Uint8Array(native.longBytes * 2);
  const view = new DataView(bytes.buffer);
  view.setUint16(0, program.length / instructionBytes, littleEndian);
  const address = native.addressOf(program);
  if (native.longBytes === 8) view.setBigUint64(8, address, littleEndian);
  else view.setUint32(4, Number(address), littleEndian);
  return bytes;
}

export function encodeProgram(instructions: readonly Instruction[]): Uint8Array {
  const bytes = new Uint8Array(instructions.length * instructionBytes);
  const view = new DataView(bytes.buffer);
  for (const [position, { code, ifTrue, ifFalse, value }] of instructions.entries()) {
    const offset = position * instructionBytes;
    view.setUint16(offset, code, littleEndian);
    view.setUint8(offset + 2, ifTrue);
    view.setUint8(offset + 3, ifFalse);
    view.setUint32(offset + 4, value >>> 0, littleEndian);
  }
  return bytes;
}
