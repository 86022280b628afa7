/**
 * Orders the members of a group, after the scheduler has created their candidate actions (a `Lifecycle` for each
 * member). Members start in sequence and stop in reverse. A member restarts when the previous one does, and stops if
 * the previous one cannot run. For `group g ip web`, a restart of `ip` gives: stop web, stop ip, start ip, start web.
 *
 * A dependency of action A on action B reads as a sentence: A `after` B only orders them; A `requires` B orders them,
 * and blocks A if B cannot run; A `triggered-by` B makes A needed if B is needed; A `if-blocked` B makes A needed if B
 * cannot run.
 */

import { addDependency, addDependencyOnEach, type GraphBuilder, type Lifecycle } from '../actions/graph-builder.ts';
import type { Group, Reason } from '../model.ts';
import { blockMigrationOnRestart, restartTriggerOf } from './migration.ts';

export function addGroupOrder(graph: GraphBuilder, group: Group): void {
  if (!group.ordered) return;
  const why: Reason = { rule: 'group', by: group.id };
  let previous: Lifecycle | undefined;
  let previousStarting: Lifecycle | undefined;
  for (const member of group.members) {
    const lifecycle = graph.lifecycles.get(member) as Lifecycle;
    if (previousStarting !== undefined) addMemberOrder(graph, lifecycle, previousStarting, why);
    // A skipped member keeps only its place in the order of the stops.
    if (previous !== previousStarting)
      for (const stop of previous?.stops ?? []) addDependencyOnEach(graph, stop, 'requires', lifecycle.stops, why);
    previous = lifecycle;
    if (graph.placement.assignments.get(member)?.isSkipped !== true) previousStarting = lifecycle;
  }
}

/** Makes `later` depend on `earlier`, the member before it. */
function addMemberOrder(graph: GraphBuilder, later: Lifecycle, earlier: Lifecycle, why: Reason): void {
  addDependency(graph, later.start, 'requires', [earlier.start], why);
  // A member cannot migrate live while the previous one stops and starts. If both migrate, neither restarts.
  blockMigrationOnRestart(graph, later.primitive, earlier.primitive, why);
  for (const stop of later.stops) {
    addDependency(
      graph,
      stop,
      'triggered-by',
      [graph.migrations.has(later.primitive) ? restartTriggerOf(graph, earlier) : earlier.start],
      why,
    );
    addDependency(graph, stop, 'if-blocked', [earlier.start], why);
  }
  for (const stop of earlier.stops) addDependencyOnEach(graph, stop, 'requires', later.stops, why);
  for (const demote of earlier.demotes) addDependencyOnEach(graph, demote, 'after', later.demotes, why);
  if (later.promote !== undefined && earlier.promote !== undefined)
    addDependency(graph, later.promote, 'after', [earlier.promote], why);
}
