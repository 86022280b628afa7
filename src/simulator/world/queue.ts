/**
 * The simulator's event queue, a binary heap ordered by simulated time. Events at the same instant run in an order that
 * is drawn from the seed, so that the code under test cannot rely on any order.
 */
export interface ScheduledEvent {
  readonly atUs: number;
  readonly tie: number;
  readonly run: () => void;
  cancelled: boolean;
}

export class EventQueue {
  readonly #heap: ScheduledEvent[] = [];
  readonly #tie: () => number;

  /** Creates a queue. `tie` supplies the number that orders events with equal times. */
  constructor(tie: () => number) {
    this.#tie = tie;
  }

  schedule(atUs: number, run: () => void, tie: number = this.#tie()): ScheduledEvent {
    const planned: ScheduledEvent = { atUs, tie, run, cancelled: false };
    const heap = this.#heap;
    let at = heap.length;
    heap.push(planned);
    while (at > 0) {
      const parent = (at - 1) >> 1;
      if (!isBefore(planned, heap[parent]!)) break;
      heap[at] = heap[parent]!;
      at = parent;
    }
    heap[at] = planned;
    return planned;
  }

  /** Removes and returns the next event that is not cancelled, if it is due by `untilUs`. */
  take(untilUs: number): ScheduledEvent | undefined {
    const heap = this.#heap;
    while (heap.length > 0 && heap[0]!.atUs <= untilUs) {
      const first = this.#removeFirst();
      if (!first.cancelled) return first;
    }
    return undefined;
  }

  #removeFirst(): ScheduledEvent {
    const heap = this.#heap;
    const first = heap[0]!;
    const moved = heap.pop()!;
    if (heap.length === 0) return first;
    let at = 0;
    for (;;) {
      let child = 2 * at + 1;
      if (child >= heap.length) break;
      if (child + 1 < heap.length && isBefore(heap[child + 1]!, heap[child]!)) child++;
      if (!isBefore(heap[child]!, moved)) break;
      heap[at] = heap[child]!;
      at = child;
    }
    heap[at] = moved;
    return first;
  }
}

function isBefore(left: ScheduledEvent, right: ScheduledEvent): boolean {
  return left.atUs < right.atUs || (left.atUs === right.atUs && left.tie < right.tie);
}
