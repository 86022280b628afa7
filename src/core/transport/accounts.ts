/**
 * Counts packets and logs rejected ones at a limited rate, for all parts of the transport. Even a packet without a
 * valid MAC may cause these changes. Memory stays bounded because counter names and log keys come from fixed sets.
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
 * Logs at most one line per key and minute, with the number of lines suppressed since the last. `key` must come from a
 * fixed set, never from a packet.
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
    // `lastUs` is the last logged occurrence. `seenUs` includes suppressed ones, so that the status can show a problem
    // that continues.
    previous.seenUs = context.nowUs;
    previous.suppressed++;
    return;
  }
  const message = { code, fields: { ...fields, suppressed: previous?.suppressed ?? 0 } };
  // The message is stored as `problem` so that the status can show it.
  logged.set(key, { lastUs: context.nowUs, seenUs: context.nowUs, suppressed: 0, problem: message });
  context.effects.push({ type: 'log', level, message });
}

/**
 * Rejections that are normal at first contact: each node has sent packets before it knew the other's current run
 * (`stale-incarnation`, `unconfirmed`), and each link delivers a copy (`replay`).
 */
const expectedAtFirstContact: ReadonlySet<CounterName> = new Set(['stale-incarnation', 'unconfirmed', 'replay']);
const firstContactUs = 2 * usPerSecond;

/** Returns whether this transport started, or the peer was first heard again, within the last two seconds. */
function isFirstContact({ state, nowUs }: StepContext): boolean {
  return nowUs - Math.max(state.startedUs, state.peer?.contactSinceUs ?? 0) < firstContactUs;
}

/** Counts a rejected packet, and logs it within the rate limit. */
export function refuse(context: StepContext, reason: CounterName, link: string, source = ''): void {
  count(context, reason);
  if (expectedAtFirstContact.has(reason) && isFirstContact(context)) return;
  logLimited(context, `packet-refused/${reason}`, 'warning', 'packet-refused', { reason, link, source });
}
