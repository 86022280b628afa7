/**
 * Assertions for the lab tests. Each takes a sentence that states the expectation, and reports the values if it fails.
 */
import { inspect, isDeepStrictEqual } from 'node:util';
import { sleep } from './machine.ts';

export function expectTrue(condition: boolean, sentence: string, ...values: readonly unknown[]): void {
  if (!condition) throw new Error(complaint(sentence, values));
}

export function expectEqual(actual: unknown, expected: unknown, sentence: string): void {
  if (isDeepStrictEqual(actual, expected)) return;
  throw new Error(complaint(`${sentence} (${inspect(expected, { depth: 6, sorted: true })})`, [actual]));
}

export function expectAtMost(actual: number, limit: number, sentence: string, ...details: readonly unknown[]): void {
  expectTrue(actual <= limit, `${sentence}: at most ${limit}`, actual, ...details);
}

function complaint(sentence: string, values: readonly unknown[]): string {
  const got = values.map((value) => inspect(value, { depth: 6, breakLength: 110 })).join('\n');
  return `expected: ${sentence}${got === '' ? '' : `\ngot: ${got}`}`;
}

/** The timeout for waits. It is longer than the busiest machine needs. */
export const waitTimeoutMs = 180_000;

/** Polls until the result is accepted. On a timeout, the error contains the last result. */
export async function eventually<T>(
  sentence: string,
  question: () => Promise<T> | T,
  pleases: (answer: T) => boolean,
  timeoutMs = waitTimeoutMs,
  pauseMs = 20,
): Promise<T> {
  const giveUpAt = performance.now() + timeoutMs;
  for (;;) {
    const answer = await question();
    if (pleases(answer)) return answer;
    expectTrue(performance.now() < giveUpAt, `${sentence}, within ${timeoutMs} ms`, answer);
    await sleep(pauseMs);
  }
}
