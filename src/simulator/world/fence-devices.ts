/**
 * Simulates the fence devices of a pair, and records what they really did for the checkers. A device's effect and its
 * reported result are independent: it may not answer, answer late, or report a wrong result. A command that has reached
 * a device is carried out even if its sender dies.
 *
 * `host` is a machine's agent host, the process that runs the fence agent for the daemon. If it dies meanwhile, the
 * result is `unknown`.
 */

import { usPerMs } from '../../core/base/types.ts';
import type { EngineEffect } from '../../core/engine.ts';
import type { FenceAction, FenceOutcome, FencePower } from '../../core/node/fencing/settings.ts';
import { peerReportsFailure, peerReportsSickness } from '../failed-stop.ts';
import { mayFenceOneWayPeer } from '../one-way-peer.ts';
import type { Daemon } from './daemon.ts';
import { Draw } from './draw.ts';
import { FalseConfirmations } from './false-confirmations.ts';
import type { Machine } from './machine.ts';
import type { Setup } from './setup.ts';
import type { World } from './world.ts';

export interface FenceSetup {
  /** The number of devices that can fence each node. */
  readonly devices: number;
  /** Whether one device serves both nodes, and handles one command at a time. */
  readonly shared: boolean;
  readonly action: FenceAction;
  readonly timeoutMs: number;
  readonly delayMs: number;
  readonly fenceWaitMs?: number;
  readonly waitForAll: boolean;
  /** If this is set, only this node's ha.cf has fence lines at the start of the run. */
  readonly onlyOn?: string;
  readonly probeIntervalMs: number;
  readonly latencyUs: readonly [number, number];
  /** The range of the time from a reset to the start of the daemon. */
  readonly bootUs: readonly [number, number];
}

/**
 * The fence lines of one node's ha.cf. `devices` is `undefined` if there are none, and 0 if none of them can fence the
 * peer.
 */
export interface FenceLines {
  readonly devices: number | undefined;
  /** Whether the devices' parameters have changed. */
  readonly areNew: boolean;
}

export function firstFenceLines({ fencing }: Setup, node: string): FenceLines {
  const names = fencing?.onlyOn === undefined || fencing.onlyOn === node;
  return { devices: names ? fencing?.devices : undefined, areNew: false };
}

/** The ways in which a device can handle a command: its reported result, and its real effect. */
export const fenceBehaviours = [
  'works',
  'says no, does nothing',
  'says no, but has done it',
  'says yes, does nothing',
  'says nothing, has done it',
  'says nothing, does nothing',
  'says nothing, does it later',
  'hits the wrong node',
] as const;
export type FenceBehaviour = (typeof fenceBehaviours)[number];

type Fence = Extract<EngineEffect, { type: 'fence' }>;
type Probe = Extract<EngineEffect, { type: 'probeFenceDevice' }>;

export interface Attempt {
  /** The index of the machine that sent the command. */
  readonly by: number;
  readonly beganUs: number;
  readonly behaviour: FenceBehaviour;
  /** The daemon's number for the attempt. */
  readonly id: number;
  /** The world time at which the device cut the power, if it has. */
  doneUs: number | undefined;
  /** The world time at which the device is going to cut the power. */
  dueUs?: number;
  /** The world time of the answer, if the device works and answers within the timeout. */
  confirmsUs?: number;
  isCancelled: boolean;
}

interface Answer {
  readonly outcome: FenceOutcome;
  /** Whether the target was seen to be off afterwards. A reset cannot be verified. */
  readonly verified: boolean;
  readonly mayResume?: true;
}

export class FenceDevices {
  /** The devices that are unreachable from one node (`node1/fence0`) or from both (`fence0`). */
  readonly unreachable = new Set<string>();
  /**
   * The devices, such as `node1/fence0`, that control a machine outside the pair, which is off. They report OFF, and
   * confirm every fencing. No overlap is excused on their account.
   */
  readonly foreign = new Set<string>();
  /** The hypervisor answers, but refuses to stop a guest that it has locked or saved. */
  isGuestLocked = false;
  /** The current misbehaviour, and its probability per command. */
  behaviour: { readonly is: FenceBehaviour; readonly often: number } | undefined;
  readonly falseConfirmations = new FalseConfirmations();
  /** The times at which each machine got a confirmation that its peer is off, by its own clock. */
  readonly #confirmed = new Set<string>();
  /** For each machine, the last power state of its peer that a device reported to it. */
  readonly #power = new Map<number, { readonly is: FencePower; readonly atUs: number; readonly boots: number }>();
  readonly recent: Attempt[] = [];
  readonly #world: World;
  readonly #draw: Draw;
  readonly #busyUntilUs = new Map<string, number>();

  constructor(world: World) {
    this.#world = world;
    this.#draw = new Draw(world.seed, 'fence devices');
  }

  /** Returns whether this machine was falsely confirmed to be off, and has neither been off nor rejoined since. */
  isFalselyConfirmedOff(machine: Machine): boolean {
    return this.falseConfirmations.has(machine);
  }

  wasConfirmed(machine: Machine, atUs: number): boolean {
    return this.#confirmed.has(`${machine.index} ${atUs}`);
  }

  /** Returns this machine's attempts that a device is still going to carry out. */
  pendingOf({ index }: Machine): Attempt[] {
    return this.recent.filter(
      ({ by, dueUs = 0, isCancelled, behaviour }) =>
        by === index && dueUs > this.#world.nowUs && (!isCancelled || behaviour === 'says nothing, does it later'),
    );
  }

  /** Cancels an attempt. A device that has already accepted the command may still carry it out. */
  cancel(machine: Machine, id: number): void {
    const attempt = this.recent.findLast((each) => each.by === machine.index && each.id === id);
    if (attempt === undefined || machine.host?.alive !== true) return;
    attempt.isCancelled = true;
    this.#world.count('attempt to fence cancelled');
  }

  /**
   * Records that the daemon accepted an operator's confirmation. It is a violation if a device had just reported the
   * peer as ON.
   */
  operatorConfirmed(machine: Machine): void {
    if (!machine.other.powered) return;
    const reported = this.#power.get(machine.index);
    const device =
      reported !== undefined && this.#world.nowUs - reported.atUs < powerReportValidUs ? reported.is : 'unknown';
    if (device === 'on')
      this.#world.violate(
        'S2',
        `${machine.name}: accepts that ${machine.other.name} is off, although a device has reported ON`,
      );
    this.falseConfirmations.record(machine.other, 'operator');
  }

  /** Returns whether a device has reported the peer as OFF to this machine since its boot. */
  hasReportedOff(machine: Machine): boolean {
    const reported = this.#power.get(machine.index);
    return reported?.is === 'off' && reported.boots === machine.boots;
  }

  /** Simulates the health check of a device. With `power`, the device also reports whether the peer is on. */
  probe(machine: Machine, daemon: Daemon, { device, timeoutMs, power }: Probe): void {
    const ok = this.#reaches(machine, device);
    const answer = (): { power?: FencePower; mayResume?: true } => {
      if (power !== true) return {};
      if (ok && this.isGuestLocked) return { power: 'unknown', mayResume: true };
      const isOn = machine.other.powered && !this.foreign.has(`${machine.name}/${device}`);
      const is = !ok ? 'unknown' : isOn ? 'on' : 'off';
      if (is !== 'unknown') this.#power.set(machine.index, { is, atUs: this.#world.nowUs, boots: machine.boots });
      return { power: is };
    };
    this.#world.schedule(ok ? 2 * this.#world.setup.latencyUs : timeoutMs * usPerMs, () => {
      const reported = answer();
      const detail = ok ? '' : 'no answer';
      daemon.deliver('host', () => {
        if (reported.power === 'off') this.#confirmed.add(`${machine.index} ${machine.clock()}`);
        daemon.feed({
          to: 'node',
          event: { type: 'fenceDeviceProbed', nowUs: machine.clock(), device, ok, detail, ...reported },
        });
      });
    });
  }

  fence(machine: Machine, daemon: Daemon, effect: Fence): void {
    const world = this.#world;
    const { host } = machine;
    const limitUs = effect.timeoutMs * usPerMs;
    const answer = (inUs: number, what: Answer, detail: string): void => {
      world.schedule(inUs, () =>
        machine.runUnlessFrozen(() =>
          daemon.deliver('host', () =>
            this.#answer(machine, daemon, effect, machine.host === host ? what : unknown, detail),
          ),
        ),
      );
    };
    if (host?.alive !== true) return answer(100, unknown, 'no host');
    if (!this.#reaches(machine, effect.device)) {
      world.count('fence device unreachable');
      const quick = this.#draw.chance(0.5);
      return answer(quick ? 1000 : limitUs, quick ? failed : unknown, 'unreachable');
    }
    if (this.isGuestLocked) return answer(1000, { ...failed, mayResume: true }, 'locked');
    if (this.foreign.has(`${machine.name}/${effect.device}`))
      return answer(1000, { outcome: 'confirmed', verified: true }, 'already off');
    this.#carryOut(machine, daemon, effect, limitUs, answer);
  }

  /**
   * Checks S6 (no needless fencing) when a command takes effect. If its sender has received a keepalive from the target
   * since, it should have cancelled the attempt.
   */
  #checkTargetIsLost(machine: Machine, daemon: Daemon, host: Machine['host'], hit: Machine): void {
    if (machine.daemon !== daemon || !daemon.runs || machine.host !== host || host?.alive !== true) return;
    if (hit === machine || machine.history.ofDaemon.openFenceOrders.size > 0) return;
    const { node } = daemon.engine;
    // A live peer may be fenced while it reports a failure, such as a failed stop.
    if (node.peer.presence === 'up' && !peerReportsFailure(daemon) && !mayFenceOneWayPeer(daemon))
      this.#world.violate('S6', `${hit.name} is powered off by ${machine.name}, which receives its keepalives`);
  }

  #carryOut(
    machine: Machine,
    daemon: Daemon,
    effect: Fence,
    limitUs: number,
    answer: (inUs: number, what: Answer, detail: string) => void,
  ): void {
    const world = this.#world;
    const draw = this.#draw;
    const fencing = world.setup.fencing!;
    const behaviour = this.behaviour !== undefined && draw.chance(this.behaviour.often) ? this.behaviour.is : 'works';
    const tookUs = draw.between(...fencing.latencyUs);
    // A device handles one command at a time, and a command that waits beyond its timeout never begins.
    const deviceKey = fencing.shared ? 'shared' : `${machine.other.name}/${effect.device}`;
    const waitsUs = Math.max(0, (this.#busyUntilUs.get(deviceKey) ?? 0) - world.nowUs);
    if (waitsUs >= limitUs) return answer(limitUs, unknown, 'busy');
    this.#busyUntilUs.set(deviceKey, world.nowUs + waitsUs + tookUs);
    const attempt: Attempt = {
      by: machine.index,
      beganUs: world.nowUs,
      behaviour,
      id: effect.attempt,
      doneUs: undefined,
      isCancelled: false,
    };
    this.recent.push(attempt);
    if (this.recent.length > 20) this.recent.shift();
    world.trace(machine, 'fence', () => `${effect.action} ${effect.target} with ${effect.device}: ${behaviour}`);
    const laterUs = behaviour === 'says nothing, does it later' ? limitUs + draw.between(0, 2 * limitUs) : 0;
    const hit = behaviour === 'hits the wrong node' ? machine : machine.other;
    const { boots, host } = machine;
    // The power goes shortly before the device answers.
    const effectInUs = waitsUs + Math.round(tookUs * 0.9);
    if (hasEffect(behaviour)) attempt.dueUs = world.nowUs + effectInUs + laterUs;
    if (behaviour === 'works' && waitsUs + tookUs < limitUs) attempt.confirmsUs = world.nowUs + waitsUs + tookUs;
    // The fencing of a sick peer is not cancelled by its recovery, because the power may go all the same.
    const isForSickness = peerReportsSickness(daemon);
    const judge = (): void => {
      if (laterUs === 0 && !attempt.isCancelled && !isForSickness) this.#checkTargetIsLost(machine, daemon, host, hit);
    };
    // An attempt cannot be cancelled after its timeout, so the sender is judged by what it knew at that time.
    if (hasEffect(behaviour) && effectInUs > limitUs) world.schedule(limitUs, judge);
    if (hasEffect(behaviour))
      world.schedule(effectInUs + laterUs, () => {
        // A command that was still queued when its sender died never began.
        if (waitsUs > 0 && (!machine.powered || machine.boots !== boots)) return;
        // A device that acts late ignores a cancellation.
        if (attempt.isCancelled && laterUs === 0) return;
        if (effectInUs <= limitUs) judge();

        this.#hit(attempt, hit, effect.action);
      });
    const answersUs = waitsUs + tookUs;
    const reported = resultOf(behaviour, effect.action);
    if (behaviour !== 'works') world.count(`fence device ${behaviour}`);
    if (reported === undefined || answersUs >= limitUs) answer(limitUs, unknown, 'timeout');
    else answer(answersUs, reported, behaviour);
  }

  /** Cuts the power of `machine`, and schedules its next boot. */
  #hit(attempt: Attempt, machine: Machine, action: FenceAction): void {
    const world = this.#world;
    attempt.doneUs = world.nowUs;
    const other = this.recent.findLast(({ by, doneUs }) => by !== attempt.by && doneUs !== undefined);
    if (other !== undefined && other.doneUs! >= attempt.beganUs) world.count('both nodes fenced each other');
    world.trace(machine, 'fence', () => `${action} strikes`);
    world.count(action === 'reset' ? 'node reset by a fence device' : 'node powered off by a fence device');
    if (machine.daemon?.runs === true && machine.other.daemon?.engine.node.peer.presence === 'up')
      world.count('fence effect after the peer was back');
    const wasOn = machine.powered;
    machine.crash();
    const { boots } = machine;
    const [low, high] = world.setup.fencing!.bootUs;
    // A machine that was powered off stays off until an operator powers it on, which takes longer than a reset.
    const inUs = (action === 'reset' ? 1 : 10) * this.#draw.between(low, high);
    if (wasOn || action === 'off')
      world.schedule(inUs, () => {
        if (machine.boots === boots) machine.powerOn();
      });
  }

  #answer(machine: Machine, daemon: Daemon, effect: Fence, result: Answer, detail: string): void {
    const { outcome } = result;
    const world = this.#world;
    if (outcome === 'confirmed') {
      this.#confirmed.add(`${machine.index} ${machine.clock()}`);
      if (detail === 'says yes, does nothing' || detail === 'hits the wrong node')
        this.falseConfirmations.record(machine.other, 'device');
    }
    world.count(`fence result ${outcome}`);
    daemon.feed({
      to: 'node',
      event: { type: 'fenceResult', nowUs: machine.clock(), attempt: effect.attempt, ...result, detail },
    });
  }

  #reaches(machine: Machine, device: string): boolean {
    return !this.unreachable.has(device) && !this.unreachable.has(`${machine.name}/${device}`);
  }

  /** Ends all faults of the devices, and restores the configured number of devices in each node's ha.cf. */
  heal(): void {
    this.unreachable.clear();
    this.foreign.clear();
    this.behaviour = undefined;
    const devices = this.#world.setup.fencing?.devices;
    for (const machine of this.#world.machines)
      if (machine.fenceLines.devices !== devices) machine.writeFenceLines({ devices, areNew: false });
  }
}

/** The time for which a device's power report must override an operator's confirmation. */
const powerReportValidUs = 1_000_000;

const unknown: Answer = { outcome: 'unknown', verified: false };
const failed: Answer = { outcome: 'failed', verified: false };

const hasEffect = (behaviour: FenceBehaviour): boolean => !behaviour.endsWith('does nothing');

function resultOf(behaviour: FenceBehaviour, action: FenceAction): Answer | undefined {
  if (behaviour.startsWith('says nothing')) return undefined;
  if (behaviour.startsWith('says no')) return failed;
  return { outcome: 'confirmed', verified: action === 'off' };
}
