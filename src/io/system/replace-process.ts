/**
 * Starts Node again in this very process (execve(2)), with flags that cannot be set later: no garbage collector and no
 * compiler on helper threads. The helpers run at normal priority; under load a real-time thread that waits for one of
 * them, or for a lock that it holds, misses its keepalive. And no optimizing compiler at all: on the own thread it works
 * for up to 17 ms at a time, for several functions in one turn (docs/internals/architecture.md). The pid stays, so a service
 * manager notices nothing.
 */
import { loadKoffi } from './koffi.ts';

/**
 * V8 flags of every real-time process of ours: everything on the own thread, a small young generation for short pauses, and
 * what was compiled once is kept, however long ago it ran: a takeover comes once a year. Nor does the collector go through all of a
 * resting process again and again to save a few megabytes: that is most of what an idle node would cost. Instead the heap
 * may grow by a quarter between two collections, and not to four times its size.
 */
export const realtimeNodeFlags: readonly string[] = [
  '--single-threaded',
  '--no-opt',
  '--no-flush-bytecode',
  '--no-memory-reducer',
  '--max-semi-space-size=1',
  '--initial-old-space-size=16',
  '--heap-growing-percent=25',
  '--expose-gc',
];

/** F_SETFD of fcntl(2). */
const setDescriptorFlags = 2;

const marker = 'PAIRBEAT_REPLACED';

/** Does not return when it works. Without koffi, or the second time, it returns and the process goes on as it is. */
export function replaceProcess(script: string, args: readonly string[]): void {
  if (process.env[marker] !== undefined || realtimeNodeFlags.every((flag) => process.execArgv.includes(flag))) return;
  execAgain(script, args);
}

/** The program from its beginning, as it is installed now, in this very process. Does not return when it works. */
export function execAgain(script: string, args: readonly string[]): void {
  try {
    const koffi = loadKoffi();
    const library = koffi.load(null);
    // Node closes its own standard streams on exec (it expects only child processes to come of it).
    const fcntl = library.func('int fcntl(int fd, int command, int argument)');
    for (const descriptor of [0, 1, 2]) fcntl(descriptor, setDescriptorFlags, 0);
    const execve = library.func('int execve(const char *path, const char **argv, const char **envp)');
    const environment = Object.entries({ ...process.env, [marker]: '1' }).map(
      ([name, value]) => `${name}=${value ?? ''}`,
    );
    execve(process.execPath, [process.execPath, ...realtimeNodeFlags, script, ...args, null], [...environment, null]);
  } catch {
    // Nothing is lost but some punctuality under load.
  }
}
