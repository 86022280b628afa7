/**
 * Reports the daemon's keepalives to the agent host, whose guardian stops the resources if they cease. Every keepalive
 * is written to the shared timestamp (`keepalive-timestamp.ts`), which does not wake the host. A message is sent in
 * addition:
 *
 *  - four times a second, because the host feeds the watchdog on these messages;
 *  - after a late keepalive, because a guardian whose deadline has passed is re-armed only by a message;
 *  - for every keepalive if there is no shared timestamp, as with a host of an older release.
 *
 * The agent host is the separate process that runs resource agents and outlives the daemon.
 *
 * The watchdog is the device that resets the machine unless it is fed. The hello is the host's first message on a
 * connection.
 */
import type { Microseconds } from '../../core/base/types.ts';
import type { GuardianSettings } from '../../ports/agents.ts';
import { openKeepaliveTimestamp, type TimestampLocation, type TimestampWriter } from './keepalive-timestamp.ts';

const messageIntervalUs = 250_000;
/**
 * A keepalive counts as late after this share of the time that the guardian waits, which is the deadtime minus a safety
 * margin.
 */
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

  /** Opens the timestamp whose location the host has sent in its hello. */
  useSharedTimestamp(location: TimestampLocation): void {
    this.#timestamp = openKeepaliveTimestamp(location);
  }

  configure(settings: GuardianSettings): void {
    this.#lateUs = lateAfterUs(settings);
  }

  /** Called after each keepalive, with the time at which it was sent. */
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
