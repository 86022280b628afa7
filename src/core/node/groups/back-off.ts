/**
 * Delays a start or a stop that keeps failing. The rules of the node machine decide from the current state, so without
 * a delay they would repeat such an action as fast as its agent returns. The first retry is immediate; each further one
 * waits twice as long as the one before, up to a limit.
 *
 * Starts and stops are counted separately: the stop that cleans up after a failed start neither waits nor resets the
 * count.
 *
 * The node machine is the daemon's pure state machine, which takes events and returns effects. A group is a line of
 * haresources, or one resource or Promoted role in crm mode.
 */
import { type BackOff, pauseAfter } from '../../base/back-off.ts';
import { arm, disarm } from '../../base/timers.ts';
import { usPerMs, usPerSecond } from '../../base/types.ts';
import type { Operation, OperationOutcome } from '../agents.ts';
import type { NodeState } from '../state.ts';
import type { GroupState, RetriedAction } from './group-state.ts';

/** The pauses are 1, 2, 4, 8 and then 15 s: `doublesEvery` is the number of failures per doubling. */
const delays: BackOff = { firstUs: usPerSecond, longestUs: 15 * usPerSecond, doublesEvery: 1 };

const timerOf = ({ key }: GroupState, action: RetriedAction): string => `back-off ${action} ${key}`;

/**
 * Counts the result of the group's operation. Every action but `stop` counts as a start, including an arrival by
 * migration. A promotion or demotion is the start or stop of the Promoted role's group.
 */
export function countAttempt(state: NodeState, group: GroupState, ended: Operation, outcome: OperationOutcome): void {
  // The success of one resource resets nothing, because the next resource of the group may be the one that fails.
  // A failed `migrate_to` is not retried: the resource is stopped and started instead.
  if (outcome === 'done' || ended.action === 'migrate_to') return;
  const action = ended.action === 'stop' ? 'stop' : 'start';
  const failures = (group.backOff?.[action]?.failures ?? 0) + 1;
  const delayUs = failures === 1 ? 0 : pauseAfter(failures - 1, delays);
  group.backOff = { ...group.backOff, [action]: { failures, untilUs: state.nowUs + delayUs } };
}

/**
 * Returns whether the action still has to wait. If so, it arms a timer for the end of the wait, and logs the delay
 * once.
 */
export function isBackingOff(state: NodeState, group: GroupState, action: RetriedAction): boolean {
  const attempts = group.backOff?.[action];
  if (attempts === undefined || state.nowUs >= attempts.untilUs) return false;
  const timer = timerOf(group, action);
  if (!state.timers.armed.has(timer)) {
    const { failures, untilUs } = attempts;
    const fields = { group: group.key, action, failures, delayMs: Math.ceil((untilUs - state.nowUs) / usPerMs) };
    state.effects.push({ type: 'log', level: 'warning', message: { code: 'retry-delayed', fields } });
  }
  arm(state.timers, timer, attempts.untilUs);
  return true;
}

/** Resets the delay, because the action has succeeded for the whole group or there is a reason to retry it at once. */
export function endBackOff(state: NodeState, group: GroupState, action: RetriedAction): void {
  if (group.backOff?.[action] === undefined) return;
  group.backOff = { ...group.backOff, [action]: undefined };
  disarm(state.timers, timerOf(group, action));
}

/** Permits the next attempt at once. The count remains, so the delay after a further failure keeps growing. */
export function skipDelay(state: NodeState, group: GroupState, action: RetriedAction): void {
  const attempts = group.backOff?.[action];
  if (attempts === undefined) return;
  group.backOff = { ...group.backOff, [action]: { ...attempts, untilUs: state.nowUs } };
  disarm(state.timers, timerOf(group, action));
}
