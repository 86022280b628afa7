/** Garbage is collected when nobody waits, so that V8 need not when somebody does. Without `--expose-gc` nothing happens. */

export interface Heap {
  /** What it has taken from the machine. */
  bytes(): number;
  collect(): void;
}

const idleMs = 1000;
/** Less is not worth some 20 ms in which nothing is answered. */
const grownBytes = 3 << 20;

/** Holds the process up for 10 to 20 ms. */
export const collectGarbage = (): void => void globalThis.gc?.();

const ownHeap: Heap = {
  bytes: () => process.memoryUsage().heapTotal,
  collect() {
    // Pages that the first one has emptied are given back by the second.
    collectGarbage();
    collectGarbage();
  },
};

/**
 * For a process that works in bursts and then rests for days: V8 would keep what a burst has left, a fifth of such a process,
 * for another 8 to 16 s. Returns what is to be called with every piece of work.
 */
export function shrinkWhenIdle(heap: Heap = ownHeap): () => void {
  let smallestBytes = heap.bytes();
  const timer = setTimeout(() => {
    smallestBytes = Math.min(smallestBytes, heap.bytes());
    if (heap.bytes() - smallestBytes < grownBytes) return;
    heap.collect();
    smallestBytes = heap.bytes();
  }, idleMs).unref();
  return () => void timer.refresh();
}
