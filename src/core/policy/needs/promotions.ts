/** An instance is promoted only after so many others are demoted that promoted-max holds. */
import { ranked } from '../facts/sets.ts';
import { type Clone, promoted, type Resource } from '../model.ts';
import { handsOff } from '../resource-queries.ts';
import { bind, type Draft, leavesOf } from '../steps/draft.ts';
import { beginOf, endOf } from '../steps/ends.ts';

export function limitPromotions(draft: Draft, { id, instances, promotedMax }: Clone): void {
  const holders = (each: Resource) => leavesOf(each).filter(({ active }) => active.some((at) => at.rung === promoted));
  const chosen = instances.filter((each) =>
    leavesOf(each).some((leaf) => draft.ladders.get(leaf)?.seat.rung === promoted),
  );
  const others = instances.filter((each) => holders(each).length > 0 && !chosen.includes(each));
  // What nobody may touch keeps its role whatever is wanted.
  const kept = others.filter((each) => holders(each).some(handsOff));
  const demotions = others.flatMap((each) => (kept.includes(each) ? [] : endOf(draft, each, 'demote')));
  let excess = kept.length + demotions.length - promotedMax;
  for (const instance of ranked(chosen, (each) => [holders(each).length === 0])) {
    if (++excess <= 0 || others.length === 0) continue;
    for (const step of beginOf(draft, instance, 'promote'))
      bind(draft, step, 'only-if', demotions, { rule: 'promoted-max', by: id }, excess);
  }
}
