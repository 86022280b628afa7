/**
 * A feed holds the newest status of one node while a page is open. `daemon-feed.ts` and `peer-feed.ts` fill one each.
 */
import type { Problem } from '../../core/base/result.ts';
import type { StatusReport } from '../../protocol/status.ts';
import type { NodeView, Refusal } from '../../protocol/web-api.ts';
import { refusalOf } from './http.ts';

/** Fills a feed until the signal fires. It never rejects. */
export type FeedSource = (feed: NodeFeed, signal: AbortSignal) => Promise<void>;

export class NodeFeed {
  readonly #onUpdate: () => void;
  #status: StatusReport | undefined;
  #statusMs = 0;
  #problem: Refusal | undefined;
  #hasReported = false;

  constructor(onUpdate: () => void) {
    this.#onUpdate = onUpdate;
  }

  /** False until the first status or problem. */
  get hasReported(): boolean {
    return this.#hasReported;
  }

  get isAnswering(): boolean {
    return this.#status !== undefined && this.#problem === undefined;
  }

  get view(): NodeView {
    return {
      ...(this.#status && { status: this.#status }),
      ageMs: this.#status === undefined ? 0 : Math.round(performance.now() - this.#statusMs),
      ...(this.#problem && { problem: this.#problem }),
    };
  }

  /** A view without a status keeps the last one. */
  set({ status, ageMs, problem }: NodeView): void {
    if (status !== undefined) {
      this.#status = status;
      this.#statusMs = performance.now() - ageMs;
    }
    this.#problem = problem;
    this.#hasReported = true;
    this.#onUpdate();
  }

  fail(problem: Problem): void {
    this.set({ ageMs: 0, problem: refusalOf(problem) });
  }
}
