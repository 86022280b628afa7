import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import {
  acceptKeepalive,
  type GuardianTiming,
  guardianDeadlineUs,
  isDue,
  waitUs,
  withNewDeadtime,
} from '../../../../src/agent-host/guardian/guardian-timing.ts';
import { guardianMarginMs } from '../../../../src/core/config/runtime/guardian-margin.ts';

const at = (lastBeatUs: number, deadtimeMs = 30, marginMs = 3): GuardianTiming => ({
  lastKeepaliveUs: lastBeatUs,
  deadtimeMs,
  marginMs,
});

it.each([
  [10, 2],
  [30, 3],
  [300, 30],
  [2000, 200],
  [30_000, 2000],
  [120_000, 2000],
])('leaves a tenth of the deadtime, at least 2 ms and at most 2 s: %i gives %i', (deadtimeMs, marginMs) => {
  expect(guardianMarginMs(deadtimeMs)).toBe(marginMs);
});

it('acts when the deadtime minus the margin has passed since the last keepalive', () => {
  expect(guardianDeadlineUs(at(1_000_000))).toBe(1_027_000);
  expect(isDue(at(1_000_000), 1_026_999)).toBe(false);
  expect(isDue(at(1_000_000), 1_027_000)).toBe(true);
});

it('acts at once if the margin is as long as the deadtime', () => {
  expect(guardianDeadlineUs(at(5, 2, 10))).toBe(5);
});

it('never waits past the deadline, and less than a millisecond short of it', async () => {
  await fc.assert(
    fc.property(
      fc.nat(10_000_000),
      fc.integer({ min: 1, max: 60_000 }),
      fc.nat(2000),
      fc.nat(100_000_000),
      (beat, deadtime, margin, now) => {
        const clockwork = at(beat, deadtime, margin);
        const checkUs = now + waitUs(clockwork, now);
        const deadline = guardianDeadlineUs(clockwork);
        expect(checkUs <= Math.max(now, deadline)).toBe(true);
        expect(checkUs > deadline - 1000).toBe(true);
      },
    ),
  );
});

it('gains no time from a keepalive in the future, and loses none by an old one', () => {
  expect(acceptKeepalive(at(100), 900, 500).lastKeepaliveUs).toBe(500);
  expect(acceptKeepalive(at(100), 50, 500).lastKeepaliveUs).toBe(100);
  expect(acceptKeepalive(at(100), 200, 500).lastKeepaliveUs).toBe(200);
  expect(acceptKeepalive(at(100), Number.NaN, 500).lastKeepaliveUs).toBe(100);
});

it('applies a longer deadtime only from the next keepalive, because the peer uses the old one until then', () => {
  const adopted = withNewDeadtime(at(1_000_000), { deadtimeMs: 300, marginMs: 30 });
  expect(guardianDeadlineUs(adopted)).toBe(1_027_000);
  expect(guardianDeadlineUs(acceptKeepalive(adopted, 1_020_000, 1_020_000))).toBe(1_290_000);
});

it('applies a shorter deadtime at once', () => {
  const adopted = withNewDeadtime(at(1_000_000, 300, 30), { deadtimeMs: 30, marginMs: 3 });
  expect(guardianDeadlineUs(adopted)).toBe(1_027_000);
  expect(guardianDeadlineUs(acceptKeepalive(adopted, 1_020_000, 1_020_000))).toBe(1_047_000);
});

it('keeps the shortest of several deadtimes that no keepalive has followed', () => {
  const twice = withNewDeadtime(withNewDeadtime(at(1_000_000), { deadtimeMs: 300, marginMs: 30 }), {
    deadtimeMs: 900,
    marginMs: 90,
  });
  expect(guardianDeadlineUs(twice)).toBe(1_027_000);
});

it('does not count a repeated report as a keepalive under the new deadtime', () => {
  const adopted = withNewDeadtime(at(1_000_000), { deadtimeMs: 300, marginMs: 30 });
  expect(guardianDeadlineUs(acceptKeepalive(adopted, 1_000_000, 1_020_000))).toBe(1_027_000);
  expect(guardianDeadlineUs(acceptKeepalive(adopted, Number.NaN, 1_020_000))).toBe(1_027_000);
});
