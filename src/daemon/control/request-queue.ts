/**
 * Whose request is next. Tools get what they ask for at once; whoever asks without end gets no more than the daemon can
 * answer beside its keepalives: a few requests in one turn of the event loop, some hundred a second for all together. The
 * sockets take turns, and so do the clients of each, so that a crowd on the public socket does not keep the
 * administrator waiting (S18).
 */
export interface RequestSource {
  /** Serves one request; what that cost, in requests of ordinary size. 0: there was none. */
  serveNext(): number;
}

export interface RequestQueue {
  /** The client has something to ask. Once is enough: it is asked again until it has nothing left. */
  enqueue(socket: string, source: RequestSource): void;
  close(): void;
}

export interface RateLimits {
  readonly requestsPerSecond: number;
  /** After a quiet while so many are served without a pause. */
  readonly requestsAtOnce: number;
}

const requestsPerIteration = 4;
const pauseMs = 10;

export function createRequestQueue(limits: RateLimits, nowMs: () => number = () => performance.now()): RequestQueue {
  const queues = new Map<string, RequestSource[]>();
  let tokens = limits.requestsAtOnce;
  let refilledMs = nowMs();
  let pumping = false;
  let scheduled: { readonly timeout?: NodeJS.Timeout; readonly immediate?: NodeJS.Immediate } | undefined;

  const refill = (): void => {
    const now = nowMs();
    tokens = Math.min(limits.requestsAtOnce, tokens + ((now - refilledMs) * limits.requestsPerSecond) / 1000);
    refilledMs = now;
  };

  /** The socket that was served moves to the end. */
  const nextSource = (): { readonly socket: string; readonly taker: RequestSource } | undefined => {
    for (const [socket, queue] of queues) {
      const source = queue.shift();
      queues.delete(socket);
      if (source === undefined) continue;
      queues.set(socket, queue);
      return { socket, taker: source };
    }
    return undefined;
  };

  const pump = (): void => {
    scheduled = undefined;
    pumping = true;
    refill();
    for (let served = 0; served < requestsPerIteration && tokens >= 1; served += 1) {
      const next = nextSource();
      if (next === undefined) break;
      const cost = next.taker.serveNext();
      tokens -= cost;
      if (cost > 0) queueOf(next.socket).push(next.taker);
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
