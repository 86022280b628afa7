/** Applies the promise of a node with a witness to run only addresses, which the kernel removes when its lease ends. */
import type { ResourceConfiguration } from '../../config/configuration.ts';
import { canKernelEnd } from '../../config/resources/services.ts';
import { endAlarm, hasAlarm, raiseAlarm } from '../alarms.ts';
import type { NodeState } from '../state.ts';
import type { GroupState } from './group-state.ts';

/** Returns whether one of these resources of the group could still run here when the peer takes over. */
export function breaksLeaseTerms(
  { lease }: NodeState,
  group: GroupState,
  resources: readonly ResourceConfiguration[] = group.configuration.resources,
): boolean {
  return lease?.onlyAddresses !== undefined && !group.isShared && !resources.every(canKernelEnd);
}

export function updateLeaseTermsAlarm(state: NodeState): void {
  const { self, peer } = state.options;
  const message = { code: 'lease-only-addresses', fields: { self, peer } };
  if (state.lease?.onlyAddresses !== 'overdue') return endAlarm(state, message.code);
  if (hasAlarm(state, message.code)) return;
  raiseAlarm(state, message);
  state.effects.push({ type: 'log', level: 'warning', message });
}
