/**
 * Carries the messages between the components of the two daemons. They bypass the node machine, so they cannot influence
 * a takeover. The transport repeats lost ones.
 */

import { randomBytes, randomUUID } from 'node:crypto';
import type { NodeName } from '../../core/base/types.ts';
import type { Engine } from '../../core/engine.ts';
import { type NonceSequence, nextNonce } from '../../core/transport/auth/encryption.ts';
import {
  hasStrongSendingKey,
  storeMessageType,
  unwrapStoreMessage,
  wrapStoreMessage,
} from '../../core/transport/auth/store-messages.ts';
import { historyMessageType } from '../../core/transport/codec/history-message.ts';
import { bytesOf, type Message, textOf } from '../../core/transport/codec/message.ts';
import { nodeHashes } from '../../io/system/hashes.ts';
import type { Clock } from '../../ports/clock.ts';
import type { Driver } from '../driver/driver.ts';

/**
 * The message type of each topic. A topic is a field, because an earlier release ignores an unknown field, whereas it
 * passes an unknown type to the hooks in rc.d. A message without a topic is for the history or the configuration store.
 */
const typeOf = {
  pgsetup: historyMessageType,
  readiness: historyMessageType,
  requests: historyMessageType,
  sync: historyMessageType,
  unitguard: historyMessageType,
  watchdog: historyMessageType,
  delivered: storeMessageType,
  failures: storeMessageType,
  troubles: storeMessageType,
} as const;

type Topic = keyof typeof typeOf;
type Fields = Readonly<Record<string, string | Uint8Array>>;
type Receiver = (value: string, message: Message) => void;

export interface ChannelParts {
  readonly engine: Pick<Engine, 'node' | 'transport'>;
  readonly clock: Pick<Clock, 'nowUs'>;
  readonly driver: () => Pick<Driver, 'feed' | 'command'>;
}

const callsMax = 256;
const pollMs = 250;

export class PeerChannel {
  readonly self: NodeName;
  readonly peer: NodeName;
  readonly #parts: ChannelParts;
  readonly #nonces: NonceSequence = { salt: randomBytes(16), counter: 0 };
  readonly #receivers = new Map<string, Receiver>();
  readonly #calls = new Map<string, (answer?: unknown) => void>();

  constructor(parts: ChannelParts) {
    this.#parts = parts;
    ({ self: this.self, peer: this.peer } = parts.engine.node.options);
  }

  /** Numbers the runs of the peer's daemon. It is undefined unless the peer is online and runs Pairbeat. */
  get generation(): number | undefined {
    const { presence, product, generation } = this.#parts.engine.node.peer;
    return presence === 'up' && product === 'pairbeat' ? generation : undefined;
  }

  get isOnline(): boolean {
    return this.#parts.engine.node.peer.presence === 'up';
  }

  /** Every message also travels on the serial links, where it must leave room for the keepalives. */
  get hasSerialLink(): boolean {
    return (this.#parts.engine.transport.options.serialLinks?.length ?? 0) > 0;
  }

  get canSeal(): boolean {
    return hasStrongSendingKey(this.#parts.engine.transport.authentication);
  }

  /** Returns whether the peer is online, and has this entry in `pbcaps`. */
  has(capability: string): boolean {
    return this.isOnline && this.#parts.engine.transport.peer?.capabilities.split(',').includes(capability) === true;
  }

  listen(topic: Topic | (typeof typeOf)[Topic], receiver: Receiver): void {
    this.#receivers.set(topic, receiver);
  }

  receive(message: Message): void {
    const type = textOf(message, 't') ?? '';
    const topic = message.fields.find(({ name }) => typeOf[name as Topic] === type)?.name ?? type;
    this.#receivers.get(topic)?.(textOf(message, topic) ?? '', message);
  }

  send(topic: Topic, value: string, more: Fields = {}): void {
    const fields = Object.entries({ t: typeOf[topic], [topic]: value, ...more });
    this.sendMessage({ fields: fields.map(([name, value]) => ({ name, value })) });
  }

  /** Sends nothing unless the peer is online and runs Pairbeat. */
  notify(topic: Topic, value: string, more?: Fields): void {
    if (this.generation !== undefined) this.send(topic, value, more);
  }

  sendMessage(message: Message): void {
    const { driver, clock } = this.#parts;
    driver().feed({ to: 'transport', event: { type: 'send', nowUs: clock.nowUs(), message, dest: this.peer } });
  }

  /** Resolves with undefined if the time is over, if the peer has restarted or is lost, or if too many calls wait. */
  async call<Answer>(timeoutMs: number, ask: (id: string) => void): Promise<Answer | undefined> {
    const [id, asked] = [randomUUID(), this.generation];
    if (asked === undefined || this.#calls.size >= callsMax) return undefined;
    return new Promise((resolve) => {
      const finish = (answer?: unknown): void => {
        clearTimeout(deadline);
        clearInterval(poll);
        this.#calls.delete(id);
        resolve(answer as Answer | undefined);
      };
      const deadline = setTimeout(finish, timeoutMs).unref();
      const poll = setInterval(() => this.generation === asked || finish(), pollMs).unref();
      this.#calls.set(id, finish);
      ask(id);
    });
  }

  answered(id: string, answer: unknown): void {
    this.#calls.get(id)?.(answer);
  }

  /** Encrypts like the messages of the configuration store. Returns undefined if the key is too weak. */
  seal(body: Uint8Array): Uint8Array | undefined {
    const { authentication } = this.#parts.engine.transport;
    const wrapped = wrapStoreMessage(body, authentication, nodeHashes, nextNonce(this.#nonces));
    return wrapped && bytesOf(wrapped, 'data');
  }

  unseal(value: Uint8Array | undefined): Uint8Array | undefined {
    const { authentication } = this.#parts.engine.transport;
    return value && unwrapStoreMessage({ fields: [{ name: 'data', value }] }, authentication, nodeHashes);
  }

  /** Sets or deletes a hidden attribute. Unlike a message, it also reaches a peer that joins later. */
  publish(name: string, value: string | undefined): void {
    const { engine, driver } = this.#parts;
    if (engine.node.attributes.hidden.get(name) === value) return;
    const change = { name, isHidden: true, ...(value !== undefined && { value }) };
    void driver().command({ verb: 'attribute', ...change }, 'a check');
  }

  publishedByPeer(name: string): string | undefined {
    return this.#parts.engine.node.attributes.peerHidden.get(name);
  }
}
