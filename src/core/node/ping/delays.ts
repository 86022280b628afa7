/** How long a change of connectivity must last before resources move because of it. */
import { type Microseconds, usPerMs } from '../../base/types.ts';
import type { NodeState } from '../state.ts';
import { lostForUs } from './carrier-state.ts';

/** Two keepalives, as ipfail waits; with very short ones, what an answer may take longer on one node than on the other. */
const leastDelayMs = 100;

/** For so long a difference between the two nodes must last. */
export function delayUs({ options }: NodeState): Microseconds {
  return Math.max(2 * options.keepaliveMs, leastDelayMs) * usPerMs;
}

export function failbackDelayUs(state: NodeState): Microseconds {
  const deadUs = Math.max(0, ...state.reach.nodes.map((node) => (node.options.listed ? node.options.deadUs : 0)));
  return deadUs + delayUs(state);
}

/** deadping is as deadtime unless written. No shorter than a lost carrier is waited for: a loose plug moves nothing to and fro. */
export function carrierStableUs(state: NodeState): Microseconds {
  const isAsking = state.reach.nodes.some(({ options }) => options.listed);
  const waitUs = isAsking ? failbackDelayUs(state) : state.options.deadtimeMs * usPerMs + delayUs(state);
  return Math.max(waitUs, lostForUs);
}
