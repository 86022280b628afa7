/** What the carriers of this node mean for its groups now. */

import { byKey, derived } from '../../base/derived.ts';
import { usPerMs } from '../../base/types.ts';
import type { GroupOutlook, NetworkOutlook } from '../../network/outlook.ts';
import type { StartEvidence } from '../evidence.ts';
import type { OwnershipRecord } from '../ownership/ownership-record.ts';
import type { NodeState } from '../state.ts';

export function networkChanged(state: NodeState, outlook: NetworkOutlook): void {
  const wasCutOff = isCutOff(state);
  state.carrier.outlook = outlook;
  if (wasCutOff || isCutOff(state)) state.carrier.cutOffUs = state.nowUs;
}

/** For the report: could clients reach the group here? `undefined`: it has no address, or nobody knows. */
export function servedHere(state: NodeState, { key }: Pick<OwnershipRecord, 'key'>): boolean | undefined {
  const cable = outlookFor(state, key)?.cable;
  return cable === undefined || cable === 'unknown' ? undefined : cable !== 'lost';
}

/** None of the devices that links and addresses use has a carrier. */
export const isCutOff = ({ carrier }: NodeState): boolean => (carrier.outlook?.cutOff.length ?? 0) > 0;

/** The address is configured nowhere on this machine, by what the kernel said last. */
export function isMissing(state: NodeState, { key }: Pick<OwnershipRecord, 'key'>, index: number): boolean {
  return outlookFor(state, key)?.missing.includes(index) === true;
}

export function outlookFor({ carrier: { outlook } }: NodeState, key: string): GroupOutlook | undefined {
  return outlook === undefined ? undefined : outlooksIn(outlook.groups).get(key);
}

const outlooksIn = derived(byKey<GroupOutlook>);

/**
 * Silence heard by a node without a carrier says nothing of the peer, nor does a fence device that it may reach all the
 * same. When the carrier is back, everything is as after a boot: the peer has `initdead` to be heard.
 */
export function isTooCutOffFor(state: NodeState, { kind }: StartEvidence): boolean {
  const { cutOffUs } = state.carrier;
  if (cutOffUs === undefined || (kind !== 'unprotected' && kind !== 'peerFenced')) return false;
  return isCutOff(state) || state.nowUs < cutOffUs + state.options.initdeadMs * usPerMs;
}
