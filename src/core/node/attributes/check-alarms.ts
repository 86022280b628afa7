/**
 * Keeps an alarm for each check of this node that fails or whose result is overdue, in both modes. The daemon publishes
 * the results as attributes (core/checks/report.ts), and logs their changes itself.
 */
import { readCheckReport } from '../../checks/report.ts';
import type { NodeState } from '../state.ts';

const codes: readonly string[] = ['check-failed', 'check-overdue'];

/** Called after an attribute of the checks has changed. */
export function updateCheckAlarms({ alarms, attributes, options, nowUs }: NodeState): void {
  const raised = new Set<string>();
  for (const [check, { state, reason }] of readCheckReport(attributes.own)?.checks ?? []) {
    if (reason === undefined) continue;
    const code = state === 'unknown' ? 'check-overdue' : 'check-failed';
    const key = `${code} ${check}`;
    raised.add(key);
    // New output does not make it a new alarm.
    const sinceUs = alarms.get(key)?.sinceUs ?? nowUs;
    alarms.set(key, { problem: { code, fields: { check, node: options.self, cause: reason } }, sinceUs });
  }
  for (const [key, { problem }] of alarms) if (codes.includes(problem.code) && !raised.has(key)) alarms.delete(key);
}
