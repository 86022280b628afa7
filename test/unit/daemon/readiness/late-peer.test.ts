import { expect, it } from 'vitest';
import { isTakeoverNear } from '../../../../src/daemon/readiness/late-peer.ts';

it.each([
  [500, 2000, 900, 'up', false],
  [500, 2000, 1100, 'up', true],
  [500, 10_000, 8000, 'up', false],
  [500, 10_000, 9100, 'up', true],
  [1000, 2000, 1100, 'up', false],
  [500, 2000, 60_000, 'silent', false],
])(
  'with a keepalive of %i ms and a deadtime of %i, %i ms without a peer that is %s foresee a takeover: %s',
  (keepaliveMs, deadtimeMs, silentMs, presence, expected) => {
    const transport = { peer: { deadtimeMs }, options: { timing: { keepaliveMs } } };
    expect(
      isTakeoverNear(
        { node: { peer: { presence, lastHeardUs: 7_000_000 } }, transport } as never,
        7_000_000 + silentMs * 1000,
      ),
    ).toBe(expected);
  },
);
