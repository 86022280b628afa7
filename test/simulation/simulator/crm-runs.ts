/**
 * Simulation runs in crm mode. The real scheduler places the resources, the planner answers late or not at all, and
 * every kind of fault occurs. Nothing may run twice, and in the end everything must run.
 *
 *     node dist/test/simulation/simulator/crm-runs.js [SEEDS] [FIRST]
 */

import { createHash } from 'node:crypto';
import { argv } from 'node:process';
import { pathToFileURL } from 'node:url';
import type { CrmQuestion } from '../../../src/core/node/crm-plan.ts';
import { PlanService } from '../../../src/planner/plan-service.ts';
import type { FaultName } from '../../../src/simulator/faults/kinds.ts';
import type { Plan } from '../../../src/simulator/plan.ts';
import { Draw } from '../../../src/simulator/world/draw.ts';
import { nodeNames } from '../../../src/simulator/world/setup.ts';
import { addresses, type CrmScene, chain, cibOf, filesOf, movable, replicated } from './crm-configurations.ts';
import { digestOf, laterScenes, versionsIn, withVersions } from './crm-reloads.ts';
import { forReloads } from './draw-faults.ts';
import { isAddressOnlySeed } from './draw-witness.ts';
import { type Outcome, type RunOptions, runPlan } from './run-seed.ts';
import { drawPlan } from './swarm.ts';

/** The upgrades of `drawPlan` use the oldest release. Those of crm mode come from `draw-upgrades.ts`. */
export const notInCrmMode: readonly FaultName[] = ['upgrade'];
/**
 * Seeds from this number on use all kinds of fault. Lower seeds keep their plans, because tests refer to the bugs that
 * they found.
 */
export const everyFaultFrom = 200_000;

/** A reload changes haresources, so commits replace it in crm mode. */
const leftOut = (seed: number): readonly FaultName[] => [
  ...notInCrmMode,
  'reload',
  ...(seed < everyFaultFrom ? (['workByHand', 'operator', 'stateRestored'] as const) : []),
];

/**
 * Returns the scene of a seed: every fourth has a promotable clone, and every fifth a migrating resource. Some pairs with
 * a witness have only addresses.
 */
export function sceneOf(seed: number): CrmScene {
  if (isReplicated(seed)) return replicated();
  if (isAddressOnlySeed(seed)) return addresses(1 + (seed % 3));
  return isMovable(seed) ? movable() : chain(1 + (seed % 3));
}

/** Draws configuration changes during the faults. Each reaches one node before the other. */
function drawCommits({ seed, faultsForMs }: Plan): Plan['faults'] {
  const draw = new Draw(seed, 'commits');
  return Array.from({ length: draw.between(2, 12) }, () => {
    const isCut = draw.chance(0.2);
    return {
      kind: 'reload',
      atMs: draw.between(3000, faultsForMs),
      change: 0,
      first: draw.pick(nodeNames),
      secondMs: isCut ? draw.between(500, 8000) : draw.between(1, 300),
    };
  });
}

/** Draws alternating shutdowns of the nodes, so that all resources move back and forth. */
function drawStops({ seed, faultsForMs }: Plan): Plan['faults'] {
  const draw = new Draw(seed, 'stops');
  return Array.from({ length: draw.between(3, 12) }, () => ({
    kind: 'gracefulStop',
    atMs: draw.between(3000, faultsForMs),
    nodes: [draw.pick(nodeNames)],
    forMs: draw.between(500, 5000),
  }));
}

/** In every third run, the planner of one node hangs for a while, even when it is restarted. */
function drawHangs({ seed, faultsForMs }: Plan): (question: CrmQuestion, nowS: number) => boolean {
  const draw = new Draw(seed, 'hanging planners');
  const node = draw.pick(nodeNames);
  const endS = Math.floor(faultsForMs / 1000);
  const fromS = draw.between(3, endS);
  const untilS = draw.chance(0.3) ? Math.min(fromS + draw.between(3, 60), endS) : 0;
  return ({ nodes }, nowS) => nodes[0]?.name === node && nowS >= fromS && nowS < untilS;
}

const isReplicated = (seed: number): boolean => seed % 4 === 1;
const isMovable = (seed: number): boolean => !isReplicated(seed) && seed % 5 === 0;

export function crmPlan(seed: number): Plan {
  const drawn = drawPlan(seed);
  const { theme: _, ...plain } = drawn;
  const scene = sceneOf(seed);
  const commits = (): Plan['faults'] => withVersions(drawCommits(plain), scene, seed);
  const more = isReplicated(seed) ? [] : isMovable(seed) || isAddressOnlySeed(seed) ? drawStops(plain) : commits();
  const left = drawn.faults.filter(({ kind }) => !leftOut(seed).includes(kind as FaultName));
  const pair = { setup: drawn.setup, together: 0 };
  const enough = seed < everyFaultFrom ? [] : forReloads(seed, pair, drawn.faultsForMs, left);
  return {
    ...plain,
    setup: {
      ...drawn.setup,
      ...filesOf(scene),
      crm: true,
      ipfail: false,
      versions: ['present', 'present'],
      ...(seed >= everyFaultFrom && seed % 7 < 3 ? { answersTogether: true } : {}),
      // The real daemon tries a stop only once in crm mode. The other runs keep their drawn retries.
      ...(seed >= everyFaultFrom && [0, 3, 4].includes(seed % 10) ? { stopRetryMax: 1 } : {}),
    },
    mute: [],
    faults: [...left, ...more, ...enough],
  };
}

const environment = { nowS: 0, md5: (text: string) => createHash('md5').update(text).digest('hex') };

export function adviserFor(scene: CrmScene, { setup }: Pick<Plan, 'setup'>): PlanService {
  return new PlanService(cibOf(scene, setup.fencing !== undefined), environment);
}

export function runCrm(plan: Plan, options: RunOptions = {}): Outcome {
  return runScenes(plan, laterScenes(sceneOf(plan.seed), plan.seed, versionsIn(plan.faults)), options);
}

/** Runs a plan in which each reload applies the next scene. */
export function runScenes(plan: Plan, scenes: readonly CrmScene[], options: RunOptions): Outcome {
  const adviserOf = (scene: CrmScene): PlanService => adviserFor(scene, plan);
  const first = adviserOf(sceneOf(plan.seed));
  const later = new Map(scenes.map((scene, at) => [digestOf(at), adviserOf(scene)]));
  const late = new Draw(plan.seed, 'late configurations');
  const hangs = drawHangs(plan);
  return runPlan(plan, {
    ...options,
    configuredInMs: () => (late.chance(0.1) ? late.between(100, 3000) : 0),
    planner: (question, nowS) =>
      hangs(question, nowS) ? undefined : (later.get(question.configuration) ?? first).answer(question, nowS),
  });
}

/** Runs the number of seeds, from the first seed, that the command line gives. */
export function runSeeds(run: (seed: number, options: RunOptions) => Outcome): void {
  const [seeds = 100, first = 1] = argv.slice(2).map(Number);
  let wrong = 0;
  let faults = 0;
  let simulatedUs = 0;
  for (let seed = first; seed < first + seeds; seed++) {
    const outcome = run(seed, seeds === 1 ? { onTrace: (line) => console.log(line) } : {});
    faults += outcome.faults;
    simulatedUs += outcome.simulatedUs;
    if (outcome.violation === undefined) continue;
    wrong++;
    const { checker, text, atUs } = outcome.violation;
    console.log(`seed ${seed}: ${checker} at ${atUs / 1e6} s: ${text}`);
    if (seeds === 1) for (const line of outcome.ending) console.log(line);
  }
  const hours = (simulatedUs / 3.6e9).toFixed(1);
  console.log(`${seeds} seeds, ${hours} simulated hours and ${faults} faults in crm mode, ${wrong} wrong`);
  process.exitCode = wrong === 0 ? 0 : 1;
}

if (import.meta.url === pathToFileURL(argv[1] ?? '').href) runSeeds((seed, options) => runCrm(crmPlan(seed), options));
