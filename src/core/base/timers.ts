/**
 * Named timers as plain data, for the daemon's pure state machine, which has no clock. A rule arms a timer by name,
 * which replaces any earlier one of that name. The daemon's event loop sleeps until the earliest and then sends the
 * machine a `timer` event. The names are stored in the journal's snapshots of the state, so they must stay stable.
 */
import type { Microseconds } from './types.ts';
import { compareText } from './types.ts';

export interface Timers {
  readonly armed: Map<string, Microseconds>;
}

export const createTimers = (): Timers => ({ armed: new Map() });

export function arm(timers: Timers, name: string, atUs: Microseconds): void {
  timers.armed.set(name, atUs);
}

export function disarm(timers: Timers, name: string): void {
  timers.armed.delete(name);
}

export function earliest(timers: Timers): Microseconds | undefined {
  let first: Microseconds | undefined;
  for (const atUs of timers.armed.values()) if (first === undefined || atUs < first) first = atUs;
  return first;
}

/** Removes and returns the timers that are due, ordered by time and then by name. */
export function takeDue(timers: Timers, nowUs: Microseconds): string[] {
  const due = [...timers.armed].filter(([, atUs]) => atUs <= nowUs);
  due.sort((left, right) => left[1] - right[1] || compareText(left[0], right[0]));
  for (const [name] of due) timers.armed.delete(name);
  return due.map(([name]) => name);
}
