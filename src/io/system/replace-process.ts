/**
 * Restarts Node within the daemon's process (execve(2)), with V8 flags that can only be set at start-up. The process ID
 * stays the same, so systemd does not notice. `execAgain` also serves a requested restart of the daemon.
 *
 * The flags keep the garbage collector and the compiler off helper threads. Those would compete with the main thread
 * for a CPU, and it misses its keepalive while it waits for one. The flags also turn off the optimizing compiler,
 * which would block the main thread for up to 17 ms per function (docs/internals/real-time.md).
 */
import { installedNode } from './installed-node.ts';
import { loadKoffi } from './koffi.ts';
import { allocatorEnvironment } from './process-environment.ts';

/**
 * The daemon's V8 flags. The young generation is small, for short pauses. Bytecode is never flushed, because a takeover
 * may come only once a year. The memory reducer is off, because its repeated collections would be most of an idle
 * node's CPU use. Instead the heap may grow by only a quarter between two collections, and not to four times its size.
 */
export const realtimeNodeFlags: readonly string[] = [
  '--single-threaded',
  '--no-opt',
  '--no-maglev',
  '--no-flush-bytecode',
  '--no-memory-reducer',
  '--max-semi-space-size=1',
  '--initial-old-space-size=16',
  '--heap-growing-percent=25',
  // This lets `heap.ts` start a garbage collection at a moment of its own choice.
  '--expose-gc',
];

/** F_SETFD of fcntl(2). */
const setDescriptorFlags = 2;

/**
 * This environment variable is set for the new program, so that it does not re-execute itself in an endless loop. It
 * names the Node.js that chose the flags, because an upgrade may have installed one that needs others.
 */
const marker = 'PAIRBEAT_REPLACED';
const thisNode = `${process.execPath} ${process.version}`;

/**
 * Re-executes with the flags and the installation's Node.js, and does not return on success. It returns if both are
 * already in use, if it was tried before, or if koffi is missing.
 */
export function replaceProcess(script: string, args: readonly string[]): void {
  const hasFlags = realtimeNodeFlags.every((flag) => process.execArgv.includes(flag));
  if (process.env[marker] === thisNode || (hasFlags && installedNode() === process.execPath)) return;
  execAgain(script, args);
}

/**
 * Runs the program again from its beginning, as it is installed now, in this process. It does not return on success.
 */
export function execAgain(script: string, args: readonly string[]): void {
  try {
    // The package koffi calls C functions. Loading `null` gives those that are already in this process, such as libc's.
    const koffi = loadKoffi();
    const library = koffi.load(null);
    // Node sets close-on-exec on its standard streams, so that flag is cleared first.
    const fcntl = library.func('int fcntl(int fd, int command, int argument)');
    for (const descriptor of [0, 1, 2]) fcntl(descriptor, setDescriptorFlags, 0);
    const execve = library.func('int execve(const char *path, const char **argv, const char **envp)');
    const environment = Object.entries({ ...allocatorEnvironment, ...process.env, [marker]: thisNode }).map(
      ([name, value]) => `${name}=${value ?? ''}`,
    );
    const node = installedNode();
    execve(node, [node, ...realtimeNodeFlags, script, ...args, null], [...environment, null]);
  } catch {
    // The process continues as it is, only with less predictable timing under load.
  }
}
