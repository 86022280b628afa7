/**
 * The daemon's side of what the guardian lives by: each keepalive is noted in the shared word (keepalive-timestamp.ts), and told in a
 * message four times a second, by which the host writes to the watchdog, and whenever the guardian may have given this daemon
 * up: it sleeps then, and only a message wakes it. A host of an older version has no such word and is told of each one.
 */
import type { Microseconds } from '../../core/base/types.ts';
import type { GuardianSettings } from '../../ports/agents.ts';
import { openKeepaliveTimestamp, type TimestampLocation, type TimestampWriter } from './keepalive-timestamp.ts';

const messageIntervalUs = 250_000;
/** Of the guardian's patience: a keepalive later than that is told. */
const lateShare = 0.75;

export class KeepaliveReporter {
  readonly #sendMessage: (sentUs: Microseconds) => void;
  #lateUs: Microseconds;
  #timestamp: TimestampWriter | undefined;
  #lastUs: Microseconds = 0;
  #lastMessageUs: Microseconds = 0;

  constructor(settings: GuardianSettings, sendMessage: (sentUs: Microseconds) => void) {
    this.#sendMessage = sendMessage;
    this.#lateUs = lateAfterUs(settings);
  }

  /** The host has said where its word is. */
  useSharedTimestamp(location: TimestampLocation): void {
    this.#timestamp = openKeepaliveTimestamp(location);
  }

  configure(settings: GuardianSettings): void {
    this.#lateUs = lateAfterUs(settings);
  }

  sent(sentUs: Microseconds): void {
    const isStored = this.#timestamp?.write(sentUs) === true;
    const isLate = sentUs - this.#lastUs >= this.#lateUs;
    this.#lastUs = sentUs;
    if (isStored && !isLate && sentUs - this.#lastMessageUs < messageIntervalUs) return;
    this.#lastMessageUs = sentUs;
    this.#sendMessage(sentUs);
  }

  close(): void {
    this.#timestamp?.close();
    this.#timestamp = undefined;
  }
}

const lateAfterUs = ({ deadtimeMs, marginMs }: GuardianSettings): Microseconds =>
  Math.max(0, deadtimeMs - marginMs) * 1000 * lateShare;
