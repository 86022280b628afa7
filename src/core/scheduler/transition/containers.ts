/**
 * Adds the dependencies for the meta attribute `container`, which names the resource (such as a virtual machine) inside
 * which a primitive runs. The primitive starts after its container and stops before it. If the primitive fails and
 * needs a restart, the container is restarted.
 *
 * A `Lifecycle` holds the candidate demote, stop, start and promote actions of one primitive, and its assignment: the
 * node and role that placement chose. A dependency of action A on action B reads as a sentence: A `after` B only orders
 * them; A `requires` B orders them, and blocks A if B cannot run; A `triggered-by` B makes A needed if B is needed.
 */

import { addDependency, addDependencyOnEach, type GraphBuilder, type Lifecycle } from '../actions/graph-builder.ts';
import { addStopOrDemote } from '../actions/lifecycle.ts';
import type { Action, Presence } from '../model.ts';
import { untouchableReason } from '../resource-queries.ts';

export function addContainerDependencies(graph: GraphBuilder): void {
  for (const content of graph.lifecycles.values()) {
    const container = graph.cluster.resourceById.get(content.primitive.options.meta.get('container') ?? '');
    const outer = container?.kind === 'primitive' ? graph.lifecycles.get(container) : undefined;
    // The container must be a configured primitive, not an orphan (`removed`) or the resource itself.
    if (outer?.primitive.removed === false && outer !== content) addContainment(graph, outer, content);
  }
}

function addContainment(graph: GraphBuilder, outer: Lifecycle, content: Lifecycle): void {
  const why = { rule: 'container', by: outer.primitive.id };
  addDependency(graph, content.start, 'requires', [outer.start], why);
  const failed = content.primitive.active.find(mustRestart);
  if (failed !== undefined && outer.stops.length === 0 && outer.assignment.node !== undefined) {
    // A resource has failed inside the container, so the container may be running although its history says otherwise.
    outer.stops.push(addStopOrDemote(graph, outer.primitive, failed.node, 'stop', why));
    addDependency(graph, outer.start, 'requires', outer.stops, why);
  }
  for (const stop of content.stops) {
    addDependency(graph, stop, 'triggered-by', [outer.start], why);
    if (failed !== undefined) for (const other of outer.stops) addDependency(graph, other, 'triggered-by', [stop], why);
  }
  // A resource that failed to stop ends with its container. Its stop is retried only afterwards, and blocks nothing but
  // its own start.
  const failedStopIndex = content.stops.findIndex(
    ({ node }) => node === failed?.node && failed?.failure?.operation === 'stop',
  );
  if (failedStopIndex >= 0)
    addDependencyOnEach(
      graph,
      content.stops.splice(failedStopIndex, 1)[0] as Action,
      'after',
      [...outer.stops, outer.start],
      why,
    );
  // An unmanaged or blocked resource cannot be stopped, so it must not block the stop of its container.
  const kind = untouchableReason(content.primitive) === undefined ? 'requires' : 'after';
  for (const stop of outer.stops) addDependencyOnEach(graph, stop, kind, content.stops, why);
}

/** Inside a container, `on-fail=restart` also restarts the container. */
const mustRestart = ({ failure }: Presence): boolean => failure?.onFail.startsWith('restart') === true;
