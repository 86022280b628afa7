/** Members of a group start one after the other, stop the other way round, and stand on the ones before them. */
import type { Group, Reason } from '../model.ts';
import { bind, bindAll, type Draft, type Ladder } from '../steps/draft.ts';
import { hinderMigration, renewalOf } from './migration.ts';

export function addGroupOrder(draft: Draft, group: Group): void {
  if (!group.ordered) return;
  const why: Reason = { rule: 'group', by: group.id };
  let before: Ladder | undefined;
  for (const member of group.members) {
    const own = draft.ladders.get(member) as Ladder;
    if (before !== undefined) stand(draft, own, before, why);
    before = own;
  }
}

/** `upper` needs `lower` below it. */
function stand(draft: Draft, upper: Ladder, lower: Ladder, why: Reason): void {
  bind(draft, upper.start, 'only-if', [lower.start], why);
  hinderMigration(draft, upper.primitive, lower.primitive, why);
  for (const stop of upper.stops) {
    bind(draft, stop, 'together', [draft.migrations.has(upper.primitive) ? renewalOf(draft, lower) : lower.start], why);
    bind(draft, stop, 'instead', [lower.start], why);
  }
  for (const stop of lower.stops) bindAll(draft, stop, 'only-if', upper.stops, why);
  for (const demote of lower.demotes) bindAll(draft, demote, 'after', upper.demotes, why);
  if (upper.promote !== undefined && lower.promote !== undefined)
    bind(draft, upper.promote, 'after', [lower.promote], why);
}
