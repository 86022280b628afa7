/**
 * The entry points of the scheduler, which decides in crm mode where resources run and which actions get them there.
 * `decide` runs the four stages (read the state, place the resources, create the actions, order them) on a CIB with its
 * status section; the planner, the daemon's helper process, calls it for a running cluster. `simulate` also applies the
 * transition and builds a report, for `crm_simulate`, `pairbeat simulate` and the previews of the crm shell.
 */

import type { Cib } from '../cib/model.ts';
import { readClusterState } from './cluster-state/read-cluster-state.ts';
import { withReasons } from './explain/due-to.ts';
import type { ClusterState, Decision, Environment } from './model.ts';
import { assignResources } from './placement/assign.ts';
import { withoutWithheld } from './placement/base-scores.ts';
import { actionEntries } from './report/action-entries.ts';
import type { SimulationReport } from './report/report.ts';
import { nodeStates, resourceTable } from './report/state-tables.ts';
import { transitionEntries } from './report/transition-entries.ts';
import { type AppliedTransition, applyTransition } from './simulation/apply-transition.ts';
import type { OperationSpec } from './simulation/operation-spec.ts';
import { buildTransition } from './transition/build-transition.ts';

export interface Simulation {
  readonly decision: Decision;
  readonly report: SimulationReport;
  readonly applied: AppliedTransition;
  /** The cluster state after the transition. */
  readonly after: ClusterState;
}

/** A pure function: the same CIB and the same time always give the same decision. */
export function decide(cib: Cib, environment: Environment): Decision {
  const cluster = readClusterState(cib, environment);
  return buildTransition(cluster, withoutWithheld(cluster, assignResources(cluster)));
}

/** @param failures - operations that are to fail during the simulated transition. */
export function simulate(cib: Cib, environment: Environment, failures: readonly OperationSpec[] = []): Simulation {
  const decision = decide(cib, environment);
  const applied = applyTransition(decision, failures);
  const after = readClusterState(applied.cib, environment);
  // These actions were not executed because an earlier one failed, so the reported transition leaves them out.
  const skipped = new Set(applied.skipped);
  const report: SimulationReport = {
    nodesBefore: nodeStates(decision.cluster),
    nodes: nodeStates(after),
    // `withReasons` adds the cause to each entry for a fencing, a stop, a restart or a blocked start.
    actions: withReasons(decision, actionEntries(decision)),
    current: resourceTable(decision.cluster),
    // `true` marks the table as the one after the transition, which shows no pending operations.
    revised: resourceTable(after, true),
    transition: transitionEntries({
      ...decision,
      transition: decision.transition.filter((action) => !skipped.has(action)),
    }),
  };
  return { decision, report, applied, after };
}
