/**
 * Simulates the troubles that leave the keepalives intact, and the probes, requests and checks that report them. Once a
 * second, each daemon publishes the node attributes from which the arbiter decides.
 */
import { usPerMs, usPerSecond } from '../../core/base/types.ts';
import { type CheckState, checkAttribute, checkListAttribute, checkListText } from '../../core/checks/report.ts';
import type { ResourceConfiguration } from '../../core/config/configuration.ts';
import { promotedSuffix } from '../../core/config/crm-configuration.ts';
import { type Course, nextCourse } from '../../core/health/course.ts';
import {
  isTooSickForVote,
  rescuerAttribute,
  type Symptom,
  settingAttribute,
  sicknessAttribute,
} from '../../core/health/report.ts';
import { reportingNameOf } from '../../core/node/groups/replication-reports.ts';
import type { Daemon } from './daemon.ts';
import type { Machine } from './machine.ts';
import type { World } from './world.ts';

/** A restart may help against `request`, but never against `manager`. */
export type Source = Symptom['kind'] | 'request' | 'manager' | 'check';

export interface Trouble {
  /** Each strike has the next of these sources. */
  readonly sources: readonly Source[];
  /** The index in `Setup.services`. */
  readonly service: number;
  readonly nodes: readonly string[];
  /** If this is set, it strikes only a host on which the service has run for this time, and ends with that run. */
  readonly followsAfterMs?: number;
  /** The times for which it is present and absent in turn. */
  readonly flapsMs?: readonly [number, number];
  /** Whether a restart would reach the service's failure threshold. */
  readonly forbidsRestart?: boolean;
}

interface Strike {
  readonly source: Source;
  readonly sinceUs: number;
}

interface Active {
  readonly trouble: Trouble;
  readonly sinceUs: number;
  readonly strikes: (Strike | undefined)[];
  /** For each machine, whether a reboot has ended the trouble there. */
  readonly isCured: boolean[];
  count: number;
}

/** The state of one service on one host. */
export class Condition {
  /** Whether all its resources have started. */
  runs = false;
  /** Whether a request would fail there, even if none has been made yet. */
  isBroken = false;
  restart: 'now' | 'later' | 'never' | undefined;
  check: CheckState = 'passing';
  checkFailedUs: number = Number.NEGATIVE_INFINITY;
  /** The start of the first run that drew a complaint, until the service works or leaves. */
  failedRunUs: number | undefined;
}

/** The state of one host. It ends with the daemon that has observed it. */
export class HostCondition {
  readonly daemon: Daemon | undefined;
  readonly services: readonly Condition[];
  course: Course = {};
  hasSymptom = false;

  constructor(machine: Machine) {
    this.daemon = machine.daemon;
    this.services = machine.world.setup.services!.map(() => new Condition());
  }
}

const checkHoldUs = 60 * usPerSecond;
/** The time after a start until requests have failed often enough for a complaint. */
const firstComplaintUs = 8 * usPerSecond;
const complaintAttribute = (resource: ResourceConfiguration): string =>
  `pairbeat-complaint-${reportingNameOf(resource)}`;
/** Only its instance manager complains about a promoted role. */
const isRole = ({ setup }: World, service: number): boolean => setup.services![service]![0]!.endsWith(promotedSuffix);
const isSymptom = (source: Source): source is Symptom['kind'] => !['request', 'manager', 'check'].includes(source);

export class Complaints {
  readonly hosts: HostCondition[];
  readonly active: Set<Active> = new Set();
  readonly #world: World;

  constructor(world: World) {
    this.#world = world;
    this.hosts = world.machines.map((machine) => new HostCondition(machine));
    this.#probeLater();
  }

  /** Returns the function that ends the trouble. */
  begin(trouble: Trouble): () => void {
    const active = { trouble, sinceUs: this.#world.nowUs, strikes: [], isCured: [], count: 0 };
    this.active.add(active);
    return () => void this.active.delete(active);
  }

  powerLost({ index, agents }: Machine): void {
    agents.hungUntilUs = 0;
    for (const { trouble, strikes, isCured } of this.active) {
      const source = strikes[index]?.source;
      const endsWithBoot = source !== undefined && isSymptom(source) && source !== 'failedDisk';
      isCured[index] ||= endsWithBoot && trouble.followsAfterMs === undefined;
      strikes[index] = undefined;
    }
  }

  /** A source withdraws its complaint as soon as the resource has stopped. */
  stopped(machine: Machine, written: string): void {
    const resource = this.#world.setup.groups
      .flatMap(({ resources }) => resources)
      .find((one) => one.written === written)!;
    const { daemon } = machine;
    const name = complaintAttribute(resource);
    if (daemon?.engine.node.attributes.hidden.has(name))
      this.#world.schedule(0, () => daemon.command({ verb: 'attribute', name }), 0);
  }

  /** Returns whether the stop of a service would hang on the machine. */
  blocksStops(node: number): boolean {
    return [...this.active].some(({ strikes }) => /hungDisk|processes|deadUnit/.test(strikes[node]?.source ?? ''));
  }

  #probeLater(): void {
    const probe = (): void => {
      for (const machine of this.#world.machines) this.#examine(machine);
      for (const machine of this.#world.machines) this.#publish(machine);
      this.#world.probed();
      this.#probeLater();
    };
    this.#world.schedule(usPerSecond, probe, 0);
  }

  /** Returns since when the whole service runs on the machine. */
  #runsSinceUs({ index, host }: Machine, service: number): number | undefined {
    const { truth, setup } = this.#world;
    let sinceUs = 0;
    for (const { key, resources } of setup.groups) {
      if (!setup.services![service]!.includes(key)) continue;
      for (const { written } of resources) {
        const instance = truth.find(index, written);
        if (instance === undefined) return undefined;
        if (host?.isChanging(written) === true && host.isDoing('start')) return undefined;
        sinceUs = Math.max(sinceUs, instance.sinceUs);
      }
    }
    return sinceUs;
  }

  #isPresent({ trouble, sinceUs, isCured }: Active, machine: Machine): boolean {
    const { nowUs } = this.#world;
    const { nodes, service, followsAfterMs, flapsMs } = trouble;
    if (!machine.powered || isCured[machine.index] || !nodes.includes(machine.name)) return false;
    if (flapsMs !== undefined && ((nowUs - sinceUs) / usPerMs) % (flapsMs[0] + flapsMs[1]) >= flapsMs[0]) return false;
    if (followsAfterMs === undefined) return true;
    const runUs = this.#runsSinceUs(machine, service);
    return runUs !== undefined && nowUs >= runUs + followsAfterMs * usPerMs;
  }

  #examine(machine: Machine): void {
    const { nowUs } = this.#world;
    const { index } = machine;
    if (this.hosts[index]!.daemon !== machine.daemon) this.hosts[index] = new HostCondition(machine);
    const host = this.hosts[index]!;
    const present: (Strike & { readonly trouble: Trouble })[] = [];
    for (const active of this.active) {
      const { trouble, strikes } = active;
      if (!this.#isPresent(active, machine)) strikes[index] = undefined;
      else {
        strikes[index] ??= { source: trouble.sources[active.count++ % trouble.sources.length]!, sinceUs: nowUs };
        present.push({ ...strikes[index], trouble });
      }
    }
    const observed = present.flatMap(({ source: kind, sinceUs }) =>
      isSymptom(kind) ? { symptom: { kind, cause: kind }, lastedMs: (nowUs - sinceUs) / usPerMs } : [],
    );
    host.hasSymptom = observed.length > 0;
    if (host.hasSymptom || host.course.sickness) host.course = nextCourse(host.course, observed, nowUs / usPerMs);
    host.services.forEach((condition, service) => {
      const has = (wanted: Source): boolean =>
        present.some(({ source, trouble }) => source === wanted && trouble.service === service);
      if (has('check')) condition.checkFailedUs = nowUs;
      condition.check = has('check')
        ? 'failing'
        : nowUs < condition.checkFailedUs + checkHoldUs
          ? 'recovering'
          : 'passing';
      const runUs = this.#runsSinceUs(machine, service);
      condition.runs = runUs !== undefined;
      condition.isBroken = has('request') || has('manager');
      condition.restart = undefined;
      if (condition.runs ? !condition.isBroken : this.hosts[1 - index]!.services[service]!.runs)
        condition.failedRunUs = undefined;
      if (runUs === undefined || !condition.isBroken || nowUs < runUs + firstComplaintUs) return;
      condition.failedRunUs ??= runUs;
      condition.restart =
        has('manager') || isRole(this.#world, service) ? 'never' : condition.failedRunUs === runUs ? 'now' : 'later';
    });
  }

  #publish({ index, daemon }: Machine): void {
    if (daemon?.runs !== true) return;
    const { groups, services = [] } = this.#world.setup;
    const { own, hidden, peerHidden } = daemon.engine.node.attributes;
    const set = (name: string, content: string | object | undefined, isHidden = true): void => {
      const value = typeof content === 'object' ? JSON.stringify(content) : content;
      if ((isHidden ? hidden : own).get(name) !== value)
        daemon.command({ verb: 'attribute', name, isHidden, ...(value !== undefined && { value }) });
    };
    const [host, peer] = [this.hosts[index]!, this.hosts[1 - index]!];
    set(settingAttribute, '1 on stored');
    set(sicknessAttribute, host.course.sickness);
    for (const [service, { check, restart }] of host.services.entries()) {
      const keys = services[service]!;
      const resources = groups.flatMap(({ key, resources }) => (keys.includes(key) ? resources : []));
      const served = resources.find(({ type }) => type !== 'IPaddr') ?? resources[0]!;
      set(complaintAttribute(served), restart && { cause: 'no request passes', restart });
      set(checkAttribute(`c${service}`), { state: check, weight: 0, groups: keys }, false);
    }
    set(checkListAttribute, checkListText(services.map((_, service) => `c${service}`)), false);
    const failing = (service: number): boolean => host.services[service]!.restart !== undefined;
    const mayRestart = (service: number): boolean =>
      ![...this.active].some(({ trouble }) => trouble.service === service && trouble.forbidsRestart);
    const keysOf = (isListed: (service: number) => boolean): string[] =>
      services.filter((_, at) => isListed(at)).flat();
    const isPeerSick = peer.course.sickness?.stage === 'sick';
    const holds = (service: number): boolean =>
      services[service]!.some((key) => this.#world.truth.ofGroup(1 - index, key).length > 0);
    const fitness = (isPeerSick || keysOf(failing).length > 0) && {
      rescues: keysOf((service) => isPeerSick && holds(service)),
      restarts: keysOf((service) => failing(service) && mayRestart(service)),
      moves: keysOf((service) => failing(service) && peer.daemon !== undefined),
    };
    set('#host-fitness', fitness || undefined);
    set(rescuerAttribute, isTooSickForVote(peerHidden) && keysOf(holds).length > 0 ? 'yes' : undefined);
  }
}
