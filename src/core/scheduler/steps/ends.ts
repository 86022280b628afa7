/** Where rows take hold of a resource: the steps at which an action of it begins and ends, whether it is one or many. */
import type { OrderedAction, Primitive, Resource, Step } from '../model.ts';
import { addStep, bind, type Draft, type Ladder, leavesOf, type Marks } from './draft.ts';

/** What a resource is when it has done it. */
export const endings = { start: 'running', stop: 'stopped', promote: 'promoted', demote: 'demoted' } as const;

export const isUp = (action: OrderedAction): boolean => action === 'start' || action === 'promote';

/** The steps after which the resource has done it. */
export const endOf = (draft: Draft, resource: Resource, action: OrderedAction): readonly Step[] =>
  stepsOf(draft, resource, action, endings[action]);

/** The steps that have to wait when the resource has to. */
export const beginOf = (draft: Draft, resource: Resource, action: OrderedAction): readonly Step[] =>
  stepsOf(draft, resource, action, action);

function stepsOf(draft: Draft, resource: Resource, action: OrderedAction, name: keyof Marks): readonly Step[] {
  if (resource.kind !== 'primitive') return listed(draft.marks.get(resource)?.[name]);
  const { start, stops, promote, demotes } = draft.ladders.get(resource) as Ladder;
  if (action === 'stop') return stops;
  return action === 'demote' ? demotes : listed(action === 'start' ? start : promote);
}

const listed = (step: Step | undefined): readonly Step[] => (step === undefined ? [] : [step]);

/** What has to be undone before the action can be done once more. For a whole group or clone one mark speaks for all. */
export function undoOf(draft: Draft, resource: Resource, action: OrderedAction): readonly Step[] {
  const undoing = (leaf: Primitive): readonly Step[] => {
    const { demotes, stops } = draft.ladders.get(leaf) as Ladder;
    return action === 'demote' ? demotes : stops;
  };
  if (resource.kind === 'primitive') return undoing(resource);
  const steps = leavesOf(resource).flatMap(undoing);
  if (steps.length < 2) return steps;
  const all = addStep(draft, { task: 'mark', key: `${resource.id} anew for ${action}` });
  for (const step of steps) bind(draft, step, 'together', [all], { rule: 'order', by: resource.id });
  return [all];
}
