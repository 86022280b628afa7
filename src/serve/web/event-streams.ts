/**
 * Sends the view to the open pages as server-sent events. Nothing is queued for a page that reads slowly: it gets the
 * newest view when it has read the last one, and is dropped if it stays stuck.
 */
import type { ServerResponse } from 'node:http';
import { failure } from '../../core/base/result.ts';
import { modelOf, servingNodesOf } from '../../protocol/model-of-status.ts';
import { statusFor } from '../../protocol/public-view.ts';
import type { NodeView, PageView } from '../../protocol/web-api.ts';
import type { Extent } from './access.ts';
import { refusalOf, securityHeaders, sendResult } from './http.ts';
import { LiveView, type LiveViewOptions } from './live-view.ts';

/** The server allows this many connections on top of those for other requests. */
export const streamsMax = 32;

interface Stream {
  readonly response: ServerResponse;
  /** Asked for each view, because a session can end while its stream is open. */
  readonly extent: () => Extent;
  /** Runs while the reader has not taken the last event. */
  stuckTimer?: NodeJS.Timeout | undefined;
  hasMissedView?: boolean;
}

export class EventStreams {
  readonly #options: LiveViewOptions;
  readonly #stuckMs: number;
  readonly #streams = new Set<Stream>();
  #live: LiveView | undefined;

  constructor(options: LiveViewOptions, stuckMs = 10_000) {
    this.#options = options;
    this.#stuckMs = stuckMs;
  }

  open(response: ServerResponse, extent: () => Extent): void {
    if (this.#streams.size >= streamsMax) return sendResult(response, failure('web-busy'));
    const stream: Stream = { response, extent };
    this.#streams.add(stream);
    response.setTimeout(0);
    // The last header keeps nginx, as a proxy, from collecting the events.
    response.writeHead(200, { ...securityHeaders, 'content-type': 'text/event-stream', 'x-accel-buffering': 'no' });
    response.write('retry: 1000\n\n');
    response.on('drain', () => {
      clearTimeout(stream.stuckTimer);
      stream.stuckTimer = undefined;
      if (stream.hasMissedView === true) this.#send(this.#live?.current, [stream]);
    });
    // A request that waits behind another on its connection gets no `close` of its response.
    response.req.socket.once('close', () => this.#forget(stream));
    this.#live ??= new LiveView(this.#options, (view) => this.#send(view, this.#streams));
    this.#send(this.#live.current, [stream]);
  }

  close(): void {
    for (const stream of this.#streams) this.#forget(stream);
  }

  #send(view: PageView | undefined, streams: Iterable<Stream>): void {
    if (view === undefined) return;
    // Each form of the event is encoded once, for all pages.
    const events = new Map<Extent, Buffer>();
    for (const stream of streams) {
      stream.hasMissedView = stream.stuckTimer !== undefined;
      if (stream.hasMissedView) continue;
      const extent = stream.extent();
      const event = events.get(extent) ?? eventOf(pageViews[extent](view));
      events.set(extent, event);
      if (!stream.response.write(event)) stream.stuckTimer = setTimeout(() => this.#forget(stream), this.#stuckMs);
    }
  }

  #forget(stream: Stream): void {
    clearTimeout(stream.stuckTimer);
    stream.response.destroy();
    if (!this.#streams.delete(stream) || this.#streams.size > 0) return;
    this.#live?.close();
    this.#live = undefined;
  }
}

const eventOf = (view: PageView): Buffer => Buffer.from(`event: view\ndata: ${JSON.stringify(view)}\n\n`);

/** The revision differs too, so that a page notices the end of its session. The peer's view is public already. */
const publicPageView = (view: PageView): PageView => ({
  ...view,
  own: publicNodeView(view.own),
  ...(view.demo && view.peer && { peer: publicNodeView(view.peer) }),
  revision: `${view.revision}-public`,
});

const pageViews: Readonly<Record<Extent, (view: PageView) => PageView>> = {
  details: (view) => view,
  public: publicPageView,
  summary: ({ nowMs, own }) => ({ nowMs, own: nodeSummary(own), areViewsApart: false, links: [], revision: 'summary' }),
};

/** The problem is always the same, because the real one may name a path. */
export function nodeSummary({ status, ageMs, problem }: NodeView): NodeView {
  if (status === undefined || problem) return { ageMs, problem: refusalOf({ code: 'web-state-unknown', fields: {} }) };
  const model = modelOf(status);
  const { state, canFailOver } = model.verdict;
  return { ageMs, summary: { state, canFailOver, serving: servingNodesOf(model) } };
}

/** A server with the rights of `haclient` gets details from the daemon, which it must not pass to everybody. */
export const publicNodeView = (view: NodeView): NodeView =>
  view.status === undefined ? view : { ...view, status: statusFor({ isOperator: false }, view.status) };
