/** Maps a seed to its simulation plan and its run function, for each of the two modes. */
import type { Plan } from '../../../src/simulator/plan.ts';
import { complaintsPlan, hasComplaints, runComplaints } from './complaint-runs.ts';
import { commitsPlan, runCommits } from './crm-commits.ts';
import { fencingTogglePlan, maintenancePlan, runMaintenance } from './crm-maintenance.ts';
import { crmPlan, everyFaultFrom, runCrm } from './crm-runs.ts';
import { withOneRelease, withRollingUpgrades } from './draw-upgrades.ts';
import { whyNoEarlierCores } from './previous/release.ts';
import { type Outcome, type RunOptions, runPlan } from './run-seed.ts';
import { drawPlan } from './swarm.ts';

export interface ModeRuns {
  readonly firstSeed: number;
  readonly plan: (seed: number) => Plan;
  readonly run: (plan: Plan, options?: RunOptions) => Outcome;
}

/** Only some runs use the real configuration stores, because they double the run time. */
const hasStores = (seed: number): boolean => seed % 11 === 0;

const hasMaintenance = (seed: number): boolean => seed % 13 === 5;

const togglesFencing = (seed: number): boolean => seed % 13 === 9 && crmPlan(seed).setup.fencing !== undefined;

function crmLife(seed: number): Pick<ModeRuns, 'plan' | 'run'> {
  if (hasStores(seed)) return { plan: commitsPlan, run: runCommits };
  if (togglesFencing(seed)) return { plan: fencingTogglePlan, run: runMaintenance };
  return hasMaintenance(seed) ? { plan: maintenancePlan, run: runMaintenance } : { plan: crmPlan, run: runCrm };
}

/** In some runs, agent results arrive in batches, so that the core does not act between them. */
function haresourcesPlan(seed: number): Plan {
  const plan = drawPlan(seed);
  return seed % 7 === 4 ? { ...plan, setup: { ...plan.setup, answersTogether: true } } : plan;
}

export const lives = {
  haresources: { firstSeed: 1, plan: haresourcesPlan, run: runPlan },
  crm: {
    firstSeed: everyFaultFrom,
    plan: (seed) => crmLife(seed).plan(seed),
    run: (plan, options) => crmLife(plan.seed).run(plan, options),
  },
} satisfies Record<string, ModeRuns>;

export type ManagerName = keyof typeof lives;

/**
 * Returns the runs of the simulator's command line, which add complaints, or upgrades from the previous release. If the earlier
 * releases are not available, every pair runs the present one, and the caller must call `reportSkippedUpgrades`.
 */
export function runsWithUpgrades(manager: ManagerName): ModeRuns {
  const withReleases = whyNoEarlierCores() === undefined ? withRollingUpgrades : withOneRelease;
  const { firstSeed, plan, run } = lives[manager];
  return {
    firstSeed,
    plan: (seed) => (hasComplaints(seed) ? complaintsPlan(seed, manager === 'crm') : withReleases(plan(seed))),
    run: (drawn, options) => (drawn.setup.services === undefined ? run : runComplaints)(drawn, options),
  };
}
