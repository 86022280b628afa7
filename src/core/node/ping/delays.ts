/**
 * Computes how long a change of connectivity must last before resources move because of it. The rules for ipfail, lost
 * carriers and failback use these delays, so that an unstable network does not move resources back and forth.
 *
 * The carrier is the link signal of a network device. A ping node is an address outside the cluster, and deadping is
 * the ha.cf setting for how long it may be silent before it counts as dead.
 */
import { type Microseconds, usPerMs } from '../../base/types.ts';
import type { NodeState } from '../state.ts';
import { lostForUs } from './carrier-state.ts';

/** The lower limit with very short keepalives. It covers a ping reply that reaches one node later than the other. */
const leastDelayMs = 100;

/** Returns how long a difference between the nodes must last: two keepalives, as with Heartbeat's ipfail. */
export function delayUs({ options }: NodeState): Microseconds {
  return Math.max(2 * options.keepaliveMs, leastDelayMs) * usPerMs;
}

/**
 * Returns how long restored connectivity must last before a failback: deadping, plus the delay above. `deadUs` is a
 * ping node's deadping. Only the ping nodes of ha.cf (`listed`) count, and not hosts that only pingd watches.
 */
export function failbackDelayUs(state: NodeState): Microseconds {
  const deadUs = Math.max(0, ...state.reach.nodes.map((node) => (node.options.listed ? node.options.deadUs : 0)));
  return deadUs + delayUs(state);
}

/**
 * Returns how long a restored carrier must last before a failback. Without ping nodes, deadtime replaces deadping. It
 * is never shorter than the wait after a lost carrier.
 */
export function carrierStableUs(state: NodeState): Microseconds {
  const hasPingNodes = state.reach.nodes.some(({ options }) => options.listed);
  const waitUs = hasPingNodes ? failbackDelayUs(state) : state.options.deadtimeMs * usPerMs + delayUs(state);
  return Math.max(waitUs, lostForUs);
}
