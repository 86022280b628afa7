/**
 * The store of the other node, as this one meets it. The daemon says that the node is there; that there is a store on it too shows
 * when it answers. Until then this node has its configuration for itself.
 */

import { headOf } from '../core/cib/store/ancestry.ts';
import type { StoreMessage } from '../core/cib/store/messages.ts';
import { fromMessage, toMessage } from '../core/cib/store/wire.ts';
import { decodeNetstring, encodeNetstringBody } from '../core/transport/codec/netstring.ts';
import type { ConfigurationStore } from '../io/files/configuration-store.ts';
import type { PairState } from '../ports/planner.ts';

/** Why the other node has no part in a commit. */
export type Absence = 'alone' | 'weak-key' | 'silent';

/** Calls back after a while, unless it is told not to. */
export type Schedule = (delayMs: number, run: () => void) => () => void;

const helloIntervalMs = 500;
/** A planner that has just been started answers within this. */
const handshakeTimeoutMs = 3000;

export class PeerStore {
  readonly #store: Pick<ConfigurationStore, 'state' | 'handle'>;
  readonly #send: (body: Uint8Array) => void;
  /** This node makes the versions while both are there. */
  readonly #leads: boolean;
  #status: PairState = { peerLife: '', isStrong: true, hasFenced: false, held: 0 };
  #isConnected = false;
  #waiting: (() => void)[] = [];
  readonly #schedule: Schedule;
  #cancelHello: (() => void) | undefined;
  /** There while the two stores have their time to meet. */
  #cancelHandshakeTimeout: (() => void) | undefined;

  constructor(
    store: Pick<ConfigurationStore, 'state' | 'handle'>,
    leads: boolean,
    send: (body: Uint8Array) => void,
    schedule = scheduleWithTimer,
  ) {
    this.#store = store;
    this.#leads = leads;
    this.#send = send;
    this.#schedule = schedule;
  }

  setPeerStatus(status: PairState): void {
    const before = this.#status;
    this.#status = status;
    this.#store.handle({ type: 'standing', standing: { fenced: status.hasFenced, quorum: true, held: status.held } });
    if (status.peerLife === before.peerLife && status.isStrong === before.isStrong) return;
    if (this.#isConnected) this.#store.handle({ type: 'peer', isMember: false, leads: this.#leads });
    this.#isConnected = false;
    this.#cancelHello?.();
    this.#endHandshake();
    if (status.peerLife === '' || !status.isStrong) return;
    this.#cancelHandshakeTimeout = this.#schedule(handshakeTimeoutMs, () => this.#endHandshake());
    this.#sendHello();
  }

  receive(body: Uint8Array): void {
    if (this.#status.peerLife === '' || !this.#status.isStrong) return;
    const decoded = decodeNetstring(body, body.length);
    const message = decoded.ok ? fromMessage(decoded.value) : undefined;
    if (message === undefined) return;
    if (!this.#isConnected) {
      this.#isConnected = true;
      this.#cancelHello?.();
      this.#store.handle({ type: 'peer', isMember: true, leads: this.#leads });
      this.#endHandshake();
    }
    this.#store.handle({ type: 'message', message });
  }

  send(message: StoreMessage): void {
    this.#send(encodeNetstringBody(toMessage(message)));
  }

  /** When the two stores have met, or have had their time to. */
  whenHandshakeEnds(run: () => void): void {
    if (this.#cancelHandshakeTimeout === undefined) run();
    else this.#waiting.push(run);
  }

  get absence(): Absence {
    if (this.#status.peerLife === '') return 'alone';
    return this.#status.isStrong ? 'silent' : 'weak-key';
  }

  /** Again and again: its planner may be started at any time. */
  #sendHello(): void {
    this.send({ kind: 'head', head: headOf(this.#store.state), wantsAnswer: true });
    this.#cancelHello = this.#schedule(helloIntervalMs, () => this.#sendHello());
  }

  #endHandshake(): void {
    this.#cancelHandshakeTimeout?.();
    this.#cancelHandshakeTimeout = undefined;
    for (const run of this.#waiting.splice(0)) run();
  }
}

const scheduleWithTimer: Schedule = (delayMs, run) => {
  const timer = setTimeout(run, delayMs).unref();
  return () => clearTimeout(timer);
};
