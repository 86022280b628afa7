/**
 * Creates the demote, stop, start, promote and reload actions of one primitive, and the dependencies between them. This
 * follows placement, which has given the primitive an assignment: a node and a role.
 *
 * The actions are created even if the primitive is to stay as it is. They are then not `required`, but a constraint can
 * still trigger them. For example, `web` runs on node1 and is assigned to node1, so it gets an optional stop and an
 * optional start. If `web` is ordered after `db`, a restart of `db` triggers that stop, and the stop triggers the
 * start.
 *
 * A presence (an entry of `active`) is the state of a primitive on one node where it runs. A primitive is untouchable
 * if it is unmanaged, in maintenance, or blocked by a failure. It is frozen if it has lost a ticket with
 * `loss-policy=freeze`. A dependency of action A on action B reads as a sentence: A `requires` B orders them, and
 * blocks A if B cannot run; A `triggered-by` B makes A needed if B is needed; A `unless` B drops A if B is needed.
 */

import { pinReason } from '../cluster-state/pins.ts';
import {
  type Action,
  type Assignment,
  type ClusterState,
  type Node,
  type Presence,
  type Primitive,
  promoted,
  type Reason,
  type Resolution,
  stopped,
} from '../model.ts';
import {
  isActiveOn,
  isBlockedOrFrozen,
  isDisregarded,
  isPromotable,
  isPromotedNow,
  topLevelOf,
  untouchableReason,
} from '../resource-queries.ts';
import { implyByFencing, requireFencingBefore } from './fencing.ts';
import { addAction, addDependency, addDependencyOnEach, type GraphBuilder, type Lifecycle } from './graph-builder.ts';

/** The reason for the dependencies between the actions of a single primitive. */
const lifecycleRule: Reason = { rule: 'lifecycle' };

export function addLifecycle(graph: GraphBuilder, primitive: Primitive): Lifecycle {
  const assignment = graph.placement.assignments.get(primitive) ?? { role: stopped };
  const quorumEffect = quorumEffectOn(graph.cluster, primitive);

  const presences = assignment.node === undefined ? primitive.active : countedPresences(primitive);
  const stops = presences.map((presence) => {
    const why = reasonToStop(primitive, presence, assignment) ?? (quorumEffect === 'stop' ? noQuorum : undefined);
    return addStopOrDemote(graph, primitive, presence.node, 'stop', why);
  });

  // The primitive may still be active on a node that is neither fenced nor asked to stop it. It then keeps running
  // where it is assigned, but is neither started nor promoted there.
  const unreachable = primitive.active.find(
    ({ node }) => !graph.fences.has(node) && !stops.some((stop) => stop.node === node),
  );
  const offline = unreachable && { rule: 'offline', by: unreachable.node.name };
  const demotes = primitive.active
    .filter(({ role }) => role === promoted)
    .map((presence) => {
      const why = presence === unreachable ? offline : reasonToDemote(presence, assignment);
      return addStopOrDemote(graph, primitive, presence.node, 'demote', why);
    });

  const obstacle = mayStartWith(quorumEffect, graph.cluster, primitive) ? offline : noQuorum;
  const start = addStart(graph, primitive, assignment, stops, obstacle);
  const promote = addPromote(graph, primitive, assignment);
  const lifecycle: Lifecycle = { primitive, assignment, stops, demotes, start, promote };
  graph.lifecycles.set(primitive, lifecycle);
  orderLifecycle(graph, lifecycle);
  if (quorumEffect !== 'stop') blockPinnedStops(graph, lifecycle);
  addReload(graph, lifecycle);
  return lifecycle;
}

/** A pinned primitive is stopped or demoted only if it gets its role back on the same node. */
function blockPinnedStops(graph: GraphBuilder, { primitive, stops, demotes, start, promote }: Lifecycle): void {
  for (const action of [...stops, ...demotes]) {
    const isStop = action.task === 'stop';
    const why = action.node && pinReason(primitive, action.node, isStop ? 'instance' : 'role');
    if (why === undefined) continue;
    for (const undo of isStop ? [start] : [start, promote]) {
      // A dependency on an empty list can never be satisfied.
      addDependency(graph, action, 'blocked-with', undo !== undefined && undo.node === action.node ? [undo] : [], why);
    }
  }
}

/** Adds a stop or a demotion on `node`. The action is required if `why` gives a reason, and optional otherwise. */
export function addStopOrDemote(
  graph: GraphBuilder,
  resource: Primitive,
  node: Node,
  task: 'stop' | 'demote',
  why?: Reason,
): Action {
  // Fencing a node stops everything on it.
  const implied = graph.fences.has(node);
  // A `pending` node has only partly joined, and cannot run agents yet.
  const isReachable = implied || (node.online && !node.pending);
  const impossible = untouchableReason(resource) ?? (isReachable ? undefined : { rule: 'offline', by: node.name });
  const action = addAction(graph, { task, resource, node, required: why !== undefined, implied, impossible, why });
  // The action is blocked if the fencing cannot happen. If the resource requires fencing, it also waits for it.
  if (implied) implyByFencing(graph, action, resource, node);
  return action;
}

/**
 * Returns why the primitive must stop on a node: it is assigned elsewhere, has failed, is multiply active, or has
 * changed.
 */
function reasonToStop(primitive: Primitive, presence: Presence, assignment: Assignment): Reason | undefined {
  const { node, role, failure, migrating } = presence;
  const { blocked } = primitive;
  // The stop of a blocked primitive is impossible. It is still required where the primitive has failed, so that it
  // blocks the actions that wait for it.
  if (blocked !== undefined) return failure === undefined || blocked.rule === 'multiple-active' ? undefined : blocked;
  if (primitive.options.unmanaged !== undefined) return undefined;
  if (assignment.node !== node || migrating?.arrived) return assignment.why ?? { rule: 'placement' };
  if (role > assignment.role && !isPromotable(primitive)) return { rule: 'placement' };
  if (failure !== undefined && failure.onFail !== 'demote') return { rule: 'failure', by: failure.operation };
  if (primitive.active.some((other) => isAbandonedMigration(other, assignment))) return { rule: 'multiple-active' };
  if (isMultiplyActive(primitive) && primitive.options.multipleActive !== 'stop_unexpected')
    return { rule: 'multiple-active' };
  // `restart`: its parameters have changed. `unseen`: a broken migration has left its state unknown.
  const definition = primitive.records.get(node)?.definition;
  return definition === 'restart' || definition === 'unseen' ? { rule: 'definition' } : undefined;
}

/**
 * Returns whether a live migration has begun and cannot continue, because the assignment has changed or the source is
 * lost.
 */
const isAbandonedMigration = ({ migrating }: Presence, assignment: Assignment): boolean =>
  migrating?.arrived === false && (migrating.to !== assignment.node || migrating.from.unclean);

const noQuorum: Reason = { rule: 'no-quorum' };

/** The effect of a lost quorum on a primitive: none, it may keep running, or it must stop and may not start. */
type QuorumEffect = 'none' | 'keep' | 'stop';

/** A running primitive is kept under `no-quorum-policy=freeze`, and under `demote` if it has roles. */
function quorumEffectOn({ quorum, options }: ClusterState, primitive: Primitive): QuorumEffect {
  const policy = options.noQuorumPolicy;
  if (quorum || policy === 'ignore' || primitive.options.requires === 'nothing') return 'none';
  const hasRoles = isPromotable(primitive) || isPromotedNow(primitive);
  const mayStay = policy === 'freeze' || (policy === 'demote' && hasRoles);
  return mayStay && primitive.active.some(({ node }) => node.online) ? 'keep' : 'stop';
}

/**
 * Under `freeze`, a primitive with changed parameters counts as new and may not start, unless it has to leave its node
 * anyway.
 */
function mayStartWith(effect: QuorumEffect, { options }: ClusterState, primitive: Primitive): boolean {
  if (effect !== 'keep') return effect === 'none';
  const isRedefined = primitive.active.some(
    ({ node }) => !node.unavailable && primitive.records.get(node)?.definition === 'restart',
  );
  return !(isRedefined && options.noQuorumPolicy === 'freeze');
}

/**
 * Returns where the primitive runs. A disregarded node (one that has left, or is unclean while the primitive needs no
 * fencing) counts only if the primitive failed there, or runs nowhere else.
 */
function countedPresences({ active, options }: Primitive): readonly Presence[] {
  const counted = active.filter(({ node, failure }) => failure !== undefined || !isDisregarded(node, options));
  return counted.length > 0 ? counted : active;
}

/** Returns whether the primitive runs on several nodes, other than through a live migration. */
const isMultiplyActive = (primitive: Primitive): boolean =>
  countedPresences(primitive).length > 1 && primitive.active.every(({ migrating }) => migrating === undefined);

function reasonToDemote({ node, failure }: Presence, assignment: Assignment): Reason | undefined {
  if (failure?.onFail === 'demote') return { rule: 'failure', by: failure.operation };
  if (assignment.node !== node || assignment.role === promoted) return undefined;
  return assignment.why ?? { rule: 'placement' };
}

function addStart(
  graph: GraphBuilder,
  resource: Primitive,
  assignment: Assignment,
  stops: readonly Action[],
  obstacle?: Reason,
): Action {
  const impossible = untouchableReason(resource) ?? obstacle;
  const { node } = assignment;
  if (node === undefined) {
    const why = impossible ?? assignment.why ?? { rule: 'no-node' };
    return addAction(graph, { task: 'start', resource, required: true, impossible: why });
  }
  const isRunning = node.online && !node.pending && isActiveOn(resource, node);
  const needsRecovery = isMultiplyActive(resource) && untouchableReason(resource) === undefined;
  // The start of a blocked or frozen primitive is required and impossible, which blocks the resources that depend on
  // it.
  const required = !isRunning || isBlockedOrFrozen(resource) || needsRecovery;
  const start = addAction(graph, { task: 'start', resource, node, required, impossible });
  // If the resource requires fencing, its start waits for the nodes that are to be fenced.
  requireFencingBefore(graph, start, resource);

  if (resource.active.some((presence) => presence.node === node && presence.pending === 'start')) {
    // The coordinator that requested the pending start may be gone. A separate action repeats it without restarting
    // dependents.
    const repeated = addAction(graph, { task: 'start', resource, node, required: true, key: `${start.key} again` });
    addDependency(graph, repeated, 'unless', [start, ...stops], lifecycleRule);
    // Requiring an empty list can never be satisfied.
    if (impossible !== undefined) addDependency(graph, repeated, 'requires', [], lifecycleRule);
  }
  return start;
}

function addPromote(graph: GraphBuilder, resource: Primitive, assignment: Assignment): Action | undefined {
  if (!isPromotable(resource)) return undefined;
  // As with a start, an instance that is not to be promoted gets an action without a node, which is required and
  // impossible.
  const node = assignment.role === promoted ? assignment.node : undefined;
  const impossible = node === undefined ? (assignment.why ?? { rule: 'not-promoted' }) : untouchableReason(resource);
  const required = !resource.active.some((presence) => presence.node === node && presence.role === promoted);
  const promote = addAction(graph, { task: 'promote', resource, node, required, impossible });
  requireFencingBefore(graph, promote, resource);
  return promote;
}

/**
 * Orders the actions as demote, stop, start, promote. A stop triggers the demotion before it and the start after it.
 */
function orderLifecycle(
  graph: GraphBuilder,
  { primitive, assignment, stops, demotes, start, promote }: Lifecycle,
): void {
  for (const demote of demotes)
    for (const stop of stops.filter(({ node }) => node === demote.node)) {
      addDependency(graph, demote, 'triggered-by', [stop], lifecycleRule);
      addDependency(graph, stop, 'requires', [demote], lifecycleRule);
    }
  addDependencyOnEach(graph, start, 'requires', stops, lifecycleRule);
  if (assignment.node === undefined) return;

  // After a completed migration, the stop on the source only cleans up, and triggers no start.
  const source = primitive.active.find(({ migrating }) => migrating?.arrived && migrating.to === assignment.node);
  const restartingStops = stops.filter(({ node }) => node !== source?.node);
  addDependency(graph, start, 'triggered-by', restartingStops, lifecycleRule);
  if (promote === undefined || assignment.role < promoted) return;

  addDependency(graph, promote, 'requires', [start], lifecycleRule);
  // If only another resource causes the restart, the next transition promotes the instance, unless something needs the
  // role now.
  const hasOwnReason = [start, ...stops, ...demotes].some(({ required }) => required);
  if (hasOwnReason || isPromotedRoleNeeded(graph.cluster, primitive))
    addDependency(graph, promote, 'triggered-by', [start, ...demotes], lifecycleRule);
  addDependencyOnEach(graph, promote, 'requires', demotes, lifecycleRule);
}

/** Returns whether a recurring operation or a mandatory order refers to the promoted role of the primitive. */
function isPromotedRoleNeeded({ orders }: ClusterState, primitive: Primitive): boolean {
  if (primitive.operations.some(({ role, intervalMs }) => role === promoted && intervalMs > 0)) return true;
  const clone = topLevelOf(primitive);
  return orders.some(({ kind, reverse, first, firstAction, then, thenAction }) => {
    // `reverse` marks the opposite order that a symmetrical constraint implies.
    if (kind !== 'mandatory' || reverse) return false;
    if (then === clone) return thenAction === 'promote' || thenAction === 'demote';
    return firstAction === 'promote' && first.includes(clone);
  });
}

/**
 * Marks the start of a primitive as implied if it migrates to its node, or runs there and is not stopped. Other actions
 * can still wait for that start, but no agent is called. Call this after the actions have been resolved.
 */
export function markImpliedStarts(
  { lifecycles, migrations }: GraphBuilder,
  resolutions: ReadonlyMap<Action, Resolution>,
): void {
  const isScheduled = (action: Action | undefined): boolean =>
    action !== undefined && resolutions.get(action)?.outcome === 'scheduled';
  for (const { primitive, assignment, stops, start } of lifecycles.values()) {
    const isRunning = primitive.active.some(
      ({ node, failure }) => node === assignment.node && failure?.operation !== 'stop',
    );
    const keepsRunning = isRunning && !stops.some((stop) => stop.node === assignment.node && isScheduled(stop));
    if (keepsRunning || isScheduled(migrations.get(primitive)?.migrateTo))
      (start as { implied: boolean }).implied = true;
  }
}

/** Adds a reload if only reloadable parameters have changed. A restart replaces it, and a demotion postpones it. */
function addReload(graph: GraphBuilder, { primitive, assignment, stops, demotes }: Lifecycle): void {
  const { node } = assignment;
  const stop = stops.find((action) => action.node === node);
  if (node === undefined || stop === undefined || primitive.records.get(node)?.definition !== 'reload') return;
  if (demotes.some((demote) => demote.node === node && demote.required)) return;
  const why: Reason = { rule: 'definition' };
  const impossible = untouchableReason(primitive);
  const reload = addAction(graph, { task: 'reload', resource: primitive, node, required: true, impossible, why });
  addDependency(graph, reload, 'unless', [stop], why);
}
