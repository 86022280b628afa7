/**
 * Creates the checkers of one simulation run. A checker watches the simulated pair and reports a violation of one
 * invariant (docs/internals/invariants.md). Three entries differ: the reference and ping-node checkers verify decisions
 * independently of the node's logic, and the coverage observer only counts events. Checkers keep state, so every run
 * needs new ones.
 */

import type { Checker } from './checker.ts';
import { createCoverageObserver } from './coverage-observer.ts';
import { createPingNodeChecker } from './ping-nodes.ts';
import { createReferenceChecker } from './reference-checker.ts';
import { createRetryChecker } from './retries.ts';
import { createSingleOwnerChecker } from './s1-single-owner.ts';
import { createSilenceChecker } from './s2-silence.ts';
import { createEvidenceChecker } from './s2-true-evidence.ts';
import { createOneSurvivorChecker } from './s5-one-survivor.ts';
import { createNeedlessFencingChecker } from './s6-needless-fencing.ts';
import { createWaitForAllChecker } from './s7-waits-for-all.ts';
import { createFailedStopChecker } from './s9-failed-stop.ts';
import { createConstraintOrderChecker } from './s10-constraint-order.ts';
import { createGroupOrderChecker } from './s10-group-order.ts';
import { createRoleOrderChecker } from './s10-roles.ts';
import { createGenerationChecker } from './s16-generations.ts';
import { createMemoryChecker } from './s18-bounds.ts';
import { createTrafficChecker } from './s18-traffic.ts';
import { createHonestStatusChecker } from './s20-honest-status.ts';
import { createMaintenanceChecker } from './s21-maintenance.ts';
import { createUnmanagedChecker } from './s21-unmanaged.ts';
import { createSplitBrainChecker } from './split-brain.ts';

export function allCheckers(): readonly Checker[] {
  return [
    createSingleOwnerChecker(),
    createEvidenceChecker(),
    createSilenceChecker(),
    createOneSurvivorChecker(),
    createNeedlessFencingChecker(),
    createWaitForAllChecker(),
    createFailedStopChecker(),
    createGenerationChecker(),
    createUnmanagedChecker(),
    createMaintenanceChecker(),
    createSplitBrainChecker(),
    createPingNodeChecker(),
    createReferenceChecker(),
    createGroupOrderChecker(),
    createConstraintOrderChecker(),
    createRoleOrderChecker(),
    createRetryChecker(),
    createMemoryChecker(),
    createTrafficChecker(),
    createHonestStatusChecker(),
    createCoverageObserver(),
  ];
}
