/**
 * Summarizes a decision as the `actions` of a simulation report, which correspond to the "Transition Summary" of
 * `crm_simulate`. Several actions of a primitive become one entry. For example, a stop on node1 and a start on node2
 * become `move`, or `recover` if the primitive has failed. A primitive that stays as it is gets no entry.
 *
 * The special cases here reproduce what `crm_simulate` prints, so that the two outputs can be compared. A presence (an
 * entry of `active`) is the state of a primitive on one node where it runs. Unmanaged and blocked ("untouchable")
 * primitives get no entry.
 */

import { fenceActionOf } from '../actions/fencing.ts';
import { append } from '../collections.ts';
import {
  type Action,
  type Assignment,
  type Decision,
  type Node,
  type Presence,
  type Primitive,
  promoted,
  type Resolution,
  type Resource,
  type Role,
  started,
  stopped,
  type Task,
} from '../model.ts';
import { historyName, isDisregarded, isPromotable, untouchableReason } from '../resource-queries.ts';
import type { ActionEntry } from './report.ts';

export function actionEntries(decision: Decision): ActionEntry[] {
  const { cluster, actions, resolutions } = decision;
  const actionsByResource = new Map<Resource, Action[]>();
  const entries: ActionEntry[] = [];
  for (const action of actions) {
    const { task, resource, node } = action;
    if (task === 'fence' && resolutions.get(action)?.outcome === 'scheduled')
      entries.push({ action: 'fence', op: fenceActionOf(action, cluster.options), node: node?.name ?? '' });
    else if (resource?.kind === 'primitive') append(actionsByResource, resource, action);
  }
  for (const primitive of cluster.primitives) {
    if (untouchableReason(primitive) !== undefined) continue;
    entries.push(...entriesOf(planFor(decision, primitive, actionsByResource.get(primitive) ?? [])));
  }
  return entries;
}

/** The part of a decision that concerns one primitive. */
interface PrimitivePlan {
  readonly primitive: Primitive;
  readonly names: Pick<ActionEntry, 'resource' | 'instance'>;
  readonly assignment: Assignment;
  /** Where the primitive runs, without the nodes on which its container will stop it. */
  readonly active: readonly Presence[];
  /** Returns the outcome of the primitive's first action with that task, on `node` if one is given. */
  readonly outcome: (task: Task, node?: Node) => Resolution['outcome'];
}

function planFor(
  { placement, resolutions }: Decision,
  primitive: Primitive,
  actions: readonly Action[],
): PrimitivePlan {
  return {
    primitive,
    names: reportNamesOf(primitive),
    assignment: placement.assignments.get(primitive) ?? { role: stopped },
    active: primitive.active.filter((presence) => !stopsWithContainer(presence)),
    outcome: (task, node) => {
      const found = actions.find((action) => action.task === task && (node === undefined || action.node === node));
      return (found && resolutions.get(found)?.outcome) ?? 'unneeded';
    },
  };
}

const stopsWithContainer = ({ failure }: Presence): boolean =>
  failure?.operation === 'stop' && failure.onFail === 'restart-container';

const blockedFlag = (isBlocked: boolean): Pick<ActionEntry, 'blocked'> => (isBlocked ? { blocked: true } : {});

function entriesOf(plan: PrimitivePlan): ActionEntry[] {
  const { active, assignment, outcome } = plan;
  if (active.length === 0) return startEntries(plan);

  const startNode = outcome('start') === 'scheduled' ? assignment.node : undefined;
  // The stop on the source of a completed migration is not listed, unless the primitive starts there again.
  const stopping = active.filter(
    ({ node, migrating }) => (!migrating?.arrived || node === startNode) && outcome('stop', node) !== 'unneeded',
  );
  if (stopping.length === 0) {
    const current = active.find(({ node }) => node === assignment.node);
    return current === undefined ? [] : inPlaceEntries(plan, current);
  }

  // Any failure makes this a recovery, except a failed stop on a node that is offline by now.
  const isRecovery = active.some(({ node, failure }) => failure && (node.online || failure.operation !== 'stop'));
  // A healthy primitive that is migrating to its assigned node is listed as coming from the source.
  const migrationSource = stopping.find(
    ({ node, migrating }) =>
      !isRecovery && !node.unclean && migrating !== undefined && migrating.to === assignment.node,
  );
  if (startNode === undefined) return stopEntries(plan, stopping, migrationSource);
  return [stopAndStartEntry(plan, startNode, isRecovery, migrationSource)];
}

/** Returns the entry for a primitive that stops and starts: `migrate`, `recover`, `restart` or `move`. */
function stopAndStartEntry(
  { primitive, names, assignment, active, outcome }: PrimitivePlan,
  to: Node,
  isRecovery: boolean,
  migrationSource: Presence | undefined,
): ActionEntry {
  // Prefer a node on which the primitive really runs: not one that has left, or is unclean and need not be fenced for
  // it.
  const { node: from } =
    migrationSource ?? active.find(({ node }) => !isDisregarded(node, primitive.options)) ?? active[0]!;
  const fields = { ...names, from: from.name, to: to.name, ...roleChange(primitive, assignment.role) };
  if (outcome('migrate_to') === 'scheduled' || outcome('migrate_from') === 'scheduled')
    return { action: 'migrate', ...fields };
  if (isRecovery) return { action: 'recover', ...fields };
  return { action: from === to ? 'restart' : 'move', ...fields };
}

/** Returns the entries for a primitive that stops and does not start again. */
function stopEntries(
  { primitive, names, assignment, active, outcome }: PrimitivePlan,
  stopping: readonly Presence[],
  migrationSource: Presence | undefined,
): ActionEntry[] {
  // If the primitive has an assigned node and only its start is blocked, one entry covers all nodes, unless it is
  // promoted.
  const listsEveryNode = assignment.node === undefined || active.some(({ role }) => role === promoted);
  const listed = listsEveryNode ? stopping : [migrationSource ?? stopping[0]!];
  // That single entry is shown as blocked if the stop is blocked on a node where the primitive has failed.
  const coversBlockedStop =
    !listsEveryNode && stopping.some(({ node, failure }) => failure && outcome('stop', node) === 'blocked');
  const { fromRole } = roleChange(primitive, assignment.role);
  // A stop does not show the ordinary role `Started`, unless the primitive was to be promoted.
  const showsRole = fromRole !== undefined && (fromRole !== 'Started' || assignment.role === promoted);
  return listed.map(({ node }) => ({
    action: 'stop',
    ...names,
    from: node.name,
    to: null,
    ...(showsRole ? { fromRole } : {}),
    ...blockedFlag(coversBlockedStop || outcome('stop', node) === 'blocked'),
  }));
}

/** Returns the entry for a primitive that is not running: `start`, or `promote` if it is also promoted. */
function startEntries({ primitive, names, assignment, outcome }: PrimitivePlan): ActionEntry[] {
  if (assignment.node === undefined || outcome('start') === 'unneeded') return [];
  const to = assignment.node.name;
  // Only a container can have a stop without being known to run: a resource inside it has failed.
  if (primitive.active.length === 0 && outcome('stop') === 'scheduled')
    return outcome('start') === 'scheduled' ? [{ action: 'restart', ...names, from: to, to }] : [];
  const isPromotion = assignment.role === promoted && isPromotable(primitive);
  const task = isPromotion ? 'promote' : 'start';
  const roles = isPromotion ? { fromRole: 'Stopped', toRole: 'Promoted' } : {};
  return [{ action: task, ...names, from: null, to, ...roles, ...blockedFlag(outcome(task) === 'blocked') }];
}

/**
 * Returns the entry for a primitive that keeps running on its node: `promote`, `demote`, `re-promote`, `reload` or
 * none.
 */
function inPlaceEntries(
  { primitive, names, assignment, outcome }: PrimitivePlan,
  { node, role }: Presence,
): ActionEntry[] {
  const entry = (action: string, toRole: Role): ActionEntry => ({
    action,
    ...names,
    from: node.name,
    to: node.name,
    ...roleChange(primitive, toRole),
  });
  if (assignment.role === role && outcome('demote') === 'scheduled')
    return [outcome('promote') === 'scheduled' ? entry('re-promote', promoted) : entry('demote', started)];
  // If the role stays the same, only a reload of changed parameters is left to report. A scheduled reload is also shown
  // instead of a change of role.
  let task: Task = 'reload';
  if (assignment.role !== role) task = assignment.role > role ? 'promote' : 'demote';
  if (outcome(task) === 'unneeded') return [];
  const shownTask = outcome('reload') === 'scheduled' ? 'reload' : task;
  return [{ ...entry(shownTask, assignment.role), ...blockedFlag(outcome(shownTask) === 'blocked') }];
}

const roleNames = ['Stopped', 'Unpromoted', 'Promoted'] as const;

function roleChange(primitive: Primitive, to: Role): Pick<ActionEntry, 'fromRole' | 'toRole'> {
  const fromRole = currentRoleName(primitive);
  const toRole = isPromotable(primitive) ? roleNames[to] : 'Started';
  if (fromRole === toRole) return fromRole === 'Started' ? {} : { fromRole };
  return { fromRole, toRole };
}

/**
 * Returns the name of the current role. A running instance of a promotable clone is `Unpromoted`, with one exception. A
 * group member whose last recorded operation is its start (`onlyStarted`) is shown as `Started` if another member's
 * role has been confirmed since, by a probe, promotion or demotion.
 */
function currentRoleName(primitive: Primitive): string {
  const { parent, active } = primitive;
  const role = Math.max(stopped, ...active.map((presence) => presence.role)) as Role;
  if (role !== started) return roleNames[role];
  const isOnlyStarted = (member: Primitive): boolean => member.active.every(({ onlyStarted }) => onlyStarted === true);
  const lagsBehindGroup = parent?.kind === 'group' && isOnlyStarted(primitive) && !parent.members.every(isOnlyStarted);
  return !isPromotable(primitive) || lagsBehindGroup || primitive.removed ? 'Started' : 'Unpromoted';
}

/** An anonymous instance is reported under its configured name, with its numbered ID in `instance`. */
export function reportNamesOf(resource: Resource): { resource: string; instance?: string } {
  const name = historyName(resource);
  return name === resource.id ? { resource: name } : { resource: name, instance: resource.id };
}
