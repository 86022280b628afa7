/**
 * Simulation runs in crm mode with frequent commits on both nodes during faults. The nodes use the real configuration
 * stores. No committed version may be lost, and nothing may run twice.
 *
 *     node dist/test/simulation/simulator/crm-commits.js [SEEDS] [FIRST]
 */

import { argv } from 'node:process';
import { pathToFileURL } from 'node:url';
import type { PlanService } from '../../../src/planner/plan-service.ts';
import { phases } from '../../../src/simulator/phase.ts';
import type { Plan } from '../../../src/simulator/plan.ts';
import { Draw } from '../../../src/simulator/world/draw.ts';
import { nodeNames } from '../../../src/simulator/world/setup.ts';
import type { CrmScene } from './crm-configurations.ts';
import { editedChain } from './crm-reloads.ts';
import { adviserFor, crmPlan, everyFaultFrom, runSeeds, sceneOf } from './crm-runs.ts';
import { type Outcome, type RunOptions, runPlan } from './run-seed.ts';
import { StoredConfigurations } from './stored-configurations.ts';

/** Draws single commits, bursts within a second, and simultaneous commits on both nodes. */
function drawCommits({ seed, faultsForMs }: Plan): Plan['faults'] {
  const draw = new Draw(seed, 'commits to the store');
  const moments = new Draw(seed, 'moments of commits');
  return Array.from({ length: draw.between(5, 25) }, () => {
    const atMs = draw.between(3000, faultsForMs);
    const count = draw.chance(0.3) ? draw.between(2, 8) : 1;
    return Array.from({ length: count }, (_, at) => ({
      kind: 'reload',
      atMs: atMs + at * draw.pick([0, 20, 200]),
      change: draw.uint32(),
      first: draw.pick(nodeNames),
      secondMs: 0,
      ...(seed >= everyFaultFrom && moments.chance(0.2) ? { when: moments.pick(phases) } : {}),
    }));
  }).flat();
}

export function commitsPlan(seed: number): Plan {
  const plan = crmPlan(seed);
  return {
    ...plan,
    setup: { ...plan.setup, keyMethod: 'sha256' },
    faults: [...plan.faults.filter(({ kind }) => kind !== 'reload'), ...drawCommits(plan)],
  };
}

/** Returns the kind of edit: a chain gets other resources, and any other scene gets a changed option. */
function editOf(begin: CrmScene): typeof editedChain {
  return begin.constraints === '' && begin.resources.startsWith('<group') ? editedChain : (scene) => scene;
}

export function runCommits(plan: Plan, options: RunOptions = {}): Outcome {
  const begin = sceneOf(plan.seed);
  const advisers = new Map<CrmScene, PlanService>();
  let stored: StoredConfigurations | undefined;
  return runPlan(plan, {
    ...options,
    configurations: (world) => {
      stored = new StoredConfigurations(world, begin, editOf(begin));
      return stored;
    },
    planner: (question, nowS) => {
      const scene = stored?.sceneOf(question.configuration) ?? begin;
      const adviser = advisers.get(scene) ?? adviserFor(scene, plan);
      advisers.set(scene, adviser);
      return adviser.answer(question, nowS);
    },
  });
}

if (import.meta.url === pathToFileURL(argv[1] ?? '').href)
  runSeeds((seed, options) => runCommits(commitsPlan(seed), options));
