/**
 * No step takes long, however many groups there are: while it lasts the node neither hears nor speaks, and one that has said
 * nothing for a deadtime lets go of everything. So rules that would begin something for hundreds of groups at once stop when the
 * step is full. They go by levels, and go on in the next step, which a timer brings at once.
 *
 * Nor are there more steps than needed: the rules look at every group and the peer is told of all, so once is enough for the
 * answers of agents that come together.
 */
import { arm, disarm } from '../base/timers.ts';
import { type Microseconds, usPerMs } from '../base/types.ts';
import type { NodeEvent } from './events.ts';
import type { NodeState } from './state.ts';

const timerName = 'go on';
/** A start is two of them. */
const effectsMax = 32;
/** With so many to come the agent host has work for longer than `gatherUs`. */
const manyResults = 16;
const gatherUs = 25 * usPerMs;

/** True: whatever can wait is left to the next step. */
export function isStepFull(state: NodeState): boolean {
  if (state.effects.length < effectsMax) return false;
  scheduleNextStep(state, 0);
  return true;
}

/** How long the consequences of this event may wait for those of others. `undefined`: not at all, like whatever has gone wrong. */
export function settleDelayUs(state: NodeState, event: NodeEvent): Microseconds | undefined {
  if (event.type !== 'operationResult') return undefined;
  const { outcome } = event.result;
  if (outcome !== 'done' && outcome !== 'running' && outcome !== 'not-running') return undefined;
  if (pendingResults(state) > manyResults) return gatherUs;
  return event.isFollowed === true ? 0 : undefined;
}

function pendingResults({ groups, probes }: NodeState): number {
  let count = probes.size;
  for (const { inFlight } of groups) if (inFlight !== undefined) count++;
  return count;
}

export function scheduleNextStep({ timers, nowUs }: NodeState, waitUs: Microseconds): void {
  arm(timers, timerName, Math.min(nowUs + waitUs, timers.armed.get(timerName) ?? Number.POSITIVE_INFINITY));
}

/** A step in full, whatever event has brought it. */
export function cancelNextStep({ timers }: NodeState): void {
  disarm(timers, timerName);
}
