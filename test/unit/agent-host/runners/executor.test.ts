import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { NetworkLink } from '../../../../resource-agents/context.ts';
import { createInventory, type Inventory } from '../../../../src/agent-host/inventory/inventory.ts';
import { createExecutor, type Executor } from '../../../../src/agent-host/runners/executor.ts';
import { groupKey } from '../../../../src/core/base/types.ts';
import { promotedRole } from '../../../../src/core/config/crm-configuration.ts';
import { createBuiltInRunner } from '../../../../src/io/agents/built-in/runner.ts';
import { markAdopted } from '../../../../src/io/agents/fallback-markers.ts';
import { type HostSettings, initialHostSettings } from '../../../../src/io/agents/host-settings.ts';
import type { AgentAction, Operation, OperationResult } from '../../../../src/ports/agents.ts';
import type { AgentCall } from '../../../../src/ports/planner.ts';
import { soon } from '../../../support/soon.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';
import { type FakeNetwork, fakeNetwork } from '../../resource-agents/fake-network.ts';

const links: NetworkLink[] = [
  { index: 2, name: 'eth0', hardware: Uint8Array.of(2, 0, 0, 0, 0, 2), up: true, loopback: false, ethernet: true },
];
let network: FakeNetwork;
let inventory: Inventory;
let executor: Executor;
let results: OperationResult[];
let nowUs = 0;
let agentStateDir: string;
let settings: () => HostSettings;
let calls: Record<string, AgentCall>;
const directories: string[] = [];

beforeEach(() => {
  settings = () => {
    throw new Error('no script is run here');
  };
  network = fakeNetwork(links, []);
  inventory = createInventory({ append: () => undefined }, []);
  results = [];
  calls = {};
  agentStateDir = temporaryDirectory();
  nowUs = 0;
  const tick = (): number => {
    nowUs += 1;
    return nowUs;
  };
  const clock = { nowUs: tick, wallSeconds: () => 0 };
  const own = createBuiltInRunner({
    net: network.net,
    nowUs: clock.nowUs,
    haDir: () => '/nonexistent',
    settings: () => ({
      ...initialHostSettings,
      initDir: '/nonexistent',
      ocfRoot: '/nonexistent',
      agentStateDir,
      calls,
    }),
    conflictCheck: () => true,
    log: () => undefined,
    conflict: () => undefined,
  });
  executor = createExecutor({
    clock,
    inventory,
    builtIn: own,
    tokenPrefix: 'test',
    longAfterMs: 3_600_000,
    settings: () => settings(),
  });
});
afterEach(() => {
  for (const directory of directories.splice(0)) rmSync(directory, { recursive: true });
});

const operation = (id: number, action: AgentAction, ip = '10.0.0.9', careful = false): Operation => ({
  id,
  group: groupKey('g'),
  index: 0,
  resource: { written: ip, kind: 'script', type: 'IPaddr', args: [`${ip}/24/eth0`] },
  action,
  timeoutMs: 5000,
  careful,
});
const answer = (result: OperationResult): void => void results.push(result);
const outcomes = (): [number, string][] => results.map(({ id, outcome }) => [id, outcome]);

it('lets a release preempt a start that waits for the network, and all operations queued behind it', async () => {
  executor.submit(operation(1, 'start', '10.0.0.9', true), answer);
  executor.submit(operation(2, 'start'), answer);
  await soon(() => expect(network.actions).toContain('probe 10.0.0.9 eth0'));
  executor.release([operation(3, 'stop')], answer);
  await soon(() => expect(results).toHaveLength(3));
  // In crm mode a failed start would ban the address from this node.
  expect(Object.fromEntries(outcomes())).toEqual({ 1: 'unknown', 2: 'unknown', 3: 'done' });
  await soon(() => expect(executor.isBusy()).toBe(false));
  expect(network.addresses).toEqual([]);
  expect(inventory.isEmpty()).toBe(true);
});

it('does not report a stop as failed because a release has overtaken it', async () => {
  executor.submit(operation(1, 'start'), answer);
  await soon(() => expect(results).toHaveLength(1));
  for (const id of [2, 3]) executor.submit(operation(id, 'stop'), answer);
  executor.release([operation(4, 'stop')], answer);
  await soon(() => expect(results).toHaveLength(4));
  expect(Object.fromEntries(outcomes())).toEqual({ 1: 'done', 2: 'unknown', 3: 'unknown', 4: 'done' });
  expect(network.addresses).toEqual([]);
});

it("does not fail a built-in agent's stop that the guardian cancels", async () => {
  settings = () => ({ ...initialHostSettings, initDir: '/nonexistent', ocfRoot: '/nonexistent', agentStateDir });
  const resource = { written: 'Delay::0::60', kind: 'script', type: 'Delay', args: ['0', '60'] } as const;
  executor.submit({ ...operation(1, 'start'), resource, timeoutMs: 120_000 }, answer);
  await soon(() => expect(executor.isBusy()).toBe(false));
  executor.submit({ ...operation(2, 'stop'), resource, timeoutMs: 120_000 }, answer);
  executor.killInFlight();
  await soon(() => expect(results).toHaveLength(2));
  expect(results[1]).toMatchObject({ outcome: 'unknown', reason: 'stopped by the guardian' });
});

it('releases every address at once, before any other operation runs', async () => {
  for (const id of [1, 2, 3]) executor.submit(operation(id, 'start', `10.0.0.${id}`), answer);
  await soon(() => expect(results).toHaveLength(3));
  let slots = 0;
  setImmediate(() => {
    slots += 1;
  });
  executor.release(
    [1, 2, 3].map((id) => operation(id + 10, 'stop', `10.0.0.${id}`)),
    answer,
  );
  await Promise.resolve().then(() => undefined);
  for (let microtask = 0; microtask < 100; microtask += 1) await undefined;
  expect(slots).toBe(0);
  expect(network.addresses).toEqual([]);
  expect(results).toHaveLength(6);
});

it('reports when each operation began and ended, and when the announcement was sent', async () => {
  executor.submit(operation(1, 'start'), answer);
  await soon(() => expect(results).toHaveLength(1));
  const [{ startedUs, announcedUs, finishedUs }] = results as [OperationResult];
  expect(startedUs).toBeLessThan(announcedUs!);
  expect(announcedUs).toBeLessThan(finishedUs);
});

it('keeps the order on one resource', async () => {
  for (const [id, action] of ['start', 'status', 'stop', 'status'].entries())
    executor.submit(operation(id, action as AgentAction), answer);
  await soon(() => expect(results).toHaveLength(4));
  expect(outcomes()).toEqual([
    [0, 'done'],
    [1, 'running'],
    [2, 'done'],
    [3, 'not-running'],
  ]);
});

it('keeps a resource in the inventory after a failed stop', async () => {
  executor.submit(operation(1, 'start'), answer);
  await soon(() => expect(results).toHaveLength(1));
  network.refuse('netlink-refused');
  executor.release([operation(2, 'stop')], answer);
  await soon(() => expect(results).toHaveLength(2));
  expect(results[1]).toMatchObject({ outcome: 'failed' });
  expect(inventory.entries()).toMatchObject([{ state: 'stop-failed' }]);
});

describe('an address of crm mode', () => {
  const parameters = { ip: '10.0.0.9', cidr_netmask: '24', nic: 'eth0' };
  const vip: AgentCall = { resource: 'vip', class: 'ocf', provider: 'heartbeat', type: 'IPaddr2', parameters };
  const delayed: AgentCall = { ...vip, operationMeta: { 'start 0': { start_delay: '60000' } } };
  const call = (id: number, action: AgentAction, name = 'vip'): Operation => ({
    ...operation(id, action),
    resource: { written: 'vip', kind: 'call', type: 'ocf:heartbeat:IPaddr2', args: [name] },
  });
  beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] }));
  afterEach(() => void vi.useRealTimers());

  it('is added after its start-delay, which may be longer than the timeout', async () => {
    calls = { vip: delayed };
    executor.submit(call(1, 'start'), answer);
    await vi.advanceTimersByTimeAsync(59_999);
    expect(network.addresses).toEqual([]);
    await vi.advanceTimersByTimeAsync(4000);
    expect(network.addresses).toHaveLength(1);
    expect(outcomes()).toEqual([[1, 'done']]);
  });

  it('is never added if it is released during its start-delay', async () => {
    calls = { vip: delayed };
    executor.submit(call(1, 'start'), answer);
    await vi.advanceTimersByTimeAsync(1000);
    executor.release([call(2, 'stop')], answer);
    await vi.advanceTimersByTimeAsync(1000);
    expect(Object.fromEntries(outcomes())).toEqual({ 1: 'unknown', 2: 'done' });
    await vi.advanceTimersByTimeAsync(120_000);
    expect(network.addresses).toEqual([]);
    expect(inventory.isEmpty()).toBe(true);
  });
});

// Release 0373321f gave another name to a call whose parameters a date rule selects.
it('reloads without calling the agent if only the name of a call has changed', async () => {
  const web: AgentCall = { resource: 'web', class: 'lsb', type: 'missing', parameters: { port: '80' } };
  calls = { former: web, renamed: web, changed: { ...web, parameters: { port: '81' } } };
  settings = () => ({ ...initialHostSettings, calls });
  const call = (id: number, action: AgentAction, name: string): Operation => ({
    ...operation(id, action),
    resource: { written: 'web', kind: 'call', type: 'missing', args: [name] },
  });
  inventory.begin(call(0, 'start', 'former'), 'earlier');
  inventory.end(call(0, 'start', 'former'), 'done', false);
  executor.submit(call(1, 'reload-agent', 'renamed'), answer);
  executor.submit(call(2, 'reload-agent', 'changed'), answer);
  await soon(() => expect(results).toHaveLength(2));
  expect(Object.fromEntries(outcomes())).toEqual({ 1: 'done', 2: 'failed' });
});

describe('behind a running monitor', () => {
  /** Submits the operation, and lets `passedMs` go by for the timers that it has armed. Without it, they are real. */
  async function behindMonitor(action: AgentAction, announced: string, passedMs?: number) {
    const web = oneScript('case $1 in status) : > asked; until [ -e go ]; do sleep 0.02; done; echo running ;; esac');
    inventory.begin(web(1, 'start'), 'earlier');
    inventory.end(web(1, 'start'), 'done', false);
    executor.submit(web(2, 'status'), answer);
    await soon(() => expect(existsSync(join(settings().haDir, 'asked'))).toBe(true));
    if (passedMs !== undefined) vi.useFakeTimers({ toFake: ['setTimeout'] });
    executor.submit({ ...web(3, action), metaAttributes: { notify_operation: announced } }, answer);
    if (passedMs !== undefined) vi.advanceTimersByTime(passedMs);
    vi.useRealTimers();
    return web;
  }

  it.each([
    ['notify', 'promote', 60_000],
    ['notify', 'start', 60_000],
    ['notify', 'stop', 1900],
    ['reload-agent', '', 60_000],
  ] as const)('%s %s lets it finish after %i ms', async (action, announced, passedMs) => {
    await behindMonitor(action, announced, passedMs);
    writeFileSync(join(settings().haDir, 'go'), '');
    await soon(() => expect(results).toHaveLength(2));
    expect(outcomes()[0]).toEqual([2, 'running']);
  });

  it.each(['stop', 'demote'])('notify %s kills it in the end', async (announced) => {
    await behindMonitor('notify', announced);
    await soon(() => expect(results).toHaveLength(2));
    expect(outcomes()[0]).toEqual([2, 'timeout']);
  });

  it.each(['notify', 'reload-agent'] as const)('%s does not make a later stop wait for it', async (action) => {
    const web = await behindMonitor(action, 'start', 0);
    executor.submit(web(4, 'stop'), answer);
    await soon(() => expect(results).toHaveLength(3));
    expect(outcomes()[0]).toEqual([2, 'timeout']);
  });
});

describe('a built-in agent with a typo in its parameters', () => {
  function resourceOf(type: string, parameters: Record<string, string>) {
    oneScript('');
    calls = { typo: { resource: 'r', class: 'ocf', provider: 'heartbeat', type, parameters } };
    const resource = { written: 'r', kind: 'call', type: `ocf:heartbeat:${type}`, args: ['typo'] } as const;
    return (id: number, action: AgentAction): Operation => ({ ...operation(id, action), resource });
  }

  it.each([
    ['IPaddr2', { ip: '10.0.0.300' }],
    ['IPaddr2', { ipp: '10.0.0.9' }],
    ['IPaddr2', { ip: '10.0.0.9', cidr_netmask: '244' }],
    ['IPaddr2', { ip: '10.0.0.9', cidr_netmask: '24', nic: 'eht0' }],
    ['IPsrcaddr', { ipaddress: '10.0.0' }],
    ['Delay', { startdelay: 'soon' }],
    ['portblock', { protocol: 'tpc', portno: '80', action: 'block' }],
    ['Route', {}],
  ])('counts %s with %j as stopped after its failed start', async (type, parameters) => {
    const call = resourceOf(type, parameters);
    executor.submit(call(1, 'start'), answer);
    executor.submit(call(2, 'stop'), answer);
    await soon(() => expect(results).toHaveLength(2));
    expect(Object.fromEntries(outcomes())).toEqual({ 1: 'failed', 2: 'done' });
    expect(inventory.isEmpty()).toBe(true);
  });

  it('fails the stop of a resource that was running before', async () => {
    const call = resourceOf('IPaddr2', { ip: '10.0.0.300' });
    inventory.keep(call(0, 'start'));
    executor.submit(call(1, 'start'), answer);
    executor.submit(call(2, 'stop'), answer);
    await soon(() => expect(results).toHaveLength(2));
    expect(inventory.entries()).toMatchObject([{ state: 'stop-failed' }]);
  });
});

/** Installs one script `web` in resource.d. `body` gets the action as $1. */
function oneScript(body: string): (id: number, action: AgentAction) => Operation {
  const directory = temporaryDirectory();
  directories.push(directory);
  mkdirSync(join(directory, 'resource.d'));
  writeFileSync(join(directory, 'resource.d/web'), `#!/bin/sh\ncd ${directory}\n${body}\n`, { mode: 0o755 });
  settings = () => ({
    haDir: directory,
    initDir: '/nonexistent',
    ocfRoot: '/nonexistent',
    agentStateDir: directory,
    environment: {},
    conflictCheck: true,
    stopTimeoutMs: 5000,
  });
  return (id, action) => ({
    ...operation(id, action),
    resource: { written: 'web', kind: 'script', type: 'web', args: [] },
    timeoutMs: 60_000,
  });
}

it.each([
  [7, 'not-running', 1],
  [0, 'not-running', 1],
  [8, 'running', 1],
  [1, 'failed', 2],
])(
  'answers the probe of a role from the code %i of its instance as %s, with %i calls',
  async (code, outcome, count) => {
    oneScript('');
    const usual = settings();
    const { haDir } = usual;
    mkdirSync(join(haDir, 'resource.d/test'));
    writeFileSync(join(haDir, 'resource.d/test/db'), `#!/bin/sh\necho >> ${haDir}/calls\nexit ${code}\n`, {
      mode: 0o755,
    });
    const call = {
      resource: 'db',
      class: 'ocf',
      provider: 'test',
      type: 'db',
      parameters: {},
      metaAttributes: {},
      operations: {},
    };
    settings = () => ({ ...usual, ocfRoot: haDir, calls: { c: call } });
    const probe = (id: number, key: string, ...args: string[]): Operation => ({
      ...operation(id, 'status'),
      group: groupKey(key),
      resource: { written: key, kind: 'call', type: 'ocf:test:db', args },
    });
    executor.submit(probe(1, 'db', 'c'), answer);
    executor.submit(probe(2, 'db#promoted', 'c', promotedRole), answer);
    await soon(() => expect(results).toHaveLength(2));
    expect(results[1]).toMatchObject({ id: 2, outcome, exitCode: code });
    expect(readFileSync(join(haDir, 'calls'), 'utf8')).toHaveLength(count);
  },
);

it.each(['stop', 'notify'] as const)('lets a %s preempt a running status query and a waiting one', async (action) => {
  const web = oneScript('case $1 in status) : > asked; exec sleep 1000 ;; stop) : > stopped ;; esac');
  inventory.begin(web(1, 'start'), 'earlier');
  inventory.end(web(1, 'start'), 'done', false);
  executor.submit(web(2, 'status'), answer);
  await soon(() => expect(existsSync(join(settings().haDir, 'asked'))).toBe(true));
  executor.submit(web(3, 'status'), answer);
  // Only the notification of a stop or a demotion preempts. Any other would wait for the query's own timeout.
  executor.submit({ ...web(4, action), metaAttributes: { notify_operation: 'stop' } }, answer);
  await soon(() => expect(results).toHaveLength(3));
  expect(outcomes()).toEqual([
    [3, 'unknown'],
    [2, 'timeout'],
    [4, 'done'],
  ]);
  // Only OCF agents are called for a notification.
  expect(existsSync(join(settings().haDir, 'stopped'))).toBe(action === 'stop');
});

it('lets the status decide about a failed stop, but only if it has reported "running" before', async () => {
  const web = oneScript('case $1 in status) cat state ;; stop) echo stopped > state; exit 1 ;; esac');
  const state = (content: string): void => writeFileSync(join(settings().haDir, 'state'), `${content}\n`);
  const started = (): void => {
    inventory.begin(web(0, 'start'), 'earlier');
    inventory.end(web(0, 'start'), 'done', false);
  };
  started();
  state('stopped');
  executor.submit(web(1, 'status'), answer);
  executor.submit(web(2, 'stop'), answer);
  await soon(() => expect(results).toHaveLength(2));
  expect(results[1]).toMatchObject({ outcome: 'failed' });

  started();
  state('running');
  executor.submit(web(3, 'status'), answer);
  await soon(() => expect(results).toHaveLength(3));
  executor.submit(web(4, 'stop'), answer);
  await soon(() => expect(results).toHaveLength(4));
  expect(results[3]).toMatchObject({ outcome: 'done', reason: expect.stringContaining('its stop action failed') });
  expect(inventory.isEmpty()).toBe(true);
});

/** Submits more starts than there are process slots. `slow` never finishes, and `quick` records that it was started. */
function submitNineStarts(): string {
  const directory = temporaryDirectory();
  directories.push(directory);
  mkdirSync(join(directory, 'resource.d'));
  const script = (start: string): string =>
    `#!/bin/sh\ncase $2 in\nstatus) echo stopped ;;\nstart) : > ${directory}/started.$1; ${start} ;;\nesac\n`;
  writeFileSync(join(directory, 'resource.d/slow'), script('exec sleep 1000'), { mode: 0o755 });
  writeFileSync(join(directory, 'resource.d/quick'), script('exit 0'), { mode: 0o755 });
  settings = () => ({
    haDir: directory,
    initDir: '/nonexistent',
    ocfRoot: '/nonexistent',
    agentStateDir: directory,
    environment: {},
    conflictCheck: true,
    stopTimeoutMs: 5000,
  });
  for (let id = 1; id <= 9; id += 1) executor.submit(scriptStart(id, id < 9 ? 'slow' : 'quick'), answer);
  return directory;
}

const scriptStart = (id: number, type: string): Operation => ({
  ...operation(id, 'start'),
  resource: { written: `${type}::${id}`, kind: 'script', type, args: [`${id}`] },
  timeoutMs: 60_000,
});

it('drops a start that was waiting for a slot when the guardian acted, and does not hold its resource', async () => {
  const directory = submitNineStarts();
  await soon(() => {
    for (let id = 1; id < 9; id += 1) expect(existsSync(join(directory, `started.${id}`))).toBe(true);
  });
  executor.killInFlight();
  await soon(() => expect(results).toHaveLength(9));
  expect(existsSync(join(directory, 'started.9'))).toBe(false);
  expect(results.find(({ id }) => id === 9)).toMatchObject({ outcome: 'unknown', reason: 'stopped by the guardian' });
  // The eight killed starts have not failed either, because a failure would count against the resource.
  expect(new Set(results.map(({ outcome }) => outcome))).toEqual(new Set(['unknown']));
  expect(inventory.entries().map(({ resource }) => resource.type)).toEqual(Array.from({ length: 8 }, () => 'slow'));
});

it('keeps a resource that was already held when its waiting start is dropped', async () => {
  inventory.begin(scriptStart(9, 'quick'), 'earlier');
  inventory.end(scriptStart(9, 'quick'), 'timeout', false);
  const directory = submitNineStarts();
  await soon(() => expect(existsSync(join(directory, 'started.8'))).toBe(true));
  executor.killInFlight();
  await soon(() => expect(results).toHaveLength(9));
  expect(inventory.holds(scriptStart(9, 'quick'))).toBe(true);
});

it('returns "failed" with the reason after an exception, and continues with the next operation', async () => {
  executor.submit(scriptStart(1, 'quick'), answer);
  await soon(() => expect(results).toHaveLength(1));
  expect(results[0]).toMatchObject({ outcome: 'failed', reason: expect.stringContaining('no script is run here') });
  expect(inventory.entries()).toMatchObject([{ state: 'unknown' }]);
  network.net.links = () => {
    throw new Error('a fault of the agent');
  };
  executor.submit(operation(2, 'start'), answer);
  executor.release([operation(3, 'stop', '10.0.0.7')], answer);
  await soon(() => expect(results).toHaveLength(3));
  expect(outcomes().sort()).toEqual([
    [1, 'failed'],
    [2, 'failed'],
    [3, 'failed'],
  ]);
  await soon(() => expect(executor.isBusy()).toBe(false));
});

it('accepts a stop without an agent if the resource never started, but not if it runs', async () => {
  settings = () => ({
    haDir: '/nonexistent',
    initDir: '/nonexistent',
    ocfRoot: '/nonexistent',
    agentStateDir: '/nonexistent',
    environment: {},
    conflictCheck: true,
    stopTimeoutMs: 5000,
  });
  const stop = (id: number): Operation => ({ ...scriptStart(id, 'missing'), action: 'stop' });
  executor.submit(scriptStart(1, 'missing'), answer);
  executor.submit({ ...stop(2), resource: scriptStart(1, 'missing').resource }, answer);
  await soon(() => expect(results).toHaveLength(2));
  expect(outcomes()).toEqual([
    [1, 'failed'],
    [2, 'done'],
  ]);
  expect(inventory.isEmpty()).toBe(true);

  // The resource was started before its script was removed: S9 (a failed stop blocks every start).
  inventory.begin(scriptStart(3, 'missing'), 'earlier');
  inventory.end(scriptStart(3, 'missing'), 'done', false);
  executor.submit({ ...stop(4), resource: scriptStart(3, 'missing').resource }, answer);
  await soon(() => expect(results).toHaveLength(3));
  expect(outcomes()[2]).toEqual([4, 'failed']);
  expect(inventory.entries()).toMatchObject([{ state: 'stop-failed' }]);
});

it('accepts a stop if the agent reported at the start that its service is not installed', async () => {
  const directory = temporaryDirectory();
  directories.push(directory);
  mkdirSync(join(directory, 'resource.d', 'heartbeat'), { recursive: true });
  writeFileSync(join(directory, 'resource.d', 'heartbeat', 'Filesystem'), '#!/bin/sh\nexit 5\n', { mode: 0o755 });
  settings = () => ({
    haDir: '/nonexistent',
    initDir: '/nonexistent',
    ocfRoot: directory,
    agentStateDir: directory,
    environment: { PATH: '/usr/bin:/bin' },
    conflictCheck: true,
    stopTimeoutMs: 20_000,
  });
  const resource = {
    written: 'Filesystem::/dev/sdb1::/srv',
    kind: 'script',
    type: 'Filesystem',
    args: ['/dev/sdb1', '/srv'],
  } as const;
  const ask = (id: number, action: AgentAction): void =>
    executor.submit({ ...operation(id, action), resource, timeoutMs: 20_000 }, answer);
  ask(1, 'start');
  ask(2, 'stop');
  await soon(() => expect(results).toHaveLength(2));
  expect(results).toMatchObject([
    { outcome: 'failed', exitCode: 5 },
    { outcome: 'done', exitCode: 5 },
  ]);
  expect(inventory.isEmpty()).toBe(true);

  // The resource has run and its package is gone, so its stop cannot be confirmed.
  inventory.begin({ ...operation(3, 'start'), resource }, 'earlier');
  inventory.end({ ...operation(3, 'start'), resource }, 'done', false);
  ask(4, 'stop');
  await soon(() => expect(results).toHaveLength(3));
  expect(outcomes()[2]).toEqual([4, 'failed']);
});

it('does not let a fallback agent stop a service that a since removed script has started', async () => {
  const directory = temporaryDirectory();
  directories.push(directory);
  const script = join(directory, 'resource.d', 'MailTo');
  mkdirSync(join(directory, 'resource.d'));
  settings = () => ({
    haDir: directory,
    initDir: '/nonexistent',
    ocfRoot: '/nonexistent',
    agentStateDir: join(directory, 'state'),
    environment: {},
    conflictCheck: false,
    stopTimeoutMs: 5000,
  });
  const clock = { nowUs: () => 1, wallSeconds: () => 0 };
  const own = createBuiltInRunner({
    net: network.net,
    nowUs: clock.nowUs,
    haDir: () => directory,
    settings,
    conflictCheck: () => false,
    log: () => undefined,
    conflict: () => undefined,
  });
  const mine = createExecutor({ clock, inventory, builtIn: own, tokenPrefix: 'test', settings });
  const resource = { written: 'MailTo::root', kind: 'script', type: 'MailTo', args: ['root'] } as const;
  const run = (action: AgentAction): Promise<OperationResult> =>
    new Promise((resolve) =>
      mine.submit({ id: 1, group: groupKey('g'), index: 0, resource, action, timeoutMs: 5000 }, resolve),
    );

  writeFileSync(script, '#!/bin/sh\n[ "$2" = status ] && echo stopped\nexit 0\n', { mode: 0o755 });
  expect((await run('start')).outcome).toBe('done');
  rmSync(script);
  expect(await run('stop')).toMatchObject({
    outcome: 'failed',
    reason: expect.stringContaining('no longer exists') as string,
  });
  writeFileSync(script, '#!/bin/sh\nexit 0\n', { mode: 0o755 });
  expect((await run('stop')).outcome, 'put back').toBe('done');
  rmSync(script);
  expect([(await run('start')).outcome, (await run('stop')).outcome], 'its own start').toEqual(['done', 'done']);
  const found = { id: 1, group: groupKey('g'), index: 0, resource, action: 'start', timeoutMs: 5000 } as const;
  inventory.keep(markAdopted(settings(), { ...found, isAdopted: true }));
  expect((await run('stop')).outcome, 'adopted without an answer of the fallback').toBe('failed');
  inventory.keep(markAdopted(settings(), { ...found, isAdopted: true, isConfirmed: true }));
  expect((await run('stop')).outcome, 'adopted after its own probe').toBe('done');
});
