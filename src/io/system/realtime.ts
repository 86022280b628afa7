/**
 * Sets real-time or normal scheduling for the threads of the daemon and the agent host. Under CPU load a normal
 * process may wait 200 ms for a CPU, which would delay keepalives; a SCHED_RR process does not. SCHED_RESET_ON_FORK
 * gives child processes, such as agents and their services, normal priority again. The agent host is the process that
 * runs resource agents.
 *
 * Native calls are direct calls into the C library through the package koffi. `libc()` provides them, and returns
 * undefined on a platform for which koffi has no build.
 */
import { access } from 'node:fs';
import { failure, type Result, success } from '../../core/base/result.ts';
import { intBytes, libc } from './libc.ts';
import { helperThreads } from './scheduling.ts';

/** The scheduling policies of sched(7). */
const SCHED_OTHER = 0;
const SCHED_RR = 2;
const SCHED_RESET_ON_FORK = 0x40000000;
/** The system call number of sched_setscheduler(2) for each architecture. */
const systemCall: Readonly<Record<string, number>> = { x64: 144, arm64: 119 };

/**
 * `priority` is 1 to 99, like `rtprio` in ha.cf. It needs CAP_SYS_NICE or an RLIMIT_RTPRIO. The `pid` 0 means this
 * process.
 */
export function setRealtime(priority: number, pid = 0): Result<void> {
  // libuv starts its thread pool at the first request, and threads that start later would get normal priority.
  if (pid === 0) access('/', () => {});
  return setAllThreads(SCHED_RR | SCHED_RESET_ON_FORK, priority, pid);
}

/** For a command that runs without `--single-threaded`, where V8's compiler threads would delay the main thread. */
export function setMainThreadRealtime(priority: number): Result<void> {
  return setScheduler(SCHED_RR | SCHED_RESET_ON_FORK, priority, 0);
}

/**
 * Returns to normal scheduling and keeps the nice value. `nice` says whether children inherit a negative nice value.
 */
export function setNormalPriority(nice: 'for its children too' | 'for this process alone', pid = 0): Result<void> {
  return setAllThreads(nice === 'for this process alone' ? SCHED_OTHER | SCHED_RESET_ON_FORK : SCHED_OTHER, 0, pid);
}

/**
 * When the main thread submits a file operation, it can block until a thread of libuv's pool has run. At normal
 * priority, that thread would make it wait for every busy program.
 */
function setAllThreads(policy: number, priority: number, pid: number): Result<void> {
  const done = setScheduler(policy, priority, pid);
  // A helper thread may have exited meanwhile, so its failure does not count.
  if (done.ok) for (const thread of helperThreads(pid || process.pid)) setScheduler(policy, priority, thread);
  return done;
}

function setScheduler(policy: number, priority: number, pid: number): Result<void> {
  const system = libc();
  if (system === undefined) return failure('realtime-unavailable', { reason: 'no native calls on this platform' });
  // `struct sched_param` consists of one `int`, the priority.
  const parameter = intBytes(priority);
  if (system.schedSetscheduler(pid, policy, parameter) === 0) return success(undefined);
  const reason = system.lastError();
  // Alpine's C library (musl) has only a stub for this call, so the system call is made directly.
  const number = systemCall[process.arch];
  if (reason === 'ENOSYS' && number !== undefined) {
    if (Number(system.syscall(number, BigInt(pid), BigInt(policy), system.addressOf(parameter))) === 0)
      return success(undefined);
  }
  return failure('realtime-unavailable', { reason, priority });
}
