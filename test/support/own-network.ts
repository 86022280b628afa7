import { libc } from '../../src/io/system/libc.ts';

const CLONE_NEWNET = 0x40000000n;
const unshareNumber: Readonly<Partial<Record<NodeJS.Architecture, number>>> = { x64: 272, arm64: 97 };

/** Moves this process into a new network namespace, so that a test's network changes cannot affect the machine. */
export function enterOwnNetwork(): boolean {
  const number = unshareNumber[process.arch];
  return number !== undefined && Number(libc()?.syscall(number, CLONE_NEWNET, 0n, 0n)) === 0;
}
