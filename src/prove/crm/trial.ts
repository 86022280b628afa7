/**
 * Runs one trial of `pairbeat prove` in crm mode: the pair boots with the user's CIB, one failure occurs, and the pair gets
 * time to recover. The scheduler decides what should run, so a trial takes the resources that ran before the failure as
 * those that clients need. The seed determines the failure and all timing.
 *
 * `world` is the simulation of both machines, and `draw` is a seeded source of random numbers. A key is the name of a
 * resource or of a Promoted role.
 */
import { instanceOf } from '../../core/config/crm-configuration.ts';
import type { CrmPlan } from '../../core/node/crm-plan.ts';
import { describe } from '../../messages/catalogue.ts';
import { areBothMembers } from '../../simulator/checkers/contact.ts';
import { Draw } from '../../simulator/world/draw.ts';
import type { Setup } from '../../simulator/world/setup.ts';
import { World } from '../../simulator/world/world.ts';
import { labelOf } from '../crm-model.ts';
import { FailureContext } from '../failure.ts';
import { scriptSlowdownMax } from '../failures/services.ts';
import { failuresFor } from '../failures.ts';
import { Measure, type Services } from '../measure.ts';
import { withRealNodeNames } from '../node-names.ts';
import { Timeline } from '../timeline.ts';
import {
  advance,
  type DownGroup,
  filesOf,
  injectFailure,
  problemOf,
  stepOf,
  type Trial,
  type TrialOptions,
} from '../trial.ts';
import type { UserPair } from '../user-pair.ts';
import { agentAttributes } from './agent-attributes.ts';
import { plannerFor } from './planner.ts';
import { resourcesOf, runsAnywhere, runsOn, servicesOf } from './services.ts';
import { SetbackWatch } from './setbacks.ts';

export interface CrmTrialOptions extends TrialOptions {
  /** The pair with a changed CIB. It goes through the failure that the seed stands for with the user's own CIB. */
  readonly changed?: UserPair;
}

export function runCrmTrial(pair: UserPair, seed: number, options: CrmTrialOptions = {}): Trial {
  const { changed = pair, setup = changed.setup, onStory } = options;
  const kinds = failuresFor(pair);
  const kind = kinds[(seed - 1) % kinds.length]!;
  const draw = new Draw(seed, 'failure');
  const run = new Run({ ...pair, crm: changed.crm! }, setup, seed);
  const { world, measure } = run;
  const watch = new SetbackWatch(pair.crm!);
  world.addChecker(watch.observer);
  const timeline = onStory === undefined ? undefined : new Timeline(world, pair, onStory);
  run.boot(draw);
  const services = servicesOf(world);
  measure.begin(world, services);
  const { active, victims } = targetsOf(world, services, Math.floor((seed - 1) / kinds.length));
  // The time of the failure is drawn, so that it falls anywhere in the keepalive cycle.
  const atMs = world.nowUs / 1000 + draw.between(0, 2 * setup.keepaliveMs);
  const context = new FailureContext(pair, setup, atMs, active.name, victims);
  const failure = kind.draw(draw, context);
  timeline?.begin(failure.description, services);
  // The injector counts the time of a fault from now, and not from the beginning of the simulation.
  const faults = failure.faults.map((fault) => ({ ...fault, atMs: fault.atMs - world.nowUs / 1000 }));
  const endMs = Math.max(atMs, ...failure.faults.map((fault) => fault.atMs + (fault.forMs ?? 0)));
  failure.prepare?.(world);
  injectFailure(world, { ...failure, faults }, measure);
  advance(world, measure, endMs * 1000 + stepOf(world));
  run.recover(
    services,
    failure.faults.some(({ kind: name, forMs }) => name === 'powerLoss' && forMs === undefined),
  );
  timeline?.end();
  const { twice, outages } = measure;
  return {
    seed,
    kind: kind.name,
    description: failure.description,
    outages: outages.map((outage) => ({ ...outage, group: labelOf(outage.group) })),
    twice: twice && { ...twice, resources: twice.resources.map(labelOf) },
    stillDown: run.unserved(services).map((key) => run.explain(key)),
    setbacks: watch.setbacks(world, kind.name, services, measure),
    fault: run.fault,
  };
}

/**
 * Returns the node at which a failure aims, and what runs there, beginning with the resource whose `turn` it is. If the
 * resources are spread over both nodes, each node thus gets to be the active one.
 */
function targetsOf(world: World, { keys }: Services, turn: number) {
  const running = world.setup.groups.map(({ key }) => key).filter((key) => runsAnywhere(world, key));
  const first = turn % Math.max(1, running.length);
  const inTurn = [...running.slice(first), ...running.slice(0, first)];
  const usual = world.machines.find((machine) => runsOn(world, machine, keys[0] ?? '')) ?? world.machines[0];
  const active = runsOn(world, usual, inTurn[0] ?? '') ? usual : usual.other;
  return { active, victims: inTurn.filter((key) => runsOn(world, active, key)) };
}

/** Boots the pair without a failure. Returns the keys that run, and the reasons of those that should but do not. */
export function tryBoot(pair: UserPair): {
  readonly running: readonly string[];
  readonly stopped: readonly DownGroup[];
} {
  const run = new Run(pair, pair.setup, 1);
  run.boot(new Draw(1, 'failure'));
  const resources = resourcesOf(run.world);
  const running = resources.map(({ id }) => id).filter((key) => runsAnywhere(run.world, key));
  const stopped = resources.filter(
    ({ id, isDisabled, exclusiveWith = [] }) =>
      !isDisabled && ![id, ...exclusiveWith].some((key) => running.includes(key)),
  );
  return { running, stopped: stopped.map(({ id }) => run.explain(id)) };
}

/** A wait that the CIB configures, such as `failure-timeout`, is simulated up to this length. */
export const longestWaitMs = 600_000;
/** The time that a fenced machine needs to boot, with a margin for the fencing. */
const rebootMs = 120_000;

class Run {
  readonly world: World;
  readonly measure = new Measure();
  readonly #pair: UserPair;
  #lastPlan: CrmPlan | undefined;
  /** The last time at which a plan had tasks, or an agent was starting or stopping something. */
  #activeUs = 0;

  constructor(pair: UserPair, setup: Setup, seed: number) {
    this.#pair = pair;
    const plan = plannerFor(pair.crm!, pair.names);
    const world: World = new World({
      seed,
      setup,
      checkers: [this.measure.observer, agentAttributes(pair.crm!)],
      isPlannerReliable: true,
      planner: (question) => {
        try {
          this.#lastPlan = plan(question);
        } catch (error) {
          world.violate('no exception', `the scheduler: ${String(error)}`);
          return undefined;
        }
        if (this.#lastPlan.tasks.length > 0) this.#activeUs = world.nowUs;
        return this.#lastPlan;
      },
    });
    this.world = world;
    for (const { agents } of world.machines) Object.assign(agents.faults, { hangs: 0, slowest: scriptSlowdownMax });
    // `peerOverrides` has the settings in which the peer's copy of the files differs from the local one.
    if (pair.peerOverrides !== undefined)
      world.machines[pair.peerOverrides.index]!.files = filesOf(pair.peerOverrides.files, pair.setup, setup);
  }

  get fault(): string | undefined {
    const { violation } = this.world;
    return violation && `${violation.checker}: ${violation.text}`;
  }

  /** Powers on both nodes within five seconds, and waits until the scheduler has nothing left to do. */
  boot(draw: Draw): void {
    const { world } = this;
    const first = draw.pick(world.machines);
    first.powerOn();
    // The final 0 makes this the first of any events at that instant.
    world.schedule(draw.between(0, 5_000_000), () => first.other.powerOn(), 0);
    this.#settle(() => this.#lastPlan !== undefined && areBothMembers(world));
  }

  /** Runs until clients are served again and all nodes that can come back have done so, or until that is hopeless. */
  recover(services: Services, isNodeGone: boolean): void {
    this.#settle(() => this.unserved(services).length === 0 && (isNodeGone || areBothMembers(this.world)));
  }

  unserved({ keys, serves }: Services): string[] {
    const { world } = this;
    return keys.filter((key) => !world.machines.some((machine) => serves(world, machine, key)));
  }

  /** Runs until `isGood` has held for a while without any action, or until every wait that could help is over. */
  #settle(isGood: () => boolean): void {
    const { world } = this;
    const { keepaliveMs, initdeadMs, deadtimeMs, serviceActionUs } = world.setup;
    const resources = resourcesOf(world);
    const longest = (waitsMs: readonly number[]): number => Math.max(0, ...waitsMs.filter((ms) => ms <= longestWaitMs));
    const monitorMs = longest(resources.map(({ monitors }) => monitors?.[0]?.intervalMs ?? 0));
    const expiryMs = longest(resources.map(({ failureTimeoutMs = 0 }) => failureTimeoutMs));
    // A resource may need several failed monitors to reach its `migration-threshold`, and each restart may involve all.
    const roundsMs = 6 * (monitorMs + (resources.length * serviceActionUs[1]) / 1000);
    const untilUs = world.nowUs + (initdeadMs + 3 * deadtimeMs + rebootMs + expiryMs + roundsMs) * 1000;
    const steadyUs = Math.max(4 * keepaliveMs, 3000) * 1000;
    this.#activeUs = world.nowUs;
    while (world.violation === undefined && world.nowUs < untilUs && world.nowUs - this.#activeUs < steadyUs) {
      advance(world, this.measure, world.nowUs + stepOf(world));
      const isActing = world.machines.some(({ host }) => host?.isDoing('start') || host?.isDoing('stop'));
      if (isActing || !isGood()) this.#activeUs = world.nowUs;
    }
  }

  /** Returns why a resource is not served: the scheduler's reason, an alarm, or what only the simulator knows. */
  explain(key: string): DownGroup {
    const { world } = this;
    const group = labelOf(key);
    if (this.fault !== undefined)
      return { group, why: `The simulation ended at a bug in Pairbeat: ${this.fault}`, advice: '' };
    const idle = this.#lastPlan?.idle ?? [];
    const instance = instanceOf(key);
    const scheduled = idle.find(({ resource }) => resource === instance || resource.startsWith(`${instance}:`))?.why;
    const survivor = world.machines.find(({ powered, other }) => powered && !other.powered);
    const problem = problemOf(world, key);
    const alarm = problem && describe(withRealNodeNames(this.#pair, problem));
    const isBelievedRunning = world.machines.some(({ host }) => host?.inventory.get(key)?.state === 'running');
    // A node that waits for a fencing has no plan for the loss yet, so its alarm is the better reason.
    const isAlarmBetter = !scheduled || (survivor !== undefined && problem?.code.includes('fenc') === true);
    if (runsAnywhere(world, key) && isBelievedRunning)
      return { group, why: `${group} stayed on a node that clients cannot reach.`, advice: '' };
    if (world.machines.some(({ agents }) => agents.shortLived.size > 0) && !scheduled)
      return { group, why: `${group} was not moved off the node on which a resource kept dying.`, advice: '' };
    if (isBelievedRunning && alarm === undefined)
      return { group, why: `${group} was dead, but the cluster took it to be running.`, advice: '' };
    if (alarm !== undefined && isAlarmBetter) return { group, why: alarm.what, advice: alarm.advice };
    return { group, why: scheduled || `The scheduler chose no node for ${group}.`, advice: '' };
  }
}
