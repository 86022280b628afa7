/** A decision in the words of the answer: what becomes of each instance, and the steps of the transition. */
import type { ActionEntry, TransitionEntry } from '../answer.ts';
import { append } from '../facts/sets.ts';
import type { Activity, Decision, Primitive, Resource, Rung, Seat, Step, Verdict } from '../model.ts';
import { promoted, started } from '../model.ts';
import { handsOff } from '../resource-queries.ts';
import { isPassedOver, knownName } from '../tables.ts';
import { cloneOf } from './draft.ts';
import { fenceActionOf } from './fencing.ts';

export function actionEntries(decision: Decision): ActionEntry[] {
  const { facts, steps, verdicts } = decision;
  const byResource = new Map<Resource | undefined, Step[]>();
  const entries: ActionEntry[] = [];
  for (const step of steps) {
    const { task, resource, node } = step;
    if (task === 'fence' && verdicts.get(step)?.outcome === 'done')
      entries.push({ action: 'fence', op: fenceActionOf(step, facts.options), node: node?.name ?? '' });
    else if (resource?.kind === 'primitive') append(byResource, resource, step);
  }
  for (const primitive of facts.primitives)
    entries.push(...entriesOf(decision, primitive, byResource.get(primitive) ?? []));
  return entries;
}

type OutcomeOf = (task: Step['task'], node?: Step['node']) => Verdict['outcome'];
type Names = Pick<ActionEntry, 'resource' | 'instance'>;

function entriesOf(decision: Decision, primitive: Primitive, steps: readonly Step[]): ActionEntry[] {
  const seat = decision.placement.seats.get(primitive) ?? { rung: 0 };
  const active = primitive.active.filter((activity) => !endsWithContainer(activity));
  const outcome: OutcomeOf = (task, node) => {
    const step = steps.find((each) => each.task === task && (node === undefined || each.node === node));
    return step === undefined ? 'unneeded' : (decision.verdicts.get(step)?.outcome ?? 'unneeded');
  };
  const name = namesOf(primitive);
  if (handsOff(primitive) !== undefined) return [];
  if (active.length === 0) return begin(name, primitive, seat, outcome);
  const here = active.find(({ node }) => node === seat.node);
  // What a migration has left behind is stopped without a word, unless it begins anew there.
  const anew = outcome('start') === 'done' ? seat.node : undefined;
  const leaving = active.filter(
    ({ node, migrating }) => (!migrating?.arrived || node === anew) && outcome('stop', node) !== 'unneeded',
  );
  if (leaving.length === 0) return here === undefined ? [] : stay(name, primitive, here, seat, outcome);
  const failed = active.some(({ node, failure }) => failure && (node.online || failure.operation !== 'stop'));
  // What is well on its way to where it is wanted comes from the source.
  const source = leaving.find(
    ({ node, migrating }) => !failed && !node.unclean && migrating !== undefined && migrating.to === seat.node,
  );
  if (seat.node !== undefined && outcome('start') === 'done') {
    const from = source ?? active.find(({ node }) => !isPassedOver(node, primitive.options)) ?? (active[0] as Activity);
    const migrates = outcome('migrate_to') === 'done' || outcome('migrate_from') === 'done';
    const action = migrates ? 'migrate' : failed ? 'recover' : from.node === seat.node ? 'restart' : 'move';
    const path = { from: from.node.name, to: seat.node.name };
    return [{ action, ...name, ...path, ...change(primitive, seat.rung) }];
  }
  // One that would come back if it could is told of once, wherever it runs, unless it had a role there.
  const isEach = seat.node === undefined || active.some(({ rung }) => rung === promoted);
  const told = isEach ? leaving : [source ?? (leaving[0] as Activity)];
  const { fromRole } = change(primitive, seat.rung);
  const role = fromRole === undefined || (fromRole === 'Started' && seat.rung < promoted) ? {} : { fromRole };
  // That one entry stands for all its stops, and so for one that is held back where it has failed.
  const isStuck = !isEach && leaving.some(({ node, failure }) => failure && outcome('stop', node) === 'held');
  return told.map(({ node }) => {
    const blocked = isStuck || outcome('stop', node) === 'held' ? { blocked: true } : {};
    return { action: 'stop', ...name, from: node.name, to: null, ...role, ...blocked };
  });
}

const endsWithContainer = ({ failure }: Activity): boolean =>
  failure?.operation === 'stop' && failure.remedy === 'restart-container';

function begin(name: Names, primitive: Primitive, seat: Seat, outcome: OutcomeOf): ActionEntry[] {
  if (seat.node === undefined || outcome('start') === 'unneeded') return [];
  const to = seat.node.name;
  // A container that is not known to run.
  if (primitive.active.length === 0 && outcome('stop') === 'done')
    return outcome('start') === 'done' ? [{ action: 'restart', ...name, from: to, to }] : [];
  const rises = seat.rung === promoted && cloneOf(primitive)?.promotable === true;
  const action = rises ? 'promote' : 'start';
  const blocked = outcome(action) === 'held' ? { blocked: true } : {};
  return [
    { action, ...name, from: null, to, ...(rises ? { fromRole: 'Stopped', toRole: 'Promoted' } : {}), ...blocked },
  ];
}

function stay(name: Names, primitive: Primitive, at: Activity, seat: Seat, outcome: OutcomeOf): ActionEntry[] {
  const [here, rung] = [at.node.name, at.rung];
  const entry = (action: string, to: Rung) => ({ action, ...name, from: here, to: here, ...change(primitive, to) });
  if (seat.rung === rung && outcome('demote') === 'done')
    return [outcome('promote') === 'done' ? entry('re-promote', promoted) : entry('demote', started)];
  const task = seat.rung > rung ? 'promote' : seat.rung < rung ? 'demote' : 'reload';
  if (outcome(task) === 'unneeded') return [];
  const action = outcome('reload') === 'done' ? 'reload' : task;
  return [{ ...entry(action, seat.rung), ...(outcome(action) === 'held' ? { blocked: true } : {}) }];
}

const words = ['Stopped', 'Unpromoted', 'Promoted'] as const;

function change(primitive: Primitive, to: Rung): Pick<ActionEntry, 'fromRole' | 'toRole'> {
  const fromRole = roleOf(primitive);
  const toRole = cloneOf(primitive)?.promotable === true ? words[to] : 'Started';
  if (fromRole === toRole) return fromRole === 'Started' ? {} : { fromRole };
  return { fromRole, toRole };
}

/** A member of a group that was only started is taken for unpromoted, unless another one is known to have a role. */
function roleOf(primitive: Primitive): string {
  const { parent, active } = primitive;
  const rung = Math.max(0, ...active.map((each) => each.rung)) as Rung;
  if (rung !== started) return words[rung];
  const isPlain = (each: Primitive): boolean => each.active.every(({ plain }) => plain === true);
  const isMute = parent?.kind === 'group' && isPlain(primitive) && !parent.members.every(isPlain);
  return cloneOf(primitive)?.promotable !== true || isMute || primitive.removed ? 'Started' : 'Unpromoted';
}

/** Anonymous instances go by the configured name and carry their number beside it. */
function namesOf(resource: Resource): { resource: string; instance?: string } {
  const name = knownName(resource);
  return name === resource.id ? { resource: name } : { resource: name, instance: resource.id };
}

const spoken: Partial<Record<Step['task'], string>> = { shutdown: 'do_shutdown', reload: 'reload-agent' };

export function transitionEntries({ transition, facts }: Decision): TransitionEntry[] {
  // A mark without a resource is a matter of the rows alone.
  const told = transition.filter(({ task, resource }) => task !== 'mark' || resource !== undefined);
  return told.map((step): TransitionEntry => {
    const { task, key, resource, node, intervalMs, implied } = step;
    if (task === 'mark') return { pseudo: key };
    if (implied && resource !== undefined) return { pseudo: `${namesOf(resource).resource}_${task}_0` };
    if (task === 'fence') return { op: 'fence', node: node?.name ?? '', how: fenceActionOf(step, facts.options) };
    return {
      op: spoken[task] ?? task,
      ...(resource === undefined ? {} : namesOf(resource)),
      ...(node === undefined ? {} : { node: node.name }),
      ...(intervalMs === 0 ? {} : { interval: intervalMs }),
    };
  });
}
