/** The transition played on paper: the CIB as its status section would be afterwards, with the failures that a user wants to see. */
import type { Cib } from '../../cib/model.ts';
import type { OperationSpec } from '../inject/operation-spec.ts';
import { StatusDraft } from '../inject/status-draft.ts';
import { type Decision, type Primitive, promoted, type Step } from '../model.ts';
import { fenceActionOf } from '../steps/fencing.ts';
import { knownName } from '../tables.ts';

export interface Played {
  readonly cib: Cib;
  readonly failed: readonly Step[];
  /** Not done, because something before it failed. */
  readonly left: readonly Step[];
}

/** Agents answer a probe with "not running" and a look at a promoted instance with "promoted": both are as expected. */
const notRunning = 7;
const runsPromoted = 8;

export function play(decision: Decision, failures: readonly OperationSpec[] = []): Played {
  const { facts, transition } = decision;
  const status = new StatusDraft(facts.cib, facts.environment.nowS);
  for (const [index, step] of transition.entries()) {
    const failure = failures.find((each) => isMeant(each, step));
    carryOut(status, decision, step, failure?.rc);
    // After a failure the cluster thinks anew.
    if (failure !== undefined) return { cib: status.finish(), failed: [step], left: transition.slice(index + 1) };
  }
  return { cib: status.finish(), failed: [], left: [] };
}

function isMeant({ resource, task, intervalMs, node }: OperationSpec, step: Step): boolean {
  if (step.implied || step.task !== task || step.intervalMs !== intervalMs || step.node?.name !== node) return false;
  return step.resource?.id === resource || (step.resource !== undefined && step.resource.name === resource);
}

function carryOut(status: StatusDraft, decision: Decision, step: Step, rc: number | undefined): void {
  const { task, resource, node, intervalMs, implied } = step;
  // What a monitor has seen stays true when it ends.
  if (node === undefined || task === 'mark' || task === 'notify' || task === 'cancel') return;
  if (task === 'fence') {
    if (fenceActionOf(step, decision.facts.options) !== 'on') status.nodeDown(node.name);
    return;
  }
  if (resource?.kind !== 'primitive') return;
  const runs = resource.active.some((activity) => activity.node === node);
  const name = (runs ? resource.records.get(node)?.id : undefined) ?? knownName(resource);
  if (task === 'delete') status.forget(node.name, name);
  else if (task === 'clear_failcount') status.clearFailures(node.name, name);
  // What fencing has stopped is gone with the records of its node; a migration has started what it brought.
  else if (!implied) {
    const event = { node: node.name, resource: name, task, intervalMs };
    const expected = expectedOf(decision, step, resource);
    const more = { 'op-digest': resource.digestOf(node, intervalMs, task) };
    status.record({ ...event, agent: resource, rc: rc ?? expected, expected, more });
    if (rc !== undefined && rc !== expected) status.countFailure(event);
  }
}

function expectedOf({ placement }: Decision, { task, intervalMs, node }: Step, resource: Primitive): number {
  if (task !== 'monitor') return 0;
  if (intervalMs === 0) return resource.active.some((activity) => activity.node === node) ? 0 : notRunning;
  const seat = placement.seats.get(resource);
  if (seat?.node !== node) return notRunning;
  return seat?.rung === promoted ? runsPromoted : 0;
}
