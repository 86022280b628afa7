/**
 * What may run here against everybody's will is stopped without a plan: after a pause of this node, or because it was found running.
 * The order is that of the guardian: from the end of each chain, and a role before its instance (S10).
 */
import type { CrmConfiguration } from '../../config/crm-configuration.ts';
import { heldStoppingBefore, inStopOrder } from '../../config/resources/stop-order.ts';
import type { NodeState } from '../state.ts';
import { groupNamed } from './group-named.ts';
import type { GroupState } from './group-state.ts';
import { sendToGroup } from './groups.ts';
import { isUnmanaged } from './maintenance.ts';

/** What rests on something that is about to be stopped ends as well, and before it. */
export function endWhatRestsOnIt(state: NodeState): void {
  const { groups, options } = state;
  if (options.crm === undefined) return;
  const isEnding = ({ ownership, found }: GroupState): boolean => ownership === 'unknown' && found === undefined;
  const ending = new Set<string>(groups.filter(isEnding).map(({ key }) => key));
  if (ending.size === 0) return;
  const isUp = (group: GroupState): boolean =>
    group.ownership === 'running' && group.unmanaged === undefined && !isUnmanaged(state, group);
  const held = new Set<string>(groups.filter(isUp).map(({ key }) => key));
  for (const key of ending)
    for (const sooner of heldStoppingBefore(key, held, options.crm.lettingGo)) ending.add(sooner);
  for (const group of groups) if (isUp(group) && ending.has(group.key)) sendToGroup(state, group, { type: 'suspect' });
}

/**
 * What a group that was found rests on, on this node: `open` while that is being decided, or started. Where two rest on each other
 * somebody has to begin.
 */
export function groundUnder(state: NodeState, { key }: GroupState): 'there' | 'open' | { readonly missing: string } {
  const table = state.options.crm?.lettingGo;
  let ground: 'there' | 'open' = 'there';
  for (const name of table?.[key]?.restsOn ?? []) {
    const base = groupNamed(state, name);
    if (
      base === undefined ||
      base.ownership === 'running' ||
      heldStoppingBefore(key, new Set([name]), table).length > 0
    )
      continue;
    const isOpen = base.ownership === 'starting' || (base.ownership === 'unknown' && base.found !== undefined);
    if (!isOpen) return { missing: name };
    ground = 'open';
  }
  return ground;
}

const nobody: ReadonlySet<string> = new Set();

/** The groups that something else has to stop before. What runs, or could not be stopped, is not waited for. */
export function waitingToStop({ groups, options }: NodeState): ReadonlySet<string> {
  if (options.crm === undefined) return nobody;
  return waitingAmong(
    groups.filter(
      ({ ownership, found }) => (ownership === 'unknown' && found?.wasUnmanaged !== true) || ownership === 'stopping',
    ),
    options.crm,
  );
}

/** Of these, whoever has to stop later than another one of them, or than what is `elsewhere`. */
export function waitingAmong(
  ending: readonly GroupState[],
  crm: CrmConfiguration | undefined,
  elsewhere: readonly string[] = [],
): ReadonlySet<string> {
  if (crm === undefined || ending.length + elsewhere.length < 2) return nobody;
  const { lettingGo } = crm;
  const isFree = ({ key, configuration: { roleOf } }: GroupState): boolean =>
    roleOf === undefined && (lettingGo?.[key]?.after.length ?? 0) === 0;
  if (ending.every(isFree)) return nobody;
  const waiting = new Set<string>(ending.flatMap(({ configuration: { roleOf } }) => roleOf ?? []));
  // Both nodes find the same one to begin with where the orders are a circle.
  const keys = new Set<string>([...ending.map(({ key }) => key), ...elsewhere].sort());
  const earlier = new Set<string>();
  for (const key of inStopOrder(keys, lettingGo)) {
    // In a circle the first one waits for nobody.
    if (heldStoppingBefore(key, keys, lettingGo).some((sooner) => earlier.has(sooner))) waiting.add(key);
    earlier.add(key);
  }
  return waiting;
}
