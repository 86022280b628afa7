/**
 * Releases and announces the IP addresses of groups. The node machine releases addresses before it stops anything else.
 * It announces them (gratuitous ARP or its IPv6 equivalent) when the peer returns, after a split brain, and at the
 * configured interval.
 *
 * The node machine is the daemon's pure state machine, which takes events and returns effects. A group is a line of
 * haresources, or one resource or Promoted role in crm mode. A stall means that the daemon did not run for longer than
 * the deadtime.
 */

import { arm } from '../../base/timers.ts';
import { usPerMs } from '../../base/types.ts';
import { isHeld } from '../ownership/ownership-state.ts';
import type { NodeState } from '../state.ts';
import { operationFor } from './group-driver.ts';
import type { GroupState } from './group-state.ts';
import { isAddress } from './is-address.ts';

export const addressIndexes = (group: GroupState): number[] =>
  group.configuration.resources.flatMap((resource, index) => (isAddress(resource) ? [index] : []));

/**
 * Removes the addresses of the groups that run or may run here at once, ahead of their ordinary stops. This is the
 * first action after a stall and when a node gives up a group after a split brain, because it is the quickest and the
 * most urgent.
 */
export function releaseAddresses(state: NodeState, groups: readonly GroupState[]): void {
  // `operationFor` only builds the request for the resource at `index`, with a new ID and a timeout. The effect runs
  // it, and the group's own state does not change here.
  const operations = groups
    .filter((group) => isHeld(group.ownership))
    .flatMap((group) => addressIndexes(group).map((index) => operationFor(state, group, index, 'stop')));
  if (operations.length > 0) state.effects.push({ type: 'releaseAddresses', operations });
}

/**
 * Announces the addresses of the running groups, because neighbours may still have the peer's hardware address cached.
 */
export function announceAddresses(state: NodeState, groups: readonly GroupState[]): void {
  for (const group of groups) {
    if (group.ownership !== 'running') continue;
    for (const index of addressIndexes(group)) {
      state.effects.push({ type: 'operation', operation: operationFor(state, group, index, 'announce') });
    }
  }
}

/**
 * Schedules the next periodic announcement; an interval of 0 turns them off. When the timer fires, step.ts announces
 * the addresses of all running groups and calls this again.
 */
export function armPeriodicAnnounce(state: NodeState): void {
  const { announceIntervalMs } = state.options;
  if (announceIntervalMs > 0) arm(state.timers, 'announce', state.nowUs + announceIntervalMs * usPerMs);
}
