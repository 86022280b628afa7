/**
 * A simulated attacker on the heartbeat network. It records all packets, including lost ones, and can send anything to
 * either node from any address. It does not know the key, except when it acts as a cloned machine.
 *
 * The checkers verify that its forged packets have no effect (S15, authenticate first; S17, no impostor), and that no
 * replayed packet takes effect twice (S16, no replay).
 */

import type { LinkId, NodeName } from '../../core/base/types.ts';
import { step as stepTransport, transportDeadline } from '../../core/transport/machine.ts';
import { createTransport, type TransportState } from '../../core/transport/state.ts';
import { Draw } from './draw.ts';
import { transportSettings } from './engine.ts';
import type { Machine } from './machine.ts';
import type { World } from './world.ts';

/**
 * The kinds of attack, each of which sends one packet. An incarnation is one run of a daemon. `reflect` returns a
 * node's own packet to it. `foreign cluster` uses the peer's name with another key, `clash of names` the victim's name
 * with another key, and `cloned machine` the victim's name with the real key.
 */
export const attacks = [
  'play back',
  'play back an earlier incarnation',
  'reflect',
  'mutate',
  'splice',
  'garbage',
  'foreign cluster',
  'clash of names',
  'cloned machine',
] as const;
export type Attack = (typeof attacks)[number];

interface Recording {
  readonly link: LinkId;
  readonly bytes: Uint8Array;
  readonly atUs: number;
}

/** The attacker keeps recent packets of each direction, and the first packets of each daemon run. */
const recentMax = 64;
const packetsPerRun = 12;
const runsMax = 12;

export class Adversary {
  /** Whether the run has an attacker. Recording packets slows the simulation. */
  active = false;
  readonly #world: World;
  readonly #draw: Draw;
  readonly #recent: readonly [Recording[], Recording[]] = [[], []];
  readonly #runs: readonly [Recording[][], Recording[][]] = [[], []];
  /** The daemon that each machine ran at its last packet. Another one marks the beginning of a new run. */
  readonly #daemons: [unknown, unknown] = [undefined, undefined];
  /** The third machines that have been created so far, by their identity and their victim. */
  readonly #others = new Map<string, Stranger>();

  constructor(world: World) {
    this.#world = world;
    this.#draw = new Draw(world.seed, 'adversary');
  }

  record(from: number, link: LinkId, bytes: Uint8Array): void {
    const recording = { link, bytes, atUs: this.#world.nowUs };
    const recent = this.#recent[from]!;
    if (recent.length < recentMax) recent.push(recording);
    else recent[this.#draw.between(0, recentMax - 1)] = recording;
    const runs = this.#runs[from]!;
    const { daemon } = this.#world.machines[from]!;
    if (this.#daemons[from] !== daemon) {
      this.#daemons[from] = daemon;
      runs.push([]);
      if (runs.length > runsMax) runs.shift();
    }
    const firstPackets = runs.at(-1)!;
    if (firstPackets.length < packetsPerRun) firstPackets.push(recording);
  }

  /** Sends one attack packet to the machine with index `at`. */
  play(attack: Attack, at: number): void {
    const machine = this.#world.machines[at]!;
    this.#world.count(`adversary: ${attack}`);
    switch (attack) {
      case 'play back':
        return this.#playBack(machine, this.#pick(this.#recent[1 - at]!));
      case 'play back an earlier incarnation':
        return this.#playBack(machine, this.#pick(this.#runs[1 - at]!.slice(0, -1).flat()));
      case 'reflect': {
        const own = this.#pick([...this.#recent[at]!, ...this.#runs[at]!.flat()]);
        // The two flags of `receive` are `intact` and `forged`. They tell the checkers what to expect.
        if (own !== undefined) machine.receive(own.link, own.bytes, false, true);
        return;
      }
      case 'mutate':
        return this.#forge(machine, (bytes) => this.#mutated(bytes));
      case 'splice':
        return this.#forge(machine, (bytes) => this.#spliced(bytes));
      case 'garbage':
        return this.#forge(machine, () => this.#garbage());
      case 'foreign cluster':
        return this.#sendAs(machine, {
          name: machine.other.name,
          uuid: machine.other.uuid,
          secret: 'of another cluster',
        });
      case 'clash of names':
        return this.#sendAs(machine, { name: machine.name, uuid: machine.uuid, secret: 'guessed' });
      case 'cloned machine':
        // The clone sends only to the original, because the peer could not distinguish the two.
        return this.#sendAs(machine, {
          name: machine.name,
          uuid: this.#draw.chance(0.5) ? machine.uuid : 'ab'.repeat(16),
          secret: undefined,
        });
    }
  }

  /**
   * Replays a packet. If the original was lost, this is a very late delivery, so the checkers must allow for that
   * delay.
   */
  #playBack(machine: Machine, recording: Recording | undefined): void {
    const world = this.#world;
    if (recording === undefined) return;
    world.longestDelayUs = Math.max(world.longestDelayUs, world.nowUs - recording.atUs);
    // `true` marks the packet as `intact`: it is an undamaged packet of the peer, and no forgery.
    machine.receive(recording.link, recording.bytes, true);
  }

  #forge(machine: Machine, make: (bytes: Uint8Array) => Uint8Array): void {
    const recording = this.#pick([...this.#recent[1 - machine.index]!, ...this.#recent[machine.index]!]);
    const link = recording?.link ?? this.#world.setup.links[0]!;
    const bytes = make(recording?.bytes ?? new Uint8Array());
    // A mutation or splice can reproduce a real packet, which would be a replay and not a forgery.
    const heard = [...this.#recent.flat(), ...this.#runs.flat(2)];
    if (!heard.some((each) => isSame(each.bytes, bytes))) machine.receive(link, bytes, false, true);
  }

  #mutated(bytes: Uint8Array): Uint8Array {
    const draw = this.#draw;
    const copy = bytes.slice();
    if (copy.length === 0) return copy;
    switch (draw.between(0, 3)) {
      case 0:
        return copy.slice(0, draw.between(0, copy.length - 1));
      case 1:
        for (let flips = draw.between(1, 8); flips > 0; flips--) {
          const bit = draw.between(0, copy.length * 8 - 1);
          copy[bit >> 3] = copy[bit >> 3]! ^ (1 << (bit & 7));
        }
        return copy;
      case 2: {
        // Change a digit, which hits a length, a key number, a generation or a sequence number.
        const digits = [...copy.keys()].filter((at) => copy[at]! >= 0x30 && copy[at]! <= 0x39);
        if (digits.length > 0) copy[draw.pick(digits)] = 0x30 + draw.between(0, 9);
        return copy;
      }
      default: {
        const at = draw.between(0, copy.length);
        return new Uint8Array([...copy.slice(0, at), ...this.#noise(draw.between(1, 40)), ...copy.slice(at)]);
      }
    }
  }

  /** Joins the beginning of one packet with the end of another. */
  #spliced(bytes: Uint8Array): Uint8Array {
    const draw = this.#draw;
    const other = this.#pick(this.#recent.flat())?.bytes ?? bytes;
    return new Uint8Array([
      ...bytes.slice(0, draw.between(0, bytes.length)),
      ...other.slice(draw.between(0, other.length)),
    ]);
  }

  #garbage(): Uint8Array {
    const draw = this.#draw;
    // Sometimes begin like one of Heartbeat's message formats, so that the parser gets further.
    const start = draw.pick(['', '', '###\n', '>>>\n', '$$$\n', '###\n14:', '###\n99999:']);
    return new Uint8Array([...new TextEncoder().encode(start), ...this.#noise(draw.between(0, 600))]);
  }

  #noise(length: number): Uint8Array {
    return Uint8Array.from({ length }, () => this.#draw.between(0, 255));
  }

  /** Sends one packet of a third machine with the identity `who`. An undefined `secret` means the pair's real key. */
  #sendAs(
    machine: Machine,
    who: { readonly name: NodeName; readonly uuid: string; readonly secret: string | undefined },
  ): void {
    const id = `${who.name} ${who.uuid} ${who.secret} to ${machine.name}`;
    const stranger = this.#others.get(id) ?? new Stranger(this.#world, machine, who);
    this.#others.set(id, stranger);
    const bytes = this.#draw.pick(stranger.nextPackets());
    if (bytes !== undefined) machine.receive(this.#draw.pick(this.#world.setup.links), bytes, false, true);
  }

  #pick(recordings: readonly Recording[]): Recording | undefined {
    return recordings.length === 0 ? undefined : this.#draw.pick(recordings);
  }
}

/**
 * A third machine that runs the real transport, either with another key or, as a cloned machine, with the pair's key.
 */
class Stranger {
  readonly #transport: TransportState;
  #nowUs = 1_000_000;

  constructor(
    world: World,
    machine: Machine,
    { name, uuid, secret }: { readonly name: NodeName; readonly uuid: string; readonly secret: string | undefined },
  ) {
    const authentication = machine.other.keys;
    const [key] = authentication.keys;
    this.#transport = createTransport({
      localNode: name,
      localUuid: uuid,
      // The generation numbers a daemon's runs. This one is far above the victim's, so that it looks like a newer run.
      generation: machine.disk.generation + 1000,
      peer: name === machine.name ? machine.other.name : machine.name,
      ...transportSettings(machine.files),
      authentication:
        secret === undefined
          ? authentication
          : { ...authentication, sendIndex: key!.index, keys: [{ ...key!, secret }] },
      seed: world.seed,
      persistedPeers: [],
      hashes: world.hashes,
      entropy: `of a stranger who calls himself ${name}`,
      capabilities: [],
      wallSeconds: 1_700_000_000,
      loadAverage: '0.00 0.00 0.00 1/1 1',
    });
    this.nextPackets('start');
  }

  /** Advances this machine's clock to its next timer, and returns the packets that it sends then. */
  nextPackets(type: 'start' | 'timer' = 'timer'): Uint8Array[] {
    this.#nowUs = Math.max(this.#nowUs, transportDeadline(this.#transport) ?? 0);
    const effects = stepTransport(this.#transport, { type, nowUs: this.#nowUs });
    return effects.flatMap((effect) => (effect.type === 'transmit' ? [effect.bytes] : []));
  }
}

function isSame(left: Uint8Array, right: Uint8Array): boolean {
  return left.length === right.length && left.every((byte, at) => byte === right[at]);
}
