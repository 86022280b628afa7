/**
 * Ends the process immediately with _exit(2), for the daemon and the agent host. `process.exit` first runs the exit
 * handlers of native libraries, and koffi's handler has been seen to deadlock there, leaving a daemon that never
 * exited. Nothing is flushed, so the caller must do that first.
 */
import { libc } from './libc.ts';

export function endProcess(code: number): never {
  libc()?.exitNow(code);
  // Without koffi, its exit handler cannot hang.
  process.exit(code);
}
