/** Carries the remembered failures to the peer. A service's error travels only encrypted. */

import { usPerSecond } from '../../core/base/types.ts';
import { type Message, textOf } from '../../core/transport/codec/message.ts';
import type { PeerChannel } from '../peer/channel.ts';
import { type FailureRecord, parseRecords } from './records.ts';

export interface ExchangeParts {
  readonly channel: PeerChannel;
  readonly nowUs: () => number;
}

/** A list is repeated while it has entries, so a lost message has no lasting effect. */
export const repeatMs = 10_000;
const lifeUs = 30 * usPerSecond;
const errorsSentMax = 8;

export class FailureExchange {
  readonly #parts: ExchangeParts;
  #received: { readonly records: readonly FailureRecord[]; readonly atUs: number } = { records: [], atUs: 0 };

  constructor(parts: ExchangeParts) {
    this.#parts = parts;
  }

  get peerRecords(): readonly FailureRecord[] {
    const { channel, nowUs } = this.#parts;
    return channel.isOnline && nowUs() - this.#received.atUs < lifeUs ? this.#received.records : [];
  }

  sendList(records: readonly FailureRecord[]): void {
    const withErrors = (count: number): Buffer =>
      Buffer.from(JSON.stringify(records.map((one, at) => (at < count ? one : { ...one, error: undefined }))));
    const { channel } = this.#parts;
    const sealed = channel.seal(withErrors(errorsSentMax));
    const body = Buffer.from(sealed ?? withErrors(0)).toString('base64');
    channel.notify('failures', 'list', { [sealed ? 'sealed' : 'plain']: body });
  }

  /** Returns whether the list has changed. */
  receiveList(message: Message): boolean {
    const { channel, nowUs } = this.#parts;
    const field = (name: string): Buffer => Buffer.from(textOf(message, name) ?? '', 'base64');
    const body = channel.unseal(field('sealed')) ?? field('plain');
    const records = parseRecords(new TextDecoder().decode(body));
    if (!records.ok) return false;
    const isNew = JSON.stringify(records.value) !== JSON.stringify(this.peerRecords);
    this.#received = { records: records.value, atUs: nowUs() };
    return isNew;
  }
}
