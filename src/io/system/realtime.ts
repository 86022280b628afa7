/**
 * Real-time priority for the calling thread. Under CPU load a normal-priority process may wait 200 ms for its turn;
 * a SCHED_RR one does not. SCHED_RESET_ON_FORK gives every child (agents, services they start) normal priority again;
 * the helper threads of V8 and libuv keep normal priority too, since only this thread asks.
 */
import { failure, type Result, success } from '../../core/base/result.ts';
import { intBytes, libc } from './libc.ts';

/** sched(7) */
const SCHED_OTHER = 0;
const SCHED_RR = 2;
const SCHED_RESET_ON_FORK = 0x40000000;
/** Number of sched_setscheduler(2). */
const systemCall: Readonly<Record<string, number>> = { x64: 144, arm64: 119 };

/** `priority` 1 to 99, as ha.cf's `rtprio`. Needs CAP_SYS_NICE or an RLIMIT_RTPRIO. `pid` 0 is this thread. */
export function setRealtime(priority: number, pid = 0): Result<void> {
  return setScheduler(SCHED_RR | SCHED_RESET_ON_FORK, priority, pid);
}

/** Its nice value stays what it was; children have the same, or none. */
export function setNormalPriority(nice: 'for its children too' | 'for this process alone', pid = 0): Result<void> {
  return setScheduler(nice === 'for this process alone' ? SCHED_OTHER | SCHED_RESET_ON_FORK : SCHED_OTHER, 0, pid);
}

function setScheduler(policy: number, priority: number, pid: number): Result<void> {
  const system = libc();
  if (system === undefined) return failure('realtime-unavailable', { reason: 'no native calls on this platform' });
  const parameter = intBytes(priority);
  if (system.schedSetscheduler(pid, policy, parameter) === 0) return success(undefined);
  const reason = system.lastError();
  // The C library of Alpine has only a stub of it; the kernel does it all the same.
  const number = systemCall[process.arch];
  if (reason === 'ENOSYS' && number !== undefined) {
    if (Number(system.syscall(number, BigInt(pid), BigInt(policy), system.addressOf(parameter))) === 0)
      return success(undefined);
  }
  return failure('realtime-unavailable', { reason, priority });
}
