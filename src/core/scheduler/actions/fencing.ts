/**
 * Creates the fencing and unfencing actions after the scheduler has placed the resources, and makes resources wait for
 * them. An unclean node may still run resources, so a resource that requires fencing starts only after every such node
 * has been fenced. No node is fenced while no resource is managed.
 *
 * A dependency of action A on action B reads as a sentence: A `after` B only orders them; A `requires` B orders them,
 * and blocks A if B cannot run; A `blocked-with` B blocks A if B cannot run, without ordering them; A `triggered-by` B
 * makes A needed if B is needed; A `unless` B drops A if B is needed.
 */
import type { Action, ClusterOptions, Node, Primitive, Reason } from '../model.ts';
import { needsFencing } from '../resource-queries.ts';
import { addAction, addDependency, type GraphBuilder } from './graph-builder.ts';

export function addFencing(graph: GraphBuilder): void {
  const { nodes, canFence, quorum, options, primitives } = graph.cluster;
  if (primitives.every(({ options: { unmanaged } }) => unmanaged !== undefined)) return;
  for (const node of nodes) {
    // `node.fence` is the reason why the node must be fenced, if it must.
    if (node.fence === undefined) continue;
    // An impossible fencing stays in the graph, where it blocks the actions that require it. Without quorum, only a
    // node that is still a member may be fenced.
    let impossible: Reason | undefined;
    if (!canFence) impossible = { rule: 'no-fence-device' };
    else if (!quorum && options.noQuorumPolicy !== 'ignore' && !node.online) impossible = { rule: 'no-quorum' };
    graph.fences.set(node, addAction(graph, { task: 'fence', node, required: true, impossible, why: node.fence }));
  }
}

/** Makes a start or promotion wait until all unclean nodes are fenced, if the resource requires fencing. */
export function requireFencingBefore(graph: GraphBuilder, action: Action, { options }: Primitive): void {
  if (!needsFencing(options)) return;
  // Without quorum, the only starts are restarts of running resources. They need not wait for a fencing that cannot
  // happen.
  for (const [node, fence] of graph.fences)
    if (fence.impossible?.rule !== 'no-quorum')
      addDependency(graph, action, 'requires', [fence], { rule: 'fencing', by: node.name });
}

/**
 * Ties a stop or demotion to the fencing of its node, which implies it. Only a resource that requires fencing waits for
 * that to complete.
 */
export function implyByFencing(graph: GraphBuilder, stop: Action, { options }: Primitive, node: Node): void {
  const kind = needsFencing(options) ? 'requires' : 'blocked-with';
  addDependency(graph, stop, kind, [graph.fences.get(node) as Action], { rule: 'fencing', by: node.name });
}

/**
 * Adds unfencing, which gives a node access to shared devices, if any resource has `requires=unfencing`. Resources that
 * rely on fencing start after it, and affected resources that already run on the node are restarted.
 */
export function addUnfencing(graph: GraphBuilder): void {
  const { nodes, canFence, primitives } = graph.cluster;
  if (!canFence || !primitives.some(requiresUnfencing)) return;
  for (const node of nodes.filter(({ online, unclean, leaving }) => online && !unclean && !leaving)) {
    // Pacemaker stores the time of a node's last unfencing in this attribute.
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
      // The resource must really restart, so it cannot migrate live.
      const migration = graph.migrations.get(primitive);
      if (migration !== undefined) addDependency(graph, migration.migrateTo, 'unless', [action], why);
    }
  }
}

/** A probe needs access to the shared devices too. */
const needsUnfencedNode = ({ task, resource, intervalMs }: Action): boolean =>
  resource?.kind === 'primitive' &&
  isAffectedByUnfencing(resource) &&
  (task === 'start' ? resource.blocked === undefined : task === 'monitor' && intervalMs === 0);

const requiresUnfencing = ({ options, removed }: Primitive): boolean => options.requires === 'unfencing' && !removed;

/** If any resource requires unfencing, so does every resource without a `requires` of its own. */
const isAffectedByUnfencing = ({ options: { requires, meta } }: Primitive): boolean =>
  requires === 'unfencing' || !meta.has('requires');

const reliesOnFencing = ({ fenceDevice, options }: Primitive): boolean => fenceDevice || needsFencing(options);

/** Returns the action that the fence device is to perform. */
export const fenceActionOf = ({ why }: Action, { fencingAction }: ClusterOptions): 'on' | 'off' | 'reboot' =>
  why?.rule === 'unfencing' ? 'on' : fencingAction;
