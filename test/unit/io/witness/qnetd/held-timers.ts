/**
 * Keeps the client's timeouts from expiring during a test. The client ends a connection after 2 s without a reply, and
 * leaves after 5 s without a claim. A stalled machine causes both. The short timers, which repeat requests, still run.
 */
import { onTestFinished, vi } from 'vitest';

export const shortestTimeoutMs = 2000;
const neverMs = 2 ** 31 - 1;

export interface HeldTimers {
  /** Holds timers of at least this duration from now on. Shorter ones that were held expire at once. */
  holdFrom(durationMs: number): void;
}

/** Replaces the global `setTimeout` until the test ends, so the test must not be concurrent. */
export function holdTimeouts(): HeldTimers {
  const { setTimeout: set, clearTimeout: clear } = globalThis;
  const held = new Map<NodeJS.Timeout, { readonly expire: () => void; readonly delayMs: number }>();
  let fromMs = shortestTimeoutMs;
  vi.stubGlobal('setTimeout', (callback: (...args: unknown[]) => void, delayMs = 0, ...args: unknown[]) => {
    const expire = (): void => callback(...args);
    if (delayMs < fromMs) return set(expire, delayMs);
    const timer = set(expire, neverMs).unref();
    held.set(timer, { expire, delayMs });
    return timer;
  });
  vi.stubGlobal('clearTimeout', (timer: NodeJS.Timeout) => {
    held.delete(timer);
    clear(timer);
  });
  onTestFinished(() => void vi.unstubAllGlobals());
  return {
    holdFrom(durationMs) {
      fromMs = durationMs;
      for (const [timer, { expire, delayMs }] of held) {
        if (delayMs >= fromMs) continue;
        clearTimeout(timer);
        expire();
      }
    },
  };
}
