/**
 * Performs one simulation run: builds the pair, injects the faults, repairs everything, checks the recovery, and
 * returns the outcome.
 */

import { stageOf } from '../../../src/core/node/state.ts';
import type { Hashes } from '../../../src/core/transport/auth/mac.ts';
import { allCheckers } from '../../../src/simulator/checkers/all.ts';
import type { Checker } from '../../../src/simulator/checkers/checker.ts';
import { recoveryBoundUs, unmetConditions } from '../../../src/simulator/checkers/l1-recovers.ts';
import { type Overlap, Overlaps } from '../../../src/simulator/checkers/s1-overlaps.ts';
import { countFinalCounters, createCoincidenceObserver } from '../../../src/simulator/coincidences.ts';
import type { CoverageCounters } from '../../../src/simulator/coverage.ts';
import { Faults } from '../../../src/simulator/faults/injector.ts';
import { cleanUp } from '../../../src/simulator/faults/operator.ts';
import type { Matrix } from '../../../src/simulator/matrix.ts';
import { describePlan, type Plan } from '../../../src/simulator/plan.ts';
import type { Machine } from '../../../src/simulator/world/machine.ts';
import { type Violation, World, type WorldOptions } from '../../../src/simulator/world/world.ts';
import { describeWorld } from './describe-world.ts';
import { digestOf } from './digest.ts';
import { loseOneForGood } from './last-survivor.ts';
import { earlierCore } from './previous/release.ts';
import { drawPlan } from './swarm.ts';
import { runWitnessTrial } from './witness-trials.ts';

export interface Outcome {
  readonly seed: number;
  readonly violation: Violation | undefined;
  readonly simulatedUs: number;
  /** The part of the simulated time in which faults were injected. */
  readonly faultPhaseUs: number;
  readonly steps: number;
  readonly faults: number;
  readonly matrix: Matrix;
  readonly hash: number;
  /** The digests of the world, one per simulated minute and one at the end. */
  readonly hashes: readonly string[];
  /** Whether the pair was set up with fence devices or a witness. Each overlap has the verdict of its own time. */
  readonly isProtected: boolean;
  readonly overlaps: readonly Overlap[];
  readonly sometimes: CoverageCounters;
  /** The final state of both nodes. It is filled only after a violation. */
  readonly ending: readonly string[];
}

export interface RunOptions {
  readonly hashes?: Hashes;
  readonly onTrace?: (line: string) => void;
  readonly traceAll?: boolean;
  /** The digests only serve to compare two runs of a seed. */
  readonly skipsDigests?: boolean;
  /** Checkers in addition to the standard ones. */
  readonly moreCheckers?: readonly Checker[];
  /** The planner, for crm mode. */
  readonly planner?: NonNullable<WorldOptions['planner']>;
  readonly configurations?: NonNullable<WorldOptions['configurations']>;
  readonly configuredInMs?: NonNullable<WorldOptions['configuredInMs']>;
}

export function runSeed(seed: number, options: RunOptions = {}): Outcome {
  return runPlan(drawPlan(seed), options);
}

export function runPlan(plan: Plan, options: RunOptions = {}): Outcome {
  for (const line of describePlan(plan)) options.onTrace?.(line);
  const { seed, setup } = plan;
  const overlaps = new Overlaps();
  const checkers = [...allCheckers(overlaps), ...(options.moreCheckers ?? [])];
  const world = new World({ seed, setup, earlierCore, checkers, ...options });
  const faults = new Faults(world);
  world.addChecker(faults.observer);
  world.addChecker(createCoincidenceObserver());
  const hashes: string[] = [];
  if (!options.skipsDigests) hashEveryMinute(world, hashes);
  bootBoth(world, plan);
  faults.begin(plan);
  world.runUntil(plan.faultsForMs * 1000);
  recover(world, faults);
  if (!options.skipsDigests) hashes.push(digestOf(world));
  countFinalCounters(world);
  const { violation, nowUs, steps, hash, coverage: sometimes, faultCounts } = world;
  return {
    seed,
    violation,
    simulatedUs: nowUs,
    faultPhaseUs: Math.min(nowUs, plan.faultsForMs * 1000),
    steps,
    faults: faultCounts.total,
    matrix: faultCounts.matrix,
    hash: hash >>> 0,
    hashes,
    isProtected: setup.fencing !== undefined || setup.witness !== undefined,
    overlaps: overlaps.all(world),
    sometimes,
    ending: violation === undefined ? [] : describeWorld(world),
  };
}

function bootBoth(world: World, { boot }: Plan): void {
  const first = world.machines.find(({ name }) => name === boot.first)!;
  first.powerOn();
  world.schedule(boot.secondMs * 1000, () => first.other.powerOn(), 0);
}

const minuteUs = 60_000_000;

function hashEveryMinute(world: World, hashes: string[]): void {
  world.schedule(
    minuteUs,
    () => {
      hashes.push(digestOf(world));
      hashEveryMinute(world, hashes);
    },
    0,
  );
}

/** Checks L1 (recovery) twice: first with failed groups exempt, and again after an operator's cleanup. */
function recover(world: World, faults: Faults): void {
  if (world.violation !== undefined) return;
  faults.heal();
  // A stop that hangs fails only at its timeout, and the operator's cleanup comes after that.
  world.runUntil(Math.max(...world.machines.map(({ agents }) => agents.hungUntilUs)));
  converge(world, true);
  const mayFailYet = world.machines.some((machine) => hasUnnoticedDeath(world, machine));
  for (const machine of world.machines) cleanUp(world, machine, undefined);
  if (mayFailYet) {
    converge(world, true);
    for (const machine of world.machines) cleanUp(world, machine, undefined);
  }
  converge(world, false);
  // The trials assume that a returning node may get its groups back at once.
  if (world.complaints !== undefined) return;
  if (world.witness === undefined) loseOneForGood(world);
  else runWitnessTrial(world, () => converge(world, false));
}

/** Returns whether a resource has died unnoticed in crm mode. An action on it would fail and need another cleanup. */
function hasUnnoticedDeath({ truth }: World, { daemon, index }: Machine): boolean {
  const { crm, groups = [] } = daemon?.engine.node ?? {};
  return (
    crm !== undefined &&
    groups.some(({ key, ownership }) => ownership === 'running' && truth.ofGroup(index, key).length === 0)
  );
}

/** Returns whether the node is still shutting down. After a failed stop, that needs an operator. */
function isLeaving({ daemon }: Machine): boolean {
  return daemon !== undefined && stageOf(daemon.engine.node) === 'leaving';
}

/** Returns whether the node is in standby, which in crm mode lasts until an operator ends it. */
function isInStandby({ daemon }: Machine): boolean {
  return daemon?.engine.node.crm !== undefined && daemon.engine.node.attributes.own.get('standby') === 'on';
}

const stepUs = 250_000;
/** The time for which the pair must stay healthy after it has recovered. */
const steadyUs = 1_500_000;

function converge(world: World, exceptFailed: boolean): void {
  const boundUs = world.nowUs + recoveryBoundUs(world);
  let steadySinceUs: number | undefined;
  while (world.violation === undefined) {
    world.runUntil(world.nowUs + stepUs);
    // A shutdown that was in progress finishes first, and then the operator starts the node again.
    for (const machine of world.machines) {
      if (isLeaving(machine)) cleanUp(world, machine, undefined);
      machine.startDaemon();
      if (isInStandby(machine)) machine.daemon?.command({ verb: 'takeover', scope: 'all' });
      if (machine.daemon?.engine.node.standby === true) machine.daemon.command({ verb: 'setStandby', isOn: false });
      for (const { unmanaged, configuration } of machine.daemon?.engine.node.groups ?? [])
        if (unmanaged !== undefined) machine.daemon?.command({ verb: 'manage', group: configuration.key });
    }
    const problems = [...unmetConditions(world, exceptFailed), ...(world.configurations?.missing() ?? [])];
    if (problems.length > 0) steadySinceUs = undefined;
    else steadySinceUs ??= world.nowUs;
    if (steadySinceUs !== undefined && world.nowUs - steadySinceUs >= steadyUs) return;
    if (world.nowUs > boundUs + steadyUs) world.violate('L1', problems.join('; '));
  }
}
