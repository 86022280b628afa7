import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { NodeName } from '../../../../src/core/base/types.ts';
import type { Configuration } from '../../../../src/core/config/configuration.ts';
import type { CrmConfiguration } from '../../../../src/core/config/crm-configuration.ts';
import { type EngineEffect, stepEngine, stepTimers } from '../../../../src/core/engine.ts';
import { withResources } from '../../../../src/daemon/crm/crm-mode.ts';
import { warmUp } from '../../../../src/daemon/startup/warm-up.ts';
import { configurationOf } from '../fake-daemon.ts';

/** Spies on the real engine, to see what the warm-up makes it do. */
vi.mock('../../../../src/core/engine.ts', async (original) => {
  const real = await original<typeof import('../../../../src/core/engine.ts')>();
  return { ...real, stepEngine: vi.fn(real.stepEngine), stepTimers: vi.fn(real.stepTimers) };
});

const rounds = 9;
const eventsMax = 400;
const oneResource: CrmConfiguration = {
  digest: 'a'.repeat(64),
  resources: [{ id: 'web', agent: 'ocf:heartbeat:Dummy', call: 'web', startTimeoutMs: 1000, stopTimeoutMs: 1000 }],
  defaultTimeoutMs: 1000,
  requiresFencing: true,
  isStartFailureFatal: true,
  noQuorumPolicy: 'stop',
};

function frozen<Value>(value: Value): Value {
  if (typeof value !== 'object' || value === null || Object.isFrozen(value)) return value;
  Object.freeze(value);
  for (const part of Object.values(value)) frozen(part);
  return value;
}

const watched = [vi.mocked(stepEngine), vi.mocked(stepTimers)] as const;
const stepsTaken = (): number => watched.reduce((sum, { mock }) => sum + mock.calls.length, 0);

async function played(
  configuration: Configuration,
): Promise<{ readonly pauses: number; readonly effects: readonly EngineEffect[] }> {
  let pauses = 0;
  await warmUp(frozen(configuration), async () => void pauses++);
  return {
    pauses,
    effects: watched.flatMap(({ mock }) => mock.results.flatMap(({ value }) => value as EngineEffect[])),
  };
}

beforeEach(() => {
  for (const one of watched) one.mockClear();
});
afterEach(() => void vi.unstubAllGlobals());

describe('the warm-up', () => {
  it('begins no further round once it is overdue', async () => {
    let pauses = 0;
    const pause = async (): Promise<void> => void pauses++;
    await warmUp(configurationOf('node1'), pause, () => pauses > 0);
    expect(pauses).toBeGreaterThan(0);
    expect(pauses).toBeLessThan((await played(configurationOf('node1'))).pauses / 3);
  });

  it('covers the whole path of a takeover: silence, socket drain and start', async () => {
    const { pauses, effects } = await played(configurationOf('node1'));
    const types = new Set(effects.map(({ type }) => type));
    for (const step of ['transmit', 'persistPeerGeneration', 'drainSockets', 'operation', 'record'] as const)
      expect(types).toContain(step);
    // No round reached the event limit; each ended because all groups were running.
    expect(pauses).toBeLessThan(rounds * eventsMax);
    const takeovers = effects.filter(
      (effect) => effect.type === 'operation' && effect.evidence?.kind === 'unprotected' && effect.evidence.peerSeen,
    );
    // In every three rounds, one owner crashes with all three resources, one crashes with its own, and one stops
    // cleanly.
    expect(takeovers).toHaveLength((rounds / 3) * (3 + 1));
  });

  it.each(['haresources', 'crm'])('completes two takeovers with a fence device in %s mode', async (mode) => {
    const timing = 'keepalive 100ms\ndeadtime 1000ms\nstonith_host * fence_strip pcmk_host_list=node1,node2';
    const files = configurationOf('node1', { timing, haresources: 'node2 web\n' });
    const configuration = mode === 'crm' ? withResources(files, oneResource) : files;
    const { pauses, effects } = await played(configuration);
    const takeovers = effects.filter((effect) => effect.type === 'operation' && effect.evidence?.kind === 'peerFenced');
    expect(takeovers).toHaveLength(2);
    expect(pauses).toBeLessThan(2 * eventsMax);
  });

  it('also covers a standby, a takeover and a clean stop', async () => {
    const { effects } = await played(configurationOf('node1'));
    const released = effects.flatMap((effect) =>
      effect.type === 'record' && effect.record.kind === 'handoverReleased' ? [effect.record.from] : [],
    );
    for (const node of ['node1', 'node2']) expect(released.filter((from) => from === node)).toHaveLength(rounds / 3);
    expect(effects.filter(({ type }) => type === 'exit')).toHaveLength(rounds / 3);
  });

  it('changes neither the configuration nor anything else', async () => {
    const touched = vi.fn(() => {
      throw new Error('the rehearsal left the stage');
    });
    for (const way of ['setTimeout', 'setInterval', 'setImmediate', 'fetch']) vi.stubGlobal(way, touched);
    const write = vi.spyOn(process.stdout, 'write');
    await played(configurationOf('node2'));
    expect(touched).not.toHaveBeenCalled();
    expect(write).not.toHaveBeenCalled();
    write.mockRestore();
  });

  it('yields between any two events', async () => {
    let before = 0;
    let most = 0;
    await warmUp(configurationOf('node1'), async () => {
      most = Math.max(most, stepsTaken() - before);
      before = stepsTaken();
    });
    // The timers of both nodes count as one.
    expect([1, 2]).toContain(most);
  });

  it.each([
    ['no groups', ''],
    ['50 groups', Array.from({ length: 50 }, (_, at) => `node${(at % 2) + 1} script${at}::a another${at}\n`).join('')],
    ['groups of the other node alone', 'node2 web\n'],
  ])('ends within its limit with %s', async (_name, haresources) => {
    const { pauses } = await played(configurationOf('node1', { haresources }));
    expect(pauses).toBeGreaterThan(60);
    expect(pauses).toBeLessThanOrEqual(rounds * eventsMax);
  });

  it('does nothing without a peer', async () => {
    const alone = { ...configurationOf('node1'), nodes: ['node1' as NodeName] };
    expect(await played(alone)).toEqual({ pauses: 0, effects: [] });
  });
});
