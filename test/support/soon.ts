import { vi } from 'vitest';

/** Retries a check until it passes. The timeout is long, so that a busy machine cannot fail a test. */
export function soon<Value>(check: () => Value | Promise<Value>): Promise<Value> {
  return vi.waitFor(check, { timeout: 240_000, interval: 10 });
}
