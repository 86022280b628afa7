/**
 * Orders the instances of a clone with `ordered=true`, after the scheduler has created their candidate actions. They
 * start and are promoted one after another, and are demoted and stop in reverse. This only orders them: unlike a member
 * of a group, an instance never restarts or stays stopped because of another one.
 */

import { addDependencyOnEach, type GraphBuilder, type Lifecycle } from '../actions/graph-builder.ts';
import type { Clone, Reason } from '../model.ts';
import { primitivesOf } from '../resource-queries.ts';

export function addInstanceOrder(graph: GraphBuilder, clone: Clone): void {
  if (!clone.ordered) return;
  const why: Reason = { rule: 'ordered-clone', by: clone.id };
  // Every earlier instance is named, because the previous one may have nothing to do.
  const earlier: Lifecycle[] = [];
  for (const instance of clone.instances) {
    const lifecycles = primitivesOf(instance).map((primitive) => graph.lifecycles.get(primitive) as Lifecycle);
    for (const later of lifecycles) for (const other of earlier) addOrder(graph, later, other, why);
    earlier.push(...lifecycles);
  }
}

function addOrder(graph: GraphBuilder, later: Lifecycle, earlier: Lifecycle, why: Reason): void {
  addDependencyOnEach(graph, later.start, 'after', [earlier.start], why);
  if (later.promote !== undefined && earlier.promote !== undefined)
    addDependencyOnEach(graph, later.promote, 'after', [earlier.promote], why);
  for (const demote of earlier.demotes) addDependencyOnEach(graph, demote, 'after', later.demotes, why);
  for (const stop of earlier.stops) addDependencyOnEach(graph, stop, 'after', later.stops, why);
}
