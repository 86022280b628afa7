/**
 * The store of the other node, as this one meets it. The daemon says that the node is there; that there is a store on it too shows
 * when it answers. Until then this node has its configuration for itself.
 */

import { headOf } from '../core/cib/store/ancestry.ts';
import type { StoreMessage } from '../core/cib/store/messages.ts';
import { fromMessage, toMessage } from '../core/cib/store/wire.ts';
import { decodeNetstring, encodeNetstringBody } from '../core/transport/netstring.ts';
import type { ConfigurationStore } from '../io/files/configuration-store.ts';
import type { PairWord } from '../ports/planner.ts';

/** Why the other node has no part in a commit. */
export type Absence = 'alone' | 'weak-key' | 'silent';

/** Calls back after a while, unless it is told not to. */
export type Later = (delayMs: number, run: () => void) => () => void;

const greetingMs = 500;
/** A planner that has just been started answers within this. */
const meetingMs = 3000;

export class PeerStore {
  readonly #store: Pick<ConfigurationStore, 'state' | 'handle'>;
  readonly #send: (body: Uint8Array) => void;
  /** This node makes the versions while both are there. */
  readonly #leads: boolean;
  #word: PairWord = { peerLife: '', isStrong: true, hasFenced: false, held: 0 };
  #hasMet = false;
  #waiting: (() => void)[] = [];
  readonly #later: Later;
  #endGreeting: (() => void) | undefined;
  /** There while the two stores have their time to meet. */
  #endWait: (() => void) | undefined;

  constructor(
    store: Pick<ConfigurationStore, 'state' | 'handle'>,
    leads: boolean,
    send: (body: Uint8Array) => void,
    later = byTimer,
  ) {
    this.#store = store;
    this.#leads = leads;
    this.#send = send;
    this.#later = later;
  }

  look(word: PairWord): void {
    const before = this.#word;
    this.#word = word;
    this.#store.handle({ type: 'standing', standing: { fenced: word.hasFenced, quorum: true, held: word.held } });
    if (word.peerLife === before.peerLife && word.isStrong === before.isStrong) return;
    if (this.#hasMet) this.#store.handle({ type: 'peer', isMember: false, leads: this.#leads });
    this.#hasMet = false;
    this.#endGreeting?.();
    this.#endMeeting();
    if (word.peerLife === '' || !word.isStrong) return;
    this.#endWait = this.#later(meetingMs, () => this.#endMeeting());
    this.#greet();
  }

  hear(body: Uint8Array): void {
    if (this.#word.peerLife === '' || !this.#word.isStrong) return;
    const decoded = decodeNetstring(body, body.length);
    const message = decoded.ok ? fromMessage(decoded.value) : undefined;
    if (message === undefined) return;
    if (!this.#hasMet) {
      this.#hasMet = true;
      this.#endGreeting?.();
      this.#store.handle({ type: 'peer', isMember: true, leads: this.#leads });
      this.#endMeeting();
    }
    this.#store.handle({ type: 'message', message });
  }

  say(message: StoreMessage): void {
    this.#send(encodeNetstringBody(toMessage(message)));
  }

  /** When the two stores have met, or have had their time to. */
  whenMet(run: () => void): void {
    if (this.#endWait === undefined) run();
    else this.#waiting.push(run);
  }

  get absence(): Absence {
    if (this.#word.peerLife === '') return 'alone';
    return this.#word.isStrong ? 'silent' : 'weak-key';
  }

  /** Again and again: its planner may be started at any time. */
  #greet(): void {
    this.say({ kind: 'head', head: headOf(this.#store.state), wantsAnswer: true });
    this.#endGreeting = this.#later(greetingMs, () => this.#greet());
  }

  #endMeeting(): void {
    this.#endWait?.();
    this.#endWait = undefined;
    for (const run of this.#waiting.splice(0)) run();
  }
}

const byTimer: Later = (delayMs, run) => {
  const timer = setTimeout(run, delayMs).unref();
  return () => clearTimeout(timer);
};
