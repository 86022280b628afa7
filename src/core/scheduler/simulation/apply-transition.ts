/**
 * Simulates the execution of a transition, and returns the CIB with the resulting status section. No agent is called:
 * each action is recorded as successful, unless the caller asks for it to fail (`--op-fail`). `simulate.ts` reads the
 * result to show the revised cluster status.
 */
import type { Cib } from '../../cib/model.ts';
import { fenceActionOf } from '../actions/fencing.ts';
import { type Action, type Decision, type Primitive, promoted } from '../model.ts';
import { ocfExit } from '../ocf-exit-text.ts';
import { historyName } from '../resource-queries.ts';
import type { OperationSpec } from './operation-spec.ts';
import { StatusEditor } from './status-editor.ts';

export interface AppliedTransition {
  readonly cib: Cib;
  readonly failed: readonly Action[];
  /** The actions that were not executed because an earlier one failed. */
  readonly skipped: readonly Action[];
}

export function applyTransition(decision: Decision, failures: readonly OperationSpec[] = []): AppliedTransition {
  const { cluster, transition } = decision;
  const status = new StatusEditor(cluster.cib, cluster.environment.nowS);
  for (const [index, action] of transition.entries()) {
    const failure = failures.find((spec) => matchesAction(spec, action));
    applyAction(status, decision, action, failure?.rc);
    // A failure aborts the transition. A real cluster would run the scheduler again.
    if (failure !== undefined) return { cib: status.finish(), failed: [action], skipped: transition.slice(index + 1) };
  }
  return { cib: status.finish(), failed: [], skipped: [] };
}

function matchesAction({ resource, task, intervalMs, node }: OperationSpec, action: Action): boolean {
  if (action.implied || action.task !== task || action.intervalMs !== intervalMs || action.node?.name !== node)
    return false;
  return action.resource?.id === resource || (action.resource !== undefined && action.resource.name === resource);
}

function applyAction(status: StatusEditor, decision: Decision, action: Action, rc: number | undefined): void {
  const { task, resource, node, intervalMs, implied } = action;
  // These leave no record. The last result of a cancelled monitor stays valid.
  if (node === undefined || task === 'pseudo' || task === 'notify' || task === 'cancel') return;
  if (task === 'fence') {
    if (fenceActionOf(action, decision.cluster.options) !== 'on') status.nodeDown(node.name);
    return;
  }
  if (resource?.kind !== 'primitive') return;
  const runs = resource.active.some((presence) => presence.node === node);
  // A running instance keeps the ID of its existing history, which in an old CIB can have an instance number.
  const name = (runs ? resource.records.get(node)?.id : undefined) ?? historyName(resource);
  if (task === 'delete') status.deleteHistory(node.name, name);
  else if (task === 'clear_failcount') status.clearFailures(node.name, name);
  // An implied action needs no record: fencing has removed the node's history, or `migrate_from` has recorded the
  // start.
  else if (!implied) {
    const event = { node: node.name, resource: name, task, intervalMs };
    const expected = expectedExitCode(decision, action, resource);
    const extraAttributes = { 'op-digest': resource.digestOf(node, intervalMs, task) };
    status.record({ ...event, agent: resource, rc: rc ?? expected, expected, extraAttributes });
    if (rc !== undefined && rc !== expected) status.countFailure(event);
  }
}

/**
 * Returns the exit code of a successful action. A probe (a monitor with interval 0) finds the current state, and a
 * recurring monitor finds the node and role that placement has assigned.
 */
function expectedExitCode({ placement }: Decision, { task, intervalMs, node }: Action, resource: Primitive): number {
  if (task !== 'monitor') return 0;
  if (intervalMs === 0) return resource.active.some((presence) => presence.node === node) ? 0 : ocfExit.notRunning;
  const assignment = placement.assignments.get(resource);
  if (assignment?.node !== node) return ocfExit.notRunning;
  return assignment?.role === promoted ? ocfExit.runningPromoted : 0;
}
