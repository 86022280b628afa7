import { describe, expect, it } from 'vitest';
import { KeepaliveLease } from '../../../../src/agent-host/lease/keepalive-lease.ts';
import { lifetimeSeconds } from '../../../../src/agent-host/lease/lifetime-rules.ts';
import type { HostLease } from '../../../../src/core/lease/host-lease.ts';

function create(deadlineUs: number, afterPause = {}) {
  const world = { nowUs: 0, deadlineUs, applied: undefined as HostLease | undefined };
  const lease = new KeepaliveLease({
    limiter: { apply: (applied) => void Object.assign(world, { applied }), areLimited: () => true },
    nowUs: () => world.nowUs,
    guardianDeadlineUs: () => world.deadlineUs,
    pause: async (ms) => Object.assign(world, { nowUs: world.nowUs + ms * 1000 }, afterPause),
  });
  lease.enable();
  return { world, lease };
}

describe('the lease that keepalives renew', () => {
  it("ends addresses by the guardian's deadline, even if the kernel is a second and an eighth late", () => {
    for (let deadlineMs = 2200; deadlineMs < 60_000; deadlineMs += 37) {
      const { world, lease } = create(deadlineMs * 1000);
      lease.renew();
      const seconds = lifetimeSeconds(world.applied!.untilUs, 0);
      expect(seconds).toBeGreaterThanOrEqual(1);
      expect(seconds * 1125 + 1000).toBeLessThanOrEqual(deadlineMs);
    }
  });

  it.each([true, false])('gives way only to an order that limits addresses: %s', (limitsAddresses) => {
    const { world, lease } = create(3e6);
    const order = { untilUs: 9e6, limitsAddresses, exemptGroups: [] };
    lease.apply(order, () => undefined);
    lease.renew();
    expect([world.applied?.untilUs === order.untilUs, world.applied?.limitsAddresses]).toEqual([limitsAddresses, true]);
  });

  it.each([undefined, { untilUs: 9e6, limitsAddresses: true, exemptGroups: ['vip'] }])(
    'makes no unmanaged address permanent under the order %j',
    (order) => {
      const { world, lease } = create(3e6);
      lease.apply(order, () => undefined);
      expect(world.applied?.exemptGroups).toEqual([]);
    },
  );

  it.each([
    ['a late keepalive', { deadlineUs: 3e6 }, true],
    ['no keepalive', {}, false],
    ['a keepalive that follows the deadline', { nowUs: 5e6, deadlineUs: 8e6 }, false],
  ])('decides on a waiting address after %s', async (_, afterPause, isRenewed) => {
    const { world, lease } = create(1e6, afterPause);
    expect([await lease.awaitRenewal(), world.applied !== undefined]).toEqual([isRenewed, isRenewed]);
  });
});
