/**
 * Simulation runs in crm mode in which resources are renamed at the worst moments: while the guardian of a dead daemon
 * is slowly stopping them, and during a partition. No resource may run twice under any of its names.
 *
 *     node dist/test/simulation/simulator/crm-late-names.js [SEEDS] [FIRST]
 */
import { argv } from 'node:process';
import { pathToFileURL } from 'node:url';
import { groupKey } from '../../../src/core/base/types.ts';
import { promotedSuffix } from '../../../src/core/config/crm-configuration.ts';
import type { Fault } from '../../../src/simulator/faults/fault.ts';
import { faultKinds } from '../../../src/simulator/faults/kinds.ts';
import type { Plan } from '../../../src/simulator/plan.ts';
import { Draw } from '../../../src/simulator/world/draw.ts';
import { nodeNames, type Setup } from '../../../src/simulator/world/setup.ts';
import type { CrmScene } from './crm-configurations.ts';
import { versionsIn, withScenes } from './crm-reloads.ts';
import { crmPlan, runScenes, runSeeds, sceneOf } from './crm-runs.ts';
import type { Outcome, RunOptions } from './run-seed.ts';

const faultsForMs = 90_000;

/** Shortens the timing, so that slow agents outlast the deadtime. */
function quick(setup: Setup, draw: Draw): Setup {
  const deadtimeMs = draw.pick([300, 500, 1000]);
  const timing = { keepaliveMs: 100, deadtimeMs, warntimeMs: 200, initdeadMs: 2 * deadtimeMs + 500 };
  return { ...setup, ...timing, guardianMarginMs: Math.round(deadtimeMs * 0.3), serviceActionUs: [20_000, 300_000] };
}

/** Gives one resource, with its instances and roles, a name that was never used. */
function renamed({ groups, orders, resources, constraints }: CrmScene, draw: Draw, version: number): CrmScene {
  const { key: former } = draw.pick(groups.filter(({ roleOf }) => roleOf === undefined));
  // The new name sorts first in half of the cases and last in the others.
  const present = `${draw.pick(['a', 'z'])}${version}`;
  const nameNow = (name: string): string =>
    name === former || name === `${former}${promotedSuffix}` ? name.replace(former, present) : name;
  const inText = (text: string): string => text.replaceAll(`"${former}"`, `"${present}"`);
  return {
    groups: groups.map((group) => ({
      ...group,
      key: groupKey(nameNow(group.key)),
      ...(group.roleOf === undefined ? {} : { roleOf: groupKey(nameNow(group.roleOf)) }),
    })),
    orders: orders.map(([first, then]) => [nameNow(first), nameNow(then)]),
    resources: inText(resources),
    constraints: inText(constraints),
  };
}

function laterNames(seed: number, count: number): CrmScene[] {
  const draw = new Draw(seed, 'late names');
  let scene = sceneOf(seed);
  return Array.from({ length: count }, (_, version) => {
    scene = renamed(scene, draw, version);
    return scene;
  });
}

/** Kills one daemon, slows its agents, and renames resources on the peer in the meantime. */
function whileStopping(draw: Draw, atMs: number, deadtimeMs: number): Fault[] {
  const [dying, left] = draw.shuffled(nodeNames);
  const forMs = draw.between(deadtimeMs / 2, 12 * deadtimeMs);
  return [
    { kind: 'slowAgents', atMs: atMs - 1, nodes: [dying], probability: 1, forMs: 15 * deadtimeMs } as Fault,
    { kind: draw.chance(0.8) ? 'daemonKill' : 'bothKill', atMs, nodes: [dying], forMs } as Fault,
    renaming(draw, atMs + draw.between(0, 4 * deadtimeMs), draw.chance(0.8) ? left! : dying!, 8 * deadtimeMs),
  ];
}

function whileApart(draw: Draw, atMs: number, setup: Setup): Fault[] {
  const forMs = draw.between(1.2 * setup.deadtimeMs, 8 * setup.deadtimeMs);
  const cut = { kind: 'cut', atMs, ...faultKinds.cut.draw(draw, { setup, together: 0 }), forMs };
  return [cut, renaming(draw, atMs + draw.between(0, forMs), draw.pick(nodeNames), 2 * forMs)];
}

const renaming = (draw: Draw, atMs: number, first: string, withinMs: number): Fault =>
  ({ kind: 'reload', atMs, change: 0, first, secondMs: draw.between(1, withinMs) }) as Fault;

export function lateNamesPlan(seed: number): Plan {
  const plan = crmPlan(seed);
  const draw = new Draw(seed, 'late moments');
  const setup = quick(plan.setup, draw);
  const moments = Array.from({ length: draw.between(4, 12) }, () => {
    const atMs = draw.between(5000, faultsForMs - 10_000);
    return draw.chance(0.5) ? whileStopping(draw, atMs, setup.deadtimeMs) : whileApart(draw, atMs, setup);
  }).flat();
  const reloads = moments.filter(({ kind }) => kind === 'reload');
  // Half of the runs have no other faults.
  const others = draw.chance(0.5)
    ? []
    : plan.faults.filter(({ kind, atMs }) => kind !== 'reload' && atMs < faultsForMs);
  const faults = [
    ...others,
    ...moments.filter(({ kind }) => kind !== 'reload'),
    ...withScenes(reloads, laterNames(seed, reloads.length)),
  ];
  return { ...plan, setup, faultsForMs, faults: faults.sort((one, other) => one.atMs - other.atMs) };
}

export function runLateNames(plan: Plan, options: RunOptions = {}): Outcome {
  return runScenes(plan, laterNames(plan.seed, versionsIn(plan.faults)), options);
}

if (import.meta.url === pathToFileURL(argv[1] ?? '').href)
  runSeeds((seed, options) => runLateNames(lateNamesPlan(seed), options));
