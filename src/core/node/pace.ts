/**
 * Bounds the work in one step of the node machine. The daemon cannot send keepalives during a step, and a node that is
 * silent for its deadtime must release everything. So a rule that would act on hundreds of groups stops when the step
 * is full, and a timer starts the next step at once. Rules depend only on the state, so they continue where they
 * stopped.
 *
 * This file also batches successful agent results, because each full step examines all groups and publishes a report.
 *
 * The node machine is the daemon's pure state machine, which takes events and returns effects. A step is the handling
 * of one event. A full step also settles: it applies all rules until nothing changes.
 */
import { arm, disarm } from '../base/timers.ts';
import { type Microseconds, usPerMs } from '../base/types.ts';
import type { NodeEvent } from './events.ts';
import type { NodeState } from './state.ts';

const timerName = 'go on';
/** A step is full once it has emitted this many effects. Starting one resource emits two. */
const effectsMax = 32;
/**
 * With more pending results than this, further ones will arrive within `gatherUs`, so settling waits that long for
 * them.
 */
const manyResults = 16;
const gatherUs = 25 * usPerMs;

/** Returns true if remaining work should be left to the next step, and schedules that step. */
export function isStepFull(state: NodeState): boolean {
  if (state.effects.length < effectsMax) return false;
  scheduleNextStep(state, 0);
  return true;
}

/**
 * Returns how long settling may be delayed to batch this event with others. Returns `undefined` if it must settle at
 * once, as after any failure.
 */
export function settleDelayUs(state: NodeState, event: NodeEvent): Microseconds | undefined {
  if (event.type !== 'operationResult') return undefined;
  const { outcome } = event.result;
  // `done` is a successful action, and `running` and `not-running` are the answers of a status check. Any other outcome
  // is a failure.
  if (outcome !== 'done' && outcome !== 'running' && outcome !== 'not-running') return undefined;
  if (pendingResults(state) > manyResults) return gatherUs;
  // `isFollowed`: another result arrived together with this one, and is the next event. A delay of 0 leaves the
  // settling until after that event.
  return event.isFollowed === true ? 0 : undefined;
}

/**
 * Counts the agent calls that await a result: the probes, and each group's running start, stop or migration
 * (`inFlight`).
 */
function pendingResults({ groups, probes }: NodeState): number {
  let count = probes.size;
  for (const { inFlight } of groups) if (inFlight !== undefined) count++;
  return count;
}

/** Schedules a step after `waitUs`, unless an earlier one is scheduled already. */
export function scheduleNextStep({ timers, nowUs }: NodeState, waitUs: Microseconds): void {
  arm(timers, timerName, Math.min(nowUs + waitUs, timers.armed.get(timerName) ?? Number.POSITIVE_INFINITY));
}

/** Called by every full step, which makes a scheduled one unnecessary. */
export function cancelNextStep({ timers }: NodeState): void {
  disarm(timers, timerName);
}
