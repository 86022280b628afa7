/** How a daemon treats an agent host of an older release. */
import { connect, createServer } from 'node:net';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { openHostConnection } from '../../../../src/io/agent-host/host-connection.ts';
import { hostProtocolVersion } from '../../../../src/io/agent-host/host-messages.ts';
import { type HostSettings, initialHostSettings } from '../../../../src/io/agents/host-settings.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';
import { emptyHello } from '../../core/node/lone-node.ts';

/** Returns whether a daemon with these settings accepts a host with these capabilities. */
async function isTaken(
  settings: Partial<HostSettings>,
  abilities: object,
  later: readonly object[] = [],
  hookEnded = vi.fn(),
): Promise<boolean> {
  // Timers are frozen, so that a busy machine cannot cause a timeout.
  vi.useFakeTimers({ toFake: ['setTimeout', 'setInterval'] });
  const folder = temporaryDirectory();
  const path = join(folder, 'host.sock');
  const answer = { type: 'hello', version: hostProtocolVersion, hello: emptyHello, ...abilities };
  const server = createServer((socket) => {
    socket.on('error', () => undefined);
    socket.write([answer, ...later].map((message) => `${JSON.stringify(message)}\n`).join(''));
  });
  await new Promise<void>((resolve) => void server.listen(path, resolve));
  const nothing = (): void => undefined;
  const handlers = {
    ...{ result: nothing, guardianActed: nothing, conflict: nothing, outdated: nothing, fenced: nothing, log: nothing },
    ...{ fenceDeviceProbed: nothing, hookEnded, services: nothing, watchdog: nothing, closed: nothing },
    ...{ slow: nothing, hung: nothing, enforcement: nothing },
    syncLog: async () => undefined,
  };
  const terms = { deadtimeMs: 60_000, marginMs: 100, realtime: false, realtimePriority: 1 };
  const line = openHostConnection(connect(path), terms, { ...initialHostSettings, ...settings }, 1, handlers);
  onTestFinished(() => {
    vi.useRealTimers();
    line.end({ type: 'dismiss', keep: true });
    server.close();
  });
  return (await line.hello) !== 'unusable';
}

it('accepts it in haresources mode', async () => {
  expect(await isTaken({}, { fences: true })).toBe(true);
});

it('rejects it in crm mode, which that host does not support', async () => {
  expect(await isTaken({ calls: {} }, { fences: true, power: true })).toBe(false);
  expect(await isTaken({ calls: {} }, { fences: true, power: true, crm: true })).toBe(true);
});

it('takes the outcome of a hook from the log message directly before its end', async () => {
  const log = (code: string) => ({
    type: 'log',
    level: 'warning',
    message: { code, fields: { how: 'exit code 2', said: 's3cret' } },
  });
  const end = (number: number) => ({ type: 'hookEnded', number });
  const ended = vi.fn();
  await isTaken(
    {},
    {},
    [log('hook-failed'), end(1), log('hook-done'), end(2), log('hook-done'), log('hook-dropped'), end(3)],
    ended,
  );
  expect(ended.mock.calls).toEqual([
    [1, undefined, { kind: 'failed', how: 'exit code 2' }],
    [2, undefined, { kind: 'succeeded', how: 'exit code 0' }],
    [3, undefined, undefined],
  ]);
});
