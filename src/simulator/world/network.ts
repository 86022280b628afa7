/**
 * The simulated network between the two nodes. Each direction of each link is a path with its own faults: cut, loss,
 * duplication, corruption, reordering and a size limit. It also models the connectivity to ping nodes and the cable of
 * the client network.
 */

import type { LinkId } from '../../core/base/types.ts';
import { detourLink } from '../../core/transport/detour-state.ts';
import { Draw } from './draw.ts';
import type { Machine } from './machine.ts';
import { nodeNames } from './setup.ts';
import type { World } from './world.ts';

/** `loss`, `duplicate`, `corrupt` and `reorder` are probabilities per packet. */
export interface PathFaults {
  cut: boolean;
  loss: number;
  duplicate: number;
  corrupt: number;
  reorder: number;
  /** The largest extra delay of a reordered packet. */
  reorderUs: number;
  /** The size above which packets are dropped. */
  largestBytes: number;
}

/** The number of packets that are recorded per direction for the replay fault. */
const recordedMax = 64;

export class SimNetwork {
  readonly #world: World;
  /** The paths, by the index of the sending node and then of the link. */
  readonly paths: readonly [PathFaults[], PathFaults[]];
  readonly #recorded: readonly [Recording[], Recording[]] = [[], []];
  recording = false;
  /** The size above which every path drops datagrams for the whole run, as long as `hasOnlySmallDatagrams` is true. */
  readonly payloadLimit: number;
  #hasOnlySmallDatagrams = true;
  /** The random streams of each direction. Latency has its own stream, so that faults do not change it. */
  readonly #streams: readonly { readonly latency: Draw; readonly draw: Draw }[];
  readonly #recorder: Draw;
  /** Whether each machine is cut off from the ping nodes. This does not affect the heartbeat links. */
  readonly outsideCut: [boolean, boolean] = [false, false];
  /**
   * Whether each machine's client cable is unplugged. It is `undefined`, and not reported to the daemons, until a fault
   * first touches a cable.
   */
  readonly unplugged: [boolean | undefined, boolean | undefined] = [undefined, undefined];
  /** Whether the heartbeat links use the client cable too, so that an unplugged machine has no carrier at all. */
  hasOneCable = false;
  /** Whether the device of each machine's service addresses has been deleted. */
  readonly lacksDevice: [boolean, boolean] = [false, false];

  constructor(world: World) {
    this.#world = world;
    this.#streams = [0, 1].map((from) => ({
      latency: new Draw(world.seed, `latency from ${from}`),
      draw: new Draw(world.seed, `wire from ${from}`),
    }));
    this.#recorder = new Draw(world.seed, 'recorder');
    this.payloadLimit = world.setup.payloadLimit ?? Number.POSITIVE_INFINITY;
    // The last path is the service network, which only the detour uses: the fallback for keepalives while all
    // configured links are down.
    const pathCount = world.setup.links.length + (world.setup.serviceNetwork === true ? 1 : 0);
    const make = () => Array.from({ length: pathCount }, () => perfectPath());
    this.paths = [make(), make()];
  }

  /**
   * Whether no node has run the oldest release so far. That release cannot split a large
   * message into small datagrams, so `payloadLimit` no longer applies once a node has run it.
   */
  get hasOnlySmallDatagrams(): boolean {
    const [first, second] = this.#world.machines;
    this.#hasOnlySmallDatagrams &&= first?.version !== 'oldest' && second?.version !== 'oldest';
    return this.#hasOnlySmallDatagrams;
  }

  transmit(from: number, link: LinkId, bytes: Uint8Array): void {
    const world = this.#world;
    const { setup } = world;
    const { latency, draw } = this.#streams[from]!;
    const linkIndex = link === detourLink ? setup.links.length : setup.links.indexOf(link);
    const path = this.paths[from]![linkIndex]!;
    if (this.recording) this.#record(from, link, bytes);
    // The simulated attacker overhears every packet, even one that is then lost, as material for its attacks.
    if (world.adversary.active) world.adversary.record(from, link, bytes);
    if (this.hasOnlySmallDatagrams && bytes.length > this.payloadLimit)
      return world.count('datagram lost for its size');
    if (path.cut) return;
    if (bytes.length > path.largestBytes) return world.count('datagram lost for its size');
    if (draw.chance(path.loss)) {
      world.coverage.count('datagram lost');
      return;
    }
    const copies = draw.chance(path.duplicate) ? 2 : 1;
    for (let copy = 0; copy < copies; copy++) {
      let delayUs = setup.latencyUs + (setup.latencyJitterUs > 0 ? latency.between(0, setup.latencyJitterUs) : 0);
      if (draw.chance(path.reorder)) {
        delayUs += draw.between(0, path.reorderUs);
        world.coverage.count('datagram delayed');
      }
      const damaged = draw.chance(path.corrupt);
      if (damaged) world.coverage.count('datagram damaged');
      const arriving = damaged ? damage(bytes, draw.between(0, bytes.length * 8 - 1)) : bytes;
      // The last argument of `receive` tells the checkers that this is an intact, original packet of the peer.
      world.schedule(delayUs, () => world.machines[1 - from]!.receive(link, arriving, !damaged));
    }
  }

  /** Replays one recorded packet of the node with index `from`. */
  replay(from: number): void {
    const recordings = this.#recorded[from]!;
    if (recordings.length === 0) return;
    const { link, bytes } = this.#recorder.pick(recordings);
    this.#world.coverage.count('datagram replayed');
    this.#world.machines[1 - from]!.receive(link, bytes, false);
  }

  reachesOutside(from: number): boolean {
    return !this.outsideCut[from];
  }

  /** Unplugs or reconnects the client cable of these nodes. */
  plug(nodes: readonly string[], isOut: boolean): void {
    const { machines } = this.#world;
    for (const { index, name } of machines)
      this.unplugged[index] = nodes.includes(name) ? isOut : (this.unplugged[index] ?? false);
    // Each daemon is told the state of its own cable. A suspended one learns it when it resumes.
    for (const { daemon } of machines) daemon?.deliver('control', () => daemon.reportCarrier());
  }

  /** Deletes the device of the service addresses, as a network manager does, or creates it again without them. */
  setDevice({ index, name, kernel }: Machine, exists: boolean): void {
    this.lacksDevice[index] = !exists;
    for (const { written, isAddress } of exists ? [] : [...this.#world.truth.all(index)])
      if (isAddress) kernel.removeAddress(written);
    this.plug([name], !exists);
  }

  /** Ends all network faults. */
  heal(): void {
    if (this.unplugged.includes(true)) this.plug(nodeNames, false);
    this.outsideCut.fill(false);
    for (const direction of this.paths) for (const path of direction) Object.assign(path, perfectPath());
  }

  #record(from: number, link: LinkId, bytes: Uint8Array): void {
    const recordings = this.#recorded[from]!;
    const recording = { link, bytes };
    if (recordings.length < recordedMax) recordings.push(recording);
    // A full list is only rarely updated, so that old packets stay available for a replay.
    else if (this.#recorder.chance(0.05)) recordings[this.#recorder.between(0, recordedMax - 1)] = recording;
  }
}

interface Recording {
  readonly link: LinkId;
  readonly bytes: Uint8Array;
}

function perfectPath(): PathFaults {
  return {
    cut: false,
    loss: 0,
    duplicate: 0,
    corrupt: 0,
    reorder: 0,
    reorderUs: 0,
    largestBytes: Number.POSITIVE_INFINITY,
  };
}

function damage(bytes: Uint8Array, bit: number): Uint8Array {
  const copy = bytes.slice();
  copy[bit >> 3] = copy[bit >> 3]! ^ (1 << (bit & 7));
  return copy;
}
