/** Recurring operations: each role has its own, they begin when the role is reached and end with it. */
import {
  type Action,
  type Node,
  type NodeHistory,
  type OperationSetting,
  type Primitive,
  promoted,
  type Role,
  started,
} from '../model.ts';
import { enclosingClone, untouchableReason } from '../resource-queries.ts';
import { addAction, addDependency, type GraphBuilder, type Lifecycle } from './graph-builder.ts';

const monitoring = { rule: 'monitoring' };

export function addMonitors(graph: GraphBuilder, lifecycle: Lifecycle): void {
  const { primitive, assignment } = lifecycle;
  if (primitive.operations.length === 0 && primitive.records.size === 0) return;
  for (const node of graph.cluster.nodes) {
    if (!node.online || graph.fences.has(node) || belongsToOtherInstance(lifecycle, node)) continue;
    const role = assignment.node === node ? assignment.role : remainingRole(primitive, node);
    const applicable = isMonitored(graph, lifecycle, node)
      ? primitive.operations.filter((candidate) => appliesToRole(candidate, role))
      : [];
    for (const operation of applicable) addMonitor(graph, lifecycle, node, role, operation);
    addCancellations(graph, lifecycle, node, applicable);
  }
}

/** What a node remembers of an anonymous clone is the matter of the instance that runs there, or will. */
const belongsToOtherInstance = ({ primitive, assignment }: Lifecycle, node: Node): boolean =>
  enclosingClone(primitive)?.unique === false &&
  assignment.node !== node &&
  primitive.active.every((activity) => activity.node !== node);

/** On any node but that of its seat it will be stopped, unless nobody may do that. */
const remainingRole = ({ options, active }: Primitive, node: Node): Role =>
  options.unmanaged === undefined ? 0 : (active.find((activity) => activity.node === node)?.role ?? 0);

/** In maintenance nobody looks, and an anonymous instance, or what nobody may touch, is watched only where it belongs. */
const isMonitored = ({ cluster }: GraphBuilder, { primitive, assignment }: Lifecycle, node: Node): boolean =>
  (enclosingClone(primitive)?.unique !== false || assignment.node === node) &&
  ![primitive.options, node, cluster.options].some(({ maintenance }) => maintenance) &&
  !primitive.removed &&
  (untouchableReason(primitive) === undefined || assignment.node === node);

/** One without a role belongs to `started`: a promoted instance has its own, and so has one that is stopped. */
const appliesToRole = ({ enabled, intervalMs, role: operationRole = started }: OperationSetting, role: Role): boolean =>
  enabled && intervalMs > 0 && operationRole === role;

function addMonitor(
  graph: GraphBuilder,
  lifecycle: Lifecycle,
  node: Node,
  role: Role,
  operation: OperationSetting,
): void {
  const { primitive, start, promote, stops, demotes } = lifecycle;
  const { name, intervalMs } = operation;
  const runs = primitive.active.some((activity) => activity.node === node);
  const isUpToDate = runs === role > 0 && isAlreadyRecurring(primitive.records.get(node), operation);
  // A new look would hide the failure for which its node is in standby or unclean.
  const required = !isUpToDate && !(role > 0 && (node.standbyOnFail || node.unclean));
  const key = `${primitive.id}_${name}_${intervalMs} ${node.name}`;
  const monitor = addAction(graph, { task: 'monitor', resource: primitive, node, intervalMs, required, key });
  const startActions = role === 0 ? [] : [start, ...(role === promoted && promote !== undefined ? [promote] : [])];
  const stopActions = actionsOn(node, [...stops, ...demotes]);
  for (const change of startActions) addDependency(graph, monitor, 'requires', [change], monitoring);
  for (const change of stopActions)
    addDependency(graph, monitor, role === 0 ? 'requires' : 'after', [change], monitoring);
  addDependency(graph, monitor, 'triggered-by', [...startActions, ...stopActions], monitoring);
}

const actionsOn = (node: Node, actions: readonly (Action | undefined)[]): Action[] =>
  actions.filter((action): action is Action => action?.node === node);

const isAlreadyRecurring = (record: NodeHistory | undefined, { name, intervalMs }: OperationSetting): boolean =>
  record?.recurring.some(
    (candidate) => candidate.name === name && candidate.intervalMs === intervalMs && !candidate.stale,
  ) === true;

/** What runs there and is not due any more. A stop ends it anyway. */
function addCancellations(
  graph: GraphBuilder,
  lifecycle: Lifecycle,
  node: Node,
  applicable: readonly OperationSetting[],
): void {
  const { primitive, assignment, start, promote, stops, demotes } = lifecycle;
  const { operations } = primitive;
  for (const { name, intervalMs } of primitive.records.get(node)?.recurring ?? []) {
    const isSame = (candidate: OperationSetting): boolean =>
      candidate.name === name && candidate.intervalMs === intervalMs;
    if (applicable.some(isSame) || (!operations.some(isSame) && !graph.cluster.options.cancelRemovedActions)) continue;
    const cancel = addAction(graph, { task: 'cancel', resource: primitive, node, intervalMs, required: true });
    addDependency(graph, cancel, 'unless', actionsOn(node, stops), monitoring);
    if (assignment.node !== node) continue;
    for (const change of actionsOn(node, [start, promote, ...demotes]))
      addDependency(graph, change, 'after', [cancel], monitoring);
  }
}
