/**
 * The node's knowledge of the carrier (link signal) of its network devices, as part of `NodeState`. carrier-view.ts
 * updates it from `network` events. The resource managers use it to move a group whose address has become unreachable.
 */

import { type LinkId, type Microseconds, usPerSecond } from '../../base/types.ts';
import type { NetworkReachability } from '../../network/reachability.ts';
import type { ServiceNetwork } from '../../network/view.ts';

/**
 * A carrier must be lost for this long before a group moves, so that replugging a cable or resetting a switch port
 * moves nothing.
 */
export const lostForUs = 2 * usPerSecond;

/** A service network that is being pinged (service-network.ts). */
export interface NetworkCheck {
  readonly network: ServiceNetwork;
  /** `behind`: only the peer gets replies, which becomes `lost` if it lasts. `ending`: the link works again. */
  readonly phase:
    | { readonly kind: 'comparing' | 'lost' }
    | { readonly kind: 'behind'; readonly untilUs: Microseconds }
    | { readonly kind: 'ending'; readonly untilUs: Microseconds };
}

export interface CarrierState {
  /** Present once a `network` event has listed the service networks. */
  networks?: { readonly linksUp: Set<LinkId>; checks: readonly NetworkCheck[] };
  /** Each group's device and whether it has a carrier. It is undefined until the first `network` event. */
  reachability: NetworkReachability | undefined;
  /** For each group, since when its device on this node has had no carrier. */
  readonly lostSinceUs: Map<string, Microseconds>;
  /** For each group, since when the peer has reported that clients could reach it there. */
  readonly servedThereSinceUs: Map<string, Microseconds>;
  /**
   * The last time at which none of this node's devices had a carrier. For `initdead` after it, this node takes nothing
   * over from a silent peer, because the fault was probably its own.
   */
  cutOffUs: Microseconds | undefined;
  /**
   * The earliest time at which this node may again ask the peer to take the groups that are unreachable here, in case
   * the last one failed.
   */
  askAgainUs: Microseconds;
  /**
   * Set while groups are here because they were unreachable on the peer. Their failback then waits until the peer's
   * carrier has been stable.
   */
  fetched: boolean;
}

export function createCarrier(): CarrierState {
  return {
    reachability: undefined,
    lostSinceUs: new Map(),
    servedThereSinceUs: new Map(),
    cutOffUs: undefined,
    askAgainUs: 0,
    fetched: false,
  };
}
