/**
 * Stores the result of a `network` event, and answers the rules' queries about it: whether clients could reach a
 * group's address on this node, whether the address is configured, and whether the node is cut off. A node is cut off
 * if none of its relevant devices has a carrier.
 *
 * The carrier is the link signal of a network device.
 */

import { byKey, derived } from '../../base/derived.ts';
import { usPerMs } from '../../base/types.ts';
import type { GroupReachability, NetworkReachability } from '../../network/reachability.ts';
import type { OwnershipRecord } from '../ownership/ownership-record.ts';
import type { NodeState } from '../state.ts';

/** Stores the new view. `cutOffUs` becomes the last moment at which the node was cut off. */
export function networkChanged(state: NodeState, reachability: NetworkReachability): void {
  const wasCutOff = isCutOff(state);
  state.carrier.reachability = reachability;
  if (reachability.networks !== undefined) state.carrier.networks ??= { linksUp: new Set(), checks: [] };
  if (wasCutOff || isCutOff(state)) state.carrier.cutOffUs = state.nowUs;
}

/**
 * Returns whether clients could reach the group on this node, for the report. Returns `undefined` if it has no address
 * or that is unknown.
 */
export function servedHere(state: NodeState, { key }: Pick<OwnershipRecord, 'key'>): boolean | undefined {
  if (deadPortOf(state, key) !== undefined) return false;
  // `cable` is the state of the carrier on the device of the group's address. A device without a cable (`none`) cannot
  // lose it, so it counts as reachable.
  const cable = reachabilityFor(state, key)?.cable;
  return cable === undefined || cable === 'unknown' ? undefined : cable !== 'lost';
}

/** Returns the device of the group on which this node has lost a network that the peer reaches. */
export function deadPortOf({ carrier }: NodeState, key: string): string | undefined {
  return carrier.networks?.checks.find(({ network, phase }) => phase.kind === 'lost' && network.groups.includes(key))
    ?.network.device;
}

/** Returns the device to name in a message about an unreachable group. */
export const faultyDeviceOf = (state: NodeState, key: string): string =>
  deadPortOf(state, key) ?? reachabilityFor(state, key)?.device ?? '';

/** Returns whether all devices of the heartbeat links and service addresses have lost their carrier. */
export const isCutOff = ({ carrier }: NodeState): boolean => (carrier.reachability?.cutOff.length ?? 0) > 0;

/** Returns whether the group's address at `index` is configured on no device, according to the kernel's last report. */
export function isMissing(state: NodeState, { key }: Pick<OwnershipRecord, 'key'>, index: number): boolean {
  return reachabilityFor(state, key)?.missing.includes(index) === true;
}

export function reachabilityFor({ carrier: { reachability } }: NodeState, key: string): GroupReachability | undefined {
  return reachability === undefined ? undefined : reachabilityByKey(reachability.groups).get(key);
}

/** Indexes a list by `key`. `derived` caches the index, so it is built once for each `network` event. */
const reachabilityByKey = derived(byKey<GroupReachability>);

/** Returns whether this node is, or just was, cut off. After the carrier returns, the peer gets `initdead` to be heard. */
export function wasRecentlyCutOff(state: NodeState): boolean {
  const { cutOffUs } = state.carrier;
  if (cutOffUs === undefined) return false;
  return isCutOff(state) || state.nowUs < cutOffUs + state.options.initdeadMs * usPerMs;
}
