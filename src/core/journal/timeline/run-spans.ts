/** From when to when a resource ran on a node, by the answers of its agents. */

import type { Microseconds } from '../../base/types.ts';
import type { InventoryEntry } from '../../node/agents.ts';

export interface RunSpan {
  readonly resource: string;
  readonly fromUs: Microseconds;
  readonly toUs: Microseconds;
  /**
   * `stopped`: its agent said so. `guardian`: the guardian let go of it, at the latest then. `ends`: the journal knows no
   * more (the daemon or the machine died, or it runs now).
   */
  readonly end: 'stopped' | 'guardian' | 'ends';
  /** It may run on both nodes at once. */
  readonly isShared?: true;
}

export class RunSpans {
  readonly #open = new Map<string, Microseconds>();
  readonly #spans: RunSpan[] = [];
  readonly #shared = new Set<string>();

  /** By what permitted its start: an instance of a clone, until the configuration makes something else of it. */
  permitted(resource: string, isShared: boolean): void {
    if (isShared) this.#shared.add(resource);
    else this.#shared.delete(resource);
  }

  /** Serves from then on: a resource that announces itself from its announcement, any other when its agent says so. */
  started(resource: string, us: Microseconds): void {
    if (!this.#open.has(resource)) this.#open.set(resource, us);
  }

  stopped(resource: string, us: Microseconds): void {
    this.#close(resource, us, 'stopped');
  }

  /** A daemon begins and finds these running. What it does not find has been let go of at some time before. */
  adopt(running: readonly string[], us: Microseconds): void {
    for (const resource of [...this.#open.keys()])
      if (!running.includes(resource)) this.#close(resource, us, 'guardian');
    for (const resource of running) this.started(resource, us);
  }

  guardian(left: readonly InventoryEntry[], us: Microseconds): void {
    const kept = left.filter(({ state }) => state !== 'unknown').map(({ resource }) => resource.written);
    for (const resource of [...this.#open.keys()]) if (!kept.includes(resource)) this.#close(resource, us, 'guardian');
  }

  exit(us: Microseconds, keepHost: boolean): void {
    if (!keepHost) for (const resource of [...this.#open.keys()]) this.#close(resource, us, 'stopped');
  }

  end(us: Microseconds): RunSpan[] {
    for (const resource of [...this.#open.keys()]) this.#close(resource, us, 'ends');
    return this.#spans;
  }

  #close(resource: string, toUs: Microseconds, end: RunSpan['end']): void {
    const fromUs = this.#open.get(resource);
    if (fromUs === undefined) return;
    this.#open.delete(resource);
    const shared = this.#shared.has(resource) ? ({ isShared: true } as const) : {};
    this.#spans.push({ resource, fromUs, toUs: Math.max(fromUs, toUs), end, ...shared });
  }
}
