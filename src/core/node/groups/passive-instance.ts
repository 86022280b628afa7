/** Recognizes the clone instances that accept no writes of clients, so that running them does not count as serving. */
import { type Microseconds, usPerMs } from '../../base/types.ts';
import { crmResource, promotedSuffix } from '../../config/crm-configuration.ts';
import type { NodeState } from '../state.ts';
import type { GroupState } from './group-state.ts';

/** These agents only set node attributes. Any other clone may store data. */
const attributeAgents = /^ocf:(pacemaker|heartbeat|pairbeat):(pingd?|ethmonitor|ifspeed|attribute|SysInfo|Health\w+)$/;
/** An agent may compare the data in several monitors before it sets a promotion score. */
const monitorsUntilSettled = 5;

/** The instance of a promotable clone always counts, because its Promoted role is a group of its own. */
export function isPassiveInstance({ options: { crm } }: NodeState, { key, isShared, ownership }: GroupState): boolean {
  if (!isShared || ownership === 'stopFailed') return false;
  if (crmResource(crm, `${key}${promotedSuffix}`) !== undefined) return true;
  return attributeAgents.test(crmResource(crm, key)?.agent ?? '');
}

/** Returns how long the monitors of these instances may need to set the attributes that let this node serve. */
export function settlingUs({ options: { crm } }: NodeState, instances: readonly GroupState[]): Microseconds {
  const intervalsMs = instances.map(({ key }) => crmResource(crm, key)?.monitors?.[0]?.intervalMs ?? 0);
  return monitorsUntilSettled * Math.max(0, ...intervalsMs) * usPerMs;
}
