/**
 * Reboots the machine at once, like `reboot -nf`: without a shutdown and without syncing. The agent host does this only
 * when a `failfast` program of ha.cf has died. That directive is like `respawn`, but the death of its program reboots
 * the node. The agent host is the process that runs these programs and the resource agents.
 *
 * In a container, reboot(2) ends only the container. If reboot(2) is not permitted, /proc/sysrq-trigger is tried, but
 * never from a container, because that would reboot the machine that hosts it.
 *
 * Native calls are direct calls into the C library through the package koffi. `libc()` provides them, and returns
 * undefined on a platform for which koffi has no build.
 */
import { readlinkSync, writeFileSync } from 'node:fs';
import { failure, type Result, success } from '../../core/base/result.ts';
import { libc } from './libc.ts';

/** LINUX_REBOOT_CMD_RESTART of reboot(2). */
const restart = 0x01234567;
/** The initial PID namespace (PROC_PID_INIT_INO, the same on every Linux). A container has another one. */
const machinesNamespace = 'pid:[4026531836]';

/** The system operations, which tests replace. */
export interface RebootMethods {
  /** Calls reboot(2). Returns 0, the name of the error, or undefined without native calls. */
  system(): string | 0 | undefined;
  /** Returns the name of this process's PID namespace. */
  namespace(): string;
  /** Sends the SysRq command `b`, which reboots at once. */
  trigger(): void;
}

/** Does not return on success, except in a container, which ends a moment later. */
export function rebootMachine(methods: RebootMethods = realMethods): Result<void> {
  const refused = methods.system();
  if (refused === 0) return success(undefined);
  const reason = refused ?? 'no native calls on this platform';
  try {
    if (methods.namespace() !== machinesNamespace) return failure('reboot-failed', { reason });
    methods.trigger();
    return success(undefined);
  } catch (error) {
    return failure('reboot-failed', { reason: `${reason}, sysrq: ${(error as NodeJS.ErrnoException).code ?? error}` });
  }
}

const realMethods: RebootMethods = {
  system() {
    const native = libc();
    if (native === undefined) return undefined;
    return native.reboot(restart) === 0 ? 0 : native.lastError();
  },
  namespace: () => readlinkSync('/proc/self/ns/pid'),
  trigger: () => writeFileSync('/proc/sysrq-trigger', 'b'),
};
