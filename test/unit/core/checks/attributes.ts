/** Builds the attributes by which a node publishes its checks. */
import {
  type CheckEntry,
  checkAttribute,
  checkListAttribute,
  checkListText,
  type PriorityEntry,
  priorityAttribute,
} from '../../../../src/core/checks/report.ts';

export type Published = Partial<CheckEntry> & { readonly priority?: PriorityEntry };

/** Returns the attributes of a node with the one check `web`. `priority` is that of the group `vip`. */
export function published({
  state = 'passing',
  weight = 0,
  priority,
  ...more
}: Published = {}): Record<string, string> {
  const reason = state === 'failing' ? { reason: 'exit code 1' } : {};
  return {
    [checkListAttribute]: checkListText(['web']),
    ...(priority && { [priorityAttribute('vip')]: JSON.stringify(priority) }),
    [checkAttribute('web')]: JSON.stringify({ state, weight, ...reason, ...more }),
  };
}
