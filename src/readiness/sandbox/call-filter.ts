/** Closes what no namespace separates from the host: the kernel's keyrings, and a guest's sockets to its hypervisor. */
import { constants } from 'node:os';
import { libc } from '../../io/system/libc.ts';
import { encodePointerTo, encodeProgram, type Instruction } from '../../io/udp/bpf.ts';
import { call } from './calls.ts';

/** `absent` has add_key, request_key, keyctl, and io_uring_setup, because a ring creates sockets without `socket`. */
const numbers = {
  x64: { architecture: 0xc000_003e, socket: 41, absent: [248, 249, 250, 425] },
  arm64: { architecture: 0xc000_00b7, socket: 198, absent: [217, 218, 219, 425] },
};
/** The offsets in `struct seccomp_data`. */
const offsets = { number: 0, architecture: 4, firstArgument: 16 };
const [PR_SET_SECCOMP, SECCOMP_MODE_FILTER, AF_VSOCK, X32_SYSCALL_BIT] = [22, 2, 40, 0x4000_0000];
const [load, ifEqual, ifAnyBit, result] = [0x20, 0x15, 0x45, 0x06];
const { ENOSYS, EAFNOSUPPORT } = constants.errno;

const statement = (code: number, value: number): Instruction => ({ code, ifTrue: 0, ifFalse: 0, value });
const [allow, kill] = [statement(result, 0x7fff_0000), statement(result, 0x8000_0000)];
const refuse = (errno: number): Instruction[] => [statement(result, 0x5_0000 | errno)];
const when = (offset: number, value: number, body: readonly Instruction[], test: number = ifEqual): Instruction[] => [
  statement(load, offset),
  { ...statement(test, value), ifFalse: body.length },
  ...body,
];

/** The errors are those of a kernel without these features, which systemd and the services accept. */
export function callFilter(processor: keyof typeof numbers): Instruction[] {
  const { architecture, socket, absent } = numbers[processor];
  const native = [
    ...when(offsets.number, X32_SYSCALL_BIT, refuse(ENOSYS), ifAnyBit),
    ...absent.flatMap((number) => when(offsets.number, number, refuse(ENOSYS))),
    ...when(offsets.number, socket, when(offsets.firstArgument, AF_VSOCK, refuse(EAFNOSUPPORT))),
    allow,
  ];
  // A 32-bit program may pass the family of a socket in memory, which no filter can read.
  return [...when(offsets.architecture, architecture, native), kill];
}

/** Every program that this thread starts or becomes inherits the filter. */
export function filterCalls(): void {
  if (process.arch !== 'x64' && process.arch !== 'arm64') throw new Error(`it does not support ${process.arch}`);
  const program = encodeProgram(callFilter(process.arch));
  // The last argument only keeps the program in memory until the call has returned.
  const args = [PR_SET_SECCOMP, SECCOMP_MODE_FILTER, encodePointerTo(libc()!, program), program];
  call('int prctl(int, ulong, void *, void *)', ...args);
}
