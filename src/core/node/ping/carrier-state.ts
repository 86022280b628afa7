/** What the node machine keeps about the cables of its devices. */

import { type Microseconds, usPerSecond } from '../../base/types.ts';
import type { NetworkReachability } from '../../network/reachability.ts';

/** A cable that is moved to another port, or a switch port that starts anew, is no reason to move anything. */
export const lostForUs = 2 * usPerSecond;

export interface CarrierState {
  /** Undefined: nobody has said anything about the network yet. */
  reachability: NetworkReachability | undefined;
  /** Groups whose device here has no carrier, since. */
  readonly lostSinceUs: Map<string, Microseconds>;
  /** Groups of which the peer says that clients could reach them there, since. */
  readonly servedThereSinceUs: Map<string, Microseconds>;
  /** The last time at which none of this node's devices had a carrier. */
  cutOffUs: Microseconds | undefined;
  /** When a peer that refused, or could not, may be asked again. */
  askAgainUs: Microseconds;
  /** Groups came here because nobody could reach them there. */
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
