/** Tests how the daemon schedules checks and publishes their results, with a fake clock and agent host. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { CheckConfiguration, Tracking } from '../../../../src/core/config/runtime/checks.ts';
import { emptyView } from '../../../../src/core/network/view.ts';
import { Checks } from '../../../../src/daemon/checks/checks.ts';
import type { HookOutcome } from '../../../../src/ports/agents.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const web: CheckConfiguration = {
  name: 'web',
  subject: { file: '/bin/sh', args: [] },
  ...{ intervalMs: 1000, timeoutMs: 1000, rise: 1, fall: 2, holdMs: 0, weight: 0, isReversed: false },
};
const failed: HookOutcome = { kind: 'failed', how: 'exit code 1', said: 'refused' };
const trackingOf = (check: CheckConfiguration): Tracking => ({ checks: [check], priorities: [], notifications: [] });

function started(check = web, attributes = new Map<string, string>()) {
  const running: ((outcome?: HookOutcome) => void)[] = [];
  const logged: string[] = [];
  const configuration: { tracking?: Tracking; localNode: never } = {
    tracking: trackingOf(check),
    localNode: 'node1' as never,
  };
  const checks = new Checks({
    configuration,
    host: { runHook: (_, ended) => void running.push(ended!) },
    network: () => ({ ...emptyView, devices: [{ index: 2, name: 'eth0', kind: '', loopback: false, carrier: true }] }),
    nowMs: () => Date.now(),
    attributes: () => attributes,
    setAttribute: (name, value) => void (value === undefined ? attributes.delete(name) : attributes.set(name, value)),
    log: { write: (_, { code }) => void logged.push(code) },
  });
  checks.update();
  const answer = (outcome?: HookOutcome): string | undefined => {
    vi.advanceTimersByTime(1000);
    running.shift()?.(outcome);
    return attributes.get('check-web');
  };
  return { checks, configuration, attributes, running, logged, answer };
}

it('publishes a failure with its output after `fall` runs, and logs each change once', () => {
  const { answer, attributes, logged } = started();
  expect([answer(failed), answer(failed), answer(failed)]).toEqual(['unknown', 'failing', 'failing']);
  expect(attributes.get('#check-web')).toContain('exit code 1: refused');
  expect(answer({ kind: 'succeeded', how: 'exit code 0' })).toBe('passing');
  expect(logged).toEqual(['check-failed', 'check-passes']);
});

it('never overlaps runs, and discards a state whose next result is overdue', () => {
  const { answer, attributes, running, logged } = started({ ...web, fall: 1 });
  expect([answer(failed), answer(undefined)]).toEqual(['failing', 'failing']);
  vi.advanceTimersByTime(60_000);
  expect([running.length, attributes.get('check-web'), logged.at(-1)]).toEqual([1, 'unknown', 'check-overdue']);
});

it('keeps a failure across a reload and a restart, and removes its attributes with the line', () => {
  const first = started({ ...web, fall: 1 });
  first.answer(failed);
  first.configuration.tracking = trackingOf({ ...web, weight: -5 });
  first.checks.update();
  expect(first.attributes.get('#check-web')).toMatch(/"failing","weight":-5/);
  first.checks.close();
  const { checks, configuration, attributes } = started(web, first.attributes);
  expect(attributes.get('check-web')).toBe('failing');
  delete configuration.tracking;
  checks.update();
  expect([...attributes]).toEqual([]);
});

it.each<[Partial<CheckConfiguration>, string]>([
  [{ subject: { device: 'eth0' } }, 'passing'],
  [{ subject: { device: 'eth1' } }, 'failing'],
  [{ isReversed: true }, 'passing'],
  [{ isReversed: true, subject: { file: '/no/such/program', args: [] } }, 'failing'],
])('judges %j as %s', (changes, state) => {
  expect(started({ ...web, fall: 1, ...changes }).answer(failed)).toBe(state);
});
