/**
 * Puts the `PageView` together from the feeds of both nodes, and tells when it is due: after a change, and every
 * second. One exists for all open pages, and none while no page is open.
 */
import { createHash } from 'node:crypto';
import type { StatusReport } from '../../protocol/status.ts';
import type { DemoView, PageView } from '../../protocol/web-api.ts';
import { type DaemonExtras, daemonSource } from './daemon-feed.ts';
import { NodeFeed } from './node-feed.ts';
import { type PeerTls, peerSource } from './peer-feed.ts';
import { viewComparison } from './view-comparison.ts';

export interface LiveViewOptions extends PeerTls {
  /** The run directory of this node, or in the demo those of both nodes. */
  readonly runDirs: readonly string[];
  readonly peer: URL | undefined;
  readonly demoView: (() => DemoView) | undefined;
}

interface LocalNode {
  readonly feed: NodeFeed;
  readonly extras: DaemonExtras;
}

const viewIntervalMs = 1000;
/** The demo's plot moves all the time. */
const demoIntervalMs = 250;
/** The feeds often report at about the same time, and then share one view. */
const gatherMs = 10;

export class LiveView {
  readonly #options: LiveViewOptions;
  readonly #publish: (view: PageView) => void;
  readonly #stopped = new AbortController();
  readonly #locals: readonly LocalNode[];
  readonly #remote: NodeFeed | undefined;
  readonly #areApart = viewComparison();
  readonly #ticker: NodeJS.Timeout;
  #gathering: NodeJS.Timeout | undefined;
  #published = '';

  constructor(options: LiveViewOptions, publish: (view: PageView) => void) {
    this.#options = options;
    this.#publish = publish;
    const { signal } = this.#stopped;
    const onUpdate = (): void => {
      if (!signal.aborted) this.#gathering ??= setTimeout(() => this.#update('if changed'), gatherMs);
    };
    this.#locals = options.runDirs.map((runDir) => {
      const local = { feed: new NodeFeed(onUpdate), extras: { links: [], historyRevision: '' } };
      void daemonSource(runDir, local.extras)(local.feed, signal);
      return local;
    });
    if (options.peer !== undefined) {
      this.#remote = new NodeFeed(onUpdate);
      void peerSource(options.peer, () => this.#locals[0]?.feed.view.status, options)(this.#remote, signal);
    }
    const intervalMs = options.demoView === undefined ? viewIntervalMs : demoIntervalMs;
    this.#ticker = setInterval(() => this.#update('always'), intervalMs);
  }

  /** Undefined until a daemon has answered, or all have failed to. */
  get current(): PageView | undefined {
    const hasAllReports = this.#locals.every(({ feed }) => feed.hasReported);
    const local = this.#locals.find(({ feed }) => feed.isAnswering) ?? (hasAllReports ? this.#locals[0] : undefined);
    if (local === undefined) return undefined;
    const other = this.#remote ?? this.#locals.find((candidate) => candidate !== local)?.feed;
    const own = local.feed.view;
    const peer = other?.hasReported === true ? other.view : undefined;
    const demo = this.#options.demoView?.();
    return {
      nowMs: Date.now(),
      own,
      ...(peer && { peer }),
      areViewsApart: this.#areApart(own, peer, performance.now()),
      links: local.extras.links,
      revision: revisionOf(own.status, local.extras.historyRevision),
      ...(demo && { demo }),
    };
  }

  close(): void {
    this.#stopped.abort();
    clearInterval(this.#ticker);
    clearTimeout(this.#gathering);
  }

  #update(when: 'always' | 'if changed'): void {
    clearTimeout(this.#gathering);
    this.#gathering = undefined;
    const view = this.current;
    if (view === undefined) return;
    const essence = withoutClocks([view.own, view.peer, view.areViewsApart, view.revision]);
    if (when === 'if changed' && essence === this.#published) return;
    this.#published = essence;
    this.#ticker.refresh();
    this.#publish(view);
  }
}

/** Times and counters differ in every status, and can wait for the next second. */
const withoutClocks = (value: unknown): string =>
  JSON.stringify(value, (name, part: unknown) => (name.endsWith('Ms') || name === 'counters' ? undefined : part));

/** Without `historyRevision`, the revision follows those parts of the status whose changes leave an event. */
function revisionOf(status: StatusReport | undefined, historyRevision: string): string {
  if (status === undefined) return '';
  const { node, generation, configuration, lastFailover, nodes, groups } = status;
  const history = historyRevision || [nodes.map((known) => known.status), groups.map(({ holdings }) => holdings)];
  const parts = [node, generation, configuration.digest, lastFailover?.totalMs, history];
  return createHash('sha256').update(JSON.stringify(parts)).digest('hex').slice(0, 16);
}
