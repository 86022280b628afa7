/**
 * Creates probes, after the scheduler has placed the resources. A probe is a one-time monitor that checks whether a
 * resource is already running on a node that has no history for it. A resource starts only after its probes on all
 * nodes, so that it cannot end up running twice.
 */

import { append } from '../collections.ts';
import type { Action, Node, Primitive, Resource } from '../model.ts';
import { enclosingClone, withParents } from '../resource-queries.ts';
import { addAction, addDependency, type GraphBuilder } from './graph-builder.ts';

const unknownState = { rule: 'unknown-state' };

export function addProbes(graph: GraphBuilder): void {
  const { cluster, lifecycles } = graph;
  if (!cluster.options.startupProbes) return;
  const probedNodes = cluster.nodes.filter(({ online, pending, unclean }) => (online || pending) && !unclean);
  const forbidden = discoveryFilter(graph);
  // One probe for each node serves all instances of an anonymous clone.
  const shared = new Map<string, Action>();
  for (const { primitive, start } of lifecycles.values()) {
    // An orphan, which has a history but is no longer configured, is not probed.
    if (primitive.removed) continue;
    const anonymous = enclosingClone(primitive)?.unique === false;
    for (const node of probedNodes) {
      // `records` has an entry for each node whose history shows whether the resource runs.
      if (primitive.records.has(node) || forbidden(primitive, node)) continue;
      const name = `${anonymous ? primitive.name : primitive.id} ${node.name}`;
      const probe = shared.get(name) ?? addProbe(graph, primitive, node);
      shared.set(name, probe);
      // `requires` blocks the start if the probe is impossible. A resource that already runs only waits (`after`).
      addDependency(graph, start, primitive.active.length === 0 ? 'requires' : 'after', [probe], unknownState);
    }
  }
}

/**
 * A pending node cannot be probed. A stopped resource might be running there, so its start is blocked until the node
 * has joined.
 */
function addProbe(graph: GraphBuilder, resource: Primitive, node: Node): Action {
  const impossible = node.pending ? { rule: 'pending', by: node.name } : undefined;
  return addAction(graph, { task: 'monitor', resource, node, required: true, impossible, why: unknownState });
}

/**
 * Returns a test for whether `resource-discovery` forbids a probe: `never` on the nodes of the constraint, `exclusive`
 * on all others.
 */
function discoveryFilter({ cluster, placement }: GraphBuilder): (resource: Resource, node: Node) => boolean {
  const forbidden = new Map<Resource, Node[]>();
  // Placement has already banned the nodes that `exclusive` leaves out.
  for (const { resource, node, why } of placement.scoreEntries)
    if (why.rule === 'discovery') append(forbidden, resource, node);
  for (const { resource, scores, discovery } of cluster.locations)
    if (discovery === 'never') append(forbidden, resource, ...scores.keys());
  return (resource, node) => withParents(resource).some((ancestor) => forbidden.get(ancestor)?.includes(node));
}
