/**
 * Carries the messages between the configuration stores of the two nodes in crm mode. The store lives in the planner
 * process, which has no network access. Its messages are encrypted here and sent by the transport, bypassing the node
 * machine, and the peer's messages are decrypted and passed to the planner. The planner also learns from here whether
 * the peer is up.
 *
 * A store keeps the versions of the CIB, and the planner is the process that also runs the scheduler. The core is the
 * daemon's pure logic, which takes events and returns effects. It has two state machines: the transport (packets and
 * keepalives) and the node machine (membership, fencing and resources).
 */

import { randomBytes } from 'node:crypto';
import type { Engine } from '../../core/engine.ts';
import type { NodeState } from '../../core/node/state.ts';
import { type NonceSequence, nextNonce } from '../../core/transport/auth/encryption.ts';
import type { Hashes } from '../../core/transport/auth/mac.ts';
import { hasStrongSendingKey, unwrapStoreMessage, wrapStoreMessage } from '../../core/transport/auth/store-messages.ts';
import type { Message } from '../../core/transport/codec/message.ts';
import type { PairState, Planner } from '../../ports/planner.ts';
import type { DriverJournal } from '../driver/driver-ports.ts';
import type { PeerChannel } from '../peer/channel.ts';

export interface StoreLinkParts {
  readonly planner: Pick<Planner, 'setPairState' | 'fromPeer'>;
  readonly engine: Engine;
  readonly hashes: Hashes;
  readonly channel: Pick<PeerChannel, 'sendMessage'>;
  /** The salt for nonces, which must be unique to this process. Default: random. */
  readonly salt?: Uint8Array;
}

const saltBytes = 16;

export class StoreLink {
  readonly #parts: StoreLinkParts;
  readonly #nonces: NonceSequence;
  #lastReported = '';

  constructor(parts: StoreLinkParts) {
    this.#parts = parts;
    this.#nonces = { salt: parts.salt ?? randomBytes(saltBytes), counter: 0 };
  }

  /** Sends the state of the pair to the planner if it has changed. It is called after each step of the core. */
  reportPairState(): void {
    const { engine, planner } = this.#parts;
    const { peer, fencing, groups } = engine.node;
    // A peer that runs Heartbeat has no store, and counts as absent. So does a fenced one that is not silent yet.
    const isPeerUp = peer.presence === 'up' && peer.product === 'pairbeat' && fencing.proof?.by !== 'device';
    const pairState: PairState = {
      // The generation numbers the runs of the peer's daemon, so the planner notices a restart. Empty means no peer.
      peerIncarnation: isPeerUp ? String(peer.generation) : '',
      // A configuration is accepted from the peer only if the key in authkeys is strong, because a CIB can run programs
      // as root.
      isStrong: hasStrongSendingKey(engine.transport.authentication),
      // If both nodes commit during a partition, these two facts decide whose version wins: whether this node has a
      // confirmation (`proof`) that the peer is off, and how many resources it runs (`held`).
      hasFenced: fencing.proof !== undefined,
      held: countHeld(groups),
    };
    const text = `${pairState.peerIncarnation} ${pairState.isStrong} ${pairState.hasFenced} ${pairState.held}`;
    if (text === this.#lastReported) return;
    this.#lastReported = text;
    planner.setPairState(pairState);
  }

  toPeer(body: Uint8Array): void {
    const { engine, hashes, channel } = this.#parts;
    const message = wrapStoreMessage(body, engine.transport.authentication, hashes, nextNonce(this.#nonces));
    // Nothing is sent if the sending key in authkeys is too weak to encrypt with.
    if (message !== undefined) channel.sendMessage(message);
  }

  fromPeer(message: Message): void {
    const { engine, hashes, planner } = this.#parts;
    const body = unwrapStoreMessage(message, engine.transport.authentication, hashes);
    // A message that is malformed, fails authentication, or uses an unknown or weak key is dropped.
    if (body !== undefined) planner.fromPeer(body);
  }
}

function countHeld(groups: NodeState['groups']): number {
  let held = 0;
  for (const { ownership } of groups) if (ownership === 'running') held += 1;
  return held;
}

/** Returns a journal that also calls `afterStep` whenever the driver has finished its steps. */
export function afterSteps(journal: DriverJournal, afterStep: () => void): DriverJournal {
  const settled = (nowUs: number): void => {
    journal.settled(nowUs);
    afterStep();
  };
  return { ...journal, settled };
}
