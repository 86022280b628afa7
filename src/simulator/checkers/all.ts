/**
 * Creates the checkers of one simulation run. A checker watches the simulated pair and reports a violation of one
 * invariant (docs/internals/invariants.md), whose number begins most file names, as S1 does in `s1-single-owner.ts`.
 * Three entries differ: the reference and ping-node checkers verify decisions independently of the node's logic, and
 * the coverage observer only counts events. Checkers keep state, so every run needs new ones.
 */

import type { Checker } from './checker.ts';
import { createCoverageObserver } from './coverage-observer.ts';
import { createDeviceWaitChecker } from './device-wait.ts';
import { createLeaseChecker } from './lease.ts';
import { Moves } from './moves.ts';
import { createNeedlessStartChecker } from './needless-start.ts';
import { createPingNodeChecker } from './ping-nodes.ts';
import { createReferenceChecker } from './reference-checker.ts';
import { createRescueChecker } from './rescue.ts';
import { createRetryChecker } from './retries.ts';
import { Overlaps } from './s1-overlaps.ts';
import { createSingleOwnerChecker } from './s1-single-owner.ts';
import { createSilenceChecker } from './s2-silence.ts';
import { createEvidenceChecker } from './s2-true-evidence.ts';
import { createMutualFencingChecker } from './s5-mutual-fencing.ts';
import { createOneSurvivorChecker } from './s5-one-survivor.ts';
import { createNeedlessFencingChecker } from './s6-needless-fencing.ts';
import { createWaitForAllChecker } from './s7-waits-for-all.ts';
import { createFailedStopChecker } from './s9-failed-stop.ts';
import { createConstraintOrderChecker } from './s10-constraint-order.ts';
import { createGroupOrderChecker } from './s10-group-order.ts';
import { createPinChecker } from './s10-pins.ts';
import { createRoleOrderChecker } from './s10-roles.ts';
import { createGenerationChecker } from './s16-generations.ts';
import { createMemoryChecker } from './s18-bounds.ts';
import { createTrafficChecker } from './s18-traffic.ts';
import { createHonestStatusChecker } from './s20-honest-status.ts';
import { createMaintenanceChecker } from './s21-maintenance.ts';
import { createUnmanagedChecker } from './s21-unmanaged.ts';
import { createSplitBrainChecker } from './split-brain.ts';

/** A caller that reports the overlaps of the run passes its own record of them. */
export function allCheckers(overlaps: Overlaps = new Overlaps()): readonly Checker[] {
  const moves = new Moves();
  return [
    createSingleOwnerChecker(),
    overlaps,
    // Every start needs true evidence that the peer does not run the resource.
    createEvidenceChecker(),
    // A peer is declared dead only after a full deadtime without a keepalive.
    createSilenceChecker(),
    // In a partition, exactly one node delays its fencing, so that they do not both go down.
    createOneSurvivorChecker(),
    createMutualFencingChecker(),
    createNeedlessFencingChecker(),
    // A daemon that starts alone neither fences nor starts anything until it knows the state of its peer.
    createWaitForAllChecker(),
    // A failed stop blocks the start of that group on the peer.
    createFailedStopChecker(),
    // A generation numbers one run of a daemon. An older one is never accepted after a newer one.
    createGenerationChecker(),
    // These two require that unmanaged resources stay untouched: after `pairbeat unmanage`, and by a setting in the
    // CIB.
    createUnmanagedChecker(),
    createMaintenanceChecker(),
    createPinChecker(),
    // When a split brain ends, the node that ran a group before the partition keeps it.
    createSplitBrainChecker(),
    createPingNodeChecker(),
    // A separate model verifies the evidence for every start.
    createReferenceChecker(),
    createGroupOrderChecker(),
    createConstraintOrderChecker(),
    createRoleOrderChecker(),
    createNeedlessStartChecker(),
    // These three bound the rate of retries, the size of the daemon's state, and the packets that it sends.
    createRetryChecker(),
    createMemoryChecker(),
    createTrafficChecker(),
    // The status claims no protection that is missing, and shows no running group as stopped.
    createHonestStatusChecker(),
    createLeaseChecker(),
    createDeviceWaitChecker(),
    moves,
    createRescueChecker(moves),
    createCoverageObserver(),
  ];
}
