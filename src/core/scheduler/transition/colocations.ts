/**
 * Enforces mandatory colocations within a transition, after the scheduler has created the candidate actions. Placement
 * has already put dependent and primary on one node, but the primary's start can still be blocked, for example by
 * missing quorum. The dependent then does not start either, and stops if it is running.
 *
 * The dependency `blocked-with` blocks an action if the others are blocked, and `if-blocked` makes it needed in that
 * case. The "undo actions" of a start are the resource's stops. A primitive is untouchable if it is unmanaged, in
 * maintenance, or blocked by a failure.
 */
import { infinity } from '../../cib/values.ts';
import { beginningOf, completionOf, undoActionsOf } from '../actions/endpoints.ts';
import { addDependency, type GraphBuilder } from '../actions/graph-builder.ts';
import { type Action, type Colocation, type Dependency, promoted, type Resolution, type Role } from '../model.ts';
import { primitivesOf, topLevelOf, untouchableReason } from '../resource-queries.ts';

export function addColocationDependencies(graph: GraphBuilder): void {
  for (const colocation of graph.cluster.colocations)
    if (colocation.score >= infinity) addMandatoryColocation(graph, colocation);
}

function addMandatoryColocation(
  graph: GraphBuilder,
  { id, dependent, primary, primaryRole, dependentRole }: Colocation,
): void {
  // If the primary is an uncloned group or a member of one, the colocation affects only placement. A blocked start of
  // such a primary does not block the dependent.
  if (topLevelOf(primary).kind === 'group') return;
  const why = { rule: 'colocation', by: id };
  const task = taskFor(dependentRole);
  // For a clone, it is enough that the first member of one instance can start.
  const instances = primary.kind === 'clone' ? primary.instances : [primary];
  const firstMembers = instances.flatMap((member) => primitivesOf(member).slice(0, 1));
  // An untouchable primary stays where it is, so the dependent can run there.
  if (firstMembers.some(untouchableReason)) return;
  const primaryActions = firstMembers.flatMap((member) => completionOf(graph, member, taskFor(primaryRole)));
  if (primaryActions.length === 0) return;
  for (const action of beginningOf(graph, dependent, task))
    addDependency(graph, action, 'blocked-with', primaryActions, why);
  if (task === 'start')
    for (const action of undoActionsOf(graph, dependent, task))
      addDependency(graph, action, 'if-blocked', primaryActions, why);
}

const taskFor = (role: Role | undefined): 'start' | 'promote' => (role === promoted ? 'promote' : 'start');

/**
 * Returns the dependencies that would stop a dependent although its primary stays on the node. That happens when the
 * primary's restart is blocked because it cannot be stopped there.
 */
export function unnecessaryStopDependencies(
  { dependencies, lifecycles }: GraphBuilder,
  resolutions: ReadonlyMap<Action, Resolution>,
): ReadonlySet<Dependency> {
  const isBlocked = (action: Action): boolean => resolutions.get(action)?.outcome === 'blocked';
  const staysOn = (node: Action['node'], { task, resource, node: target }: Action): boolean =>
    task === 'start' &&
    target === node &&
    resource?.kind === 'primitive' &&
    lifecycles.get(resource)?.stops.some((stop) => stop.node === node && isBlocked(stop)) === true;
  return new Set(
    dependencies.filter(
      ({ kind, why, action, others }) =>
        kind === 'if-blocked' &&
        why.rule === 'colocation' &&
        others.some((primaryAction) => staysOn(action.node, primaryAction)),
    ),
  );
}
