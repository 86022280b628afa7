/**
 * Delays a start or a stop that keeps failing. The rules decide from levels, so without a delay they would repeat such an action as
 * fast as its agent answers. The first retry is immediate; each further one waits twice as long as the one before, up to a limit.
 *
 * Starts and stops are counted apart: the stop that cleans up after a failed start neither waits nor resets the count.
 */
import { type BackOff, pauseAfter } from '../../base/back-off.ts';
import { arm, disarm } from '../../base/timers.ts';
import { usPerMs, usPerSecond } from '../../base/types.ts';
import type { Operation, OperationOutcome } from '../agents.ts';
import type { NodeState } from '../state.ts';
import type { GroupState, RetriedAction } from './group-state.ts';

const delays: BackOff = { firstUs: usPerSecond, longestUs: 15 * usPerSecond, doublesEvery: 1 };

const timerOf = ({ key }: GroupState, action: RetriedAction): string => `back-off ${action} ${key}`;

/** Counts the result of the group's operation. A promotion is a start, a demotion a stop, and an arrival by migration a start. */
export function countAttempt(state: NodeState, group: GroupState, ended: Operation, outcome: OperationOutcome): void {
  // One resource that succeeds resets nothing: the next one of the group may be the one that fails.
  if (outcome === 'done' || ended.action === 'migrate_to') return;
  const action = ended.action === 'stop' ? 'stop' : 'start';
  const failures = (group.backOff?.[action]?.failures ?? 0) + 1;
  const delayUs = failures === 1 ? 0 : pauseAfter(failures - 1, delays);
  group.backOff = { ...group.backOff, [action]: { failures, untilUs: state.nowUs + delayUs } };
}

/** True while the action has to wait. A timer then ends the wait, and the log says once how long it lasts. */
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

/** The action has succeeded for the whole group, or there is a reason to try it again at once. */
export function endBackOff(state: NodeState, group: GroupState, action: RetriedAction): void {
  if (group.backOff?.[action] === undefined) return;
  group.backOff = { ...group.backOff, [action]: undefined };
  disarm(state.timers, timerOf(group, action));
}
