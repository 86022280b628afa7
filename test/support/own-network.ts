import { libc } from '../../src/io/system/libc.ts';
import { type Ability, ability, program, succeeds } from './abilities.ts';

const CLONE_NEWNET = 0x40000000n;
const unshareNumber: Readonly<Partial<Record<NodeJS.Architecture, number>>> = { x64: 272, arm64: 97 };

function enterOwnNetwork(): boolean {
  const number = unshareNumber[process.arch];
  return number !== undefined && Number(libc()?.syscall(number, CLONE_NEWNET, 0n, 0n)) === 0;
}

/** The probe moves this process into a new network namespace, so that a test's changes cannot affect the machine. */
export const ownNetwork: readonly Ability[] = [
  program('ip', 'iproute2'),
  ability(
    'the rights to create and configure a network namespace (CAP_SYS_ADMIN, CAP_NET_ADMIN)',
    () =>
      enterOwnNetwork() &&
      succeeds('ip', ['link', 'add', 'probe0', 'type', 'veth', 'peer', 'name', 'probe1']) &&
      succeeds('ip', ['link', 'delete', 'probe0']),
  ),
];
