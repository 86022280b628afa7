/** What a seed stands for, by the manager of its pair. */
import type { FaultName } from '../../src/simulator/faults/kinds.ts';
import type { Plan } from '../../src/simulator/plan.ts';
import { commitsPlan, runCommits } from './crm-commits.ts';
import { crmPlan, everyFaultFrom, notInCrmMode, runCrm } from './crm-lives.ts';
import { maintenancePlan, runMaintenance } from './crm-maintenance.ts';
import { type Outcome, type RunOptions, runPlan } from './run-seed.ts';
import { drawPlan } from './swarm.ts';

export interface Lives {
  readonly firstSeed: number;
  readonly plan: (seed: number) => Plan;
  readonly run: (plan: Plan, options?: RunOptions) => Outcome;
  /** Faults that such a pair cannot meet. */
  readonly spared: readonly FaultName[];
}

/** The real configuration stores take twice the time of a world that knows what each node has read. */
const hasStores = (seed: number): boolean => seed % 11 === 0;

const hasMaintenance = (seed: number): boolean => seed % 13 === 5;

function crmLife(seed: number): Pick<Lives, 'plan' | 'run'> {
  if (hasStores(seed)) return { plan: commitsPlan, run: runCommits };
  return hasMaintenance(seed) ? { plan: maintenancePlan, run: runMaintenance } : { plan: crmPlan, run: runCrm };
}

/** In some lives results of agents arrive together, so that the rules do not run between them. */
function haresourcesPlan(seed: number): Plan {
  const plan = drawPlan(seed);
  return seed % 7 === 4 ? { ...plan, setup: { ...plan.setup, answersTogether: true } } : plan;
}

export const lives = {
  haresources: { firstSeed: 1, plan: haresourcesPlan, run: runPlan, spared: [] },
  crm: {
    firstSeed: everyFaultFrom,
    plan: (seed) => crmLife(seed).plan(seed),
    run: (plan, options) => crmLife(plan.seed).run(plan, options),
    spared: notInCrmMode,
  },
} satisfies Record<string, Lives>;

export type ManagerName = keyof typeof lives;
