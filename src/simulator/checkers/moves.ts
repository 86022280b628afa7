/**
 * Checks L9 (bounded moves). It keeps its own count of each service's recovery moves, from what really starts and stops.
 * The reason for a move can be open, as when a sick host loses power. So `surely` counts only the clear cases and
 * limits the moves, while `possibly` counts all of them and limits the waits (`rescue.ts`).
 */
import { usPerSecond } from '../../core/base/types.ts';
import { promotedSuffix } from '../../core/config/crm-configuration.ts';
import type { EngineEffect, EngineEvent } from '../../core/engine.ts';
import type { Daemon } from '../world/daemon.ts';
import type { Machine } from '../world/machine.ts';
import type { Instance } from '../world/truth.ts';
import type { World } from '../world/world.ts';
import type { Checker } from './checker.ts';
import { areBothMembers } from './contact.ts';

const minuteUs = 60 * usPerSecond;
export const never: number = Number.NEGATIVE_INFINITY;
/** The time between a decision and the first action that follows from it. */
const lagUs = 15 * usPerSecond;
const firstHourMax = 5;

interface Count {
  readonly moves: number;
  readonly lastUs: number;
}

const none: Count = { moves: 0, lastUs: never };
const pauseUs = ({ moves }: Count): number => (moves < 2 ? 0 : Math.min(10 * 2 ** (moves - 2), 24 * 60) * minuteUs);
export const pauseEndUs = (count: Count): number => (count.moves < 2 ? never : count.lastUs + pauseUs(count));
const expiryUs = (count: Count): number => count.lastUs + Math.max(20 * minuteUs, 2 * pauseUs(count));
const counted = (count: Count, judgedUs: number, lastUs: number): Count => ({
  moves: judgedUs < expiryUs(count) ? count.moves + 1 : 1,
  lastUs,
});

/** What is known about a service from the first order to stop it, or to fence its host. */
interface Departure {
  readonly sinceUs: number;
  isRecovery: boolean;
  isPermitted: boolean;
  /** Whether a lost peer or an administrator may be the reason. */
  isForced: boolean;
  /** Whether it leaves during its own pause, because another service may. */
  isForOther?: boolean;
  fencedUs?: number;
  /** The holder's daemon. Its restart after the first stop counts as a move. */
  giver: Daemon | undefined;
  /** The daemon of the other host. The move may go uncounted if it ends. */
  readonly taker: Daemon | undefined;
}

class Service {
  holder: number | undefined;
  /** How often it has started on the other host, or after the fencing of its own. */
  arrivals = 0;
  departure: Departure | undefined;
  surely: Count = none;
  possibly: Count = none;
  /** When an administrator last ended a pause. */
  releasedUs: number = never;
  cleanedUs: number = never;
  /** The daemons that must know the count. */
  knownTo: readonly (Daemon | undefined)[] = [];
  /** The last times with and without a complaint. */
  complainedUs: number = never;
  quietUs = 0;
  hasFled = false;
  /** For each host, when the service last left it in a permitted recovery while it was sick. */
  readonly rescuedUs: number[] = [never, never];
  /** For each machine, the node that `crm resource move` has chosen in its CIB. */
  readonly movedTo: (string | undefined)[] = [];
  /** The moves and fencings since `troubles` began, apart from forced ones. */
  firstHour = { troubles: '', moves: 0 };
}

export class Moves implements Checker {
  readonly services: Service[] = [];
  /** The last time at which the nodes had no contact, or lost messages. */
  apartUs: number = never;
  readonly bootedUs: number[] = [0, 0];
  #orderedUs = never;
  #cleanedUs = never;
  readonly #sickUs = [never, never];

  probed(world: World): void {
    const { nowUs, machines, network } = world;
    const areMembers = areBothMembers(world);
    if (!areMembers || network.paths.some((paths) => paths.some(({ cut, loss }) => cut || loss > 0)))
      this.apartUs = nowUs;
    for (const { index } of machines) if (isSick(world, index)) this.#sickUs[index] = nowUs;
    if (machines.some(isInStandby)) this.#orderedUs = nowUs;
    for (const [at, service] of this.services.entries()) {
      followSplit(world, service, at);
      const { departure, holder } = service;
      if (holder !== undefined && hasComplaint(world, holder, at)) service.complainedUs = nowUs;
      else service.quietUs = nowUs;
      if (departure !== undefined && departure.fencedUs === undefined) departure.isForced ||= !areMembers;
      if (service.knownTo.every((daemon) => daemon?.ended !== false)) forget(service);
      if (nowUs > Math.max(this.apartUs, service.surely.lastUs) + lagUs)
        service.knownTo = machines.map(({ daemon }) => daemon);
    }
  }

  stepped(world: World, { machine, bootedUs }: Daemon, { event }: Partial<EngineEvent> = {}): void {
    this.bootedUs[machine.index] = bootedUs;
    if (event?.type !== 'command' && event?.type !== 'reconfigure') return;
    const command = event.type === 'command' ? event.command : undefined;
    if (command?.verb === 'cleanup') this.#cleanedUs = world.nowUs;
    if (command?.verb === 'standby' || command?.verb === 'takeover') this.#orderedUs = world.nowUs;
    for (const [at, service] of this.services.entries()) {
      const keys = world.setup.services![at]!;
      const movedTo = machine.files.cibFacts?.[keys[0]!]?.preferences?.[0];
      const isMoved = movedTo !== undefined && movedTo !== service.movedTo[machine.index];
      service.movedTo[machine.index] = movedTo;
      if (isMoved) this.#orderedUs = world.nowUs;
      else if (command?.verb !== 'cleanup' || !isNamed(keys, command.group)) continue;
      else service.cleanedUs = world.nowUs;
      forget(service);
      if (service.departure !== undefined) service.departure.isForced = true;
      if (world.nowUs <= this.apartUs + lagUs) continue;
      service.releasedUs = Math.max(service.releasedUs, Math.min(world.nowUs, pauseEndUs(service.possibly)));
      service.possibly = none;
    }
  }

  effect(world: World, { machine }: Daemon, { type }: EngineEffect): void {
    if (type !== 'fence' && type !== 'resetByWatchdog') return;
    const target = type === 'fence' ? machine.other : machine;
    for (const [at, { holder }] of this.services.entries())
      if (holder === target.index && areBothMembers(world)) this.#depart(world, at, true).fencedUs ??= world.nowUs;
  }

  stopOrdered(world: World, { index }: Machine, group: string): void {
    const at = serviceOf(world, group);
    if (this.services[at]?.holder === index) this.#depart(world, at, false);
  }

  started(world: World, node: number, { group }: Instance): void {
    while (this.services.length < (world.setup.services?.length ?? 0)) this.services.push(new Service());
    const service = this.services[serviceOf(world, group)];
    if (service === undefined) return;
    const { holder = node, departure } = service;
    const isRestart = holder === node && departure?.giver?.ended !== true;
    // A watchdog may still reset the host.
    if (isRestart && departure?.fencedUs !== undefined) return;
    Object.assign(service, { holder: node, departure: undefined });
    if (isRestart) return;
    const { nowUs } = world;
    const { surely, possibly, hasFled } = service;
    service.arrivals++;
    if (departure !== undefined)
      departure.isForced ||=
        departure.fencedUs === undefined ? holder === node || !areBothMembers(world) : departure.taker?.ended !== false;
    const sinceUs = departure?.sinceUs ?? nowUs;
    // A sick host may lose its power between the verdict and the first attempt to fence it.
    const wasSick = this.#sickUs[holder]! > nowUs - lagUs - world.setup.deadtimeMs * 1000;
    if (departure === undefined ? wasSick : service.complainedUs > sinceUs - lagUs)
      service.possibly = counted(possibly, sinceUs - lagUs, nowUs);
    service.complainedUs = never;
    service.hasFled = departure?.isRecovery === true && !departure.isForced;
    if (departure === undefined || departure.isForced) {
      service.firstHour.moves = 0;
      return;
    }
    const what = `${group} goes to ${world.machines[node]!.name}`;
    if (!departure.isPermitted && (departure.isRecovery || hasFled)) {
      const afterS = Math.round((sinceUs - surely.lastUs) / usPerSecond);
      world.violate(
        'L9',
        `${what} in a ${departure.isRecovery ? 'recovery' : 'failback'}, ${afterS} s after recovery move ${surely.moves}`,
      );
    }
    // A cleanup ends the hold, so the failback that follows at once is the administrator's.
    const isByCleanup = !departure.isRecovery && sinceUs < service.cleanedUs + usPerSecond;
    if (!departure.isForOther && !isByCleanup) countInFirstHour(world, service, serviceOf(world, group), what);
    if (!departure.isRecovery) return hasFled ? world.count('failback after a recovery move') : undefined;
    if (isSick(world, holder)) service.rescuedUs[holder] = nowUs;
    service.surely = counted(surely, nowUs + lagUs, sinceUs - lagUs);
    service.knownTo = [world.machines[departure.fencedUs === undefined ? node : 1 - holder]!.daemon];
    world.count(service.surely.moves > 2 ? 'recovery move after a pause' : 'recovery move');
    if (possibly.moves > 0 && service.possibly.moves === 1) world.count('recovery move after an expired count');
    if (departure.fencedUs !== undefined) world.count('sick host fenced');
  }

  #depart(world: World, at: number, isFencing: boolean): Departure {
    const { nowUs, setup } = world;
    const service = this.services[at]!;
    const holder = service.holder!;
    const { daemon: giver, other } = world.machines[holder]!;
    // The scheduler may choose again before the whole service has started.
    const isPermitted =
      setup.crm === true && setup.services![at]!.some((key) => world.truth.ofGroup(holder, key).length === 0);
    service.departure ??= {
      sinceUs: nowUs,
      giver,
      taker: other.daemon,
      isRecovery: false,
      isPermitted,
      isForced: false,
    };
    const { departure } = service;
    if (departure.giver !== giver) service.possibly = counted(service.possibly, departure.sinceUs - lagUs, nowUs);
    departure.giver = giver;
    if (hasComplaint(world, holder, at)) service.complainedUs = nowUs;
    if (departure.fencedUs !== undefined) return departure;
    // A sick host gives up all its services if one of them may move.
    const isWhole = isFencing || isSick(world, holder);
    const leaving = isWhole ? this.services.filter((each) => each.holder === holder) : [service];
    // A service that is still starting there follows the others a moment later.
    const follows =
      isWhole && this.services.some((each) => each !== service && nowUs < each.rescuedUs[holder]! + usPerSecond);
    departure.isPermitted ||= follows || leaving.some(({ surely }) => nowUs >= pauseEndUs(surely));
    departure.isForOther ||= (follows || leaving.length > 1) && nowUs < pauseEndUs(service.possibly);
    const mayFailBack =
      (setup.autoFailback || setup.crm) && service.surely.moves < 2 && this.#mayBeFailback(world, at, holder);
    // In crm mode, a failed stop is fenced whatever the count.
    departure.isForced ||= isFencing && setup.crm === true && hasFailedStop(world.machines[holder]!);
    departure.isRecovery ||= hasComplaint(world, holder, at) && (isFencing || !mayFailBack);
    departure.isForced ||= !areBothMembers(world) || nowUs < this.#orderedUs + lagUs + setup.keepaliveMs * 1000;
    return departure;
  }

  /** A failback does not count. The end of a hold can begin one before the nodes know of a new complaint. */
  #mayBeFailback({ nowUs, complaints }: World, at: number, holder: number): boolean {
    const there = complaints!.hosts[1 - holder]!;
    if (nowUs > this.services[at]!.quietUs + 2 * usPerSecond) return nowUs < this.#cleanedUs + 45 * usPerSecond;
    const holdEndsUs = [
      this.apartUs,
      this.#cleanedUs,
      this.#sickUs[1 - holder]! + 45 * usPerSecond,
      // A sick host that was fenced is held from its return.
      this.#sickUs[1 - holder] === never ? never : this.apartUs + 45 * usPerSecond,
      there.services[at]!.checkFailedUs + minuteUs,
    ];
    return holdEndsUs.some((us) => Math.abs(nowUs - us) <= 2 * usPerSecond);
  }
}

/** When a split brain ends, the service stays on one node without a start there. */
function followSplit({ complaints }: World, service: Service, at: number): void {
  const [runs, { holder }] = [complaints!.hosts.map(({ services }) => services[at]!.runs), service];
  if (holder === undefined || runs[holder] || !runs[1 - holder]) return;
  Object.assign(service, { holder: 1 - holder, departure: undefined, arrivals: service.arrivals + 1 });
}

/** Applies the limit for a trouble that follows the service, while there is no other. */
function countInFirstHour(world: World, service: Service, at: number, what: string): void {
  const [only, ...others] = world.complaints!.active;
  const troubles = [only, ...others].map((each) => each?.sinceUs).join();
  if (service.firstHour.troubles !== troubles) service.firstHour = { troubles, moves: 0 };
  if (only?.trouble.followsAfterMs === undefined || only.trouble.service !== at || others.length > 0) return;
  if (only.trouble.nodes.length < 2 || world.nowUs > only.sinceUs + 60 * minuteUs) return;
  if (++service.firstHour.moves > firstHourMax)
    world.violate('L9', `${what}, for the sixth time in the fault's first hour`);
}

/** The name of a promotable instance stands for its role too. */
const isNamed = (keys: readonly string[], name: string | undefined): boolean =>
  keys.some((key) => name === undefined || key === name || key === name + promotedSuffix);

function forget(service: Service): void {
  service.surely = none;
  service.firstHour.moves = 0;
  if (service.departure !== undefined) service.departure.isPermitted = true;
}

export const hasFailedStop = ({ host }: Machine): boolean =>
  [...(host?.inventory.values() ?? [])].some(({ state }) => state === 'stop-failed');

export const isInStandby = ({ daemon }: Machine): boolean => daemon?.engine.node.attributes.own.get('standby') === 'on';

const serviceOf = ({ setup }: World, group: string): number =>
  setup.services?.findIndex((keys) => keys.includes(group)) ?? -1;

export const isSick = ({ complaints }: World, node: number): boolean =>
  complaints!.hosts[node]!.course.sickness?.stage === 'sick';

function hasComplaint(world: World, node: number, service: number): boolean {
  const { restart, check } = world.complaints!.hosts[node]!.services[service]!;
  return isSick(world, node) || restart !== undefined || check === 'failing';
}
