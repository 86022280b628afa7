/** A resource inside a container starts after it and stops before it; where its failure says so, the container restarts. */

import { addDependency, addDependencyOnEach, type GraphBuilder, type Lifecycle } from '../actions/graph-builder.ts';
import { addStopOrDemote } from '../actions/lifecycle.ts';
import type { Action, Presence } from '../model.ts';
import { untouchableReason } from '../resource-queries.ts';

export function addContainerDependencies(graph: GraphBuilder): void {
  for (const content of graph.lifecycles.values()) {
    const container = graph.cluster.resourceById.get(content.primitive.options.meta.get('container') ?? '');
    const outer = container?.kind === 'primitive' ? graph.lifecycles.get(container) : undefined;
    if (outer?.primitive.removed === false && outer !== content) addContainment(graph, outer, content);
  }
}

function addContainment(graph: GraphBuilder, outer: Lifecycle, content: Lifecycle): void {
  const why = { rule: 'container', by: outer.primitive.id };
  addDependency(graph, content.start, 'requires', [outer.start], why);
  const failed = content.primitive.active.find(mustRestart);
  if (failed !== undefined && outer.stops.length === 0 && outer.assignment.node !== undefined) {
    // Something has failed inside it, so it may be there after all.
    outer.stops.push(addStopOrDemote(graph, outer.primitive, failed.node, 'stop', why));
    addDependency(graph, outer.start, 'requires', outer.stops, why);
  }
  for (const stop of content.stops) {
    addDependency(graph, stop, 'triggered-by', [outer.start], why);
    if (failed !== undefined) for (const other of outer.stops) addDependency(graph, other, 'triggered-by', [stop], why);
  }
  // What did not stop ends with its container. It is asked once more only after that, and holds back nothing but its own start.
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
  const kind = untouchableReason(content.primitive) === undefined ? 'requires' : 'after';
  for (const stop of outer.stops) addDependencyOnEach(graph, stop, kind, content.stops, why);
}

/** That is what `restart` means inside a container. */
const mustRestart = ({ failure }: Presence): boolean => failure?.onFail.startsWith('restart') === true;
