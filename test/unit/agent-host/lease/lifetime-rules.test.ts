/** Tests the arithmetic of address lifetimes. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { lifetimeSeconds, lifetimeStep, nextStepUs } from '../../../../src/agent-host/lease/lifetime-rules.ts';
import { canKernelEnd } from '../../../../src/core/config/resources/services.ts';

it('a lifetime is the remaining lease plus the tolerance, rounded down', () => {
  const remainingMs = [-5000, 899, 900, 1899, 1900];
  expect(remainingMs.map((ms) => lifetimeSeconds(9e6 + ms * 1000, 9e6))).toEqual([-5, 0, 1, 1, 2]);
});

it('two renewals make an address last to the end of any lease, and not beyond the tolerance', async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 900_000, max: 60e6 }), fc.nat(100_000), (untilUs, lateUs) => {
      let endsUs = lifetimeSeconds(untilUs, 0) * 1e6;
      const nowUs = nextStepUs(endsUs, untilUs, 0) + lateUs;
      if (lifetimeStep(endsUs, untilUs, nowUs) === 'renew') endsUs = nowUs + lifetimeSeconds(untilUs, nowUs) * 1e6;
      expect(endsUs - untilUs).toBeGreaterThanOrEqual(0);
      expect(endsUs - untilUs).toBeLessThanOrEqual(100_000);
    }),
  );
});

it('in the last second, an address stays only if its lifetime ends in time', () => {
  expect([500_000, 700_000, Infinity].map((endsUs) => lifetimeStep(endsUs, 500_000, 0))).toEqual([
    'leave',
    'remove',
    'remove',
  ]);
  expect(lifetimeStep(500_000, 500_000, 600_000)).toBe('remove');
});

it.each([
  ['script', 'IPaddr', true],
  ['script', 'IPv6addr', true],
  ['ocf', 'IPaddr2', true],
  ['call', 'ocf:pairbeat:IPaddr2', true],
  ['call', 'ocf:heartbeat:IPaddr2', false],
  ['script', 'CLUSTERIP', false],
  ['script', 'IPsrcaddr', false],
] as const)('the kernel can end the %s %s: %s', (kind, type, expected) => {
  expect(canKernelEnd({ written: type, kind, type, args: [] })).toBe(expected);
});
