/** A decision in the words of the answer: what becomes of each instance, and the steps of the transition. */

import { fenceActionOf } from '../actions/fencing.ts';
import { cloneOf } from '../actions/graph-builder.ts';
import { append } from '../cluster-state/attribute-sets.ts';
import type { Action, Assignment, Decision, Presence, Primitive, Resolution, Resource, Role } from '../model.ts';
import { promoted, started } from '../model.ts';
import { untouchableReason } from '../resource-queries.ts';
import type { ActionEntry, TransitionEntry } from './report.ts';
import { historyName, isDisregarded } from './state-tables.ts';

export function actionEntries(decision: Decision): ActionEntry[] {
  const { cluster, actions, resolutions } = decision;
  const byResource = new Map<Resource | undefined, Action[]>();
  const entries: ActionEntry[] = [];
  for (const action of actions) {
    const { task, resource, node } = action;
    if (task === 'fence' && resolutions.get(action)?.outcome === 'scheduled')
      entries.push({ action: 'fence', op: fenceActionOf(action, cluster.options), node: node?.name ?? '' });
    else if (resource?.kind === 'primitive') append(byResource, resource, action);
  }
  for (const primitive of cluster.primitives)
    entries.push(...entriesOf(decision, primitive, byResource.get(primitive) ?? []));
  return entries;
}

type OutcomeOf = (task: Action['task'], node?: Action['node']) => Resolution['outcome'];
type Names = Pick<ActionEntry, 'resource' | 'instance'>;

function entriesOf(decision: Decision, primitive: Primitive, actions: readonly Action[]): ActionEntry[] {
  const assignment = decision.placement.assignments.get(primitive) ?? { role: 0 };
  const active = primitive.active.filter((activity) => !endsWithContainer(activity));
  const outcome: OutcomeOf = (task, node) => {
    const action = actions.find((each) => each.task === task && (node === undefined || each.node === node));
    return action === undefined ? 'unneeded' : (decision.resolutions.get(action)?.outcome ?? 'unneeded');
  };
  const name = namesOf(primitive);
  if (untouchableReason(primitive) !== undefined) return [];
  if (active.length === 0) return begin(name, primitive, assignment, outcome);
  const here = active.find(({ node }) => node === assignment.node);
  // What a migration has left behind is stopped without a word, unless it begins anew there.
  const anew = outcome('start') === 'scheduled' ? assignment.node : undefined;
  const leaving = active.filter(
    ({ node, migrating }) => (!migrating?.arrived || node === anew) && outcome('stop', node) !== 'unneeded',
  );
  if (leaving.length === 0) return here === undefined ? [] : stay(name, primitive, here, assignment, outcome);
  const failed = active.some(({ node, failure }) => failure && (node.online || failure.operation !== 'stop'));
  // What is well on its way to where it is wanted comes from the source.
  const source = leaving.find(
    ({ node, migrating }) => !failed && !node.unclean && migrating !== undefined && migrating.to === assignment.node,
  );
  if (assignment.node !== undefined && outcome('start') === 'scheduled') {
    const from =
      source ?? active.find(({ node }) => !isDisregarded(node, primitive.options)) ?? (active[0] as Presence);
    const migrates = outcome('migrate_to') === 'scheduled' || outcome('migrate_from') === 'scheduled';
    const entryAction = migrates ? 'migrate' : failed ? 'recover' : from.node === assignment.node ? 'restart' : 'move';
    const path = { from: from.node.name, to: assignment.node.name };
    return [{ action: entryAction, ...name, ...path, ...change(primitive, assignment.role) }];
  }
  // One that would come back if it could is told of once, wherever it runs, unless it had a role there.
  const isEach = assignment.node === undefined || active.some(({ role }) => role === promoted);
  const told = isEach ? leaving : [source ?? (leaving[0] as Presence)];
  const { fromRole } = change(primitive, assignment.role);
  const role = fromRole === undefined || (fromRole === 'Started' && assignment.role < promoted) ? {} : { fromRole };
  // That one entry stands for all its stops, and so for one that is held back where it has failed.
  const isStuck = !isEach && leaving.some(({ node, failure }) => failure && outcome('stop', node) === 'blocked');
  return told.map(({ node }) => {
    const blocked = isStuck || outcome('stop', node) === 'blocked' ? { blocked: true } : {};
    return { action: 'stop', ...name, from: node.name, to: null, ...role, ...blocked };
  });
}

const endsWithContainer = ({ failure }: Presence): boolean =>
  failure?.operation === 'stop' && failure.onFail === 'restart-container';

function begin(name: Names, primitive: Primitive, assignment: Assignment, outcome: OutcomeOf): ActionEntry[] {
  if (assignment.node === undefined || outcome('start') === 'unneeded') return [];
  const to = assignment.node.name;
  // A container that is not known to run.
  if (primitive.active.length === 0 && outcome('stop') === 'scheduled')
    return outcome('start') === 'scheduled' ? [{ action: 'restart', ...name, from: to, to }] : [];
  const rises = assignment.role === promoted && cloneOf(primitive)?.promotable === true;
  const entryAction = rises ? 'promote' : 'start';
  const blocked = outcome(entryAction) === 'blocked' ? { blocked: true } : {};
  return [
    {
      action: entryAction,
      ...name,
      from: null,
      to,
      ...(rises ? { fromRole: 'Stopped', toRole: 'Promoted' } : {}),
      ...blocked,
    },
  ];
}

function stay(
  name: Names,
  primitive: Primitive,
  at: Presence,
  assignment: Assignment,
  outcome: OutcomeOf,
): ActionEntry[] {
  const [here, role] = [at.node.name, at.role];
  const entry = (entryAction: string, to: Role) => ({
    action: entryAction,
    ...name,
    from: here,
    to: here,
    ...change(primitive, to),
  });
  if (assignment.role === role && outcome('demote') === 'scheduled')
    return [outcome('promote') === 'scheduled' ? entry('re-promote', promoted) : entry('demote', started)];
  const task = assignment.role > role ? 'promote' : assignment.role < role ? 'demote' : 'reload';
  if (outcome(task) === 'unneeded') return [];
  const entryAction = outcome('reload') === 'scheduled' ? 'reload' : task;
  return [{ ...entry(entryAction, assignment.role), ...(outcome(entryAction) === 'blocked' ? { blocked: true } : {}) }];
}

const words = ['Stopped', 'Unpromoted', 'Promoted'] as const;

function change(primitive: Primitive, to: Role): Pick<ActionEntry, 'fromRole' | 'toRole'> {
  const fromRole = roleOf(primitive);
  const toRole = cloneOf(primitive)?.promotable === true ? words[to] : 'Started';
  if (fromRole === toRole) return fromRole === 'Started' ? {} : { fromRole };
  return { fromRole, toRole };
}

/** A member of a group that was only started is taken for unpromoted, unless another one is known to have a role. */
function roleOf(primitive: Primitive): string {
  const { parent, active } = primitive;
  const role = Math.max(0, ...active.map((each) => each.role)) as Role;
  if (role !== started) return words[role];
  const isPlain = (each: Primitive): boolean => each.active.every(({ plain }) => plain === true);
  const isMute = parent?.kind === 'group' && isPlain(primitive) && !parent.members.every(isPlain);
  return cloneOf(primitive)?.promotable !== true || isMute || primitive.removed ? 'Started' : 'Unpromoted';
}

/** Anonymous instances go by the configured name and carry their number beside it. */
function namesOf(resource: Resource): { resource: string; instance?: string } {
  const name = historyName(resource);
  return name === resource.id ? { resource: name } : { resource: name, instance: resource.id };
}

const spoken: Partial<Record<Action['task'], string>> = { shutdown: 'do_shutdown', reload: 'reload-agent' };

export function transitionEntries({ transition, cluster }: Decision): TransitionEntry[] {
  // A mark without a resource is a matter of the rows alone.
  const told = transition.filter(({ task, resource }) => task !== 'pseudo' || resource !== undefined);
  return told.map((action): TransitionEntry => {
    const { task, key, resource, node, intervalMs, implied } = action;
    if (task === 'pseudo') return { pseudo: key };
    if (implied && resource !== undefined) return { pseudo: `${namesOf(resource).resource}_${task}_0` };
    if (task === 'fence') return { op: 'fence', node: node?.name ?? '', how: fenceActionOf(action, cluster.options) };
    return {
      op: spoken[task] ?? task,
      ...(resource === undefined ? {} : namesOf(resource)),
      ...(node === undefined ? {} : { node: node.name }),
      ...(intervalMs === 0 ? {} : { interval: intervalMs }),
    };
  });
}
