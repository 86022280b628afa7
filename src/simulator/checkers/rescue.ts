/**
 * Checks L10 (rescue): no service fails beside a host that could serve it, unless the count of its moves forbids the
 * move. The permitted delays are those of docs/reference/sick-hosts.md.
 */
import { usPerMs, usPerSecond } from '../../core/base/types.ts';
import type { Machine } from '../world/machine.ts';
import type { Setup } from '../world/setup.ts';
import type { World } from '../world/world.ts';
import type { Checker } from './checker.ts';
import { areBothMembers } from './contact.ts';
import { hasFailedStop, isInStandby, isSick, type Moves, never, pauseEndUs } from './moves.ts';

type Cause = 'sick host' | 'complaint' | 'check';

/** The seconds for the probes, the messages, the planner and the agents of one move. */
const moveS = 8;
/** A sick peer is confirmed for 5 s, and its stops get 10 s. A restart is judged after 8 s. */
const delaysS: Readonly<Record<Cause, number>> = { 'sick host': 5 + 10, complaint: moveS + 8, check: 0 };
/** An attribute whose message was lost is sent again within this time. */
const resendS = 8;

/** In haresources mode, a handover that meets another one, or a restart, is asked for again after this time. */
const askAgainS = 10;

export function createRescueChecker(moves: Moves): Checker {
  const watches: Watch[] = [];
  const symptomUs = [never, never];
  let commonS = 0;
  return {
    probed(world) {
      const { nowUs, setup, complaints } = world;
      for (const [at, { hasSymptom }] of complaints!.hosts.entries()) if (hasSymptom) symptomUs[at] = nowUs;
      // The last report of a lost host stands until the deadtime has passed.
      const seenUs = nowUs - (moves.apartUs === nowUs ? setup.deadtimeMs * usPerMs : 0);
      commonS = symptomUs.every((us) => us >= seenUs) ? commonS + 1 : 0;
      for (const at of moves.services.keys()) {
        watches[at] ??= new Watch(world, moves, at);
        for (const machine of world.machines) watches[at].examineTaker(machine, commonS >= 12);
        watches[at].examineHolder();
      }
    },
  };
}

/** Follows one service. */
class Watch {
  readonly #world: World;
  readonly #moves: Moves;
  readonly #at: number;
  /** For each host, the time until which the service need not go there. */
  readonly #excusedS = [0, 0];
  /** For each host, whether its check has not passed since it failed on both. */
  readonly #hadCommonFailure = [false, false];
  #outage: { arrivals?: number; sinceS: Partial<Record<Cause, number>>; hadSymptom?: boolean } = { sinceS: {} };

  constructor(world: World, moves: Moves, at: number) {
    this.#world = world;
    this.#moves = moves;
    this.#at = at;
  }

  examineTaker(machine: Machine, hasCommonSymptom: boolean): void {
    const { nowUs, setup, complaints } = this.#world;
    const { index } = machine;
    const { apartUs, services } = this.#moves;
    const { fencedUs } = services[this.#at]!.departure ?? {};
    const conditions = complaints!.hosts.map((host) => host.services[this.#at]!);
    const { check, isBroken } = conditions[index]!;
    // The daemons see two failures at once until the end of the first one has been reported.
    const seenUs = nowUs < apartUs + resendS * usPerSecond ? 0 : nowUs - usPerSecond;
    this.#hadCommonFailure[index] ||= conditions.every(({ checkFailedUs }) => checkFailedUs >= seenUs);
    this.#hadCommonFailure[index] &&= check !== 'passing';
    if (check === 'failing' || this.#hadCommonFailure[index] || isBroken || !isReady(machine, fencedUs))
      this.#excuse(index, 0);
    if (complaints!.hosts[index]!.hasSymptom) this.#excuse(index, hasCommonSymptom ? 45 : 5);
    if (apartUs === nowUs && fencedUs === undefined) this.#excuse(index, resendS + setup.keepaliveMs / 1000);
  }

  examineHolder(): void {
    const world = this.#world;
    const { holder, departure, arrivals } = this.#moves.services[this.#at]!;
    if (holder === undefined) return;
    const { hasSymptom, course, services } = world.complaints!.hosts[holder]!;
    const { runs, isBroken, restart, check } = services[this.#at]!;
    const stands: Record<Cause, boolean> = {
      'sick host': isSick(world, holder) && course.sickness?.kind !== 'systemd',
      complaint: restart !== undefined,
      check: check === 'failing',
    };
    if (this.#outage.arrivals !== arrivals) this.#outage = { arrivals, sinceS: {} };
    const { sinceS, hadSymptom } = this.#outage;
    this.#outage.hadSymptom = hasSymptom || (hadSymptom === true && sinceS.complaint !== undefined);
    // A fenced host that boots and is lost again falls under the rules for a lost peer.
    const hasBooted = this.#moves.bootedUs[holder]! > (departure?.fencedUs ?? world.nowUs);
    if ((hasBooted && !areBothMembers(world)) || isStuck(world, holder, stands['sick host']))
      this.#excuse(1 - holder, 0);
    for (const cause of ['sick host', 'complaint', 'check'] as const) {
      // An outage goes on through a stop, and through a restart that does not help.
      if (stands[cause]) sinceS[cause] ??= world.nowUs / usPerSecond;
      else if (runs && departure === undefined && !(cause === 'complaint' && isBroken)) delete sinceS[cause];
      if (sinceS[cause] !== undefined) this.#judge(cause, sinceS[cause], 1 - holder, stands['sick host']);
    }
  }

  #excuse(node: number, forS: number): void {
    this.#excusedS[node] = Math.max(this.#excusedS[node]!, this.#world.nowUs / usPerSecond + forS);
  }

  #judge(cause: Cause, sinceS: number, taker: number, isSickHost: boolean): void {
    const world = this.#world;
    const { departure, possibly, releasedUs } = this.#moves.services[this.#at]!;
    const [nowS, freeS] = [world.nowUs / usPerSecond, Math.max(pauseEndUs(possibly), releasedUs) / usPerSecond];
    if (freeS > nowS && sinceS === nowS) world.count('failing service waits for the ledger');
    const mayCollide = world.setup.services!.length > 1 || (cause === 'check' && 'complaint' in this.#outage.sinceS);
    const ownS = delaysS[cause] + (cause === 'complaint' && this.#outage.hadSymptom ? 30 : 0);
    const delayS =
      Math.max(ownS, isSickHost ? delaysS['sick host'] : 0) + (world.setup.crm !== true && mayCollide ? askAgainS : 0);
    const decidedS = Math.max(sinceS, this.#excusedS[taker]!, freeS) + delayS;
    const fencedS = ((departure?.fencedUs ?? never) + fencingUs(world.setup)) / usPerSecond;
    if (nowS <= Math.max(decidedS, fencedS) + moveS) return;
    const failure = `${world.setup.services![this.#at]![0]} has failed for ${nowS - sinceS} s (${cause})`;
    world.violate(
      'L10',
      `${failure}, although ${world.machines[taker]!.name} could serve it after ${possibly.moves} moves`,
    );
  }
}

/** Returns whether the machine could take a service now. Its peer need not be there once it is being fenced. */
function isReady(machine: Machine, fencedUs = 0): boolean {
  const { world, daemon, files, other } = machine;
  if (world.nowUs < machine.agents.hungUntilUs) return false;
  if (daemon === undefined || isInStandby(machine) || files !== other.files || hasFailedStop(machine)) return false;
  return areBothMembers(world) || daemon.bootedUs < fencedUs;
}

/** Returns whether the services cannot leave the host: their stops hang or have failed, and it must not or cannot be fenced. */
function isStuck(world: World, node: number, isSickHost: boolean): boolean {
  const { setup, truth, machines, complaints } = world;
  const canFence = setup.fencing !== undefined || setup.witness?.hasWatchdog === true;
  const machine = machines[node]!;
  const services = [...truth.all(node)].filter(({ isAddress }) => !isAddress);
  if (canFence && isSickHost) return false;
  if (!canFence && services.length > 0 && complaints!.blocksStops(node)) return true;
  // Only crm mode fences a node for a failed stop.
  return world.nowUs < machine.agents.hungUntilUs || (hasFailedStop(machine) && !(canFence && setup.crm === true));
}

/** Returns the time from the order to fence a host until its services may start elsewhere. */
function fencingUs({ fencing, deadtimeMs }: Setup): number {
  // The host must fall silent. Without a device its watchdog fires first, and its lease and enforcement must end.
  return fencing === undefined || fencing.devices === 0
    ? (5 * deadtimeMs + 10_000) * usPerMs
    : fencing.latencyUs[1] + (fencing.delayMs + deadtimeMs) * usPerMs;
}
