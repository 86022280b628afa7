/** A simulated pair, and the things that an operator or an accident can do to it. */
import { usPerSecond } from '../../../../src/core/base/types.ts';
import { allCheckers } from '../../../../src/simulator/checkers/all.ts';
import type { Repair } from '../../../../src/simulator/faults/fault.ts';
import { Draw } from '../../../../src/simulator/world/draw.ts';
import { settingsOf } from '../../../../src/simulator/world/engine.ts';
import type { Machine } from '../../../../src/simulator/world/machine.ts';
import { World } from '../../../../src/simulator/world/world.ts';
import { earlierCore } from '../previous/release.ts';
import { nameOf, type SimulatedCase } from './cases.ts';
import { Observer } from './observer.ts';
import { type CibEdits, planner, setupOf } from './pair-files.ts';

export const tickS = 0.2;

export const together =
  (repairs: readonly Repair[]): Repair =>
  () => {
    for (const repair of repairs) repair();
  };

export class Site {
  readonly world: World;
  readonly kind: SimulatedCase;
  readonly active: Machine;
  readonly observer: Observer;
  /** The number of faults that hold each part down, so that one repair does not end another fault. */
  readonly #faults = new Map<string, number>();

  constructor(kind: SimulatedCase, onTrace?: (line: string) => void) {
    this.kind = kind;
    const seed = new Draw(1, nameOf(kind)).between(1, 1_000_000);
    const options = { seed, setup: setupOf(kind, {}), checkers: allCheckers(), earlierCore, planner };
    this.world = new World({ ...options, isPlannerReliable: true, ...(onTrace && { onTrace }) });
    this.active = this.world.machines[kind.first === 'node1' ? 0 : 1];
    this.observer = new Observer(this.world, kind);
    this.world.network.hasOneCable = true;
    this.world.network.plug([], false);
    for (const { agents } of this.world.machines) agents.faults.hangs = 0;
  }

  machineOf(role: SimulatedCase['holder']): Machine {
    return role === 'passive' ? this.active.other : this.active;
  }

  /** Lets the time pass, or less if `isDone` becomes true. */
  wait(seconds: number, isDone = (): boolean => false): void {
    const { world, observer } = this;
    const untilUs = world.nowUs + Math.round(seconds * usPerSecond);
    while (world.violation === undefined && world.nowUs < untilUs && !isDone()) {
      world.runUntil(Math.min(untilUs, world.nowUs + tickS * usPerSecond));
      observer.sample();
      this.#replicate();
    }
  }

  commit(machine: Machine, change: CibEdits): void {
    const edits = { ...this.observer.of(machine).edits, ...change };
    this.world.trace(machine, 'commit', () => JSON.stringify(edits));
    this.#store(machine, edits, this.world.nowUs);
    this.#replicate();
  }

  /** Commits on every node that runs, as an operator must while the nodes are apart. */
  commitEverywhere(change: CibEdits): void {
    for (const machine of this.world.machines) if (machine.daemon?.runs) this.commit(machine, change);
  }

  moveFrom(machine: Machine): void {
    if (machine.daemon === undefined) return;
    if (this.kind.mode === 'crm') this.commit(machine, { movedTo: machine.other.name });
    else machine.daemon.command({ verb: 'standby', scope: 'all' });
  }

  endMaintenance(machine: Machine): void {
    if (this.kind.mode === 'crm') return this.commit(machine, { isInMaintenance: false });
    for (const { key } of this.world.setup.groups) machine.daemon?.command({ verb: 'manage', group: key });
    this.observer.of(machine).isUnmanaged = false;
  }

  confirmOff(machine: Machine): void {
    machine.daemon?.command({ verb: 'confirmOff', node: machine.other.name });
    this.observer.of(machine).knowsPeerIsOff = true;
    this.observer.of(machine).hasConfirmedOff = true;
    this.observer.of(machine.other).ranUnmanaged = false;
  }

  stopService(machine: Machine): Repair {
    const { daemon } = machine;
    const start = this.#hold(`service ${machine.name}`, (isDown) => {
      machine.isServiceDisabled = isDown;
      machine.startDaemon();
    });
    if (daemon === undefined) return start;
    const wasInContact = this.observer.areInContact;
    daemon.requestStop();
    this.wait(30, () => daemon.ended);
    if (!daemon.ended) this.world.violate('recovery', `the cluster service of ${machine.name} does not stop`);
    if (wasInContact) this.observer.leftCleanly(machine);
    return start;
  }

  cutPower(machine: Machine): Repair {
    return this.#hold(`power ${machine.name}`, (isDown) => {
      machine.hasPowerSupply = !isDown;
      if (isDown) machine.crash();
      else machine.powerOn();
    });
  }

  /** Drops the packets that these machines send to their peer. */
  cutLinks(senders: readonly Machine[] = this.world.machines): Repair {
    return together(
      senders.map(({ index }) =>
        this.#hold(`links ${index}`, (isDown) => {
          for (const path of this.world.network.paths[index] ?? []) path.cut = isDown;
        }),
      ),
    );
  }

  cutWitness({ index }: Machine): Repair {
    return this.#hold(`witness ${index}`, (isDown) => {
      if (this.world.witness !== undefined) this.world.witness.lostRequests[index] = Number(isDown);
    });
  }

  cutDevices(machine: Machine): Repair {
    return this.#hold(`devices ${machine.name}`, (isDown) => {
      for (const { name } of settingsOf(machine).fencing?.devices ?? [])
        this.world.fences.unreachable[isDown ? 'add' : 'delete'](`${machine.name}/${name}`);
    });
  }

  #hold(part: string, apply: (isDown: boolean) => void): Repair {
    const count = (more: number): void => {
      const faults = (this.#faults.get(part) ?? 0) + more;
      this.#faults.set(part, faults);
      this.world.trace(undefined, 'fault', () => `${part} ${faults > 0 ? 'down' : 'up'}`);
      apply(faults > 0);
    };
    count(1);
    return () => count(-1);
  }

  #store(machine: Machine, edits: CibEdits, committedUs: number): void {
    Object.assign(this.observer.of(machine), { edits, committedUs });
    this.world.files = setupOf(this.kind, edits);
    machine.write(this.world.files);
  }

  /** Stands in for the configuration stores: the newer CIB reaches a peer that is in contact. */
  #replicate(): void {
    for (const machine of this.observer.areInContact ? this.world.machines : []) {
      const { edits, committedUs } = this.observer.of(machine);
      if (committedUs > this.observer.of(machine.other).committedUs) this.#store(machine.other, edits, committedUs);
    }
  }
}
