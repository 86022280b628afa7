/**
 * Collects the periods in which each resource ran on one node, from the agent results in its journal. epochs.ts feeds
 * it, and merged.ts compares the periods of both nodes to show in `pairbeat timeline` whether a resource ever ran on
 * both.
 *
 * A journal is the daemon's recording of its events. The guardian is the part of the agent host (the process that runs
 * resource agents) that stops the resources if the daemon dies or hangs. The inventory is the agent host's list of
 * started resources.
 */

import type { Microseconds } from '../../base/types.ts';
import type { InventoryEntry } from '../../node/agents.ts';

export interface RunSpan {
  readonly resource: string;
  readonly fromUs: Microseconds;
  readonly toUs: Microseconds;
  /**
   * `stopped`: its agent stopped it. `guardian`: the guardian had stopped it by this time. `ends`: the journal ends,
   * because the daemon or the machine died or the resource is still running.
   */
  readonly end: 'stopped' | 'guardian' | 'ends';
  /** The resource is allowed to run on both nodes at once. */
  readonly isShared?: true;
}

export class RunSpans {
  readonly #open = new Map<string, Microseconds>();
  readonly #spans: RunSpan[] = [];
  readonly #shared = new Set<string>();

  /**
   * Called when a start is permitted. It stores whether the resource is a clone instance, which may run on both nodes,
   * so that its spans get `isShared`. It opens no span.
   */
  permitted(resource: string, isShared: boolean): void {
    if (isShared) this.#shared.add(resource);
    else this.#shared.delete(resource);
  }

  /**
   * Opens a span at `us`, unless one is open. For an address the caller passes the time of its first announcement to
   * the network (gratuitous ARP), and for any other resource the end of its start.
   */
  started(resource: string, us: Microseconds): void {
    if (!this.#open.has(resource)) this.#open.set(resource, us);
  }

  stopped(resource: string, us: Microseconds): void {
    this.#close(resource, us, 'stopped');
  }

  /**
   * Applies the inventory that a new daemon finds. A resource that is missing from it was stopped earlier by the
   * guardian.
   */
  adopt(running: readonly string[], us: Microseconds): void {
    for (const resource of [...this.#open.keys()])
      if (!running.includes(resource)) this.#close(resource, us, 'guardian');
    for (const resource of running) this.started(resource, us);
  }

  /**
   * Closes the spans that the guardian has ended. `left` is the inventory that remains, and `written` is a resource as
   * the configuration spells it, which is also its name in the spans. An entry is `unknown` if its start or stop has
   * not finished, and does not count as running.
   */
  guardian(left: readonly InventoryEntry[], us: Microseconds): void {
    const kept = left.filter(({ state }) => state !== 'unknown').map(({ resource }) => resource.written);
    for (const resource of [...this.#open.keys()]) if (!kept.includes(resource)) this.#close(resource, us, 'guardian');
  }

  /** Applies a clean exit of the daemon. With `keepHost`, the resources keep running for the next daemon. */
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
