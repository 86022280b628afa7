/** The transition played on paper: the CIB as its status section would be afterwards, with the failures that a user wants to see. */
import type { Cib } from '../../cib/model.ts';
import { fenceActionOf } from '../actions/fencing.ts';
import { type Action, type Decision, type Primitive, promoted } from '../model.ts';
import { historyName } from '../resource-queries.ts';
import type { OperationSpec } from './operation-spec.ts';
import { StatusEditor } from './status-editor.ts';

export interface AppliedTransition {
  readonly cib: Cib;
  readonly failed: readonly Action[];
  /** Not done, because something before it failed. */
  readonly skipped: readonly Action[];
}

/** Agents answer a probe with "not running" and a look at a promoted instance with "promoted": both are as expected. */
const notRunning = 7;
const runningPromoted = 8;

export function applyTransition(decision: Decision, failures: readonly OperationSpec[] = []): AppliedTransition {
  const { cluster, transition } = decision;
  const status = new StatusEditor(cluster.cib, cluster.environment.nowS);
  for (const [index, action] of transition.entries()) {
    const failure = failures.find((each) => matchesAction(each, action));
    applyAction(status, decision, action, failure?.rc);
    // After a failure the cluster thinks anew.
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
  // What a monitor has seen stays true when it ends.
  if (node === undefined || task === 'pseudo' || task === 'notify' || task === 'cancel') return;
  if (task === 'fence') {
    if (fenceActionOf(action, decision.cluster.options) !== 'on') status.nodeDown(node.name);
    return;
  }
  if (resource?.kind !== 'primitive') return;
  const runs = resource.active.some((activity) => activity.node === node);
  const name = (runs ? resource.records.get(node)?.id : undefined) ?? historyName(resource);
  if (task === 'delete') status.deleteHistory(node.name, name);
  else if (task === 'clear_failcount') status.clearFailures(node.name, name);
  // What fencing has stopped is gone with the records of its node; a migration has started what it brought.
  else if (!implied) {
    const event = { node: node.name, resource: name, task, intervalMs };
    const expected = expectedExitCode(decision, action, resource);
    const more = { 'op-digest': resource.digestOf(node, intervalMs, task) };
    status.record({ ...event, agent: resource, rc: rc ?? expected, expected, extraAttributes: more });
    if (rc !== undefined && rc !== expected) status.countFailure(event);
  }
}

function expectedExitCode({ placement }: Decision, { task, intervalMs, node }: Action, resource: Primitive): number {
  if (task !== 'monitor') return 0;
  if (intervalMs === 0) return resource.active.some((activity) => activity.node === node) ? 0 : notRunning;
  const assignment = placement.assignments.get(resource);
  if (assignment?.node !== node) return notRunning;
  return assignment?.role === promoted ? runningPromoted : 0;
}
