/**
 * Bookkeeping that even a packet without a valid MAC may change: how many of what arrived, what was logged when, and
 * how much work each source may still cause. All bounded: reasons are a fixed list, sources are few.
 */

import type { LogLevel } from '../base/log-level.ts';
import type { Problem } from '../base/result.ts';
import { usPerSecond } from '../base/types.ts';
import type { CounterName } from './accounts-state.ts';
import type { StepContext } from './state.ts';

export function count(context: StepContext, name: CounterName): void {
  const { counters } = context.state.accounts;
  counters[name] = (counters[name] ?? 0) + 1;
}

const logIntervalUs = 60 * usPerSecond;

/**
 * At most one line per key and minute; the line says how many were left out since the one before. `key` must come
 * from a fixed set, never from a packet.
 */
export function logLimited(
  context: StepContext,
  key: string,
  level: LogLevel,
  code: string,
  fields: Problem['fields'],
): void {
  const { logged } = context.state.accounts;
  const previous = logged.get(key);
  if (previous !== undefined && context.nowUs - previous.lastUs < logIntervalUs) {
    previous.seenUs = context.nowUs;
    previous.suppressed++;
    return;
  }
  const message = { code, fields: { ...fields, suppressed: previous?.suppressed ?? 0 } };
  logged.set(key, { lastUs: context.nowUs, seenUs: context.nowUs, suppressed: 0, problem: message });
  context.effects.push({ type: 'log', level, message });
}

/** Ordinary while two nodes meet: each has said something before it knew the other, and each link brings its own copy. */
const expectedAtFirstContact: ReadonlySet<CounterName> = new Set(['stale-incarnation', 'unconfirmed', 'replay']);
const firstContactUs = 2 * usPerSecond;

function isFirstContact({ state, nowUs }: StepContext): boolean {
  return nowUs - Math.max(state.startedUs, state.peer?.contactSinceUs ?? 0) < firstContactUs;
}

/** Counts a packet that has no effect, and says so now and then. */
export function refuse(context: StepContext, reason: CounterName, link: string, source = ''): void {
  count(context, reason);
  if (expectedAtFirstContact.has(reason) && isFirstContact(context)) return;
  logLimited(context, `packet-refused/${reason}`, 'warning', 'packet-refused', { reason, link, source });
}
