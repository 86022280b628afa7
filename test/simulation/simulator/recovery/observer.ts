/** Collects the judge's facts from the simulated world. It reads nothing of what a daemon believes. */
import { usPerMs, usPerSecond } from '../../../../src/core/base/types.ts';
import { worstFailoverMs } from '../../../../src/core/config/runtime/lease-timing.ts';
import { watchdogTimeoutSeconds } from '../../../../src/core/config/runtime/watchdog.ts';
import type { Daemon } from '../../../../src/simulator/world/daemon.ts';
import type { Machine } from '../../../../src/simulator/world/machine.ts';
import type { World } from '../../../../src/simulator/world/world.ts';
import { type NodeFacts, recoveryBound, type WorldFacts } from '../../../support/recovery-judge.ts';
import type { SimulatedCase } from './cases.ts';
import type { CibEdits } from './pair-files.ts';

class NodeHistory {
  daemon: Daemon | undefined;
  edits: CibEdits = {};
  committedUs = 0;
  /** `pairbeat unmanage` is in effect, in haresources mode. */
  isUnmanaged = false;
  startedAlone = true;
  knowsPeerIsOff = false;
  hasConfirmedOff = false;
  hasCededVote = false;
  wasOutlived = false;
  ranUnmanaged = false;
}

/** The nodes need this long to exchange their reports and leases. */
const meetingUs = usPerSecond;
/** A restart in place is covered by a lease that is this much longer. */
const longLeaseUs = 40 * usPerSecond;
/** Nodes in contact need this long to notice the loss of the witness, and to fall back on their devices. */
export const fallbackS = 12;
const agentsMs = 1500;

export class Observer {
  /** The time of the last failure, repair, command or start of a daemon. */
  changedUs = 0;
  readonly #world: World;
  readonly #kind: SimulatedCase;
  readonly #histories = [new NodeHistory(), new NodeHistory()] as const;
  #apartUs = 0;
  #witnessReachedUs = 0;
  #hasFallenBack = false;
  #longLeaseUntilUs = 0;

  constructor(world: World, kind: SimulatedCase) {
    this.#world = world;
    this.#kind = kind;
    world.addChecker({
      stopOrdered: (_, machine) => {
        this.of(machine).isUnmanaged = false;
      },
    });
  }

  of({ index }: Machine): NodeHistory {
    return this.#histories[index === 0 ? 0 : 1];
  }

  get areInContact(): boolean {
    return this.#linksWork && this.#world.machines.every(({ daemon }) => daemon?.runs);
  }

  /** The machine on which a client finds every resource working. */
  get server(): Machine | undefined {
    return this.#world.machines.find((machine) => this.#serves(machine));
  }

  leftCleanly(machine: Machine): void {
    this.of(machine).wasOutlived = true;
    this.of(machine.other).knowsPeerIsOff = true;
  }

  sample(): void {
    const { machines, nowUs } = this.#world;
    if (!this.areInContact) this.#apartUs = nowUs;
    this.#sampleFallback();
    for (const machine of machines) {
      const own = this.of(machine);
      if (machine.daemon !== undefined && machine.daemon !== own.daemon) this.#daemonStarted(machine);
      // An operator may have confirmed a hung node as off in turn, so its own confirmation ends.
      if (machine.frozen && own.hasConfirmedOff) own.knowsPeerIsOff = false;
      if (!machine.powered) own.isUnmanaged = false;
      if (nowUs - this.#apartUs >= meetingUs) {
        own.ranUnmanaged = own.edits.isInMaintenance === true && this.#serves(machine);
        const hasCededVote = this.#serves(machine) && !machines.some((each) => this.#reachesWitness(each));
        Object.assign(own, { startedAlone: false, knowsPeerIsOff: false, wasOutlived: false, hasCededVote });
      } else if (!this.areInContact && machine.daemon !== undefined && this.#serves(machine)) {
        own.wasOutlived = false;
        this.of(machine.other).wasOutlived = true;
      }
    }
  }

  get facts(): WorldFacts {
    const { machines } = this.#world;
    const running = machines.filter(({ daemon }) => daemon?.runs).map((machine) => this.of(machine));
    return {
      mode: this.#kind.mode,
      protection: this.#kind.protection,
      hasFallenBack: this.#hasFallenBack,
      isInMaintenance: running.some(({ edits, isUnmanaged }) => isUnmanaged || edits.isInMaintenance),
      linksWork: this.#linksWork,
      nodes: [this.#factsOf(machines[0]), this.#factsOf(machines[1])],
    };
  }

  get boundUs(): number {
    const { deadtimeMs, initdeadMs, fencing, witness } = this.#world.setup;
    const { nodes } = this.facts;
    const watchdog = { kind: 'watchdog', timeoutMs: 1000 * watchdogTimeoutSeconds(deadtimeMs) } as const;
    const enforcement = witness?.hasWatchdog ? watchdog : ({ kind: 'lifetime' } as const);
    const isExcluding = !this.areInContact || nodes.some(({ hasFailedStop }) => hasFailedStop);
    const restartMs = Math.max(0, this.#longLeaseUntilUs - this.changedUs) / usPerMs;
    const times = {
      deadtime: deadtimeMs,
      initdead: nodes.some(({ isRunning, startedAlone }) => isRunning && startedAlone) ? initdeadMs : 0,
      fencing: fencing && isExcluding ? 2 * fencing.delayMs + fencing.latencyUs[1] / usPerMs : 0,
      lease:
        witness && isExcluding && !this.#hasFallenBack
          ? worstFailoverMs(deadtimeMs, enforcement, witness.kind === 'etcd') + restartMs
          : 0,
      agents: agentsMs,
    };
    return recoveryBound(times) * usPerMs;
  }

  /** No case has an accident after the return of the witness, so the end of a fallback needs no delay here. */
  #sampleFallback(): void {
    const { machines, nowUs } = this.#world;
    if (this.#kind.protection !== 'device-and-witness') return;
    if (machines.every((each) => this.#reachesWitness(each))) {
      this.#witnessReachedUs = nowUs;
      this.#hasFallenBack &&= !this.areInContact;
    }
    this.#hasFallenBack ||= nowUs - Math.max(this.#apartUs, this.#witnessReachedUs) >= fallbackS * usPerSecond;
  }

  #daemonStarted(machine: Machine): void {
    const own = this.of(machine);
    if (own.daemon?.restart !== 'done')
      Object.assign(own, { startedAlone: true, knowsPeerIsOff: false, hasCededVote: false });
    else this.#longLeaseUntilUs = this.#world.nowUs + longLeaseUs;
    own.daemon = machine.daemon;
    this.of(machine.other).knowsPeerIsOff = false;
    this.changedUs = this.#world.nowUs;
    this.#apartUs = this.#world.nowUs;
  }

  #factsOf(machine: Machine): NodeFacts {
    const { startedAlone, knowsPeerIsOff, hasCededVote, wasOutlived, ranUnmanaged, edits } = this.of(machine);
    const { powered, frozen, isServiceDisabled, name } = machine;
    return {
      hasPower: powered,
      isRunning: powered && !frozen && !isServiceDisabled,
      startedOnFullDisk: false,
      isInStandby: edits.standby === name,
      hasFailedStop: hasFailedStop(machine),
      hasFailedStart: false,
      reachesFenceDevice: ![...this.#world.fences.unreachable].some((device) => device.startsWith(name)),
      reachesWitness: this.#reachesWitness(machine),
      startedAlone,
      knowsPeerIsOff,
      hasCededVote,
      wasOutlived,
      ranUnmanaged,
    };
  }

  get #linksWork(): boolean {
    return this.#world.network.paths.every((direction) => direction.some(({ cut }) => !cut));
  }

  #reachesWitness({ index }: Machine): boolean {
    return this.#world.witness?.lostRequests[index] === 0;
  }

  #serves(machine: Machine): boolean {
    const { setup, truth, network } = this.#world;
    const { index, frozen, host } = machine;
    const isReady = ({ written }: { readonly written: string }): boolean =>
      truth.find(index, written) !== undefined && host?.isChanging(written) !== true;
    if (frozen || network.unplugged[index]) return false;
    return setup.groups.every(({ resources }) => resources.every(isReady)) && !hasFailedStop(machine);
  }
}

function hasFailedStop({ host, agents }: Machine): boolean {
  return agents.broken.size > 0 && [...(host?.inventory.values() ?? [])].some(({ state }) => state === 'stop-failed');
}
