/** Tells which locations count as an administrator's move, and so end the waits of the arbiter when they are new. */
import type { Constraint } from './model.ts';
import { infinity, parseScore } from './values.ts';

/**
 * Leaves out what can appear without an administrator: a ban, which DRBD's fence handler writes and no wait delays, and
 * the score of a rule, which follows the date or an agent's attribute. The rule of a move only ends it.
 */
export function isPreference(one: Constraint): boolean {
  if (one.kind !== 'location') return false;
  if (one.id.startsWith('cli-prefer-')) return true;
  return one.rules.length === 0 && !one.lifetime && ![0, -infinity].includes(parseScore(one.score) ?? 0);
}
