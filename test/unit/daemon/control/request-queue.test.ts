import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { createRequestQueue, type RequestQueue } from '../../../../src/daemon/control/request-queue.ts';

const limits = { requestsPerSecond: 100, requestsAtOnce: 20 };
let queue: RequestQueue;
let served: string[];
beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setImmediate', 'clearImmediate', 'performance'] });
  queue = createRequestQueue(limits);
  served = [];
});
afterEach(() => {
  queue.close();
  vi.useRealTimers();
});

/** Enqueues a client with `count` requests of the given cost. */
function ask(socket: string, name: string, count: number, cost = 1): void {
  let left = count;
  queue.enqueue(socket, {
    serveNext() {
      if (left === 0) return 0;
      left -= 1;
      served.push(name);
      return cost;
    },
  });
}

const servedOf = (name: string): number => served.filter((each) => each === name).length;

describe('the request queue', () => {
  it('serves a few requests at once', () => {
    ask('status.sock', 'tool', 3);
    expect(servedOf('tool')).toBe(3);
  });

  it('serves only a few requests per iteration of the event loop', () => {
    ask('status.sock', 'greedy', 1000);
    expect(servedOf('greedy')).toBeLessThanOrEqual(4);
  });

  it('limits the requests per second for all clients together', () => {
    for (let client = 0; client < 30; client += 1) ask('status.sock', `greedy ${client}`, 1000);
    vi.advanceTimersByTime(3000);
    expect(served.length).toBeGreaterThan(280);
    expect(served.length).toBeLessThanOrEqual(20 + 300 + 4);
  });

  it('rotates between the sockets, so that a flood on one does not delay the others', () => {
    for (let client = 0; client < 30; client += 1) ask('status.sock', `greedy ${client}`, 1000);
    vi.advanceTimersByTime(1000);
    ask('admin.sock', 'root', 5);
    vi.advanceTimersByTime(150);
    expect(servedOf('root')).toBe(5);
  });

  it('rotates between the clients of a socket', () => {
    ask('status.sock', 'greedy', 1000);
    vi.advanceTimersByTime(1000);
    ask('status.sock', 'tool', 3);
    vi.advanceTimersByTime(100);
    expect(servedOf('tool')).toBe(3);
  });

  it('counts a large request as several', () => {
    ask('admin.sock', 'greedy', 1000, 10);
    vi.advanceTimersByTime(1000);
    expect(served.length).toBeLessThanOrEqual(13);
  });
});
