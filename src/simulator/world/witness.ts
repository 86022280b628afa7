/**
 * The simulated witness: the server that gives its vote to one node, and the nodes' clients for it. It follows the
 * contract of the `Witness` port (core/lease/witness-request.ts) for both kinds. `etcd` keeps a record whose vote lasts
 * until it is released. `qnetd` gives its vote to the first claimant, for as long as that one stays connected.
 *
 * A request travels to the server, takes effect there, and its answer travels back. It can be lost or delayed at each
 * point, so it may take effect after its timeout, but never after a later request of the same node.
 */
import { usPerMs } from '../../core/base/types.ts';
import type { WitnessSettings } from '../../core/config/runtime/witness.ts';
import type { WitnessAnswer, WitnessRequest } from '../../core/lease/witness-request.ts';
import type { Daemon } from './daemon.ts';
import { Draw } from './draw.ts';
import type { World } from './world.ts';

export interface WitnessSetup {
  readonly kind: 'etcd' | 'qnetd';
  /** Whether ha.cf names a watchdog device. */
  readonly hasWatchdog: boolean;
  /** The range of the time that a request or an answer normally travels. */
  readonly latencyUs: readonly [number, number];
  /** The range of the time from a reset by the watchdog to the start of the daemon. */
  readonly bootUs: readonly [number, number];
}

/** The pair's name at the witness in the first configuration. Another name stands for another witness. */
export const firstWitnessName = 'pair';

export const settingsOfWitness = ({ kind }: WitnessSetup, name: string): WitnessSettings => ({
  id: `${kind} ${name}`,
  keepsState: kind === 'etcd',
});

/** qnetd drops a member that it does not hear. A client leaves by itself when its daemon stops claiming. */
const silentMemberUs = 1_500_000;
const idleMemberUs = 5_000_000;

/** What the server knows about one name. The holder is the daemon that last claimed the vote. */
interface PairRecord {
  holder: Daemon | undefined;
  claimedUs: number;
  /** Grows whenever the vote is given anew. */
  tenure: number;
}

type Holder = Extract<WitnessAnswer, { ok: true }>['holder'];
const noAnswer: WitnessAnswer = { ok: false, problem: { code: 'witness-no-answer', fields: {} } };

export class SimWitness {
  /** For each node, the number of faults that drop its requests, and the number that drop the answers to it. */
  readonly lostRequests: [number, number] = [0, 0];
  readonly lostAnswers: [number, number] = [0, 0];
  /** The longest extra delay of a request or an answer. */
  extraDelayUs = 0;
  readonly #world: World;
  readonly #setup: WitnessSetup;
  readonly #draw: Draw;
  readonly #records = new Map<string, PairRecord>();
  /** For each node, the number of the newest request that has taken effect. */
  readonly #applied: [number, number] = [0, 0];
  /** The tenure in which a daemon's previous answer was given, if that was `self`. */
  readonly #confirmed = new WeakMap<Daemon, number>();
  #requests = 0;
  #tenures = 0;
  #isDown = false;
  /** The requests that wait while the server is frozen. */
  #backlog: (() => void)[] | undefined;

  constructor(world: World, setup: WitnessSetup) {
    this.#world = world;
    this.#setup = setup;
    this.#draw = new Draw(world.seed, 'witness');
  }

  get isWorking(): boolean {
    return !this.#isDown && this.#backlog === undefined;
  }

  ask(daemon: Daemon, name: string, request: WitnessRequest, timeoutMs: number, then: (answer: WitnessAnswer) => void) {
    const world = this.#world;
    const { machine } = daemon;
    const { index } = machine;
    const number = ++this.#requests;
    let isAnswered = false;
    const answer = (given: WitnessAnswer, tenure?: number): void => {
      if (isAnswered) return;
      isAnswered = true;
      timeout.cancelled = true;
      then(this.#withContinuity(daemon, given, tenure));
    };
    const timeout = world.schedule(machine.worldUsFor(timeoutMs * usPerMs), () => answer(noAnswer));
    const takeEffect = (): void => {
      if (number < this.#applied[index]!) return;
      this.#applied[index] = number;
      if (isAnswered) world.count('witness request took effect after its timeout');
      const holder =
        this.#setup.kind === 'etcd' ? this.#etcd(daemon, name, request) : this.#qnetd(daemon, name, request);
      const tenure = holder === 'self' ? this.#records.get(name)?.tenure : undefined;
      if (this.lostAnswers[index] === 0) world.schedule(this.#travelUs(), () => answer({ ok: true, holder }, tenure));
    };
    if (this.lostRequests[index]! > 0) return;
    world.schedule(this.#travelUs(), () => {
      if (this.#isDown) answer(noAnswer);
      else if (this.#backlog === undefined) takeEffect();
      else this.#backlog.push(takeEffect);
    });
  }

  /** Ends the server's process. qnetd forgets everything, and etcd nothing. */
  stop(): void {
    this.#isDown = true;
    this.#backlog = undefined;
    if (this.#setup.kind === 'qnetd') this.loseState();
  }

  start(): void {
    this.#isDown = false;
  }

  freeze(): void {
    this.#backlog ??= [];
  }

  /** Handles the waiting requests in any order. */
  thaw(): void {
    const backlog = this.#backlog ?? [];
    this.#backlog = undefined;
    for (const takeEffect of this.#draw.shuffled(backlog)) takeEffect();
  }

  loseState(): void {
    this.#records.clear();
  }

  #travelUs(): number {
    const extraUs = this.extraDelayUs > 0 ? this.#draw.between(0, this.extraDelayUs) : 0;
    return this.#draw.between(...this.#setup.latencyUs) + extraUs;
  }

  #withContinuity(daemon: Daemon, answer: WitnessAnswer, tenure: number | undefined): WitnessAnswer {
    if (this.#setup.kind === 'etcd') return answer;
    const isUnbroken = tenure !== undefined && this.#confirmed.get(daemon) === tenure;
    if (tenure === undefined) this.#confirmed.delete(daemon);
    else this.#confirmed.set(daemon, tenure);
    return answer.ok && isUnbroken ? { ...answer, isUnbroken } : answer;
  }

  #etcd(daemon: Daemon, name: string, request: WitnessRequest): Holder {
    if (!this.#records.has(name) && request !== 'create' && request !== 'seize') return 'unrecorded';
    const record = this.#recordOf(name);
    const { machine } = daemon;
    if ((request === 'release' || request === 'create') && record.holder?.machine === machine)
      record.holder = undefined;
    if (request === 'seize' || (request === 'claim' && record.holder === undefined)) record.holder = daemon;
    if (record.holder === undefined) return 'nobody';
    return record.holder.machine === machine ? 'self' : 'peer';
  }

  #qnetd(daemon: Daemon, name: string, request: WitnessRequest): Holder {
    const record = this.#recordOf(name);
    if (this.#hasLeft(record)) record.holder = undefined;
    if (request !== 'claim' && request !== 'seize') {
      if (record.holder === daemon) record.holder = undefined;
      return 'nobody';
    }
    if (record.holder === undefined) Object.assign(record, { holder: daemon, tenure: ++this.#tenures });
    if (record.holder !== daemon) return 'peer';
    record.claimedUs = this.#world.nowUs;
    return 'self';
  }

  /** Returns whether the holder's connection to qnetd has ended. */
  #hasLeft({ holder, claimedUs }: PairRecord): boolean {
    if (holder === undefined) return false;
    const { powered, frozen, index } = holder.machine;
    const isHeard = powered && !frozen && this.lostRequests[index] === 0;
    if (isHeard && holder.ended) return true;
    return this.#world.nowUs - claimedUs > (isHeard ? idleMemberUs : silentMemberUs);
  }

  #recordOf(name: string): PairRecord {
    const record = this.#records.get(name) ?? { holder: undefined, claimedUs: 0, tenure: 0 };
    this.#records.set(name, record);
    return record;
  }
}
