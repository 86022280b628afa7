/**
 * Creates the actions that call no resource agent, after the scheduler has placed the resources: clearing expired fail
 * counts, deleting obsolete histories, and shutting down nodes that are leaving.
 *
 * A history is obsolete if its resource has been removed from the configuration, or now has another agent. In the
 * second case the resource starts again after the deletion. The dependency `after` only orders two actions, while
 * `requires` also blocks one if the other cannot run.
 */
import { addAction, addDependency, addDependencyOnEach, type GraphBuilder, type Lifecycle } from './graph-builder.ts';

/** Adds the clean-ups of one primitive. `stops` has its candidate stop on each node where it runs. */
export function addHistoryCleanup(graph: GraphBuilder, { primitive, stops, start }: Lifecycle): void {
  for (const [node, { expired }] of primitive.failures) {
    if (!expired || !node.online) continue;
    const why = { rule: 'expired' };
    const clear = addAction(graph, { task: 'clear_failcount', resource: primitive, node, required: true, why });
    addDependency(graph, start, 'after', [clear], why);
  }
  for (const [node, { obsolete }] of primitive.records) {
    // An obsolete history is kept on a node that `on-fail=standby` has put in standby (`standbyOnFail`), because it may
    // hold that failure. It is also kept while an unmanaged resource runs, because only the history shows that.
    if (
      !obsolete ||
      !node.online ||
      node.standbyOnFail ||
      (primitive.options.unmanaged !== undefined && stops.length > 0)
    )
      continue;
    const why = { rule: 'removed' };
    const deletion = addAction(graph, { task: 'delete', resource: primitive, node, required: true, why });
    addDependencyOnEach(graph, deletion, 'requires', stops, why);
    addDependency(graph, start, 'after', [deletion], why);
  }
}

/** Adds the shutdown of each leaving node, after all stops on it. */
export function addShutdowns(graph: GraphBuilder): void {
  for (const node of graph.cluster.nodes) {
    if (!node.leaving || !node.online || graph.fences.has(node)) continue;
    const why = { rule: 'leaving', by: node.name };
    const shutdown = addAction(graph, { task: 'shutdown', node, required: true, why });
    for (const { stops } of graph.lifecycles.values())
      for (const stop of stops) if (stop.node === node) addDependency(graph, shutdown, 'requires', [stop], why);
  }
}
