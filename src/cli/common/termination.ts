/** Gives a command the time to undo its temporary changes after SIGTERM, or after its terminal has been closed. */
import { constants } from 'node:os';

const signals = ['SIGHUP', 'SIGTERM'] as const;
const cleanupTimeoutMs = 30_000;

/**
 * Returns a function that removes the handlers. Until then they stay, because a closing terminal can send SIGHUP twice:
 * from the login shell, and from the kernel.
 */
export function onTermination(beginCleanup: () => void): () => void {
  const handle = (signal: (typeof signals)[number]): void => {
    beginCleanup();
    setTimeout(() => process.exit(128 + constants.signals[signal]), cleanupTimeoutMs).unref();
  };
  for (const signal of signals) process.on(signal, handle);
  return () => {
    for (const signal of signals) process.off(signal, handle);
  };
}
