/**
 * Polls the cluster's model during a drill. The steps of the drill wait on it, and it times how long the moving resources
 * serve on no node. That time includes the stop and the start of a service, which an address's echo does not show.
 */
import { setTimeout as delay } from 'node:timers/promises';
import { failure, type Result, success } from '../../core/base/result.ts';
import type { ClusterModel } from '../../protocol/cluster-model.ts';
import { missingOn, type Round } from './plan.ts';

export const pollMs = 20;

/** Returns undefined to go on waiting. */
type Judge = (cluster: ClusterModel) => Result<unknown> | undefined | Promise<Result<unknown> | undefined>;

export class ClusterWatch {
  readonly #read: () => Promise<Result<ClusterModel>>;
  readonly #timeoutMs: number;
  readonly #listeners = new Set<(sample: Result<ClusterModel>, askedMs: number) => void>();
  #isOpen = true;

  constructor(read: () => Promise<Result<ClusterModel>>, timeoutMs: number) {
    this.#read = read;
    this.#timeoutMs = timeoutMs;
    void this.#poll();
  }

  close(): void {
    this.#isOpen = false;
  }

  /** Returns a model that was asked for after this call. */
  next(): Promise<Result<ClusterModel>> {
    const calledMs = performance.now();
    return new Promise((resolve) => {
      const listener = (sample: Result<ClusterModel>, askedMs: number): void => {
        if (askedMs < calledMs) return;
        this.#listeners.delete(listener);
        resolve(sample);
      };
      this.#listeners.add(listener);
    });
  }

  /** Waits until `judge` decides, and returns the model of that moment. `goal` names the wait if it times out. */
  async until(goal: string, judge: Judge): Promise<Result<ClusterModel>> {
    const deadlineMs = performance.now() + this.#timeoutMs;
    for (;;) {
      const sample = await this.next();
      if (!sample.ok) return sample;
      const decision = await judge(sample.value);
      if (decision !== undefined) return decision.ok ? sample : decision;
      const absent = sample.value.nodes.find(({ online }) => !online);
      if (absent !== undefined) return failure('drill-node-lost', { node: absent.name });
      if (performance.now() > deadlineMs) return failure('drill-timeout', { goal, seconds: this.#timeoutMs / 1000 });
    }
  }

  /**
   * Begins to time a move. `outageMs` gives the longest time from the last sight of a resource
   * on `from` to its first sight on `to`. It gives undefined if not all have arrived.
   */
  time(round: Round, from: string, to: string): { outageMs(): number | undefined; end(): void } {
    const leftMs = new Map(round.keys.map((key) => [key, performance.now()]));
    const outagesMs = new Map<string, number>();
    const listener = (sample: Result<ClusterModel>, askedMs: number): void => {
      if (!sample.ok) return;
      const keysMissingOn = (node: string) => new Set(missingOn(sample.value, round, node).map(({ key }) => key));
      const [gone, awaited] = [keysMissingOn(from), keysMissingOn(to)];
      for (const key of round.keys) {
        if (!gone.has(key)) leftMs.set(key, askedMs);
        else if (!awaited.has(key) && !outagesMs.has(key)) outagesMs.set(key, performance.now() - leftMs.get(key)!);
      }
    };
    this.#listeners.add(listener);
    return {
      outageMs: () => (outagesMs.size < round.keys.length ? undefined : Math.round(Math.max(...outagesMs.values()))),
      end: () => void this.#listeners.delete(listener),
    };
  }

  async #poll(): Promise<void> {
    while (this.#isOpen) {
      const askedMs = performance.now();
      const sample = await this.#read();
      for (const listener of [...this.#listeners]) listener(sample, askedMs);
      // A large status is asked for less often, so that the daemon has time for the move itself.
      await delay(Math.min(Math.max(pollMs, performance.now() - askedMs), 1000));
    }
  }
}

/** The decision of a judge that only waits for a condition. */
export const when = (isMet: boolean): Result<undefined> | undefined => (isMet ? success(undefined) : undefined);
