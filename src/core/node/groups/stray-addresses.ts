/**
 * Reports a service address that another program adds on a node where its group is stopped. The address is not removed,
 * because a program such as keepalived would add and announce it again each time.
 */

import type { NetworkReachability } from '../../network/reachability.ts';
import { isAddressResource } from '../../network/view.ts';
import { endAlarm, raiseAlarm } from '../alarms.ts';
import { reachabilityFor } from '../ping/carrier-view.ts';
import type { NodeState } from '../state.ts';
import { findGroup } from './find-group.ts';
import { type GroupState, isListSettled } from './group-state.ts';
import { isUnmanaged } from './maintenance.ts';

const code = 'address-stray';

/** Compares `next` with the stored view of the network, so it must run before that is replaced. */
export function noteStrayAddresses(state: NodeState, next: NetworkReachability): void {
  for (const { key, missing } of next.groups) {
    const group = findGroup(state, key);
    if (group === undefined) continue;
    const missingBefore = new Set(isMeantToBeAbsent(state, group) ? reachabilityFor(state, key)?.missing : []);
    const missingNow = new Set(missing);
    for (const [index, resource] of group.configuration.resources.entries()) {
      const { written } = resource;
      if (missingNow.has(index)) endAlarm(state, code, `${key} ${written}`);
      else if (missingBefore.has(index) && isAddressResource(resource)) {
        const problem = { code, fields: { group: key, resource: written, node: state.options.self } };
        raiseAlarm(state, problem, `${key} ${written}`);
        state.effects.push({ type: 'log', level: 'error', message: problem });
      }
    }
  }
}

/** The addresses are in their right place once the group runs here. */
export function endStrayAddressAlarms(state: NodeState, { key, configuration }: GroupState): void {
  for (const { written } of configuration.resources) endAlarm(state, code, `${key} ${written}`);
}

const isMeantToBeAbsent = (state: NodeState, group: GroupState): boolean =>
  group.ownership === 'stopped' && isListSettled(group) && group.unmanaged === undefined && !isUnmanaged(state, group);
