/** A procedure of many steps ends at its first problem. `attempt` turns that into a value before it reaches a caller. */
import { setTimeout as sleep } from 'node:timers/promises';
import { success } from '../../core/base/result.ts';
import type { Outcome, ServerProblemCode } from './types.ts';

export class ServerError extends Error {
  readonly code: ServerProblemCode;

  constructor(code: ServerProblemCode, message: string) {
    super(message);
    this.code = code;
  }
}

export async function attempt<Value>(procedure: () => Value | Promise<Value>): Promise<Outcome<Value>> {
  try {
    return success(await procedure());
  } catch (error) {
    const { code, message } = asServerError(error as Error);
    return { ok: false, problem: { code, message } };
  }
}

function asServerError(error: Error): ServerError {
  if (error instanceof ServerError) return error;
  if (error.name === 'AbortError' || error.name === 'TimeoutError')
    return new ServerError('aborted', 'The operation was cancelled or ran out of time.');
  return new ServerError(isDiskFull(error) ? 'no-space' : 'system-error', `${error.message}.`);
}

export function unwrap<Value>(outcome: Outcome<Value>): Value {
  if (!outcome.ok) throw new ServerError(outcome.problem.code, outcome.problem.message);
  return outcome.value;
}

export const errorCode = (error: unknown): string | undefined => (error as NodeJS.ErrnoException).code;
export const isDiskFull = (error: unknown): boolean => ['ENOSPC', 'EDQUOT'].includes(errorCode(error) ?? '');

/** Returns false after the timeout. The pause is a twentieth of the time waited, so short waits end promptly and long ones are cheap. */
export async function waitUntil(
  condition: () => boolean | Promise<boolean>,
  timeoutMs: number,
  signal?: AbortSignal,
): Promise<boolean> {
  const startMs = performance.now();
  for (;;) {
    signal?.throwIfAborted();
    if (await condition()) return true;
    const waitedMs = performance.now() - startMs;
    if (waitedMs >= timeoutMs) return false;
    await sleep(Math.min(100, Math.max(2, waitedMs / 20)));
  }
}
