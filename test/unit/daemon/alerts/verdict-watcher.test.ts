/** Tests the damping of alerts about the verdict. `test/simulation/outputs` compares them with the other outputs on a whole pair. */

import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { Activity } from '../../../../src/daemon/activity.ts';
import { steadyMs, unsteadyMaxMs, watchVerdict } from '../../../../src/daemon/alerts/verdict-watcher.ts';
import type { ClusterModel, Verdict } from '../../../../src/protocol/cluster-model.ts';
import { memoryDisk } from './alerts-fixture.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const reason = { code: 'test', text: 'web runs nowhere.', advice: 'Start it.' };
const healthy: Verdict = { state: 'ok', canFailOver: true, reasons: [] };
const down: Verdict = { state: 'down', canFailOver: false, reasons: [{ ...reason, state: 'down' }] };
const unprotected: Verdict = { state: 'degraded', canFailOver: false, reasons: [] };
const longMs = steadyMs + 6000;
const downText = 'the cluster is down: web runs nowhere. Start it.';

function watching(disk = memoryDisk()) {
  let model: ClusterModel | undefined;
  const texts: string[] = [];
  const send = ({ text }: { text: string }): void => void texts.push(text);
  const activity = new Activity();
  const stop = watchVerdict({ activity, node: 'node1', model: () => model, send, disk, nowMs: Date.now });
  async function hold(verdict: Verdict, milliseconds: number, state = 'running'): Promise<void> {
    model = { nodes: [], resources: [{ on: { node1: { state } } }] as never, verdict };
    activity.noteChange();
    await vi.advanceTimersByTimeAsync(milliseconds);
  }
  return { hold, texts, stop };
}

it('reports each lasting change once', async () => {
  const { hold, texts } = watching();
  for (const verdict of [healthy, down, down, unprotected, healthy]) await hold(verdict, longMs);
  expect(texts).toEqual([
    downText,
    'resolved: web runs nowhere. But the cluster cannot fail over',
    'the cluster is healthy again',
  ]);
});

it('reports nothing for a slow handover', async () => {
  const { hold, texts } = watching();
  await hold(down, 60_000, 'stopping');
  await hold(down, 60_000, 'starting');
  await hold(unprotected, 6000);
  await hold(healthy, longMs);
  expect(texts).toEqual([]);
});

it('reports neither a problem nor the all-clear while a unit has not answered yet', async () => {
  const { hold, texts } = watching();
  const starting: Verdict = {
    ...healthy,
    state: 'degraded',
    reasons: [{ ...reason, state: 'degraded', code: 'unit-starting' }],
  };
  for (const verdict of [starting, healthy, starting, down, starting]) await hold(verdict, 120_000);
  expect(texts).toEqual([downText]);
});

it('reports a start that never ends', async () => {
  const { hold, texts } = watching();
  await hold(down, unsteadyMaxMs + 6000, 'starting');
  expect(texts).toEqual([downText]);
});

it('after a restart, does not repeat the problem but gives the all-clear', async () => {
  const disk = memoryDisk();
  const first = watching(disk);
  await first.hold(down, longMs);
  first.stop();
  const { hold, texts } = watching(disk);
  await hold(down, longMs);
  await hold(healthy, longMs);
  expect(texts).toEqual(['the cluster is healthy again']);
});

it('after a restart, the text still begins with the new finding', async () => {
  const disk = memoryDisk();
  const withFindings = (...texts: string[]): Verdict => ({
    state: 'degraded',
    canFailOver: true,
    reasons: texts.map((text) => ({ state: 'degraded', code: 'agent-finding', text, advice: '' })),
  });
  const first = watching(disk);
  await first.hold(withFindings('Old.'), longMs);
  first.stop();
  const { hold, texts } = watching(disk);
  await hold(withFindings('Old.', 'New.'), longMs);
  expect(texts).toEqual(['the cluster is degraded: New. Old.']);
});

it('builds the model once a minute while nothing changes', async () => {
  const model = vi.fn(() => ({ nodes: [], resources: [], verdict: healthy }));
  watchVerdict({ activity: new Activity(), node: 'node1', model, send() {}, disk: memoryDisk(), nowMs: Date.now });
  await vi.advanceTimersByTimeAsync(30_000);
  model.mockClear();
  await vi.advanceTimersByTimeAsync(600_000);
  expect(model).toHaveBeenCalledTimes(10);
});
