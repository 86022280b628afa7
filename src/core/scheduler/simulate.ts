/** The entry of the policy: a CIB and its surroundings in, what would be done and why out, and how it would be then. */
import type { Cib } from '../cib/model.ts';
import { readClusterState } from './cluster-state/read-cluster-state.ts';
import { withReasons } from './explain/due-to.ts';
import type { ClusterState, Decision, Environment } from './model.ts';
import { assignResources } from './placement/assign.ts';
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
  /** The played CIB as the next decision would find it. */
  readonly after: ClusterState;
}

/** Changes nothing and remembers nothing: the same CIB and the same time give the same decision. */
export function decide(cib: Cib, environment: Environment): Decision {
  const cluster = readClusterState(cib, environment);
  return buildTransition(cluster, assignResources(cluster));
}

/** @param failures - operations that are to fail on the way. */
export function simulate(cib: Cib, environment: Environment, failures: readonly OperationSpec[] = []): Simulation {
  const decision = decide(cib, environment);
  const applied = applyTransition(decision, failures);
  const after = readClusterState(applied.cib, environment);
  const skipped = new Set(applied.skipped);
  const report: SimulationReport = {
    nodesBefore: nodeStates(decision.cluster),
    nodes: nodeStates(after),
    actions: withReasons(decision, actionEntries(decision)),
    current: resourceTable(decision.cluster),
    revised: resourceTable(after, true),
    transition: transitionEntries({
      ...decision,
      transition: decision.transition.filter((action) => !skipped.has(action)),
    }),
  };
  return { decision, report, applied, after };
}
