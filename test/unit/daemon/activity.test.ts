import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { Engine } from '../../../src/core/engine.ts';
import { Activity, activeMs } from '../../../src/daemon/activity.ts';

beforeEach(() => void vi.useFakeTimers({ now: 0 }));
afterEach(() => void vi.useRealTimers());

function following(neededInMs?: number) {
  const activity = new Activity();
  const runs: number[] = [];
  const run = (): number | undefined => {
    runs.push(Date.now());
    return neededInMs;
  };
  return { activity, runs, stop: activity.follow({ intervalMs: 1000, run }) };
}

it('runs for a while after a change, and then has no timer', () => {
  const { activity, runs } = following();
  vi.advanceTimersByTime(100_000);
  expect([runs.length, runs.at(-1), vi.getTimerCount()]).toEqual([activeMs / 1000, activeMs, 0]);
  activity.noteChange();
  vi.advanceTimersByTime(1000);
  expect(runs.at(-1)).toBe(101_000);
});

it('is neither postponed nor hurried by constant changes', () => {
  const { activity, runs } = following();
  for (let change = 0; change < 300; change++) {
    activity.noteChange();
    vi.advanceTimersByTime(10);
  }
  expect(runs).toEqual([1000, 2000, 3000]);
});

it('runs when the follower asks for it, and sooner after a change', () => {
  const { activity, runs } = following(60_000);
  vi.advanceTimersByTime(80_000);
  activity.noteChange();
  vi.advanceTimersByTime(1000);
  expect(runs.slice(-3)).toEqual([activeMs, activeMs + 60_000, 81_000]);
});

it('does not run a follower that has ended', () => {
  const { activity, runs, stop } = following(1000);
  stop();
  activity.noteChange();
  vi.advanceTimersByTime(5000);
  expect(runs).toEqual([]);
});

it('counts every step as a change, except those of the fast path and of the transport', () => {
  const activity = new Activity();
  const node = { nowUs: 0, idle: undefined as object | undefined };
  const witness = { problem: undefined as object | undefined };
  const transport = { authentication: {} };
  const after = (part: object, change: object): boolean => {
    Object.assign(part, change);
    return activity.afterStep({ node, lease: { witness }, transport } as unknown as Engine);
  };
  expect([after(node, { nowUs: 1 }), after(node, { nowUs: 2 }), after(transport, {})]).toEqual([true, true, false]);
  expect([after(node, { nowUs: 3, idle: {} }), after(node, { nowUs: 4 })]).toEqual([true, false]);
  expect([after(witness, { problem: {} }), after(transport, { authentication: {} })]).toEqual([true, true]);
  expect([after(node, { nowUs: 5, idle: {} }), after(node, { idle: undefined })]).toEqual([true, true]);
});
