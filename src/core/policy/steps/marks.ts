/** Marks of groups and clones: the moments that others can wait for, such as "all of them run". */
import {
  type Clone,
  type Group,
  type OrderedAction,
  promoted,
  type Reason,
  type Resource,
  type Step,
  withParents,
} from '../model.ts';
import { addMark, bind, bindAll, type Draft, leavesOf, type Marks } from './draft.ts';
import { beginOf, endOf } from './ends.ts';

/** What a group or clone waits for in one of its parts: the steps at which the part begins, and those at which it has ended. */
interface Part {
  readonly begin: readonly Step[];
  readonly end: readonly Step[];
}

/** A group has done something when all members have, a clone when one of those instances has that are to do it. */
export function addMarks(draft: Draft, resource: Group | Clone): Marks {
  const isGroup = resource.kind === 'group';
  const why: Reason = { rule: resource.kind, by: resource.id };
  const children: readonly Resource[] = isGroup ? resource.members : resource.instances;
  // Instances beyond clone-max are there only to be stopped.
  const surplus: readonly Resource[] = isGroup ? [] : resource.instances.slice(resource.max);
  const parts = (action: OrderedAction, rung = 0): Part[] =>
    children
      .filter((part) => rung === 0 || (isSeated(draft, part, rung) && !surplus.includes(part)))
      .map((part) => ({ begin: beginOf(draft, part, action), end: endOf(draft, part, action) }));
  const starts = parts('start', isGroup ? 0 : 1);
  const up = bracket(draft, resource, 'start', 'running', starts, why, isGroup);
  const down = bracket(draft, resource, 'stop', 'stopped', parts('stop'), why);
  if (!isGroup) enough(draft, up.end, starts, why);
  bind(draft, up.begin, 'after', [down.end], why);
  let marks: Marks = { start: up.begin, running: up.end, stop: down.begin, stopped: down.end };
  if (withParents(resource).some((each) => each.kind === 'clone' && each.promotable)) {
    const promotions = parts('promote', promoted);
    const raised = bracket(draft, resource, 'promote', 'promoted', promotions, why, isGroup);
    const lowered = bracket(draft, resource, 'demote', 'demoted', parts('demote'), why);
    if (!isGroup || promotions.length === 0) enough(draft, raised.end, promotions, why);
    marks = { ...marks, promote: raised.begin, promoted: raised.end, demote: lowered.begin, demoted: lowered.end };
    chain(draft, marks, why);
  }
  draft.marks.set(resource, marks);
  return marks;
}

/** Demote, stop, start, promote: each phase of a collective begins when the one before is over. */
function chain(draft: Draft, { start, running, stop, stopped, promote, demoted }: Marks, why: Reason): void {
  if (promote === undefined || demoted === undefined) return;
  bind(draft, promote, 'given', [start], why);
  bindAll(draft, promote, 'after', [running, stopped, demoted], why);
  bind(draft, stop, 'after', [demoted], why);
  bind(draft, start, 'after', [demoted], why);
}

const isSeated = (draft: Draft, resource: Resource, rung: number): boolean =>
  leavesOf(resource).some((leaf) => (draft.ladders.get(leaf)?.seat.rung ?? 0) >= rung);

/**
 * Two marks around the same step of all parts. Both are passed when one of the parts takes it; with `every` the second one
 * only when no part is held back.
 */
function bracket(
  draft: Draft,
  resource: Group | Clone,
  beginning: string,
  ending: string,
  parts: readonly Part[],
  why: Reason,
  every = true,
): { begin: Step; end: Step } {
  const begin = addMark(draft, resource, beginning);
  const end = addMark(draft, resource, ending);
  for (const part of parts) {
    for (const step of part.begin) bind(draft, step, 'only-if', [begin], why);
    bindAll(draft, end, every ? 'only-if' : 'after', part.end, why);
    // An instance that cannot begin is no news of its clone.
    const able = part.begin.filter(({ impossible }) => every || impossible === undefined);
    // A part that has no place is no reason to begin, but the whole will not be complete without it.
    const placed = able.filter(({ task, node }) => task === 'mark' || node !== undefined);
    bind(draft, begin, 'together', placed, why);
    bind(draft, end, 'together', able, why);
  }
  const beginnings = parts.flatMap((part) => part.begin);
  if (!every) bind(draft, begin, 'given', beginnings, why);
  bind(draft, end, 'only-if', [begin], why);
  return { begin, end };
}

/** A clone counts as running, or as promoted, when one of its instances is. Without any its mark is out of reach. */
function enough(draft: Draft, mark: Step, parts: readonly Part[], why: Reason): void {
  const ends = parts.flatMap(({ end }) => end.slice(-1));
  bind(draft, mark, 'only-if', ends, why);
  bind(draft, mark, 'instead', ends, why);
}
