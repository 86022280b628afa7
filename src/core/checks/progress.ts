/**
 * Turns the results of a check's single runs into its state, by `rise`, `fall` and `hold` (docs/configure/checks.md).
 * The daemon keeps one `CheckProgress` for each check.
 */
import type { CheckConfiguration } from '../config/runtime/checks.ts';
import type { CheckState } from './report.ts';

export interface CheckProgress {
  readonly state: CheckState;
  /** The number of runs in a row that contradict the state. */
  readonly streak: number;
  /** When the state began. */
  readonly sinceMs: number;
}

type Thresholds = Pick<CheckConfiguration, 'rise' | 'fall' | 'holdMs'>;

/** A check without a result passes with its first success, but needs `fall` failures like any other. */
export function afterRun(before: CheckProgress, isOk: boolean, check: Thresholds, nowMs: number): CheckProgress {
  const enter = (state: CheckState): CheckProgress => ({ state, streak: 0, sinceMs: nowMs });
  if (isOk && before.state === 'unknown') return enter('passing');
  if (isOk === (before.state !== 'failing')) return afterHold({ ...before, streak: 0 }, check, nowMs);
  const streak = before.streak + 1;
  if (streak < (isOk ? check.rise : check.fall)) return { ...before, streak };
  return isOk ? afterHold(enter('recovering'), check, nowMs) : enter('failing');
}

function afterHold(progress: CheckProgress, { holdMs }: Thresholds, nowMs: number): CheckProgress {
  const isOver = progress.state === 'recovering' && nowMs >= progress.sinceMs + holdMs;
  return isOver ? { state: 'passing', streak: 0, sinceMs: nowMs } : progress;
}
