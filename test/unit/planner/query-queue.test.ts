/** The queue of `query.sock` limits the share of the processor that queries get. */
import { expect, it, vi } from 'vitest';
import { QueryQueue } from '../../../src/planner/query-queue.ts';

/** Returns the simulated time that `count` queries of 10 ms take. */
async function durationOf(count: number): Promise<number> {
  const time = { nowMs: 0, cpuMs: 0 };
  const queue = new QueryQueue({
    nowMs: () => time.nowMs,
    cpuMs: () => time.cpuMs,
    async pause(delayMs) {
      time.nowMs += Math.max(delayMs, 0);
    },
  });
  const end = vi.fn();
  for (let index = 0; index < count; index += 1)
    queue.add({ end, destroy: vi.fn() }, true, async () => {
      time.nowMs += 10;
      time.cpuMs += 10;
      return { code: 0, stream: 'out', text: '' };
    });
  await new Promise(setImmediate);
  expect(end).toHaveBeenCalledTimes(count);
  return time.nowMs;
}

it('answers a burst without a pause', async () => {
  expect(await durationOf(40)).toBe(400);
});

it('gives a flood half of the time', async () => {
  expect((await durationOf(400)) - (await durationOf(200))).toBe(2 * 200 * 10);
});
