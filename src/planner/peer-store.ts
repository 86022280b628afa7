/**
 * Connects the local configuration store to the peer's, inside the planner. The daemon reports that the peer is a
 * member, but its planner may not be running yet. So this class sends a hello until the peer's store replies, and only
 * then tells the local store that it has a peer. Until then, commits are stored on this node alone. Nothing is
 * exchanged if the cluster's key is weak.
 *
 * The planner is the process in crm mode that stores the CIB and runs the scheduler. A store holds the versions of the
 * CIB. The key is weak (`isStrong` is false) if authkeys is too insecure for accepting a configuration from the peer.
 * `peerIncarnation` identifies the current run of the peer's daemon, and is empty while the peer is unreachable.
 */

import { headOf } from '../core/cib/store/ancestry.ts';
import type { StoreMessage } from '../core/cib/store/messages.ts';
import { fromMessage, toMessage } from '../core/cib/store/wire.ts';
import { decodeNetstring, encodeNetstringBody } from '../core/transport/codec/netstring.ts';
import type { ConfigurationStore } from '../io/files/configuration-store.ts';
import type { PairState } from '../ports/planner.ts';

/** Why the peer did not take part in a commit: it is not a member, the key is weak, or its store does not reply. */
export type Absence = 'alone' | 'weak-key' | 'silent';

/** Calls `run` after a delay, and returns a function that cancels the call. */
export type Schedule = (delayMs: number, run: () => void) => () => void;

const helloIntervalMs = 500;
/** A planner that has just been started replies within this time. */
const handshakeTimeoutMs = 3000;

export class PeerStore {
  readonly #store: Pick<ConfigurationStore, 'state' | 'handle'>;
  readonly #send: (body: Uint8Array) => void;
  /** Whether this node numbers the versions while both are connected. */
  readonly #leads: boolean;
  #status: PairState = { peerIncarnation: '', isStrong: true, hasFenced: false, held: 0 };
  #isConnected = false;
  #waiting: (() => void)[] = [];
  readonly #schedule: Schedule;
  #cancelHello: (() => void) | undefined;
  /** Set while the handshake is in progress. */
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
    // If the nodes have committed different versions while apart, these facts help to decide whose version wins:
    // whether this node has fenced the peer, and how many resources it runs.
    this.#store.handle({
      type: 'precedence',
      // `quorum` is always true, so it never decides between the two versions.
      precedence: { fenced: status.hasFenced, quorum: true, held: status.held },
    });
    if (status.peerIncarnation === before.peerIncarnation && status.isStrong === before.isStrong) return;
    // The peer has gone or restarted, or the key's strength has changed. The connection ends, and needs a new
    // handshake.
    if (this.#isConnected) this.#store.handle({ type: 'peer', isMember: false, isLocalCoordinator: this.#leads });
    this.#isConnected = false;
    this.#cancelHello?.();
    this.#endHandshake();
    if (status.peerIncarnation === '' || !status.isStrong) return;
    this.#cancelHandshakeTimeout = this.#schedule(handshakeTimeoutMs, () => this.#endHandshake());
    this.#sendHello();
  }

  receive(body: Uint8Array): void {
    if (this.#status.peerIncarnation === '' || !this.#status.isStrong) return;
    const decoded = decodeNetstring(body, body.length);
    const message = decoded.ok ? fromMessage(decoded.value) : undefined;
    if (message === undefined) return;
    if (!this.#isConnected) {
      this.#isConnected = true;
      this.#cancelHello?.();
      this.#store.handle({ type: 'peer', isMember: true, isLocalCoordinator: this.#leads });
      this.#endHandshake();
    }
    this.#store.handle({ type: 'message', message });
  }

  send(message: StoreMessage): void {
    this.#send(encodeNetstringBody(toMessage(message)));
  }

  /** Calls `run` once the handshake has succeeded or timed out, or at once if none is in progress. */
  whenHandshakeEnds(run: () => void): void {
    if (this.#cancelHandshakeTimeout === undefined) run();
    else this.#waiting.push(run);
  }

  get absence(): Absence {
    if (this.#status.peerIncarnation === '') return 'alone';
    return this.#status.isStrong ? 'silent' : 'weak-key';
  }

  /** Repeats until the peer replies, because its planner may start at any time. */
  #sendHello(): void {
    // The hello is a `head` message, which describes this store's current version.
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
