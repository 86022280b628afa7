/**
 * Runs the real configuration stores inside a simulated pair in crm mode. They use disks that fail with their machines,
 * and exchange encrypted messages over the simulated network, as in the daemon. The nodes use the committed
 * configuration, and the store's checker verifies S11 to S14 (versions, durability, divergence, atomic files).
 */

import { buildVersionFile } from '../../../src/core/cib/store/commit.ts';
import { currentFile, ringFiles } from '../../../src/core/cib/store/file-layout.ts';
import type { StoreMessage } from '../../../src/core/cib/store/messages.ts';
import { withRootVersion } from '../../../src/core/cib/store/root-element.ts';
import { type Candidate, currentDigest, type StoreEffect, type StoreEvent } from '../../../src/core/cib/store/state.ts';
import { type Digest, noPrecedence, type VersionEntry } from '../../../src/core/cib/store/version-file.ts';
import type { EngineEffect, EngineEvent } from '../../../src/core/engine.ts';
import { StoreLink } from '../../../src/daemon/crm/store-link.ts';
import { nodeSha256 } from '../../../src/io/files/configuration-store.ts';
import { PeerStore } from '../../../src/planner/peer-store.ts';
import type { PairState } from '../../../src/ports/planner.ts';
import type { Configurations } from '../../../src/simulator/world/configurations.ts';
import type { Daemon } from '../../../src/simulator/world/daemon.ts';
import { planAnswered } from '../../../src/simulator/world/daemon-events.ts';
import { Draw } from '../../../src/simulator/world/draw.ts';
import type { Machine } from '../../../src/simulator/world/machine.ts';
import type { World } from '../../../src/simulator/world/world.ts';
import { StoreChecker, tokenIn } from '../store/checker.ts';
import { type Cut, directory, StoreNode, type StoreWorld } from '../store/node.ts';
import { type CrmScene, cibText, filesOf } from './crm-configurations.ts';

/** The delay of the pipe between daemon and planner. */
const pipeUs = 200;
const usPerMs = 1000;

/** A machine with the store of its planner. */
interface Place {
  readonly machine: Machine;
  readonly node: StoreNode;
  daemon?: Daemon;
  link?: StoreLink;
  peer?: PeerStore;
  word?: PairState;
}

export type Edit = (scene: CrmScene, draw: Draw, version: number) => CrmScene;

export class StoredConfigurations implements Configurations, StoreWorld {
  readonly checker: StoreChecker;
  readonly nodes: readonly [StoreNode, StoreNode];
  readonly #world: World;
  readonly #places: readonly [Place, Place];
  /** The scenes, by the unique mark in their CIB. */
  readonly #scenes = new Map<string, CrmScene>();
  /** The scenes, by the digest that the nodes use for them. */
  readonly #active = new Map<string, CrmScene>();
  readonly #edit: Edit;
  #commits = 0;

  constructor(world: World, begin: CrmScene, edit: Edit) {
    this.#world = world;
    this.#edit = edit;
    this.checker = new StoreChecker(this);
    const place = (at: 0 | 1): Place => {
      const machine = world.machines[at];
      const draw = new Draw(world.seed, `configuration of ${machine.name}`);
      return { machine, node: new StoreNode(this, machine.name, at, draw, machine.disk.faults) };
    };
    this.#places = [place(0), place(1)];
    this.nodes = [this.#places[0].node, this.#places[1].node];
    this.#putOnBoth(begin);
  }

  /** Copies the first configuration to both nodes, as an administrator would. */
  #putOnBoth(begin: CrmScene): void {
    const entry: Omit<VersionEntry, 'digest'> = {
      version: { adminEpoch: 0, epoch: 2, numUpdates: 0 },
      parent: '',
      who: 'root',
      when: '',
      tool: currentFile,
      node: this.nodes[0].name,
      difference: [],
    };
    const { bytes } = buildVersionFile(withRootVersion(this.#documentOf(begin), entry.version)!, entry, nodeSha256);
    for (const { disk } of this.nodes) {
      for (const name of [ringFiles[0]!, currentFile]) {
        disk.diskModel.write(`${directory}/${name}`, bytes);
        disk.diskModel.sync(`${directory}/${name}`);
      }
      disk.diskModel.syncDirectory(directory);
    }
  }

  #documentOf(scene: CrmScene): string {
    const mark = `token-${++this.#commits}`;
    this.#scenes.set(mark, scene);
    return cibText(scene, this.#world.setup.fencing !== undefined, mark);
  }

  /** Returns the scene that the planner uses for a digest. */
  sceneOf(configuration: string): CrmScene | undefined {
    return this.#active.get(configuration);
  }

  begins(machine: Machine): void {
    const place = this.#placeOf(machine);
    const { current } = place.node.load();
    if (current !== undefined)
      machine.files = { ...machine.files, ...this.#filesOf(current.document, current.entry.digest) };
    place.node.powerOn();
  }

  ended(machine: Machine): void {
    const place = this.#placeOf(machine);
    delete place.daemon;
    delete place.link;
    delete place.word;
    place.node.kill();
  }

  powerLost(machine: Machine): void {
    this.#placeOf(machine).node.losePower();
  }

  heal(): void {
    for (const node of this.nodes) node.cut = undefined;
  }

  edit(machine: Machine, change: number): 'missed' | undefined {
    const { node, peer } = this.#placeOf(machine);
    const { current } = node.state ?? {};
    if (current === undefined || peer === undefined) return 'missed';
    const draw = new Draw(change, 'edit');
    if (draw.chance(0.15)) node.cut = { steps: draw.between(1, 24), how: draw.chance(0.6) ? 'power' : 'kill' };
    if (draw.chance(0.05)) node.rot();
    const scene = this.#scenes.get(tokenIn(current.document))!;
    const document = this.#documentOf(this.#edit(scene, draw, this.#commits));
    const candidate: Candidate = {
      document,
      parent: current.entry.digest,
      who: 'root',
      when: '',
      tool: 'crm configure',
    };
    const { incarnation: life } = node;
    peer.whenHandshakeEnds(() => {
      if (node.incarnation !== life) return;
      const id = this.checker.asks(node, tokenIn(new TextEncoder().encode(document)), candidate.parent);
      this.#world.count('configuration changed');
      node.handle({ type: 'commit', id, candidate });
      this.#judge();
    });
    return undefined;
  }

  missing(): readonly string[] {
    const [first, second] = this.nodes.map(({ state }) => (state === undefined ? 'none' : currentDigest(state)));
    if (first !== second) return [`the configurations differ: ${first?.slice(0, 8)} ${second?.slice(0, 8)}`];
    const busy = this.nodes.filter(
      ({ state }) =>
        state === undefined ||
        state.job !== undefined ||
        state.waiting.length > 0 ||
        state.unacknowledged !== undefined ||
        state.proposal !== undefined,
    );
    if (busy.length > 0) return busy.map(({ name }) => `${name} has not finished with its configuration`);
    this.checker.ended();
    this.#judge();
    return [];
  }

  // Passes the daemon's effects to its planner.

  effect(_world: World, daemon: Daemon, effect: EngineEffect): void {
    const place = this.#placeOf(daemon.machine);
    if (effect.type === 'storeMessage') this.#linkOf(place, daemon).fromPeer(effect.message);
    // The store's process dies at the same requests as the simulated planner.
    if (effect.type === 'ask' && effect.question.id % 17 === 0) this.cutShort(place.node, 'kill');
  }

  stepped(_world: World, daemon: Daemon, _event: EngineEvent | undefined): void {
    if (!daemon.ended) this.#linkOf(this.#placeOf(daemon.machine), daemon).reportPairState();
  }

  #linkOf(place: Place, daemon: Daemon): StoreLink {
    if (place.link !== undefined && place.daemon === daemon) return place.link;
    const { machine, node } = place;
    place.daemon = daemon;
    // A pipe keeps order, but the world draws the order of simultaneous events.
    const inPipe: (() => void)[] = [];
    const throughPipe = (arrive: () => void): void => {
      inPipe.push(arrive);
      this.plan(pipeUs, () => inPipe.shift()!(), node);
    };
    place.link = new StoreLink({
      engine: daemon.engine,
      hashes: this.#world.hashes,
      channel: {
        sendMessage(message) {
          const dest = daemon.engine.node.options.peer;
          daemon.feed({ to: 'transport', event: { type: 'send', nowUs: machine.clock(), message, dest } });
        },
      },
      salt: new Uint8Array(16).fill(machine.daemonStarts),
      planner: {
        setPairState: (word) => {
          place.word = word;
          throughPipe(() => place.peer?.setPeerStatus(word));
        },
        fromPeer: (body) => throughPipe(() => place.peer?.receive(body)),
      },
    });
    return place.link;
  }

  // The interface that the stores need from their environment.

  get nowUs(): number {
    return this.#world.nowUs;
  }

  peerOf(node: StoreNode): StoreNode {
    return this.nodes[0] === node ? this.nodes[1] : this.nodes[0];
  }

  plan(delayUs: number, run: () => void, node: StoreNode): void {
    const { machine } = this.#placeAt(node);
    const { boots } = machine;
    this.#world.schedule(delayUs, () =>
      machine.runUnlessFrozen(() => {
        if (machine.boots !== boots) return;
        run();
        this.#judge();
      }),
    );
  }

  trace(node: StoreNode, line: () => string): void {
    this.#world.trace(this.#placeAt(node).machine, 'store', line);
  }

  count(): void {}

  /** Called when a planner has started or exited. */
  membershipChanged(node: StoreNode): void {
    const place = this.#placeAt(node);
    const { state, incarnation: life } = node;
    delete place.peer;
    node.seesPeer = false;
    node.precedence = noPrecedence;
    if (state === undefined) return;
    const store = {
      state,
      handle: (event: StoreEvent): void => {
        if (event.type === 'precedence') node.precedence = event.precedence;
        if (event.type === 'peer') {
          node.seesPeer = event.isMember;
          node.meetings += event.isMember ? 1 : 0;
        }
        node.handle(event);
      },
    };
    const say = (body: Uint8Array): void => {
      const { daemon, link } = place;
      this.plan(pipeUs, () => daemon?.deliver('control', () => link?.toPeer(body)), node);
    };
    place.peer = new PeerStore(store, place.machine.index === 0, say, (delayMs, run) => {
      let isWanted = true;
      this.plan(delayMs * usPerMs, () => isWanted && node.incarnation === life && run(), node);
      return () => {
        isWanted = false;
      };
    });
    if (place.word !== undefined) place.peer.setPeerStatus(place.word);
    if (state.current !== undefined) this.#configure(place, state.current.document, state.current.entry.digest);
  }

  send(from: StoreNode, message: StoreMessage): void {
    this.#placeAt(from).peer?.send(message);
  }

  onLocalEffect(node: StoreNode, effect: StoreEffect): void {
    this.checker.effect(node, effect);
    if (effect.type === 'changed') this.#configure(this.#placeAt(node), effect.document, effect.digest);
  }

  cutShort(node: StoreNode, how: Cut): void {
    const { machine, daemon } = this.#placeAt(node);
    const inUs = node.draw.between(50_000, 3_000_000);
    if (how === 'power') {
      const { boots } = machine;
      node.losePower();
      // Schedule the crash, because it must not happen in the middle of a step.
      this.#world.schedule(0, () => machine.boots === boots && machine.crash());
      this.#world.schedule(inUs, () => machine.powerOn());
      return;
    }
    node.kill();
    if (daemon !== undefined) planAnswered(daemon, undefined);
    this.plan(inUs, () => machine.daemon !== undefined && node.powerOn(), node);
  }

  /** Sends the active configuration from the planner to its daemon. */
  #configure({ machine, node }: Place, document: Uint8Array, digest: Digest): void {
    const files = this.#filesOf(document, digest);
    this.#world.files = { ...this.#world.files, ...files };
    this.plan(pipeUs, () => machine.write({ ...machine.files, ...files }), node);
  }

  #filesOf(document: Uint8Array, digest: Digest) {
    const scene = this.#scenes.get(tokenIn(document))!;
    const crmDigest = digest.slice(0, 32);
    this.#active.set(crmDigest, scene);
    return { ...filesOf(scene), crmDigest };
  }

  #judge(): void {
    const [objection] = this.checker.objections;
    if (objection !== undefined) this.#world.violate(objection.rule, objection.text);
  }

  #placeOf(machine: Machine): Place {
    return this.#places[machine.index === 0 ? 0 : 1];
  }

  #placeAt(node: StoreNode): Place {
    return this.#places[this.nodes[0] === node ? 0 : 1];
  }
}
