/**
 * Starts and cancels the recurring operations of one primitive, after the scheduler has placed it. Each role has its
 * own monitors, which start when the primitive reaches the role and are cancelled when it leaves it. For example, a
 * promotion cancels the monitor of the unpromoted role, and is followed by that of the promoted role.
 *
 * A `Lifecycle` holds the candidate demote, stop, start and promote actions of one primitive, and its assignment: the
 * node and role that placement chose. A primitive is untouchable if it is unmanaged, in maintenance, or blocked by a
 * failure. A dependency of action A on action B reads as a sentence: A `after` B only orders them; A `requires` B
 * orders them, and blocks A if B cannot run; A `triggered-by` B makes A needed if B is needed; A `unless` B drops A if
 * B is needed.
 */
import {
  type Action,
  type Node,
  type NodeHistory,
  type OperationSetting,
  type Primitive,
  promoted,
  type Role,
  started,
  stopped,
} from '../model.ts';
import { enclosingClone, untouchableReason } from '../resource-queries.ts';
import { addAction, addDependency, type GraphBuilder, type Lifecycle } from './graph-builder.ts';

const monitoring = { rule: 'monitoring' };

export function addMonitors(graph: GraphBuilder, lifecycle: Lifecycle): void {
  const { primitive, assignment } = lifecycle;
  // `records` holds each node's history of the primitive, which may list recurring operations to cancel.
  if (primitive.operations.length === 0 && primitive.records.size === 0) return;
  for (const node of graph.cluster.nodes) {
    // `graph.fences` has the nodes that this transition fences, which ends their monitors anyway.
    if (!node.online || graph.fences.has(node) || belongsToOtherInstance(lifecycle, node)) continue;
    const role = assignment.node === node ? assignment.role : remainingRole(primitive, node);
    const applicable = isMonitored(graph, lifecycle, node)
      ? primitive.operations.filter((candidate) => appliesToRole(candidate, role))
      : [];
    for (const operation of applicable) addMonitor(graph, lifecycle, node, role, operation);
    addCancellations(graph, lifecycle, node, applicable);
  }
}

/** For an anonymous clone, the monitors on a node belong to the instance that runs there or is assigned there. */
const belongsToOtherInstance = ({ primitive, assignment }: Lifecycle, node: Node): boolean =>
  enclosingClone(primitive)?.unique === false &&
  assignment.node !== node &&
  primitive.active.every((presence) => presence.node !== node);

/**
 * Returns the role on a node other than the assigned one: stopped, unless the primitive is unmanaged and so stays as it
 * is.
 */
const remainingRole = ({ options, active }: Primitive, node: Node): Role =>
  options.unmanaged === undefined ? stopped : (active.find((presence) => presence.node === node)?.role ?? stopped);

/**
 * Nothing is monitored in maintenance, and neither is an orphan (`removed`). An anonymous instance or an untouchable
 * primitive is monitored only on its assigned node.
 */
const isMonitored = ({ cluster }: GraphBuilder, { primitive, assignment }: Lifecycle, node: Node): boolean =>
  (enclosingClone(primitive)?.unique !== false || assignment.node === node) &&
  ![primitive.options, node, cluster.options].some(({ maintenance }) => maintenance) &&
  !primitive.removed &&
  (untouchableReason(primitive) === undefined || assignment.node === node);

/**
 * An operation without a role applies only to `started`. The promoted and stopped roles need operations of their own.
 */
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
  const runs = primitive.active.some((presence) => presence.node === node);
  // An existing monitor is enough only if the primitive is already running, or stopped, as `role` demands.
  const isUpToDate = runs === (role !== stopped) && isAlreadyRecurring(primitive.records.get(node), operation);
  // A new monitor would overwrite the failure that has put the node in standby or made it unclean.
  const required = !isUpToDate && !(role !== stopped && (node.standbyOnFail || node.unclean));
  const key = `${primitive.id}_${name}_${intervalMs} ${node.name}`;
  const monitor = addAction(graph, { task: 'monitor', resource: primitive, node, intervalMs, required, key });
  const startActions =
    role === stopped ? [] : [start, ...(role === promoted && promote !== undefined ? [promote] : [])];
  const stopActions = actionsOn(node, [...stops, ...demotes]);
  for (const change of startActions) addDependency(graph, monitor, 'requires', [change], monitoring);
  for (const change of stopActions)
    addDependency(graph, monitor, role === stopped ? 'requires' : 'after', [change], monitoring);
  addDependency(graph, monitor, 'triggered-by', [...startActions, ...stopActions], monitoring);
}

const actionsOn = (node: Node, actions: readonly (Action | undefined)[]): Action[] =>
  actions.filter((action): action is Action => action?.node === node);

/** Returns whether the node already runs this operation. A `stale` one was started with former parameters. */
const isAlreadyRecurring = (record: NodeHistory | undefined, { name, intervalMs }: OperationSetting): boolean =>
  record?.recurring.some(
    (candidate) => candidate.name === name && candidate.intervalMs === intervalMs && !candidate.stale,
  ) === true;

/**
 * Cancels the recurring operations on `node` that no longer apply. A stop cancels them anyway, and so replaces the
 * cancellation.
 */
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
    // An operation that is no longer configured is cancelled only with `stop-orphan-actions=true`.
    if (applicable.some(isSame) || (!operations.some(isSame) && !graph.cluster.options.cancelRemovedActions)) continue;
    const cancel = addAction(graph, { task: 'cancel', resource: primitive, node, intervalMs, required: true });
    addDependency(graph, cancel, 'unless', actionsOn(node, stops), monitoring);
    if (assignment.node !== node) continue;
    for (const change of actionsOn(node, [start, promote, ...demotes]))
      addDependency(graph, change, 'after', [cancel], monitoring);
  }
}
