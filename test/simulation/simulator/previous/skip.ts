/** Reports the tests that run an earlier release as skipped, in a checkout without the git history. */
import type { TestContext } from 'vitest';
import type { Plan } from '../../../../src/simulator/plan.ts';
import { describeResult, type Result, record } from '../../../support/results.ts';
import { usesEarlierRelease } from '../draw-upgrades.ts';
import { whyNoEarlierCores } from './release.ts';

export function skipWithoutEarlierCores({ skip }: TestContext): void {
  const reason = whyNoEarlierCores();
  if (reason !== undefined) skip(reason);
}

export function skipIfPlanLacksCore(context: TestContext, plan: Plan): void {
  if (usesEarlierRelease(plan)) skipWithoutEarlierCores(context);
}

/** For the simulator's command line. It prints to stderr, because stdout may be JSON. */
export function reportSkippedUpgrades(): void {
  const detail = whyNoEarlierCores();
  if (detail === undefined) return;
  const result: Result = { name: 'pairs with an earlier release', outcome: 'skipped', detail };
  record([result]);
  console.error(describeResult(result));
}
