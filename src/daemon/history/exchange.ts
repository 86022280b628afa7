/**
 * Copies this node's history events to the peer, and stores the peer's. So either node can show both histories, also
 * after the other has died.
 *
 * Each node sends its own events in small batches, one at a time. A batch names the ID that it follows (`after`), and
 * the receiver answers with the newest ID that it has (`have`). An empty batch only asks for that answer. Lost and
 * repeated messages do no harm, and nothing is sent while the peer has everything.
 *
 * The record of the last drill (`drill`) is sent when it is made, and with the first question to a peer that has joined.
 */
import { type HistoryEvent, parseHistoryEvent } from '../../core/journal/history/event.ts';
import { historyMessageType } from '../../core/transport/codec/history-message.ts';
import { type Message, messageOf, textOf } from '../../core/transport/codec/message.ts';
import type { HistoryStore } from '../../io/journal/history-store.ts';
import type { LastDrill } from '../state/last-drill.ts';

export interface ExchangeParts {
  readonly own: HistoryStore;
  readonly copies: HistoryStore;
  readonly peer: string;
  readonly lastDrill?: Pick<LastDrill, 'encoded' | 'fromPeer'>;
  readonly send: (message: Message) => void;
  readonly hasSerialLink: boolean;
}

const networkPace = { batchBytes: 4000, pauseMs: 250 };
const serialPace = { batchBytes: 400, pauseMs: 5000 };
/** The wait for an answer doubles up to the second value, because a peer with a full disk accepts nothing. */
const firstRetryMs = 5000;
const longestRetryMs = 60_000;

export class HistoryExchange {
  readonly #parts: ExchangeParts;
  readonly #pace: typeof networkPace;
  #peerGeneration: number | undefined;
  /** The newest of this node's IDs that the peer has. It is undefined until the peer has answered. */
  #peerHas: number | undefined;
  #timer: NodeJS.Timeout | undefined;
  #retryMs = firstRetryMs;

  constructor(parts: ExchangeParts) {
    this.#parts = parts;
    this.#pace = parts.hasSerialLink ? serialPace : networkPace;
  }

  /** The ID that new events must exceed. The peer may have newer ones than this node, if its files were lost. */
  get peerHas(): number {
    return this.#peerHas ?? 0;
  }

  /** Takes the generation of the peer's daemon, or undefined while no peer that reads these messages is online. */
  setPeer(generation: number | undefined): void {
    if (generation === this.#peerGeneration) return;
    this.#peerGeneration = generation;
    this.#peerHas = undefined;
    this.#restart();
  }

  /** Sends the new events soon, unless a batch is already planned or awaits its answer. */
  eventsAdded(): void {
    if (this.#timer === undefined) this.#sendAfter(this.#pace.pauseMs);
  }

  drillRecorded(): void {
    if (this.#peerGeneration !== undefined) this.#send(this.#drillField());
  }

  receive(message: Message): void {
    const drill = textOf(message, 'drill');
    if (drill !== undefined) this.#parts.lastDrill?.fromPeer(drill);
    const have = idIn(message, 'have');
    if (have !== undefined && have !== this.#peerHas) {
      this.#peerHas = have;
      this.#restart();
    }
    const after = idIn(message, 'after');
    if (after === undefined) return;
    const { copies } = this.#parts;
    // A batch that would leave a gap is ignored. The answer makes the peer go back.
    if (after <= copies.lastId()) this.#store(textOf(message, 'events') ?? '');
    this.#send({ have: String(copies.lastId()) });
  }

  #store(lines: string): void {
    const { copies, peer } = this.#parts;
    for (const line of lines.split('\n')) {
      const event = parseHistoryEvent(line);
      if (!event.ok || event.value.id <= copies.lastId()) continue;
      if (!copies.append({ ...event.value, node: peer })) return;
    }
  }

  #restart(): void {
    this.#retryMs = firstRetryMs;
    this.#sendAfter(this.#pace.pauseMs);
  }

  #sendAfter(delayMs: number): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    const isNeeded = this.#peerHas === undefined || this.#peerHas < this.#parts.own.lastId();
    if (isNeeded && this.#peerGeneration !== undefined)
      this.#timer = setTimeout(() => void this.#sendBatch(), delayMs).unref();
  }

  async #sendBatch(): Promise<void> {
    const after = this.#peerHas;
    this.#sendAfter(this.#retryMs);
    this.#retryMs = Math.min(2 * this.#retryMs, longestRetryMs);
    if (after === undefined) return this.#send({ after: '0', ...this.#drillField() });
    const events = await this.#parts.own.after(after);
    // The peer may have left or answered while the disk was read.
    if (this.#peerHas === after) this.#send({ after: String(after), events: batchOf(events, this.#pace.batchBytes) });
  }

  #drillField(): Record<string, string> {
    const drill = this.#parts.lastDrill?.encoded();
    return drill === undefined ? {} : { drill };
  }

  #send(values: Readonly<Record<string, string>>): void {
    this.#parts.send(messageOf(historyMessageType, values));
  }
}

/** Returns the first events as lines of JSON. It has at least one, whatever its size. */
function batchOf(events: readonly HistoryEvent[], maxBytes: number): string {
  const lines: string[] = [];
  let bytes = 0;
  for (const event of events) {
    const line = JSON.stringify(event);
    bytes += Buffer.byteLength(line) + 1;
    if (bytes > maxBytes && lines.length > 0) break;
    lines.push(line);
  }
  return lines.join('\n');
}

function idIn(message: Message, name: string): number | undefined {
  const text = textOf(message, name) ?? '';
  return /^\d{1,15}$/.test(text) ? Number(text) : undefined;
}
