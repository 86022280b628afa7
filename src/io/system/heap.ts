/**
 * Runs V8's garbage collector at moments when a pause does no harm, so that V8 need not run it during a failover. The
 * daemon's long-running processes are started with `--expose-gc` for this. Without that flag, no garbage is
 * collected here.
 */
import { loadKoffi } from './koffi.ts';

export interface Heap {
  /** Returns the size of the heap, including its unused part. */
  bytes(): number;
  collect(): void;
}

const idleMs = 1000;
/** Growth below this is not worth a pause of about 20 ms. */
const grownBytes = 3 << 20;

/** Blocks the process for 10 to 20 ms. */
const collectGarbage = (): void => void globalThis.gc?.();

/** Collects the garbage of the start. glibc would keep the freed buffers from which the modules were compiled. */
export function releaseStartupMemory(): void {
  collectGarbage();
  try {
    loadKoffi().load(null).func('int malloc_trim(size_t pad)')(0);
  } catch {
    // Other C libraries lack this function.
  }
}

const ownHeap: Heap = {
  bytes: () => process.memoryUsage().heapTotal,
  collect() {
    // The second collection returns the pages that the first has emptied.
    collectGarbage();
    collectGarbage();
  },
};

/**
 * Shrinks the heap one second after a burst of work, for a process that is then idle for days. V8 would keep that
 * memory, about a fifth of the process, for another 8 to 16 s. Returns a function that must be called for each piece of
 * work.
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
