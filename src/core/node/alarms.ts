/**
 * Raises and ends the node's alarms. An alarm is a problem with a start time, which `pairbeat status` shows until its
 * cause ends or an administrator runs a cleanup. The daemon's decision rules call these functions; logging is up to
 * the caller.
 */

import type { Problem } from '../base/result.ts';
import type { NodeState } from './state.ts';

/** Raises or replaces an alarm. `subject` distinguishes alarms with the same code, for example by group. */
export function raiseAlarm(state: NodeState, problem: Problem, subject = ''): void {
  state.alarms.set(alarmName(problem.code, subject), { problem, sinceUs: state.nowUs });
}

/** Ends the alarm with this code and subject, if it is raised. */
export function endAlarm(state: NodeState, code: string, subject = ''): void {
  // Usually there are no alarms, and this is called in every step.
  if (state.alarms.size === 0) return;
  state.alarms.delete(alarmName(code, subject));
}

export function hasAlarm(state: NodeState, code: string, subject = ''): boolean {
  return state.alarms.size > 0 && state.alarms.has(alarmName(code, subject));
}

/**
 * Moves the alarms of a renamed group to its new name. An alarm's key is `CODE GROUP`, or `CODE GROUP RESOURCE` for one
 * resource of a group.
 */
export function renameAlarms({ alarms }: NodeState, former: string, present: string): void {
  for (const [name, { problem, sinceUs }] of [...alarms]) {
    const [code, subject, ...more] = name.split(' ');
    if (subject !== former) continue;
    alarms.delete(name);
    const fields = { ...problem.fields, group: present };
    alarms.set([code, present, ...more].join(' '), { problem: { ...problem, fields }, sinceUs });
  }
}

const alarmName = (code: string, subject: string): string => (subject === '' ? code : `${code} ${subject}`);
