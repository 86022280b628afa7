/**
 * The ladder of one primitive: from where it runs down to stopped, and from stopped up to where it is wanted. A step that
 * is not wanted for its own sake is there all the same, for what others may ask of it.
 */
import type { Action, Assignment, Node, Presence, Primitive, Reason, Resolution } from '../model.ts';
import { promoted } from '../model.ts';
import { isDisregarded } from '../report/state-tables.ts';
import { topLevelOf, untouchableReason } from '../resource-queries.ts';
import { implyByFencing, requireFencingBefore } from './fencing.ts';
import {
  addAction,
  addDependency,
  addDependencyOnEach,
  cloneOf,
  type GraphBuilder,
  type Lifecycle,
} from './graph-builder.ts';

/** Why steps of one primitive depend on each other. */
const ladderRule: Reason = { rule: 'lifecycle' };

export function addLifecycle(graph: GraphBuilder, primitive: Primitive): Lifecycle {
  const assignment = graph.placement.assignments.get(primitive) ?? { role: 0 };
  const lost = quorumLost(graph, primitive);
  const stops = (assignment.node === undefined ? primitive.active : runningOn(primitive)).map((activity) => {
    const why = reasonToStop(primitive, activity, assignment) ?? (lost?.keeps === false ? lost.why : undefined);
    return addStopOrDemote(graph, primitive, activity.node, 'stop', why);
  });
  // Where nothing stops it and nobody is fenced it may still be: it goes on elsewhere, but neither starts nor takes over.
  const aside = primitive.active.find(({ node }) => !graph.fences.has(node) && !stops.some((at) => at.node === node));
  const gone = aside && { rule: 'offline', by: aside.node.name };
  const demotes = primitive.active
    .filter(({ role }) => role === promoted)
    .map((each) =>
      addStopOrDemote(graph, primitive, each.node, 'demote', each === aside ? gone : reasonToDemote(each, assignment)),
    );
  // Where everything is frozen another definition is something new, unless its node has to be left anyway.
  const isNew = primitive.active.some(
    ({ node }) => !node.unavailable && primitive.records.get(node)?.definition === 'restart',
  );
  const isBarred = lost?.keeps === false || (isNew && graph.cluster.options.noQuorumPolicy === 'freeze');
  const start = addStart(graph, primitive, assignment, stops, (isBarred ? lost?.why : undefined) ?? gone);
  const promote = addPromote(graph, primitive, assignment);
  const lifecycle: Lifecycle = { primitive, assignment, stops, demotes, start, promote };
  graph.lifecycles.set(primitive, lifecycle);
  linkRungs(graph, lifecycle);
  addReload(graph, lifecycle);
  return lifecycle;
}

export function addStopOrDemote(
  graph: GraphBuilder,
  resource: Primitive,
  node: Node,
  task: 'stop' | 'demote',
  why?: Reason,
): Action {
  // What runs on a node that is fenced is stopped by that.
  const implied = graph.fences.has(node);
  const answers = implied || (node.online && !node.pending);
  const impossible = untouchableReason(resource) ?? (answers ? undefined : { rule: 'offline', by: node.name });
  const action = addAction(graph, { task, resource, node, required: why !== undefined, implied, impossible, why });
  if (implied) implyByFencing(graph, action, resource, node);
  return action;
}

/** It leaves a node when it is wanted elsewhere or nowhere, has failed there, or its definition has changed too much. */
function reasonToStop(primitive: Primitive, activity: Presence, assignment: Assignment): Reason | undefined {
  const { node, role, failure, migrating } = activity;
  const stuck = primitive.blocked;
  if (stuck !== undefined) return failure === undefined || stuck.rule === 'multiple-active' ? undefined : stuck;
  if (primitive.options.unmanaged !== undefined) return undefined;
  if (assignment.node !== node || migrating?.arrived) return assignment.why ?? { rule: 'placement' };
  if (role > assignment.role && cloneOf(primitive)?.promotable !== true) return { rule: 'placement' };
  if (failure !== undefined && failure.onFail !== 'demote') return { rule: 'failure', by: failure.operation };
  if (primitive.active.some((each) => isGivenUp(each, assignment))) return { rule: 'multiple-active' };
  if (isSpread(primitive) && primitive.options.multipleActive !== 'stop_unexpected') return { rule: 'multiple-active' };
  return isOther(primitive.records.get(node)?.definition) ? { rule: 'definition' } : undefined;
}

/** It is half moved, and cannot go on: it is wanted elsewhere, or the source is lost. */
const isGivenUp = ({ migrating }: Presence, assignment: Assignment): boolean =>
  migrating?.arrived === false && (migrating.to !== assignment.node || migrating.from.unclean);

const isOther = (definition?: string): boolean => definition === 'restart' || definition === 'unseen';

/**
 * Without quorum nothing new starts, unless it requires nothing. What runs stays under `freeze`, is demoted under `demote`
 * where that is possible, and stops otherwise.
 */
function quorumLost({ cluster }: GraphBuilder, primitive: Primitive): { why: Reason; keeps: boolean } | undefined {
  const { noQuorumPolicy: policy } = cluster.options;
  if (cluster.quorum || policy === 'ignore' || primitive.options.requires === 'nothing') return undefined;
  const hasRole = cloneOf(primitive)?.promotable === true || primitive.active.some(({ role }) => role === promoted);
  const stays = policy === 'freeze' || (policy === 'demote' && hasRole);
  const runs = primitive.active.some(({ node }) => node.online);
  return { why: { rule: 'no-quorum' }, keeps: stays && runs };
}

/** Where it runs; a node that is passed over counts only if it has failed there, or runs nowhere else. */
function runningOn({ active, options }: Primitive): readonly Presence[] {
  const present = active.filter(({ node, failure }) => failure !== undefined || !isDisregarded(node, options));
  return present.length > 0 ? present : active;
}

/** Running on several nodes at once, and not because it is on its way from one to the other. */
const isSpread = (primitive: Primitive): boolean =>
  runningOn(primitive).length > 1 && primitive.active.every(({ migrating }) => migrating === undefined);

function reasonToDemote({ node, failure }: Presence, assignment: Assignment): Reason | undefined {
  if (failure?.onFail === 'demote') return { rule: 'failure', by: failure.operation };
  return assignment.node === node && assignment.role < promoted ? (assignment.why ?? { rule: 'placement' }) : undefined;
}

function addStart(
  graph: GraphBuilder,
  resource: Primitive,
  assignment: Assignment,
  stops: readonly Action[],
  obstacle?: Reason,
): Action {
  const barred = untouchableReason(resource) ?? obstacle;
  const { node } = assignment;
  if (node === undefined) {
    const impossible = barred ?? assignment.why ?? { rule: 'no-node' };
    return addAction(graph, { task: 'start', resource, required: true, impossible });
  }
  const runs = node.online && !node.pending && resource.active.some((activity) => activity.node === node);
  // What has failed for good, or is frozen without its ticket, is no ground to stand on.
  const isStuck = resource.blocked !== undefined || resource.options.unmanaged?.rule === 'ticket';
  const required = !runs || isStuck || (isSpread(resource) && untouchableReason(resource) === undefined);
  const action = addAction(graph, { task: 'start', resource, node, required, impossible: barred });
  requireFencingBefore(graph, action, resource);
  if (resource.active.some((activity) => activity.node === node && activity.pending === 'start')) {
    // Whoever asked for it may be gone: it is asked for once more, and is nothing new for others.
    const again = addAction(graph, { task: 'start', resource, node, required: true, key: `${action.key} again` });
    addDependency(graph, again, 'unless', [action, ...stops], ladderRule);
    if (barred !== undefined) addDependency(graph, again, 'requires', [], ladderRule);
  }
  return action;
}

function addPromote(graph: GraphBuilder, resource: Primitive, assignment: Assignment): Action | undefined {
  if (cloneOf(resource)?.promotable !== true) return undefined;
  // Like a start without a seat, one that is not to be has no node, and is wanted and impossible.
  const node = assignment.role === promoted ? assignment.node : undefined;
  const impossible = node === undefined ? (assignment.why ?? { rule: 'not-promoted' }) : untouchableReason(resource);
  const required = !resource.active.some((activity) => activity.node === node && activity.role === promoted);
  const action = addAction(graph, { task: 'promote', resource, node, required, impossible });
  requireFencingBefore(graph, action, resource);
  return action;
}

/** Down: demote, then stop. Up: start, then promote. What is taken down on the way is brought up again. */
function linkRungs(graph: GraphBuilder, { primitive, assignment, stops, demotes, start, promote }: Lifecycle): void {
  for (const demote of demotes)
    for (const stop of stops.filter(({ node }) => node === demote.node)) {
      addDependency(graph, demote, 'triggered-by', [stop], ladderRule);
      addDependency(graph, stop, 'requires', [demote], ladderRule);
    }
  addDependencyOnEach(graph, start, 'requires', stops, ladderRule);
  if (assignment.node === undefined) return;
  // Where a migration has come to its end, what it has left behind is stopped and nothing else.
  const left = primitive.active.find(({ migrating }) => migrating?.arrived && migrating.to === assignment.node);
  const renewing = stops.filter(({ node }) => node !== left?.node);
  addDependency(graph, start, 'triggered-by', renewing, ladderRule);
  if (promote === undefined || assignment.role < promoted) return;
  addDependency(graph, promote, 'requires', [start], ladderRule);
  // Where others restart it the next transition promotes it, unless something counts on the role in this one.
  const isAtOnce = [start, ...stops, ...demotes].some(({ required }) => required) || isCountedOn(graph, primitive);
  if (isAtOnce) addDependency(graph, promote, 'triggered-by', [start, ...demotes], ladderRule);
  addDependencyOnEach(graph, promote, 'requires', demotes, ladderRule);
}

const isCountedOn = ({ cluster }: GraphBuilder, primitive: Primitive): boolean =>
  primitive.operations.some(({ role, intervalMs }) => role === promoted && intervalMs > 0) ||
  cluster.orders.some(({ kind, reverse, first, firstAction, then, thenAction }) => {
    if (kind !== 'mandatory' || reverse) return false;
    if (then === topLevelOf(primitive)) return thenAction === 'promote' || thenAction === 'demote';
    return firstAction === 'promote' && first.includes(topLevelOf(primitive));
  });

/** What has migrated to the node where it is to be, or runs there and is not stopped, has nothing left to start. */
export function markImpliedStarts(
  { lifecycles, migrations }: GraphBuilder,
  resolutions: ReadonlyMap<Action, Resolution>,
): void {
  const isDone = (action: Action | undefined): boolean =>
    action !== undefined && resolutions.get(action)?.outcome === 'scheduled';
  for (const { primitive, assignment, stops, start } of lifecycles.values()) {
    const runs = primitive.active.some(
      ({ node, failure }) => node === assignment.node && failure?.operation !== 'stop',
    );
    const stays = runs && !stops.some((stop) => stop.node === assignment.node && isDone(stop));
    if (stays || isDone(migrations.get(primitive)?.migrateTo)) (start as { implied: boolean }).implied = true;
  }
}

/** Some changes of parameters an agent takes in while it runs, unless it is restarted, or demoted first. */
function addReload(graph: GraphBuilder, { primitive, assignment, stops, demotes }: Lifecycle): void {
  const { node } = assignment;
  const stop = stops.find((action) => action.node === node);
  if (node === undefined || stop === undefined || primitive.records.get(node)?.definition !== 'reload') return;
  if (demotes.some((action) => action.node === node && action.required)) return;
  const why: Reason = { rule: 'definition' };
  const impossible = untouchableReason(primitive);
  const reload = addAction(graph, { task: 'reload', resource: primitive, node, required: true, impossible, why });
  addDependency(graph, reload, 'unless', [stop], why);
}
