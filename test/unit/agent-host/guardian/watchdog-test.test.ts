/** Tests that the real agent host lets a test reset only a node without resources. A plain file counts the feeds. */
import { statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { groupKey } from '../../../../src/core/base/types.ts';
import type { WatchdogView } from '../../../../src/core/config/runtime/watchdog.ts';
import type { AgentAction } from '../../../../src/ports/agents.ts';
import { script } from '../../../compatibility/contract/agent-host-contract.ts';
import { until } from '../../../support/soon.ts';
import { openRealHarness } from '../../io/agent-host/real-harness.ts';

it('stops feeding for a test, ends it for a start, and begins none while a resource is held', async () => {
  const harness = await openRealHarness();
  onTestFinished(() => harness.close());
  const device = join(harness.directory, 'watchdog');
  writeFileSync(device, '');
  const host = harness.createHost({ watchdog: { device, timeoutSeconds: 2, keepaliveMs: 100 } });
  const views: (WatchdogView | undefined)[] = [];
  const finished: number[] = [];
  await host.connect(
    { deadtimeMs: 600_000, marginMs: 100, realtime: false, realtimePriority: 1 },
    {
      result: ({ id }) => void finished.push(id),
      watchdog: (view) => void views.push(view),
      ready() {},
      lost() {},
      guardianActed() {},
    },
  );
  const run = async (action: AgentAction): Promise<void> => {
    const id = finished.length + 1;
    host.run({ id, group: groupKey('g'), index: 0, resource: script('web'), action, timeoutMs: 60_000 });
    await until(() => finished.includes(id));
  };
  const state = () => [views.at(-1)?.isTesting === true, statSync(device).size];
  host.keepaliveSent(harness.nowUs());
  await until(() => views.at(-1)?.state === 'armed');
  host.testWatchdog?.(true);
  host.keepaliveSent(harness.nowUs() + 1e6);
  await run('status');
  expect(state()).toEqual([true, 2]);
  await run('start');
  expect(state()).toEqual([false, 3]);
  host.testWatchdog?.(true);
  await run('status');
  expect(state()).toEqual([false, 3]);
});
