/**
 * Runs the scheduler's third and fourth stages, which turn a placement into a transition. It creates all candidate
 * actions (`../actions`), adds the dependencies from groups and constraints, resolves which actions are scheduled or
 * blocked, and sorts the scheduled ones. The order of the calls matters: later steps refer to the actions of earlier
 * ones.
 */

import { addFencing, addUnfencing } from '../actions/fencing.ts';
import { createGraphBuilder, type GraphBuilder } from '../actions/graph-builder.ts';
import { addHistoryCleanup, addShutdowns } from '../actions/housekeeping.ts';
import { addLifecycle, markImpliedStarts } from '../actions/lifecycle.ts';
import { addMonitors } from '../actions/monitors.ts';
import { addNotifications } from '../actions/notifications.ts';
import { addProbes } from '../actions/probes.ts';
import { addPseudoActions } from '../actions/pseudo-actions.ts';
import type { ClusterState, Decision, Placement, Resource } from '../model.ts';
import { addColocationDependencies, unnecessaryStopDependencies } from './colocations.ts';
import { addContainerDependencies } from './containers.ts';
import { addGroupOrder } from './groups.ts';
import { addMigration, withMigrationOrdering } from './migration.ts';
import { addInstanceOrder } from './ordered-clones.ts';
import { addOrderDependencies } from './orders.ts';
import { resolveActions } from './resolve.ts';
import { sortTransition } from './sort.ts';

export function buildTransition(cluster: ClusterState, placement: Placement): Decision {
  const graph = createGraphBuilder(cluster, placement);
  addFencing(graph);
  for (const primitive of cluster.primitives) {
    // A lifecycle holds the primitive's candidate demote, stop, start and promote actions.
    const lifecycle = addLifecycle(graph, primitive);
    addMigration(graph, lifecycle);
    addMonitors(graph, lifecycle);
    // Expired failures are cleared, and obsolete histories are deleted.
    addHistoryCleanup(graph, lifecycle);
  }
  addProbes(graph);
  // With `requires=unfencing`, a node must be given access to shared devices before resources start there.
  addUnfencing(graph);
  // A primitive with the meta attribute `container` starts after the resource that it names, and stops before it.
  addContainerDependencies(graph);
  for (const resource of cluster.resources) addCollective(graph, resource);
  addOrderDependencies(graph);
  addColocationDependencies(graph);
  addShutdowns(graph);
  const { actions, dependencies } = graph;
  let resolutions = resolveActions(actions, dependencies);
  // A dependent need not stop if its primary stays on the node after all. That is known only after resolving, so those
  // dependencies are removed and the graph is resolved again.
  const unnecessary = unnecessaryStopDependencies(graph, resolutions);
  if (unnecessary.size > 0) {
    for (const dependency of dependencies.splice(0)) if (!unnecessary.has(dependency)) dependencies.push(dependency);
    resolutions = resolveActions(actions, dependencies);
  }
  // The start of a resource that keeps running or migrates takes part in the ordering, but calls no agent.
  markImpliedStarts(graph, resolutions);
  const finalDependencies = withMigrationOrdering(graph, resolutions);
  return {
    cluster,
    placement,
    actions,
    dependencies: finalDependencies,
    resolutions,
    ...sortTransition(actions, finalDependencies, resolutions),
  };
}

/** Adds what a group or clone needs: its pseudo-actions, the order of its parts, and its notifications. */
function addCollective(graph: GraphBuilder, resource: Resource): void {
  if (resource.kind === 'primitive') return;
  if (resource.kind === 'clone') for (const instance of resource.instances) addCollective(graph, instance);
  const pseudoActions = addPseudoActions(graph, resource);
  if (resource.kind === 'clone') addInstanceOrder(graph, resource);
  if (resource.kind === 'group') addGroupOrder(graph, resource);
  else if (resource.notify) addNotifications(graph, resource, pseudoActions);
}
