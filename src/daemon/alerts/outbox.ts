/**
 * Holds the alerts for mail and webhook recipients until they are delivered. Each recipient has its own queue, and only
 * the oldest alert of a queue is tried, so alerts arrive in order and a dead recipient delays nobody else. A failed
 * attempt is repeated after a growing pause. An alert is dropped, and that is logged, when the recipient refuses it for
 * good, when it has waited for an hour, or when the queue is full.
 *
 * `delivery.ts` makes the attempts, and `outbox-file.ts` keeps the queues for the next daemon.
 */

import { maskText } from '../../core/base/secret.ts';
import type { Receipt } from '../../io/files/alert-receipt.ts';
import type { Log } from '../../ports/log.ts';
import type { Alert } from '../../protocol/alerts.ts';

/** An alert with the facts that stay the same in every attempt. */
export interface WaitingAlert {
  /** Unique among the alerts of all daemons, so that a receiver can recognize a repetition. */
  readonly id: string;
  readonly alert: Alert;
  readonly sequence: number;
  /** The time of the event. */
  readonly wallMs: number;
}

/** The waiting alerts of each recipient, oldest first. A recipient is identified by its key (`recipientKey`). */
export type Queues = ReadonlyMap<string, readonly WaitingAlert[]>;

export interface OutboxParts {
  /** Tries to deliver the alert once. It never rejects. */
  attempt(recipient: string, waiting: WaitingAlert): Promise<Receipt>;
  /** Returns the recipient's name for the log, without secrets, or undefined if it is no longer configured. */
  nameOf(recipient: string): string | undefined;
  /** Called when an alert has entered or left a queue. */
  changed(): void;
  /** A clock that is never set, so that a correction of the date neither drops alerts nor keeps them. */
  nowMs(): number;
  readonly log: Log;
}

export const alertsWaitingMax = 200;
export const alertLifetimeMs = 3_600_000;
const firstPauseMs = 1000;
const longestPauseMs = 60_000;

interface Entry extends WaitingAlert {
  readonly expiresMs: number;
}

interface Queue {
  readonly recipient: string;
  /** The recipient's name when the queue was created. */
  readonly name: string;
  entries: Entry[];
  /** The number of attempts that have failed since the recipient last answered. */
  failures: number;
  /** The reason that was logged last, so that an outage is logged once and not at every attempt. */
  loggedReason?: string | undefined;
}

export class Outbox {
  readonly #parts: OutboxParts;
  /** A queue is in the map only while `#drain` works on it. */
  readonly #queues = new Map<string, Queue>();

  constructor(parts: OutboxParts) {
    this.#parts = parts;
  }

  get queues(): Queues {
    return new Map([...this.#queues].map(([recipient, { entries }]) => [recipient, entries]));
  }

  /** True while alerts are on their way to a recipient that has not failed. */
  get isDelivering(): boolean {
    return [...this.#queues.values()].some(({ failures }) => failures === 0);
  }

  /** Queues an alert. One that an earlier daemon left keeps its age. */
  add(recipient: string, waiting: WaitingAlert, ageMs = 0): void {
    const known = this.#queues.get(recipient);
    const name = this.#parts.nameOf(recipient) ?? 'a former recipient';
    const queue = known ?? { recipient, name, entries: [], failures: 0 };
    const entry = { ...waiting, expiresMs: this.#parts.nowMs() + alertLifetimeMs - ageMs };
    queue.entries.push(entry);
    if (queue.entries.length > alertsWaitingMax)
      this.#drop(queue, leastImportant(queue.entries), `${alertsWaitingMax} other alerts are waiting`);
    this.#parts.changed();
    if (known !== undefined) return;
    this.#queues.set(recipient, queue);
    void this.#drain(queue);
  }

  async #drain(queue: Queue): Promise<void> {
    for (let entry = this.#next(queue); entry !== undefined; entry = this.#next(queue)) {
      const receipt = await this.#parts.attempt(queue.recipient, entry);
      if (receipt.outcome === 'failed') {
        await this.#pauseAfterFailure(queue, receipt.reason);
        continue;
      }
      if (receipt.outcome === 'refused') this.#drop(queue, entry, `the recipient refused it (${receipt.reason})`);
      else {
        if (queue.failures > 0)
          this.#parts.log.write('notice', { code: 'alert-delivery-resumed', fields: { recipient: queue.name } });
        this.#remove(queue, entry);
      }
      queue.failures = 0;
      queue.loggedReason = undefined;
    }
    this.#queues.delete(queue.recipient);
  }

  /** Drops the alerts that may no longer be sent, and returns the oldest of the rest. */
  #next(queue: Queue): Entry | undefined {
    const isConfigured = this.#parts.nameOf(queue.recipient) !== undefined;
    const nowMs = this.#parts.nowMs();
    for (const entry of queue.entries) {
      if (!isConfigured) this.#drop(queue, entry, 'the recipient is no longer configured');
      else if (entry.expiresMs <= nowMs) this.#drop(queue, entry, 'it could not be delivered within an hour');
    }
    return queue.entries[0];
  }

  #pauseAfterFailure(queue: Queue, reason: string): Promise<void> {
    if (reason !== queue.loggedReason)
      this.#parts.log.write('warning', { code: 'alert-delayed', fields: { recipient: queue.name, reason } });
    queue.loggedReason = reason;
    const pauseMs = Math.min(longestPauseMs, firstPauseMs * 2 ** queue.failures);
    queue.failures += 1;
    return new Promise((resolve) => setTimeout(resolve, pauseMs).unref());
  }

  #drop(queue: Queue, entry: Entry, reason: string): void {
    const fields = { recipient: queue.name, alert: maskText(entry.alert.text, []), reason };
    this.#parts.log.write('error', { code: 'alert-dropped', fields });
    this.#remove(queue, entry);
  }

  #remove(queue: Queue, entry: Entry): void {
    queue.entries = queue.entries.filter((other) => other !== entry);
    this.#parts.changed();
  }
}

/**
 * Chooses the alert that leaves a full queue: the oldest about a single resource or group, so that a resource that
 * keeps failing cannot push out the alert of a failover. The first entry stays, because it may be on its way.
 */
function leastImportant([, ...others]: readonly Entry[]): Entry {
  return others.find(({ alert }) => alert.kind === 'resource' || alert.kind === 'group') ?? others[0]!;
}
