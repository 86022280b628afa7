import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { createGuardian, type Guardian } from '../../../../src/agent-host/guardian/guardian.ts';
import { eventLoopTimers } from '../../../../src/agent-host/guardian/guardian-timers.ts';
import { groupKey } from '../../../../src/core/base/types.ts';
import type { StopOrderTable } from '../../../../src/core/config/resources/stop-order.ts';
import type { InventoryEntry, Operation, OperationResult } from '../../../../src/ports/agents.ts';

let guardian: Guardian;
let entries: InventoryEntry[];
let actions: string[];
let nowMs = 0;
/** The agent types whose stop and release fail. */
let failingTypes: ReadonlySet<string>;
/** The keepalive timestamp in the memory that is shared with the daemon. */
let sharedUs: number | undefined;
let chains: StopOrderTable | undefined;

const entry = (type: string, index: number): InventoryEntry => ({
  group: groupKey('g'),
  index,
  resource: { written: type, kind: 'script', type, args: [] },
  state: 'running',
});

beforeEach(() => {
  vi.useFakeTimers();
  nowMs = Date.now() - 1;
  entries = [entry('IPaddr', 0), entry('web', 1)];
  actions = [];
  failingTypes = new Set();
  sharedUs = undefined;
  chains = undefined;
  const clock = { nowUs: () => (Date.now() - nowMs) * 1000, wallSeconds: () => 0 };
  const finish = (operation: Operation, answer: (result: OperationResult) => void): void => {
    const { id, resource } = operation;
    if (failingTypes.has(resource.type)) return answer({ id, outcome: 'failed', startedUs: 0, finishedUs: 0 });
    entries = entries.filter(({ resource }) => resource.type !== operation.resource.type);
    actions.push(`stop ${operation.resource.type}`);
    answer({ id, outcome: 'done', startedUs: 0, finishedUs: 0 });
  };
  guardian = createGuardian({
    clock,
    timers: eventLoopTimers,
    inventory: { entries: () => entries, isEmpty: () => entries.length === 0 },
    executor: {
      submit: finish,
      release: (operations, answer) => operations.forEach((operation) => void finish(operation, answer)),
      killInFlight: () => void actions.push('kill'),
      isBusy: () => false,
    },
    sender: {
      begin: () => undefined,
      sendIfChanged: () => undefined,
      stopFailed: () => undefined,
      afterFinalReport: (then) => then(),
    },
    sharedKeepaliveUs: () => sharedUs,
    isAddress: ({ resource }) => resource.type === 'IPaddr',
    stopTimeoutMs: () => 1000,
    stopOrder: () => chains,
    log: () => undefined,
    acted: () => void actions.push('acted'),
    deadlinePassed: () => void actions.push('silent'),
    releaseFailed: () => void actions.push('could not let go'),
    nothingLeft: () => void actions.push('end'),
    onlyUnmanagedLeft: () => void actions.push('only unmanaged left'),
    isConnected: () => true,
  });
});
afterEach(() => {
  vi.useRealTimers();
});

it('counts from the last keepalive in shared memory, also without messages', async () => {
  guardian.setDeadtime(1000, 100);
  guardian.keepaliveSent(1000);
  await vi.advanceTimersByTimeAsync(800);
  sharedUs = 700_000;
  await vi.advanceTimersByTimeAsync(750);
  expect(guardian.hasActed()).toBe(false);
  await vi.advanceTimersByTimeAsync(100);
  expect(guardian.hasActed()).toBe(true);
  expect(guardian.lastKeepaliveUs()).toBe(700_000);
});

it('applies the first deadtime to a keepalive that was stored before it was set', async () => {
  sharedUs = 1000;
  guardian.setDeadtime(1000, 100);
  guardian.startBegins();
  await vi.advanceTimersByTimeAsync(800);
  expect(actions).toEqual([]);
  await vi.advanceTimersByTimeAsync(200);
  expect(guardian.hasActed()).toBe(true);
});

it('applies the old deadtime to a keepalive that was stored before a longer one was set', async () => {
  guardian.setDeadtime(1000, 100);
  guardian.keepaliveSent(1000);
  await vi.advanceTimersByTimeAsync(500);
  sharedUs = 400_000;
  guardian.setDeadtime(60_000, 2000);
  await vi.advanceTimersByTimeAsync(700);
  expect(guardian.hasActed()).toBe(false);
  await vi.advanceTimersByTimeAsync(150);
  expect(guardian.hasActed()).toBe(true);
});

it('acts by the old deadtime when a new daemon with a longer one has sent no keepalive yet', async () => {
  guardian.setDeadtime(1000, 100);
  guardian.keepaliveSent(1000);
  await vi.advanceTimersByTimeAsync(500);
  guardian.setDeadtime(60_000, 2000);
  await vi.advanceTimersByTimeAsync(300);
  expect(guardian.hasActed()).toBe(false);
  await vi.advanceTimersByTimeAsync(150);
  expect(actions).toEqual(['silent', 'stop IPaddr', 'kill', 'acted', 'stop web']);
});

it('reports the passed deadline even if nothing is held, so that the fencing attempts of the daemon end', async () => {
  entries = [];
  guardian.setDeadtime(1000, 100);
  guardian.keepaliveSent(1000);
  await vi.advanceTimersByTimeAsync(800);
  expect(actions).toEqual([]);
  await vi.advanceTimersByTimeAsync(200);
  expect(actions).toEqual(['silent']);
});

it('informs every new daemon that it has acted, until one of them has sent a keepalive', async () => {
  guardian.setDeadtime(1000, 100);
  guardian.keepaliveSent(1000);
  await vi.advanceTimersByTimeAsync(950);
  guardian.daemonConnected(1000, 100);
  guardian.disconnected();
  expect([guardian.hasActed(), guardian.hasActedSinceKeepalive()]).toEqual([false, true]);
  guardian.daemonConnected(1000, 100);
  guardian.keepaliveSent(950_000);
  expect(guardian.hasActedSinceKeepalive()).toBe(false);
});

it('counts by the longer deadtime from the first keepalive on', async () => {
  guardian.setDeadtime(1000, 100);
  guardian.keepaliveSent(1000);
  await vi.advanceTimersByTimeAsync(500);
  guardian.setDeadtime(60_000, 2000);
  guardian.keepaliveSent(500_000);
  await vi.advanceTimersByTimeAsync(50_000);
  expect(guardian.hasActed()).toBe(false);
});

it('has no old deadtime before the first keepalive', async () => {
  guardian.setDeadtime(1000, 100);
  guardian.startBegins();
  await vi.advanceTimersByTimeAsync(500);
  guardian.setDeadtime(60_000, 2000);
  await vi.advanceTimersByTimeAsync(10_000);
  expect(guardian.hasActed()).toBe(false);
});

it('calls back when everything has been stopped, for a host that wants to exit', async () => {
  guardian.act(() => actions.push('done'));
  expect(actions).toEqual(['stop IPaddr', 'kill']);
  await vi.advanceTimersByTimeAsync(1);
  expect(actions).toEqual(['stop IPaddr', 'kill', 'acted', 'stop web', 'done']);
});

it('reports at once that an address could not be released, because the peer is about to configure it', async () => {
  failingTypes = new Set(['IPaddr']);
  guardian.act();
  expect(actions).toEqual(['could not let go', 'kill']);
});

it('reports that a resource could not be stopped after the last retry', async () => {
  failingTypes = new Set(['web']);
  guardian.act();
  await vi.advanceTimersByTimeAsync(9000);
  expect(actions).not.toContain('could not let go');
  await vi.advanceTimersByTimeAsync(2000);
  expect(actions.filter((action) => action === 'could not let go')).toEqual(['could not let go']);
});

it('releases addresses first, then stops each chain from its end, even past a resource that fails to stop', async () => {
  const alone = (type: string): InventoryEntry => ({ ...entry(type, 0), group: groupKey(type) });
  entries = ['disk', 'database', 'IPaddr', 'web'].map(alone);
  const after = (...keys: string[]) => ({ after: keys, timeoutMs: 1000 });
  chains = { disk: after('database'), database: after('web'), web: after(), IPaddr: after('web') };
  failingTypes = new Set(['web']);
  guardian.act();
  await vi.advanceTimersByTimeAsync(1000);
  expect(actions).toContain('stop IPaddr');
  expect(actions).not.toContain('stop database');
  await vi.advanceTimersByTimeAsync(15_000);
  expect(actions.filter((action) => action.startsWith('stop'))).toEqual(['stop IPaddr', 'stop database', 'stop disk']);
});

it('acts only once if a daemon connects during the last reading of the socket', async () => {
  guardian.setDeadtime(1000, 100);
  guardian.keepaliveSent(1000);
  vi.advanceTimersToNextTimer();
  guardian.setDeadtime(1000, 100);
  await vi.advanceTimersByTimeAsync(1000);
  // Acting twice would kill its own stops, and report them as failed.
  expect(actions.filter((action) => action === 'kill')).toEqual(['kill']);
});

it('keeps retrying a stop after a daemon has connected that never sends a keepalive', async () => {
  failingTypes = new Set(['web']);
  guardian.setDeadtime(1000, 100);
  guardian.keepaliveSent(1000);
  await vi.advanceTimersByTimeAsync(1000);
  guardian.actionAcknowledged();
  await vi.advanceTimersByTimeAsync(3000);
  failingTypes = new Set();
  await vi.advanceTimersByTimeAsync(1000);
  expect(actions).toContain('stop web');
});

it('does not kill its own stops when the deadline passes after an explicit call of act', async () => {
  failingTypes = new Set(['web']);
  guardian.setDeadtime(1000, 100);
  guardian.keepaliveSent(1000);
  guardian.act();
  await vi.advanceTimersByTimeAsync(2000);
  guardian.act(() => actions.push('done'));
  await vi.advanceTimersByTimeAsync(10_000);
  expect(actions).toEqual(['stop IPaddr', 'kill', 'acted', 'silent', 'could not let go', 'done']);
});

const unmanaged = { after: [], timeoutMs: 1000, isUnmanaged: true } as const;

it('leaves unmanaged resources running, stops the others, and then lets the watchdog be closed', async () => {
  entries.push({ ...entry('database', 0), group: groupKey('managed') });
  chains = { g: unmanaged };
  guardian.setDeadtime(1000, 100);
  guardian.keepaliveSent(1000);
  await vi.advanceTimersByTimeAsync(5000);
  expect(actions).toEqual(['silent', 'kill', 'acted', 'stop database', 'only unmanaged left']);
});

it('keeps the watchdog armed if a managed resource cannot be stopped while an unmanaged one runs', async () => {
  entries.push({ ...entry('database', 0), group: groupKey('managed') });
  [chains, failingTypes] = [{ g: unmanaged }, new Set(['database'])];
  guardian.setDeadtime(1000, 100);
  guardian.keepaliveSent(1000);
  await vi.advanceTimersByTimeAsync(20_000);
  expect(actions).toEqual(['silent', 'kill', 'acted', 'could not let go']);
});

it('stops what it had left running when a daemon ends maintenance and dies before its first keepalive', async () => {
  chains = { g: unmanaged };
  guardian.setDeadtime(1000, 100);
  guardian.keepaliveSent(1000);
  await vi.advanceTimersByTimeAsync(2000);
  chains = {};
  guardian.daemonConnected(1000, 100);
  guardian.disconnected();
  await vi.advanceTimersByTimeAsync(1000);
  expect(actions.filter((action) => action.startsWith('stop'))).toEqual(['stop IPaddr', 'stop web']);
});
