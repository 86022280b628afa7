/** The real agent host with an unmanaged resource. It runs from dist. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { groupKey } from '../../../../src/core/base/types.ts';
import { createAgentHost } from '../../../../src/io/agent-host/host-client.ts';
import { builtHostEntry } from '../../../../src/io/agent-host/host-launch.ts';
import type { AgentHost, HostHello } from '../../../../src/ports/agents.ts';
import { script } from '../../../compatibility/contract/agent-host-contract.ts';
import { until } from '../../../support/soon.ts';
import { isAlive, openRealHarness, type RealHarness } from '../../io/agent-host/real-harness.ts';

const longDeadtime = { deadtimeMs: 600_000, marginMs: 6000, realtime: false, realtimePriority: 1 };
const stopOrder = { g: { after: [], timeoutMs: 10_000, isUnmanaged: true } } as const;
const web = script('web');
const nothing = (): void => undefined;
let harness: RealHarness;

beforeEach(async () => {
  harness = await openRealHarness();
});
afterEach(() => harness.close());

async function runWeb(host: AgentHost, ready: (hello: HostHello) => void = nothing): Promise<HostHello> {
  let isStarted = false;
  const result = (): void => {
    isStarted = true;
  };
  const hello = await host.connect(longDeadtime, { result, lost: nothing, ready, guardianActed: nothing });
  host.keepaliveSent(harness.nowUs());
  host.run({ id: 1, group: groupKey('g'), index: 0, resource: web, action: 'start', timeoutMs: 60_000 });
  await until(() => isStarted);
  return hello;
}

it.each([
  ['leaves', (host: AgentHost) => host.dismiss(false)],
  [
    'is gone',
    (host: AgentHost) => {
      host.reconfigure({ guardianSettings: { ...longDeadtime, deadtimeMs: 300, marginMs: 30 } });
      host.dismiss(true);
    },
  ],
])('exits when its daemon %s, leaves the resource running, and its successor inherits it', async (_, end) => {
  const host = harness.createHost();
  const { hostPid } = await runWeb(host);
  host.reconfigure({ stopOrder });
  end(host);
  await until(() => !isAlive(hostPid));
  expect(harness.runs(web)).toBe(true);
  const handlers = { result: nothing, lost: nothing, ready: nothing, guardianActed: nothing };
  const { inventory } = await harness.createHost().connect(longDeadtime, handlers);
  expect(inventory).toMatchObject([{ group: 'g', wasRunning: true }]);
});

it('reports the resources that were left running to a daemon that has no unmanaged ones', async () => {
  const host = harness.createHost();
  const { hostPid } = await runWeb(host);
  host.reconfigure({ calls: {}, stopOrder });
  host.dismiss(false);
  await until(() => !isAlive(hostPid));
  const { directory, runDir, haDir } = harness;
  const managed = { g: { after: [], timeoutMs: 10_000 } };
  const places = { runDir, haDir, stateDir: directory, hostEntry: builtHostEntry };
  const next = createAgentHost({ ...places, environment: {}, calls: {}, stopOrder: managed, log: { write: nothing } });
  try {
    const handlers = { result: nothing, lost: nothing, ready: nothing, guardianActed: nothing };
    expect((await next.connect(longDeadtime, handlers)).inventory).toMatchObject([{ group: 'g', isLeftRunning: true }]);
  } finally {
    next.dismiss(true);
  }
});

/**
 * A host program whose first process sends the hello of release 0373321f, which does not support unmanaged resources.
 */
const olderAtFirst = (once: string): string => `import { existsSync, writeFileSync } from 'node:fs';
  import { Socket } from 'node:net';
  if (!existsSync('${once}')) {
    writeFileSync('${once}', '');
    const { write } = Socket.prototype;
    Socket.prototype.write = function (text, ...rest) {
      return write.call(this, typeof text === 'string' ? text.replace(',"maintenance":true', '') : text, ...rest);
    };
  }
  await import('${builtHostEntry}');`;

it('an older agent host is replaced when a resource becomes unmanaged, and not before', async () => {
  const { directory, runDir, haDir } = harness;
  const hostEntry = join(directory, 'entry.mjs');
  writeFileSync(hostEntry, olderAtFirst(join(directory, 'once')));
  const logged: string[] = [];
  const log = { write: (_: string, { code }: { code: string }) => void logged.push(code) };
  const host = createAgentHost({ runDir, haDir, stateDir: directory, environment: {}, hostEntry, log });
  const successors: HostHello[] = [];
  try {
    await runWeb(host, (hello) => successors.push(hello));
    host.keepaliveSent(harness.nowUs());
    expect(logged).not.toContain('host-replaced-for-maintenance');
    host.reconfigure({ stopOrder });
    host.keepaliveSent(harness.nowUs());
    await until(() => successors.length > 0);
    host.keepaliveSent(harness.nowUs());
    expect(logged.filter((code) => code === 'host-replaced-for-maintenance')).toHaveLength(1);
    expect(successors[0]?.inventory).toMatchObject([{ group: 'g', isLeftRunning: true }]);
    expect(harness.runs(web)).toBe(true);
  } finally {
    host.dismiss(true);
  }
});
