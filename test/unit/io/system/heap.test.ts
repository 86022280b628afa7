import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { shrinkWhenIdle } from '../../../../src/io/system/heap.ts';

const megabyte = 1 << 20;

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function process(liveMb: number) {
  const heap = { takenMb: liveMb, liveMb, collections: 0 };
  const worked = shrinkWhenIdle({
    bytes: () => heap.takenMb * megabyte,
    collect() {
      heap.takenMb = heap.liveMb;
      heap.collections += 1;
    },
  });
  return { heap, worked };
}

it('collects garbage one second after a burst of work, and not during it', () => {
  const { heap, worked } = process(8);
  for (let task = 0; task < 10; task += 1) {
    heap.takenMb += 1;
    worked();
    vi.advanceTimersByTime(999);
  }
  expect(heap.takenMb).toBe(18);
  vi.advanceTimersByTime(1);
  expect(heap.takenMb).toBe(8);
});

it('does not collect after a small task, nor repeatedly for memory that stays in use', () => {
  const { heap, worked } = process(8);
  const after = (changes: Partial<typeof heap>): number => {
    Object.assign(heap, changes);
    worked();
    vi.advanceTimersByTime(60_000);
    return heap.collections;
  };
  expect([after({ takenMb: 10 }), after({ takenMb: 30, liveMb: 20 }), after({ takenMb: 22 })]).toEqual([0, 1, 1]);
});
