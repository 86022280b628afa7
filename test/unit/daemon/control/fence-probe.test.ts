/** Tests the fence device test that an administrator requests. */
import { expect, test, vi } from 'vitest';
import { createFenceProber } from '../../../../src/daemon/control/fence-probe.ts';
import type { FenceProbe } from '../../../../src/ports/agents.ts';
import { parseAdded } from '../../core/config/parsing.ts';

const { configuration } = parseAdded('stonith_host * fence_a ip=1\nstonith_host * fence_b ip=2\n');

test('tests every device and returns its result', async () => {
  const asked: FenceProbe[] = [];
  let nowUs = 1000;
  const host = { probeFenceDevice: (probe: FenceProbe) => void asked.push(probe) };
  const prober = createFenceProber(configuration!, 'node2', host, { nowUs: () => nowUs });
  const running = [prober.run(), prober.run()];
  expect(asked.map(({ device, target }) => `${device} ${target}`)).toEqual([
    'fence_a node2',
    'fence_b node2',
    'fence_a node2',
    'fence_b node2',
  ]);
  nowUs += 1_234_000;
  prober.answered({ device: 'fence_a', ok: true, detail: '' });
  prober.answered({ device: 'fence_b', ok: false, detail: 'no route' });
  const expected = [
    { name: 'fence_a', type: 'fence_a', ok: true, detail: '', tookMs: 1234 },
    { name: 'fence_b', type: 'fence_b', ok: false, detail: 'no route' },
  ];
  for (const result of await Promise.all(running))
    expect(result).toEqual({ ok: true, value: { node: 'node1', peer: 'node2', devices: expected, delayMs: 2000 } });
});

test('times out on a device that is busy fencing', async () => {
  vi.useFakeTimers();
  try {
    const prober = createFenceProber(configuration!, 'node2', { probeFenceDevice: () => undefined });
    const running = prober.run();
    await vi.advanceTimersByTimeAsync(120_000);
    expect(await running).toMatchObject({
      value: { devices: [{ ok: false, detail: expect.stringContaining('fencing right now') }, { ok: false }] },
    });
  } finally {
    vi.useRealTimers();
  }
});

test('fails if ha.cf has no fence device', async () => {
  const prober = createFenceProber(parseAdded('').configuration!, 'node2', { probeFenceDevice: () => undefined });
  expect(await prober.run()).toMatchObject({ ok: false, problem: { code: 'fencing-not-configured' } });
});
