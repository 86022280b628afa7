/**
 * Starts and queries the independent observer (`watcher-main.ts`) of a chaos round. Times are microseconds of the
 * boot-time clock.
 */

import { type JsonChild, startJsonChild } from './json-child.ts';
import type { OverlapPeriod, OwnershipPeriod } from './ownerships.ts';

export type WatcherOrder =
  /** Reports that a machine has power. `pid` is its PID 1 in the lab's namespace. */
  | { readonly do: 'attach'; readonly name: string; readonly pid: number }
  | { readonly do: 'holders' }
  | { readonly do: 'report' };

/** The nodes that have each resource now. Resources are named `address 192.168.1.100`, `service one` or `role db`. */
export type Holders = Readonly<Record<string, readonly string[]>>;

/** A writer that started while another had the lock. */
export interface LockConflict {
  readonly atUs: number;
  readonly service: string;
  readonly node: string;
  /** The nodes that had a writer of the service at that moment, as far as the watcher knows. */
  readonly holders: readonly string[];
}

export interface WatcherReport {
  readonly atUs: number;
  readonly overlaps: readonly OverlapPeriod[];
  readonly holdings: readonly OwnershipPeriod[];
  readonly conflicts: readonly LockConflict[];
  /** The longest stall of the watcher itself, in which a shorter overlap could go unnoticed. */
  readonly longestStallMs: number;
  readonly polls: number;
  readonly descriptors: number;
}

export class Watcher {
  private readonly child: JsonChild;

  private constructor(child: JsonChild) {
    this.child = child;
  }

  static async start(
    sharedDirectory: string,
    addresses: readonly string[],
    services: readonly string[],
    /** The state file of each promotable resource. */
    roles: Readonly<Record<string, string>> = {},
  ): Promise<Watcher> {
    const watched = [addresses.join(), services.join(), JSON.stringify(roles)];
    return new Watcher(await startJsonChild('watcher-main', [sharedDirectory, ...watched]));
  }

  /** Starts watching a machine. Returns false if it has lost power again. */
  attach(name: string, pid: number): Promise<boolean> {
    return this.child.ask<boolean>({ do: 'attach', name, pid } satisfies WatcherOrder);
  }

  holders(): Promise<Holders> {
    return this.child.ask<Holders>({ do: 'holders' } satisfies WatcherOrder);
  }

  report(): Promise<WatcherReport> {
    return this.child.ask<WatcherReport>({ do: 'report' } satisfies WatcherOrder);
  }

  stop(): Promise<void> {
    return this.child.stop();
  }
}
