import { describe, expect, it } from 'vitest';
import { callFilter } from '../../../../src/readiness/sandbox/call-filter.ts';

const [allowed, killed, ENOSYS, EAFNOSUPPORT] = [0x7fff_0000, 0x8000_0000, 0x5_0026, 0x5_0061];

/** Interprets the filter, because a machine can run only that of its own processor. */
function verdict(processor: 'x64' | 'arm64', architecture: number, number: number, firstArgument = 0): number {
  const words = [number, architecture, 0, 0, firstArgument];
  const program = callFilter(processor);
  let loaded = 0;
  for (let at = 0; ; at += 1) {
    const { code, value, ifTrue, ifFalse } = program[at]!;
    if (code === 0x06) return value;
    if (code === 0x20) loaded = words[value / 4]!;
    else if (code === 0x15) at += loaded === value ? ifTrue : ifFalse;
    else if (code === 0x45) at += loaded & value ? ifTrue : ifFalse;
    else throw new Error(`unknown instruction ${code}`);
  }
}

describe.each([
  { processor: 'x64', own: 0xc000_003e, of32Bits: 0x4000_0003, socket: 41, keyrings: [248, 249, 250] },
  { processor: 'arm64', own: 0xc000_00b7, of32Bits: 0x4000_0028, socket: 198, keyrings: [217, 218, 219] },
] as const)('the filter of system calls on $processor', ({ processor, own, of32Bits, socket, keyrings }) => {
  const upTo = (count: number): number[] => [...Array(count).keys()];

  it('refuses the keyrings and io_uring, and allows every other call', () => {
    const refused = upTo(600).filter((number) => verdict(processor, own, number) !== allowed);
    expect(refused).toEqual([...keyrings, 425]);
    for (const number of refused) expect(verdict(processor, own, number)).toBe(ENOSYS);
  });

  it('refuses vsock, and allows every other family of sockets', () => {
    expect(upTo(64).filter((family) => verdict(processor, own, socket, family) !== allowed)).toEqual([40]);
    expect(verdict(processor, own, socket, 40)).toBe(EAFNOSUPPORT);
    expect(verdict(processor, own, socket + 1, 40)).toBe(allowed);
  });

  it('refuses the numbers of x32', () => expect(verdict(processor, own, 0x4000_0000 | socket, 40)).toBe(ENOSYS));
  it('kills a 32-bit program', () => expect(verdict(processor, of32Bits, 1)).toBe(killed));
});
