/**
 * Decides which client of the control sockets is served next, and limits the rate with a token bucket. Normal commands
 * are served at once. A flood gets only a few requests per iteration of the event loop and a few hundred per second, so
 * that keepalives stay on time (invariant S18, bounded resources). The sockets are served round-robin, and so are the
 * clients of each, so that a flood on the public socket does not delay the administrator.
 */
export interface RequestSource {
  /** Serves one request and returns its cost in requests of ordinary size, or 0 if there was none. */
  serveNext(): number;
}

export interface RequestQueue {
  /** Adds a client that has requests. It is then served until it has none left. */
  enqueue(socket: string, source: RequestSource): void;
  close(): void;
}

export interface RateLimits {
  readonly requestsPerSecond: number;
  /** The size of the token bucket: the number of requests that are served in a burst. */
  readonly requestsAtOnce: number;
}

const requestsPerIteration = 4;
/** The wait before serving resumes when the token bucket is empty. */
const pauseMs = 10;

export function createRequestQueue(limits: RateLimits, nowMs: () => number = () => performance.now()): RequestQueue {
  const queues = new Map<string, RequestSource[]>();
  let tokens = limits.requestsAtOnce;
  let refilledMs = nowMs();
  // This is true while `pump` runs, so that a request that calls `enqueue` does not start it a second time.
  let pumping = false;
  let scheduled: { readonly timeout?: NodeJS.Timeout; readonly immediate?: NodeJS.Immediate } | undefined;

  const refill = (): void => {
    const now = nowMs();
    tokens = Math.min(limits.requestsAtOnce, tokens + ((now - refilledMs) * limits.requestsPerSecond) / 1000);
    refilledMs = now;
  };

  /** Returns the next client, and moves its socket to the end of the order. */
  const nextSource = (): { readonly socket: string; readonly source: RequestSource } | undefined => {
    for (const [socket, queue] of queues) {
      const source = queue.shift();
      queues.delete(socket);
      if (source === undefined) continue;
      queues.set(socket, queue);
      return { socket, source };
    }
    return undefined;
  };

  /** Serves a few requests, and schedules itself again while clients may be waiting. */
  const pump = (): void => {
    scheduled = undefined;
    pumping = true;
    refill();
    for (let served = 0; served < requestsPerIteration && tokens >= 1; served += 1) {
      const next = nextSource();
      if (next === undefined) break;
      const cost = next.source.serveNext();
      tokens -= cost;
      if (cost > 0) queueOf(next.socket).push(next.source);
    }
    pumping = false;
    if (queues.size === 0) return;
    scheduled = tokens >= 1 ? { immediate: setImmediate(pump) } : { timeout: setTimeout(pump, pauseMs) };
  };

  const queueOf = (socket: string): RequestSource[] => {
    const queue = queues.get(socket) ?? [];
    queues.set(socket, queue);
    return queue;
  };

  return {
    enqueue(socket, source) {
      const queue = queueOf(socket);
      if (!queue.includes(source)) queue.push(source);
      if (!pumping && scheduled === undefined) pump();
    },
    close() {
      queues.clear();
      clearTimeout(scheduled?.timeout);
      clearImmediate(scheduled?.immediate);
    },
  };
}
