/**
 * The way between the configuration stores of the two nodes. The planner has the store and no network: what it says is sealed and
 * sent here, past the node machine, and what comes from the peer's store is opened and handed on. The planner also hears from here
 * whether there is anybody to talk to.
 */
import { randomBytes } from 'node:crypto';
import type { Engine } from '../../core/engine.ts';
import type { NodeState } from '../../core/node/state.ts';
import { type NonceSequence, nextNonce } from '../../core/transport/auth/encryption.ts';
import type { Hashes } from '../../core/transport/auth/mac.ts';
import { hasStrongSendingKey, unwrapStoreMessage, wrapStoreMessage } from '../../core/transport/auth/store-messages.ts';
import type { Message } from '../../core/transport/codec/message.ts';
import type { PairState, Planner } from '../../ports/planner.ts';
import type { Driver } from '../driver/driver.ts';
import type { DriverJournal } from '../driver/driver-ports.ts';

export interface StoreLinkParts {
  readonly planner: Pick<Planner, 'setPairState' | 'fromPeer'>;
  readonly engine: Engine;
  readonly hashes: Hashes;
  readonly driver: Pick<Driver, 'feed'>;
  readonly nowUs: () => number;
  /** Of this process alone: no other packet is sealed with it. */
  readonly salt?: Uint8Array;
}

const saltBytes = 16;

export class StoreLink {
  readonly #parts: StoreLinkParts;
  readonly #sealing: NonceSequence;
  #lastReported = '';

  constructor(parts: StoreLinkParts) {
    this.#parts = parts;
    this.#sealing = { salt: parts.salt ?? randomBytes(saltBytes), counter: 0 };
  }

  /** After each step: the store hears of it when something has changed for it. */
  reportPairState(): void {
    const { engine, planner } = this.#parts;
    const { peer, fencing, groups } = engine.node;
    const isPeerUp = peer.presence === 'up' && peer.product === 'pairbeat';
    const pairState: PairState = {
      peerLife: isPeerUp ? String(peer.generation) : '',
      isStrong: hasStrongSendingKey(engine.transport.authentication),
      hasFenced: fencing.proof !== undefined,
      held: countHeld(groups),
    };
    const text = `${pairState.peerLife} ${pairState.isStrong} ${pairState.hasFenced} ${pairState.held}`;
    if (text === this.#lastReported) return;
    this.#lastReported = text;
    planner.setPairState(pairState);
  }

  toPeer(body: Uint8Array): void {
    const { engine, hashes, driver, nowUs } = this.#parts;
    const message = wrapStoreMessage(body, engine.transport.authentication, hashes, nextNonce(this.#sealing));
    if (message === undefined) return;
    driver.feed({ to: 'transport', event: { type: 'send', nowUs: nowUs(), message, dest: engine.node.options.peer } });
  }

  fromPeer(message: Message): void {
    const { engine, hashes, planner } = this.#parts;
    const body = unwrapStoreMessage(message, engine.transport.authentication, hashes);
    if (body !== undefined) planner.fromPeer(body);
  }
}

function countHeld(groups: NodeState['groups']): number {
  let held = 0;
  for (const { ownership } of groups) if (ownership === 'running') held += 1;
  return held;
}

/** Somebody who only looks when a step is over. */
export function afterSteps(journal: DriverJournal, afterStep: () => void): DriverJournal {
  const settled = (nowUs: number): void => {
    journal.settled(nowUs);
    afterStep();
  };
  return { ...journal, settled };
}
