/** Where one must be with another, it does not start while the other is held back, and stops when the other has to. */
import { infinity } from '../../cib/values.ts';
import { type Colocation, type Need, promoted, type Rung, type Step, type Verdict } from '../model.ts';
import { handsOff, topOf } from '../resource-queries.ts';
import { bind, type Draft, leavesOf } from '../steps/draft.ts';
import { beginOf, endOf, undoOf } from '../steps/ends.ts';

export function addColocations(draft: Draft): void {
  for (const colocation of draft.facts.colocations) if (colocation.points >= infinity) addRows(draft, colocation);
}

function addRows(draft: Draft, { id, dependent, primary, primaryRung, dependentRung }: Colocation): void {
  // Of a group only the place counts; its members have rows of their own.
  if (topOf(primary).kind === 'group') return;
  const why = { rule: 'colocation', by: id };
  const action = actionFor(dependentRung);
  // Without a place it has had its say when places were given. Of a clone the first member of one instance is enough.
  const instances = primary.kind === 'clone' ? primary.instances : [primary];
  const parts = instances.flatMap((part) => leavesOf(part).slice(0, 1));
  // With one that runs and may not be touched others can be.
  if (parts.some(handsOff)) return;
  const bases = parts.flatMap((part) => endOf(draft, part, actionFor(primaryRung)));
  if (bases.length === 0) return;
  for (const step of beginOf(draft, dependent, action)) bind(draft, step, 'given', bases, why);
  if (action === 'start') for (const step of undoOf(draft, dependent, action)) bind(draft, step, 'instead', bases, why);
}

const actionFor = (rung: Rung | undefined): 'start' | 'promote' => (rung === promoted ? 'promote' : 'start');

/**
 * The rows that stop a dependent although its primary stays on the node: the primary's restart is held back because it cannot
 * be stopped there.
 */
export function needlessStops({ needs, ladders }: Draft, verdicts: ReadonlyMap<Step, Verdict>): ReadonlySet<Need> {
  const isHeld = (step: Step): boolean => verdicts.get(step)?.outcome === 'held';
  const staysOn = (node: Step['node'], { task, resource, node: target }: Step): boolean =>
    task === 'start' &&
    target === node &&
    resource?.kind === 'primitive' &&
    ladders.get(resource)?.stops.some((stop) => stop.node === node && isHeld(stop)) === true;
  return new Set(
    needs.filter(
      ({ bond, why, step, others }) =>
        bond === 'instead' && why.rule === 'colocation' && others.some((base) => staysOn(step.node, base)),
    ),
  );
}
