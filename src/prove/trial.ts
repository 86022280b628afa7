/**
 * Runs one trial of `pairbeat prove` in the simulator: the user's pair boots, one failure occurs and ends, and
 * the pair gets time to recover. The result has the outages, any resource that ran on both nodes, and the groups that
 * stayed down. The seed determines the failure and all timing, so a trial can be repeated exactly.
 *
 * `world` is the simulation of both machines, and `setup` its timing, links, groups and fencing at the start. `files`
 * has the same form, and is what the configuration files contain now. `mute` lists scripts without a status action.
 * `draw` is a seeded source of random numbers.
 */

import type { Problem } from '../core/base/result.ts';
import { describe } from '../messages/catalogue.ts';
import type { Setback } from '../protocol/prove-report.ts';
import { unmetConditions } from '../simulator/checkers/l1-recovers.ts';
import { Faults } from '../simulator/faults/injector.ts';
import { Draw } from '../simulator/world/draw.ts';
import { nodeNames, type Setup } from '../simulator/world/setup.ts';
import { World } from '../simulator/world/world.ts';
import { type Failure, FailureContext } from './failure.ts';
import { scriptSlowdownMax } from './failures/services.ts';
import { failuresFor } from './failures.ts';
import { type DoubleRun, groupsOf, Measure, type Outage, serves } from './measure.ts';
import { withRealNodeNames } from './node-names.ts';
import { Timeline } from './timeline.ts';
import type { UserPair } from './user-pair.ts';

export interface Trial {
  readonly seed: number;
  /** The name of the kind of failure. */
  readonly kind: string;
  /** The failure, with names and times. */
  readonly description: string;
  readonly outages: readonly Outage[];
  /** The resources that ran on both nodes at once, and for how long. */
  readonly twice: DoubleRun | undefined;
  /** The groups that were still down long after the failure had ended, and so need an administrator. */
  readonly stillDown: readonly DownGroup[];
  /** In crm mode, the bad results other than a double run and a lasting outage. */
  readonly setbacks?: readonly SeenSetback[];
  /** A failed assertion in the core, or another exception. This is a bug in Pairbeat, which no configuration fixes. */
  readonly fault: string | undefined;
}

export type SeenSetback = Pick<Setback, 'result' | 'what'>;

export interface DownGroup {
  readonly group: string;
  readonly why: string;
  readonly advice: string;
}

export interface TrialOptions {
  /** A changed setup to try instead of the configured one. */
  readonly setup?: Setup;
  /** Receives each line of the timeline, if one is wanted. */
  readonly onStory?: (line: string) => void;
}

export function runTrial(pair: UserPair, seed: number, { setup = pair.setup, onStory }: TrialOptions = {}): Trial {
  const kinds = failuresFor(pair);
  const kind = kinds[(seed - 1) % kinds.length]!;
  const draw = new Draw(seed, 'failure');
  // The simulator's invariant checkers are off. A trial measures outages and double runs, and reports them as results.
  const world = new World({ seed, setup, checkers: [] });
  // By default, a simulated script can hang for an hour, which would slow the trial and show nothing.
  for (const { agents } of world.machines) Object.assign(agents.faults, { hangs: 0, slowest: scriptSlowdownMax });
  // `peerOverrides` has the settings in which the peer's copy of the files differs from the local one.
  if (pair.peerOverrides !== undefined)
    world.machines[pair.peerOverrides.index]!.files = filesOf(pair.peerOverrides.files, pair.setup, setup);
  // `measure` records the outages, and the times in which a resource runs on both nodes.
  const measure = new Measure();
  world.addChecker(measure.observer);
  const timeline = onStory === undefined ? undefined : new Timeline(world, pair, onStory);
  bootPair(world, draw);
  const services = groupsOf(setup);
  measure.begin(world, services);
  // The third argument is the time of the failure in milliseconds. It is drawn, so that it falls anywhere in the
  // keepalive cycle.
  const context = new FailureContext(
    pair,
    setup,
    world.nowUs / 1000 + draw.between(0, 2 * setup.keepaliveMs),
    activeNodeOf(world),
  );
  const failure = kind.draw(draw, context);
  timeline?.begin(failure.description, services);
  injectFailure(world, failure, measure);
  recover(world, measure);
  timeline?.end();
  return {
    seed,
    kind: kind.name,
    description: failure.description,
    outages: measure.outages,
    twice: measure.twice,
    stillDown: groupsStillDown(world, pair),
    fault: world.violation === undefined ? undefined : `${world.violation.checker}: ${world.violation.text}`,
  };
}

/** Returns the peer's setup: its own values, except that a change that is being tried applies to both nodes. */
export function filesOf(overrides: Partial<Setup>, configured: Setup, tried: Setup): Setup {
  const kept = Object.entries(overrides).filter(
    ([name]) => tried[name as keyof Setup] === configured[name as keyof Setup],
  );
  return { ...tried, ...Object.fromEntries(kept) };
}

/** Powers on both nodes within five seconds, and waits until all groups run. */
function bootPair(world: World, draw: Draw): void {
  const first = draw.pick(world.machines);
  first.powerOn();
  // The final 0 makes this the first of any events at that instant.
  world.schedule(draw.between(0, 5_000_000), () => first.other.powerOn(), 0);
  const { initdeadMs, deadtimeMs } = world.setup;
  const untilUs = (initdeadMs + 5 * deadtimeMs + 60_000) * 1000;
  while (world.violation === undefined && world.nowUs < untilUs) {
    world.runUntil(world.nowUs + stepOf(world));
    // The list is empty once both nodes agree and each group runs on one of them. `false` exempts no failed group.
    if (unmetConditions(world, false).length === 0) return;
  }
}

/** Returns the node that serves the first group, which means that all its resources run there. */
function activeNodeOf(world: World): string {
  const [group] = world.files.groups;
  return world.machines.find((machine) => serves(world, machine, group!.key))?.name ?? nodeNames[0];
}

export function injectFailure(world: World, { faults: list }: Failure, measure: Measure): void {
  const { seed, setup } = world;
  const faults = new Faults(world);
  // After each step, this observer injects the faults that were waiting for their moment.
  world.addChecker(faults.observer);
  const boot = { first: nodeNames[0], secondMs: 0 };
  const endMs = Math.max(...list.map(({ atMs, forMs = 0 }) => atMs + forMs));
  // The injector takes a whole simulation plan, but only its setup and faults matter here.
  faults.begin({ seed, setup, mute: [], boot, faultsForMs: endMs, faults: list });
  advance(world, measure, endMs * 1000 + stepOf(world));
}

/** How long to wait for recovery. Most pairs need seconds, but some services take minutes to stop. */
const recoveryTimeoutUs = 1_800_000_000;

/** Runs until the pair has been healthy for four keepalives, apart from groups that wait for an administrator. */
function recover(world: World, measure: Measure): void {
  const { keepaliveMs, initdeadMs, deadtimeMs } = world.setup;
  const untilUs = world.nowUs + recoveryTimeoutUs + (initdeadMs + 5 * deadtimeMs) * 1000;
  const steadyUs = 4 * keepaliveMs * 1000;
  let sinceUs = world.nowUs;
  while (world.violation === undefined && world.nowUs < untilUs && world.nowUs - sinceUs < steadyUs) {
    advance(world, measure, world.nowUs + stepOf(world));
    // `true` exempts the groups that have failed and wait for an administrator.
    if (unmetConditions(world, true).length > 0) sinceUs = world.nowUs;
  }
}

export function advance(world: World, measure: Measure, untilUs: number): void {
  while (world.violation === undefined && world.nowUs < untilUs) {
    world.runUntil(Math.min(untilUs, world.nowUs + stepOf(world)));
    measure.sample(world);
  }
}

/** The interval at which the pair is sampled, in microseconds: half a keepalive, but at least 100 ms. */
export const stepOf = ({ setup }: World): number => Math.max(100_000, setup.keepaliveMs * 500);

function groupsStillDown(world: World, pair: UserPair): DownGroup[] {
  const down = world.files.groups.filter(({ key }) => !world.machines.some((machine) => serves(world, machine, key)));
  return down.map(({ key }) => {
    const problem = problemOf(world, key);
    if (problem === undefined) return { group: key, why: 'No alarm gives a reason.', advice: '' };
    const { what, advice } = describe(withRealNodeNames(pair, problem));
    return { group: key, why: what, advice };
  });
}

/** Returns the alarm that names the group, or else the oldest alarm. */
export function problemOf({ machines }: World, group: string): Problem | undefined {
  const alarms = machines.flatMap(({ daemon }) => [...(daemon?.engine.node.alarms.values() ?? [])]);
  const ofGroup = alarms.find(({ problem }) => Object.values(problem.fields).includes(group));
  return (ofGroup ?? alarms.sort((left, right) => left.sinceUs - right.sinceUs)[0])?.problem;
}
