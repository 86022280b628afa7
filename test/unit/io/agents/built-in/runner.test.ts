import { expect, it, vi } from 'vitest';
import type { NetworkLink } from '../../../../../resource-agents/context.ts';
import { groupKey } from '../../../../../src/core/base/types.ts';
import { createBuiltInRunner } from '../../../../../src/io/agents/built-in/runner.ts';
import type { AddressConflict, AgentAction, Operation } from '../../../../../src/ports/agents.ts';
import { soon } from '../../../../support/soon.ts';
import { fakeNetwork } from '../../../resource-agents/fake-network.ts';

const links: NetworkLink[] = [
  { index: 2, name: 'eth0', hardware: Uint8Array.of(2, 0, 0, 0, 0, 2), up: true, loopback: false, ethernet: true },
];

function setUp() {
  const network = fakeNetwork(links, []);
  const conflicts: AddressConflict[] = [];
  const runner = createBuiltInRunner({
    net: network.net,
    nowUs: () => 1,
    haDir: () => '/nonexistent',
    conflictCheck: () => true,
    log: () => undefined,
    conflict: (conflict) => void conflicts.push(conflict),
  });
  return { network, runner, conflicts };
}

const operation = (action: AgentAction, more: Partial<Operation> = {}): Operation => ({
  id: 5,
  group: groupKey('g'),
  index: 0,
  resource: { written: '10.0.0.9/24/eth0', kind: 'script', type: 'IPaddr', args: ['10.0.0.9/24/eth0'] },
  action,
  timeoutMs: 5000,
  ...more,
});

it('does not configure an address once its start was cancelled while it waited for answers', async () => {
  const { network, runner } = setUp();
  const start = runner.run(operation('start', { careful: true }));
  await soon(() => expect(network.actions).toContain('probe 10.0.0.9 eth0'));
  runner.cancel(operation('stop'));
  expect(await start).toMatchObject({ outcome: 'failed', reason: 'cancelled' });
  expect(network.addresses).toEqual([]);
});

it('does not configure an address if the start was cancelled during a slow command', async () => {
  const { network, runner } = setUp();
  const links = network.net.links();
  let answer: () => void = () => undefined;
  network.net.links = () =>
    new Promise((resolve) => {
      answer = () => resolve(links);
    });
  const start = runner.run(operation('start'));
  runner.cancel(operation('stop'));
  answer();
  expect(await start).toMatchObject({ outcome: 'failed', reason: 'cancelled' });
  expect(network.addresses).toEqual([]);
});

it('ends a start at its timeout, and prevents it from configuring the address later', async () => {
  const { network, runner } = setUp();
  expect(await runner.run(operation('start', { careful: true, timeoutMs: 30 }))).toMatchObject({ outcome: 'timeout' });
  expect(network.addresses).toEqual([]);
});

it('stops announcing after a stop', async () => {
  vi.useFakeTimers();
  try {
    const { network, runner } = setUp();
    await runner.run(operation('start'));
    await vi.advanceTimersByTimeAsync(250);
    expect(network.actions.filter((deed) => deed.startsWith('announce'))).toHaveLength(2);
    await runner.run(operation('stop'));
    await vi.advanceTimersByTimeAsync(5000);
    expect(network.actions.filter((deed) => deed.startsWith('announce'))).toHaveLength(2);
  } finally {
    vi.useRealTimers();
  }
});

it('does not cancel the repeated announcements of a start for a probe or a periodic announcement', async () => {
  vi.useFakeTimers();
  try {
    const { network, runner } = setUp();
    await runner.run(operation('start'));
    await runner.run(operation('status'));
    await vi.advanceTimersByTimeAsync(5000);
    expect(network.actions.filter((deed) => deed.startsWith('announce'))).toHaveLength(3);
  } finally {
    vi.useRealTimers();
  }
});

it('reports an address conflict together with the start operation', async () => {
  vi.useFakeTimers();
  try {
    const { network, runner, conflicts } = setUp();
    network.owners.set('10.0.0.9', '02:00:00:00:00:99');
    expect(await runner.run(operation('start'))).toMatchObject({ outcome: 'done' });
    await vi.advanceTimersByTimeAsync(250);
    expect(conflicts).toMatchObject([{ operationId: 5, group: 'g', hardwareAddress: '02:00:00:00:00:99' }]);
  } finally {
    vi.useRealTimers();
  }
});

it('reports that a refused start left nothing running', async () => {
  const { network, runner } = setUp();
  network.refuse('netlink-refused');
  expect(await runner.run(operation('start'))).toMatchObject({ outcome: 'failed', gone: true });
});

it.each(['300.1.1.1/24/eth0', '10.0.0.9/24/eth0/10.0.0.255/x'])(
  'stops %s, which can never have started, so that an invalid entry does not block the group',
  async (entry) => {
    const wrong = { written: entry, kind: 'script', type: 'IPaddr', args: [entry] } as const;
    const { runner } = setUp();
    expect(await runner.run(operation('start', { resource: wrong }))).toMatchObject({ outcome: 'failed' });
    expect(await runner.run(operation('stop', { resource: wrong }))).toMatchObject({ outcome: 'done' });
  },
);

it('does not report an address as stopped if its OCF parameter file is missing', async () => {
  const resource = { written: 'OCF::IPaddr::x', kind: 'ocf', type: 'IPaddr', args: ['x'] } as const;
  expect(await setUp().runner.run(operation('stop', { resource }))).toMatchObject({ outcome: 'failed' });
});

it('returns "failed" with the reason if the agent throws', async () => {
  const { network, runner } = setUp();
  network.net.links = () => {
    throw new Error('out of memory');
  };
  expect(await runner.run(operation('start'))).toMatchObject({
    outcome: 'failed',
    reason: expect.stringContaining('out of memory'),
    gone: false,
  });
});

it('serves only the built-in agent types', () => {
  const { runner } = setUp();
  const of = (type: string) => runner.serves({ resource: { ...operation('start').resource, type } });
  expect(['IPaddr', 'IPaddr2', 'IPv6addr', 'httpd', 'constructor'].map(of)).toEqual([true, true, true, false, false]);
});
