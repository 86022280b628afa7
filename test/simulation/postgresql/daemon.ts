/** The facts and attributes that a daemon gives its manager. Reports and attributes reach the peer separately, and late. */
import type { InstanceFacts, PairFacts } from '../../../src/core/agent-kit/resident.ts';
import { messageAttribute } from '../../../src/postgresql/manager/peer-message.ts';
import type { SimulatedNode } from './node.ts';

export class SimulatedDaemon {
  readonly #node: SimulatedNode;
  #version = 1;
  #sent = 0;
  readonly #delivered = { report: 0, attributes: 0 };
  #peerStoppedAtVersion: number | undefined = 1;
  isRunning = true;
  generation = 1;
  peerGeneration = 1;
  peerIs: PairFacts['peerIs'] = 'up';
  readonly attributes = new Map<string, string>();
  peerAttributes: ReadonlyMap<string, string> = new Map();

  constructor(node: SimulatedNode) {
    this.#node = node;
  }

  get hasContact(): boolean {
    const { peer, faults } = this.#node;
    return this.isRunning && peer.daemon.isRunning && !faults.has('heartbeat') && !peer.faults.has('heartbeat');
  }

  pairFacts(): PairFacts | undefined {
    if (!this.isRunning) return undefined;
    const { name, peer, facts, pair } = this.#node;
    const peerStoppedAtVersion = this.peerIs === 'up' ? this.#peerStoppedAtVersion : undefined;
    return {
      pid: 1,
      self: name,
      peer: peer.name,
      generation: this.generation,
      peerGeneration: this.peerGeneration,
      peerIs: this.peerIs,
      hasFencing: true,
      isProtected: true,
      instances: [peerStoppedAtVersion === undefined ? { ...facts } : { peerStoppedAtVersion, ...facts }],
      ...pair,
    };
  }

  start(state: 'stopped' | 'unknown'): void {
    this.isRunning = true;
    this.generation += 1;
    this.#version = this.peerGeneration = 0;
    this.peerIs = 'lost';
    this.attributes.clear();
    this.peerAttributes = new Map();
    this.setFacts({ state, role: state, heldAtVersion: 1 });
    this.exchange();
  }

  setFacts(changes: Partial<InstanceFacts>): void {
    const { facts } = this.#node;
    this.#version += 1;
    if (facts.state === 'stopped') facts.heldAtVersion = this.#version;
    Object.assign(facts, changes);
    this.#node.trace(`facts ${JSON.stringify(changes)}`);
    this.#node.agent.notify();
    this.#sendReport();
  }

  setPeer(peerIs: PairFacts['peerIs']): void {
    if (peerIs !== this.peerIs) this.#node.trace(`peer is ${peerIs}`);
    this.peerIs = peerIs;
    this.#node.agent.notify();
  }

  setAttribute(name: string, value: string | undefined): void {
    if (!this.isRunning) return;
    if (value === undefined) this.attributes.delete(name);
    else this.attributes.set(name, value);
    const isMessage = name.startsWith(messageAttribute(''));
    if (isMessage || name.startsWith('master-')) this.#node.trace(`${name} = ${value}`);
    if (isMessage) this.#sendAttributes();
  }

  /** Both daemons repeat their state when they meet. */
  exchange(): void {
    for (const daemon of [this, this.#node.peer.daemon]) {
      daemon.#sendReport();
      daemon.#sendAttributes();
    }
  }

  #sendReport(): void {
    const { generation } = this;
    const stoppedAtVersion = this.#node.facts.state === 'stopped' ? this.#version : undefined;
    this.#send('report', (peer) => {
      peer.peerGeneration = generation;
      peer.#peerStoppedAtVersion = stoppedAtVersion;
      peer.setPeer('up');
    });
  }

  #sendAttributes(): void {
    const attributes = new Map(this.attributes);
    this.#send('attributes', (peer) => {
      peer.peerAttributes = attributes;
      peer.#node.agent.notify();
    });
  }

  /** A message is lost if a later one overtakes it, if the link is cut, or if either daemon restarts. */
  #send(kind: 'report' | 'attributes', receive: (peer: SimulatedDaemon) => void): void {
    const { world, peer } = this.#node;
    const number = ++this.#sent;
    const generations = (): number => this.generation + peer.daemon.generation;
    const sentIn = generations();
    const deliver = (): void => {
      if (!this.hasContact || number < this.#delivered[kind] || generations() !== sentIn) return;
      this.#delivered[kind] = number;
      receive(peer.daemon);
    };
    const delayMs = world.disturbance.delayMs('message');
    if (delayMs === 0) deliver();
    else world.time.after(delayMs, deliver);
  }
}
