import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { hangLimits, type ProcessSample, watchForHang } from '../../../../src/io/system/hang-watch.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Watches a process with a limit of one second. `sampleAt` gets the milliseconds since the beginning. */
function watch(sampleAt: (ms: number) => ProcessSample, ask?: () => void) {
  const beganMs = Date.now();
  const events: string[] = [];
  const watching = watchForHang({
    ...(ask === undefined ? {} : { ask }),
    sample: () => sampleAt(Date.now() - beganMs),
    limits: hangLimits(1000),
    slow: () => void events.push('slow'),
    hangs: (reason) => void events.push(reason),
  });
  return { events, ...watching };
}

it.each<[string, (ms: number) => ProcessSample]>([
  ['gets no CPU time at all', () => ({ activity: 'runnable', cpuUs: 0 })],
  ['gets a thousandth of a CPU', (ms) => ({ activity: 'runnable', cpuUs: ms })],
  ['is stopped at every check and runs in between', (ms) => ({ activity: 'stopped', cpuUs: ms })],
  ['waits for a slow disk again and again', (ms) => ({ activity: 'blocked', cpuUs: Math.floor(ms / 50_000) })],
])('waits ten minutes for a process that %s, and reports it once', async (_name, sampleAt) => {
  const { events } = watch(sampleAt);
  await vi.advanceTimersByTimeAsync(600_000);
  expect(events).toEqual(['slow']);
});

it.each<[string, number, (ms: number) => ProcessSample]>([
  ['it is stopped', 1000, () => ({ activity: 'stopped', cpuUs: 7 })],
  ['it is idle and does not answer', 1000, (ms) => ({ activity: 'asleep', cpuUs: ms })],
  ['it is busy and does not answer', 1250, (ms) => ({ activity: 'runnable', cpuUs: ms * 1000 })],
  ['it is busy and does not answer', 10_250, (ms) => ({ activity: 'runnable', cpuUs: ms * 100 })],
  ['it is blocked in the kernel', 60_000, () => ({ activity: 'blocked', cpuUs: 7 })],
])('gives a process up once, because %s, after %i ms', async (reason, afterMs, sampleAt) => {
  const { events } = watch(sampleAt);
  await vi.advanceTimersByTimeAsync(afterMs - 1);
  expect(events).not.toContain(reason);
  await vi.advanceTimersByTimeAsync(10);
  expect(events.at(-1)).toBe(reason);
  await vi.advanceTimersByTimeAsync(100_000);
  expect(events.filter((event) => event !== 'slow')).toEqual([reason]);
});

it('asks again only after an answer, and starts counting again with each answer', async () => {
  let questions = 0;
  const { events, answered } = watch(
    () => ({ activity: 'asleep', cpuUs: 0 }),
    () => void questions++,
  );
  for (let round = 1; round <= 5; round++) {
    await vi.advanceTimersByTimeAsync(1000);
    expect(questions).toBe(round);
    answered();
  }
  expect(events).toEqual([]);
});

it('accepts an answer that is read just after the last check', async () => {
  const watching = watch((ms) => {
    if (ms === 1000) setImmediate(watching.answered);
    return { activity: 'stopped', cpuUs: 0 };
  });
  await vi.advanceTimersByTimeAsync(1100);
  expect(watching.events).toEqual([]);
});
