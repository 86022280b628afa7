/**
 * Fencing: the nodes that are to be fenced, and who has to wait until that is done. Where nothing is managed nobody is
 * fenced either.
 */
import type { Action, ClusterOptions, Node, Primitive, Reason } from '../model.ts';
import { needsFencing } from '../resource-queries.ts';
import { addAction, addDependency, type GraphBuilder } from './graph-builder.ts';

export function addFencing(graph: GraphBuilder): void {
  const { nodes, canFence, quorum, options, primitives } = graph.cluster;
  if (primitives.every(({ options: { unmanaged } }) => unmanaged !== undefined)) return;
  for (const node of nodes) {
    if (node.fence === undefined) continue;
    const impossible = !canFence
      ? { rule: 'no-fence-device' }
      : !quorum && options.noQuorumPolicy !== 'ignore' && !node.online
        ? { rule: 'no-quorum' }
        : undefined;
    graph.fences.set(node, addAction(graph, { task: 'fence', node, required: true, impossible, why: node.fence }));
  }
}

/** Nobody can be sure of a resource that requires fencing until every lost node is fenced. */
export function requireFencingBefore(graph: GraphBuilder, action: Action, { options }: Primitive): void {
  if (!needsFencing(options)) return;
  // Without quorum only what runs already starts, and that may begin anew.
  for (const [node, fence] of graph.fences)
    if (fence.impossible?.rule !== 'no-quorum')
      addDependency(graph, action, 'requires', [fence], { rule: 'fencing', by: node.name });
}

/** A node stops everything by being fenced. Only what requires fencing has to wait until that is over. */
export function implyByFencing(graph: GraphBuilder, stop: Action, { options }: Primitive, node: Node): void {
  const kind = needsFencing(options) ? 'requires' : 'blocked-with';
  addDependency(graph, stop, kind, [graph.fences.get(node) as Action], { rule: 'fencing', by: node.name });
}

/**
 * Unfencing: where a resource requires it, a node is let at the shared devices before anything that relies on fencing runs
 * there. What runs there already begins anew.
 */
export function addUnfencing(graph: GraphBuilder): void {
  const { nodes, canFence, primitives } = graph.cluster;
  if (!canFence || !primitives.some(requiresUnfencing)) return;
  for (const node of nodes.filter(({ online, unclean, leaving }) => online && !unclean && !leaving)) {
    if ((node.attributes.get('#node-unfenced') ?? '0') !== '0') continue;
    if (!graph.actions.some((action) => action.node === node && needsUnfencedNode(action))) continue;
    const why: Reason = { rule: 'unfencing', by: node.name };
    const action = addAction(graph, { task: 'fence', node, key: `unfence ${node.name}`, required: true, why });
    for (const { primitive, start, stops } of graph.lifecycles.values()) {
      if (!reliesOnFencing(primitive)) continue;
      if (start.node === node) addDependency(graph, start, 'requires', [action], why);
      const stop = stops.find((candidate) => candidate.node === node);
      if (stop === undefined || !isAffectedByUnfencing(primitive)) continue;
      addDependency(graph, stop, 'triggered-by', [action], why);
      addDependency(graph, action, 'after', [stop], why);
      const migration = graph.migrations.get(primitive);
      if (migration !== undefined) addDependency(graph, migration.migrateTo, 'unless', [action], why);
    }
  }
}

/** Also a look at the shared devices needs them. */
const needsUnfencedNode = ({ task, resource, intervalMs }: Action): boolean =>
  resource?.kind === 'primitive' &&
  isAffectedByUnfencing(resource) &&
  (task === 'start' ? resource.blocked === undefined : task === 'monitor' && intervalMs === 0);

const requiresUnfencing = ({ options, removed }: Primitive): boolean => options.requires === 'unfencing' && !removed;

/** Whatever does not say what it requires requires unfencing as soon as anything does. */
const isAffectedByUnfencing = ({ options: { requires, meta } }: Primitive): boolean =>
  requires === 'unfencing' || !meta.has('requires');

const reliesOnFencing = ({ fenceDevice, options }: Primitive): boolean => fenceDevice || needsFencing(options);

/** What the devices are asked to do. */
export const fenceActionOf = ({ why }: Action, { fencingAction }: ClusterOptions): 'on' | 'off' | 'reboot' =>
  why?.rule === 'unfencing' ? 'on' : fencingAction;
