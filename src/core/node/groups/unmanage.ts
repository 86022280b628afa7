/**
 * Implements `pairbeat unmanage` and `pairbeat manage` on the node that runs a group, so that an administrator can work
 * on its services (S21, unmanaged means untouched). An unmanaged group is not monitored, restarted, handed over or
 * failed back. Resources that the CIB leaves unmanaged are a separate mechanism (maintenance.ts).
 *
 * The flag ends when the group no longer runs here, for example because this node died, stopped, stalled or yielded.
 * The peer may then start the group as usual, so no start has to check the flag. docs/configure/resource-monitoring.md
 * has the details.
 *
 * A group is a line of haresources, or one resource or Promoted role in crm mode. A stall means that the daemon did not
 * run for longer than the deadtime. The daemon settles after each event: it applies its rules in rounds until nothing
 * changes.
 */

import type { Problem } from '../../base/result.ts';
import { peerStatementOf } from '../ownership/facts.ts';
import { isHeld } from '../ownership/ownership-state.ts';
import type { NodeState } from '../state.ts';
import type { Unmanaged, UnmanagedGroup } from './command-types.ts';
import { findGroup } from './find-group.ts';
import type { GroupState } from './group-state.ts';
import { isHandingOver, isInHandover } from './handover-phase.ts';
import { checkAllNow } from './monitor.ts';
import { noSuchGroup } from './no-such-group.ts';

/**
 * Makes a running group unmanaged. `by` records who did so and when. Returns a problem if the group does not run here,
 * or is being started, stopped or handed over.
 */
export function unmanage(state: NodeState, key: string, by: Unmanaged): Problem | undefined {
  const group = findGroup(state, key);
  if (group === undefined) return noSuchGroup(state, key);
  const ownership = group.ownership;
  const fields = { group: key, peer: state.options.peer };
  if (ownership !== 'running') {
    if (isHeld(ownership)) return { code: 'transition-in-progress', fields };
    const isAtPeer = isHeld(peerStatementOf(state, group)?.ownership ?? 'stopped');
    return { code: isAtPeer ? 'unmanage-at-peer' : 'unmanage-not-running', fields };
  }
  // The peer has been asked to take the group, and may agree at any moment.
  if (isHandingOver(state) && isInHandover(state, key)) return { code: 'transition-in-progress', fields };
  const service = serviceOf(state, group);
  // A clone instance and its role become unmanaged together, so neither may be starting or stopping.
  if (service.some((part) => part.ownership !== 'running')) return { code: 'transition-in-progress', fields };
  for (const part of service) part.unmanaged = by;
  log(state, 'group-unmanaged', { group: key, who: by.who });
  return undefined;
}

/**
 * Makes the group managed again, and checks its resources at once. `who` names the administrator for the log. Returns a
 * problem if the group is not unmanaged on this node.
 */
export function manage(state: NodeState, key: string, who: string): Problem | undefined {
  const group = findGroup(state, key);
  if (group === undefined) return noSuchGroup(state, key);
  if (group.unmanaged === undefined) {
    const isAtPeer = peerStatementOf(state, group)?.unmanaged === true;
    return { code: isAtPeer ? 'manage-at-peer' : 'not-unmanaged', fields: { group: key, peer: state.options.peer } };
  }
  for (const part of serviceOf(state, group)) {
    if (part.unmanaged === undefined) continue;
    part.unmanaged = undefined;
    checkAllNow(state, part);
  }
  log(state, 'group-managed', { group: key, who });
  return undefined;
}

/**
 * Returns the groups that form one service with this one, and that run or may run here (`isHeld`): a clone instance and
 * its Promoted role, whose `roleOf` names the instance.
 */
function serviceOf({ groups }: NodeState, group: GroupState): GroupState[] {
  const instance = group.configuration.roleOf ?? group.key;
  return groups.filter(
    ({ key, ownership, configuration }) => (configuration.roleOf ?? key) === instance && isHeld(ownership),
  );
}

/**
 * Restores the flags at boot, but only for groups that were adopted as running. `resolveName` gives the current key of
 * a recorded one.
 */
export function adoptUnmanaged(
  state: NodeState,
  entries: readonly UnmanagedGroup[],
  resolveName: (key: string) => string,
): void {
  for (const { group: key, who, at } of entries) {
    const group = findGroup(state, resolveName(key));
    if (group?.ownership !== 'running') continue;
    for (const part of serviceOf(state, group)) if (part.ownership === 'running') part.unmanaged = { who, at };
  }
  // This is what the file holds now. If a flag was not restored, `recordUnmanaged` sees a change and rewrites it.
  state.persisted.unmanaged = recordOf(entries);
}

/** Ends the flag of each group that no longer runs here. This runs in every round of the rules. */
export function settleUnmanaged(state: NodeState): void {
  for (const group of state.groups) {
    if (group.unmanaged === undefined || group.ownership === 'running') continue;
    log(state, 'unmanage-over', { group: group.configuration.key, who: group.unmanaged.who });
    group.unmanaged = undefined;
  }
}

/** Writes unmanaged.json if its content has changed. This runs at the end of a step, and nothing waits for the disk. */
export function recordUnmanaged(state: NodeState): void {
  const content = state.groups.some(({ unmanaged }) => unmanaged !== undefined)
    ? recordOf(
        state.groups.flatMap((group) =>
          group.unmanaged === undefined ? [] : [{ group: group.configuration.key, ...group.unmanaged }],
        ),
      )
    : nothingUnmanaged;
  if (content === state.persisted.unmanaged) return;
  state.persisted.unmanaged = content;
  state.effects.push({ type: 'persist', recordId: state.nextRecordId++, name: 'unmanaged.json', content });
}

const nothingUnmanaged = recordOf([]);

function recordOf(entries: readonly UnmanagedGroup[]): string {
  return JSON.stringify({ unmanaged: entries.map(({ group, who, at }) => ({ group, who, at })) });
}

function log(state: NodeState, code: string, fields: Readonly<Record<string, string>>): void {
  state.effects.push({
    type: 'log',
    level: code === 'group-managed' ? 'notice' : 'warning',
    message: { code, fields },
  });
}
