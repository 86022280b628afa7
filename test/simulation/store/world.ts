/**
 * The world of the configuration store's simulation: two nodes, the network between them, and virtual time.
 *
 * Each node learns of membership changes after its own random delay, so for a while one node may consider itself alone
 * while the other does not.
 */
import type { StoreMessage } from '../../../src/core/cib/store/messages.ts';
import type { StoreEffect } from '../../../src/core/cib/store/state.ts';
import { fromMessage, toMessage } from '../../../src/core/cib/store/wire.ts';
import { Draw } from '../../../src/simulator/world/draw.ts';
import { StoreChecker } from './checker.ts';
import { type Cut, StoreNode, type StoreWorld } from './node.ts';

interface Planned {
  readonly atUs: number;
  readonly order: number;
  readonly run: () => void;
}

export interface Network {
  isUp: boolean;
  loss: number;
  duplicates: number;
  delayUs: readonly [number, number];
}

export class World implements StoreWorld {
  nowUs = 0;
  readonly counts = new Map<string, number>();
  readonly checker: StoreChecker;
  readonly nodes: readonly [StoreNode, StoreNode];
  readonly network: Network = { isUp: true, loss: 0, duplicates: 0, delayUs: [50, 2000] };
  readonly draw: Draw;
  /** The index of the node that is the coordinator while both are members. */
  coordinator: number;
  #planned: Planned[] = [];
  #order = 0;
  readonly #net: Draw;

  constructor(seed: number) {
    this.draw = new Draw(seed, 'world');
    this.#net = new Draw(seed, 'network');
    this.coordinator = this.draw.between(0, 1);
    this.checker = new StoreChecker(this);
    this.nodes = [
      new StoreNode(this, 'alpha', 0, new Draw(seed, 'alpha')),
      new StoreNode(this, 'beta', 1, new Draw(seed, 'beta')),
    ];
  }

  /** Receives a line for each event, if tracing is on. */
  printTrace: ((line: string) => void) | undefined;

  trace(who: StoreNode, line: () => string): void {
    this.printTrace?.(`${(this.nowUs / 1e6).toFixed(6)} ${who.name.padEnd(5)} ${line()}`);
  }

  count(what: string): void {
    this.counts.set(what, (this.counts.get(what) ?? 0) + 1);
  }

  plan(delayUs: number, run: () => void): void {
    const planned = { atUs: this.nowUs + delayUs, order: this.#order++, run };
    let at = this.#planned.length;
    while (at > 0 && isLater(planned, this.#planned[at - 1]!)) at--;
    this.#planned.splice(at, 0, planned);
  }

  runUntil(endUs: number): void {
    for (let next = this.#planned.at(-1); next !== undefined && next.atUs <= endUs; next = this.#planned.at(-1)) {
      this.#planned.pop();
      this.nowUs = next.atUs;
      next.run();
      if (this.checker.objections.length > 0) return;
    }
    this.nowUs = endUs;
  }

  peerOf(node: StoreNode): StoreNode {
    return this.nodes[0] === node ? this.nodes[1] : this.nodes[0];
  }

  send(from: StoreNode, message: StoreMessage): void {
    const to = this.peerOf(from);
    const { isUp, loss, duplicates, delayUs } = this.network;
    const read = fromMessage(toMessage(message));
    if (read === undefined) return this.checker.object('wire', `a message that cannot be read: ${message.kind}`);
    this.count(`message ${message.kind}`);
    const [fromIncarnation, toIncarnation] = [from.incarnation, to.incarnation];
    const copies = this.#net.chance(duplicates) ? 2 : 1;
    for (let copy = 0; copy < copies; copy++) {
      if (!isUp || this.#net.chance(loss)) continue;
      this.plan(this.#net.between(delayUs[0], delayUs[1]), () => {
        if (from.incarnation !== fromIncarnation || to.incarnation !== toIncarnation) return;
        this.trace(to, () => `hears ${short(read)}`);
        to.handle({ type: 'message', message: read });
      });
    }
  }

  onLocalEffect(node: StoreNode, effect: StoreEffect): void {
    this.checker.effect(node, effect);
  }

  cutShort(node: StoreNode, how: Cut): void {
    if (how === 'power') node.losePower();
    else node.kill();
    this.plan(node.draw.between(50_000, 3_000_000), () => node.powerOn());
  }

  /** Tells each node, after a random delay, that its peer has become reachable or unreachable. */
  membershipChanged(): void {
    for (const node of this.nodes) {
      const { incarnation } = node;
      const peerIncarnation = this.peerOf(node).incarnation;
      this.plan(this.#net.between(1_000, 400_000), () => {
        if (node.incarnation === incarnation && this.peerOf(node).incarnation === peerIncarnation)
          this.#reportMembership(node, peerIncarnation);
      });
    }
  }

  #reportMembership(node: StoreNode, peerIncarnation: number): void {
    if (node.state === undefined) return;
    const peer = this.peerOf(node);
    const isThere = this.network.isUp && peer.state !== undefined;
    const known = this.#reportedIncarnation.get(node.name);
    const told = `${node.incarnation} ${peerIncarnation}`;
    if (isThere === node.seesPeer && (!isThere || known === told)) return;
    if (node.seesPeer) node.handle({ type: 'peer', isMember: false, isLocalCoordinator: false });
    node.seesPeer = isThere;
    if (isThere) node.meetings += 1;
    this.#reportedIncarnation.set(node.name, told);
    if (isThere)
      node.handle({ type: 'peer', isMember: true, isLocalCoordinator: this.nodes[this.coordinator] === node });
  }

  readonly #reportedIncarnation = new Map<string, string>();
}

/** Formats a value for the trace, with digests shortened and binary data left out. */
export function short(value: unknown): string {
  return JSON.stringify(value, (name, each: unknown) =>
    typeof each === 'string' && /^[0-9a-f]{64}$/.test(each)
      ? each.slice(0, 8)
      : each instanceof Uint8Array || name === 'document' || name === 'chain'
        ? undefined
        : each,
  );
}

function isLater(left: Planned, right: Planned): boolean {
  return left.atUs > right.atUs || (left.atUs === right.atUs && left.order > right.order);
}
