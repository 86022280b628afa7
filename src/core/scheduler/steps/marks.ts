/** Marks of groups and clones: the moments that others can wait for, such as "all of them run". */
import { ranked } from '../facts/sets.ts';
import type { Clone, Group, OrderedAction, Reason, Resource, Step } from '../model.ts';
import { promoted, started } from '../model.ts';
import { handsOff, withParents } from '../resource-queries.ts';
import { addMark, bind, bindAll, type Draft, leavesOf, type Marks } from './draft.ts';
import { beginOf, endings, endOf, isUp } from './ends.ts';

export function addMarks(draft: Draft, resource: Group | Clone): Marks {
  const why: Reason = { rule: resource.kind, by: resource.id };
  const [start, running] = bracket(draft, resource, 'start', why);
  const [stop, stopped] = bracket(draft, resource, 'stop', why);
  bind(draft, start, 'after', [stopped], why);
  let marks: Marks = { start, running, stop, stopped };
  if (withParents(resource).some((each) => each.kind === 'clone' && each.promotable)) {
    const [promote, promoted] = bracket(draft, resource, 'promote', why);
    const [demote, demoted] = bracket(draft, resource, 'demote', why);
    marks = { ...marks, promote, promoted, demote, demoted };
    // Demote, stop, start, promote: each phase begins when the one before is over.
    bind(draft, promote, 'given', [start], why);
    bindAll(draft, promote, 'after', [running, stopped, demoted], why);
    for (const later of [stop, start]) bind(draft, later, 'after', [demoted], why);
    if (resource.kind === 'clone') limitPromotions(draft, resource);
  }
  draft.marks.set(resource, marks);
  return marks;
}

/** An instance is promoted only after so many others are demoted that promoted-max holds; what is left alone never is. */
function limitPromotions(draft: Draft, clone: Clone): void {
  const holders = (each: Resource) => leavesOf(each).filter(({ active }) => active.some((at) => at.rung === promoted));
  const chosen = ranked(partsFor(draft, clone, 'promote'), (each) => [holders(each).length === 0]);
  const others = clone.instances.filter((each) => holders(each).length > 0 && !chosen.includes(each));
  const kept = others.filter((each) => holders(each).some(handsOff));
  const demotions = others.flatMap((each) => (kept.includes(each) ? [] : endOf(draft, each, 'demote')));
  let excess = kept.length + demotions.length - clone.promotedMax;
  for (const instance of chosen)
    if (++excess > 0 && others.length > 0)
      for (const step of beginOf(draft, instance, 'promote'))
        bind(draft, step, 'only-if', demotions, { rule: 'promoted-max', by: clone.id }, excess);
}

/** The members or instances that are to do it. Instances beyond clone-max are there only to be stopped. */
function partsFor(draft: Draft, resource: Group | Clone, action: OrderedAction): readonly Resource[] {
  const isSeated = (part: Resource): boolean =>
    leavesOf(part).some((leaf) => draft.ladders.get(leaf)!.seat.rung >= (action === 'start' ? started : promoted));
  if (resource.kind === 'group') return action === 'promote' ? resource.members.filter(isSeated) : resource.members;
  return isUp(action) ? resource.instances.slice(0, resource.max).filter(isSeated) : resource.instances;
}

/**
 * Two marks around the same step of all parts. Both are passed when one of the parts takes it, the second one only when no part
 * is held back; but a clone counts as running, or as promoted, when one of its instances is.
 */
function bracket(draft: Draft, resource: Group | Clone, action: OrderedAction, why: Reason): [Step, Step] {
  const begin = addMark(draft, resource, action);
  const end = addMark(draft, resource, endings[action]);
  const parts = partsFor(draft, resource, action);
  const every = resource.kind === 'group' || !isUp(action);
  for (const part of parts) {
    const steps = beginOf(draft, part, action);
    for (const step of steps) bind(draft, step, 'only-if', [begin], why);
    bindAll(draft, end, every ? 'only-if' : 'after', endOf(draft, part, action), why);
    // An instance that cannot begin is no news of its clone.
    const able = steps.filter(({ impossible }) => every || impossible === undefined);
    // A part that has no place is no reason to begin, but the whole will not be complete without it.
    const placed = able.filter(({ task, node }) => task === 'mark' || node !== undefined);
    bind(draft, begin, 'together', placed, why);
    bind(draft, end, 'together', able, why);
  }
  const beginnings = parts.flatMap((part) => beginOf(draft, part, action));
  if (!every) bind(draft, begin, 'given', beginnings, why);
  bind(draft, end, 'only-if', [begin], why);
  // Without any part to do it the second mark is out of reach.
  const ends = parts.flatMap((part) => endOf(draft, part, action));
  if (!every || (action === 'promote' && parts.length === 0))
    for (const bond of ['only-if', 'instead'] as const) bind(draft, end, bond, ends, why);
  return [begin, end];
}
