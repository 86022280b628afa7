/** What the carriers of this node mean for its groups now. */

import { byKey, derived } from '../../base/derived.ts';
import { usPerMs } from '../../base/types.ts';
import type { GroupReachability, NetworkReachability } from '../../network/reachability.ts';
import type { StartEvidence } from '../evidence.ts';
import type { OwnershipRecord } from '../ownership/ownership-record.ts';
import type { NodeState } from '../state.ts';

export function networkChanged(state: NodeState, reachability: NetworkReachability): void {
  const wasCutOff = isCutOff(state);
  state.carrier.reachability = reachability;
  if (wasCutOff || isCutOff(state)) state.carrier.cutOffUs = state.nowUs;
}

/** For the report: could clients reach the group here? `undefined`: it has no address, or nobody knows. */
export function servedHere(state: NodeState, { key }: Pick<OwnershipRecord, 'key'>): boolean | undefined {
  const cable = reachabilityFor(state, key)?.cable;
  return cable === undefined || cable === 'unknown' ? undefined : cable !== 'lost';
}

/** None of the devices that links and addresses use has a carrier. */
export const isCutOff = ({ carrier }: NodeState): boolean => (carrier.reachability?.cutOff.length ?? 0) > 0;

/** The address is configured nowhere on this machine, by what the kernel said last. */
export function isMissing(state: NodeState, { key }: Pick<OwnershipRecord, 'key'>, index: number): boolean {
  return reachabilityFor(state, key)?.missing.includes(index) === true;
}

export function reachabilityFor({ carrier: { reachability } }: NodeState, key: string): GroupReachability | undefined {
  return reachability === undefined ? undefined : reachabilityByKey(reachability.groups).get(key);
}

const reachabilityByKey = derived(byKey<GroupReachability>);

/**
 * Silence heard by a node without a carrier says nothing of the peer, nor does a fence device that it may reach all the
 * same. When the carrier is back, everything is as after a boot: the peer has `initdead` to be heard.
 */
export function isTooCutOffFor(state: NodeState, { kind }: StartEvidence): boolean {
  const { cutOffUs } = state.carrier;
  if (cutOffUs === undefined || (kind !== 'unprotected' && kind !== 'peerFenced')) return false;
  return isCutOff(state) || state.nowUs < cutOffUs + state.options.initdeadMs * usPerMs;
}
