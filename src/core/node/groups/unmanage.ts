/**
 * Hands off a group for as long as somebody works on its services (`pairbeat unmanage`, S21). It is the node that runs
 * the group that takes its hands off: no monitoring, no restart, no handover, no failback. The state ends when the group
 * does not run here any more, whatever the reason: this node has died, stopped, paused or had to yield, and the peer may
 * start the group as always. So no start ever has to ask whether something is unmanaged (docs/configure/resource-monitoring.md has the table).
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

/** The problem that the request ends with, if any. */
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
  // The peer has been asked to take it, and may agree at any moment.
  if (isHandingOver(state) && isInHandover(state, key)) return { code: 'transition-in-progress', fields };
  const service = serviceOf(state, group);
  if (service.some((part) => part.ownership !== 'running')) return { code: 'transition-in-progress', fields };
  for (const part of service) part.unmanaged = by;
  log(state, 'group-unmanaged', { group: key, who: by.who });
  return undefined;
}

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

/** An instance and its Promoted role are one service to whoever works on it. */
function serviceOf({ groups }: NodeState, group: GroupState): GroupState[] {
  const instance = group.configuration.roleOf ?? group.key;
  return groups.filter(
    ({ key, ownership, configuration }) => (configuration.roleOf ?? key) === instance && isHeld(ownership),
  );
}

/** After a restart of the daemon: only what it has adopted is still what somebody took its hands off, whatever it is called now. */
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
  state.persisted.unmanaged = recordOf(entries);
}

/** Called after every event. */
export function settleUnmanaged(state: NodeState): void {
  for (const group of state.groups) {
    if (group.unmanaged === undefined || group.ownership === 'running') continue;
    log(state, 'unmanage-over', { group: group.configuration.key, who: group.unmanaged.who });
    group.unmanaged = undefined;
  }
}

/** The last part of a step; nothing waits for the disk. */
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
