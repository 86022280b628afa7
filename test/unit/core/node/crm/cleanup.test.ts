/** A cleanup on either node clears the failures on both, also by the name of a group or clone. */

import { describe, expect, it } from 'vitest';
import { nonEmpty } from '../../../../../src/core/base/non-empty.ts';
import { groupKey } from '../../../../../src/core/base/types.ts';
import type { CrmConfiguration } from '../../../../../src/core/config/crm-configuration.ts';
import type { OperationResult } from '../../../../../src/core/node/agents.ts';
import type { NodeCommand } from '../../../../../src/core/node/events.ts';
import { messageOf, textOf } from '../../../../../src/core/transport/codec/message.ts';
import { cibOf, dummy } from '../../../planner/cluster.ts';
import { LoneNode, node1, nodeOptions, resourceOf } from '../lone-node.ts';
import { Pair } from './pair.ts';

const resources = ['db', 'web'].map((id) => ({
  id,
  agent: '',
  call: id,
  startTimeoutMs: 1000,
  stopTimeoutMs: 1000,
  ...(id === 'db' ? { within: ['store'] } : {}),
}));
const crm: CrmConfiguration = {
  digest: '0123456789abcdef',
  resources,
  requiresFencing: false,
  isStartFailureFatal: true,
};
const groups = resources.map(({ id }, index) => ({
  key: groupKey(id),
  index,
  owner: node1,
  resources: nonEmpty([resourceOf(id)]),
}));

function withFailures(): LoneNode {
  const node = new LoneNode({ crm, groups }).boot().heard();
  const failure = { task: 'monitor', intervalMs: 1000, exitCode: 7, count: 1, lastUs: 0 } as const;
  node.state.crm!.failures = [
    { ...failure, resource: 'db' },
    { ...failure, resource: 'web' },
  ];
  return node.forget();
}

const failed = ({ state }: LoneNode): string[] => state.crm!.failures.map(({ resource }) => resource);
const asked = (node: LoneNode): (string | undefined)[] =>
  node
    .ofType('send')
    .filter(({ message }) => textOf(message, 't') === 'pbcleanup')
    .map(({ message }) => textOf(message, 'group'));
const cleanup = (node: LoneNode, more: Omit<Extract<NodeCommand, { verb: 'cleanup' }>, 'verb'>): LoneNode =>
  node.command({ verb: 'cleanup', ...more });

it('is forwarded to the peer', () => {
  const node = cleanup(withFailures(), { group: 'web' });
  expect([failed(node), asked(node)]).toEqual([['db'], ['web']]);
});

it('does not touch the node that was not named', () => {
  const there = cleanup(withFailures(), { group: 'web', node: 'node2' });
  expect([failed(there), asked(there)]).toEqual([['db', 'web'], ['web']]);
  const here = cleanup(withFailures(), { group: 'web', node: 'node1' });
  expect([failed(here), asked(here)]).toEqual([['db'], []]);
});

it('finds a resource by the name of its group', () => {
  expect(failed(cleanup(withFailures(), { group: 'store' }))).toEqual(['web']);
});

it('carries out a forwarded cleanup, and does not forward it again', () => {
  const node = withFailures();
  node.message(messageOf('pbcleanup', { group: 'db' }));
  expect([failed(node), asked(node)]).toEqual([['web'], []]);
});

describe('after a failed stop', () => {
  const called = groups.map((group) => ({
    ...group,
    resources: nonEmpty([{ written: group.key, kind: 'call' as const, type: '', args: [group.key] }]),
  }));
  const failedStopCase = (status: Partial<OperationResult> & Pick<OperationResult, 'outcome'>): string => {
    const node = new LoneNode({ crm, groups: called })
      .boot({}, { stickyStopFailures: ['db'] })
      .heard()
      .peerReports()
      .forget();
    expect(node.state.groups[0]!.ownership).toBe('stopFailed');
    node.answer = ({ action }) => (action === 'status' ? 'hold' : 'failed');
    cleanup(node, { group: 'db' });
    const [question] = node.held;
    expect(question).toMatchObject({ action: 'status', endsHold: true });
    // It may run, and the peer must not start it, until the agent has reported otherwise.
    expect(node.state.groups[0]!.ownership).toBe('unknown');
    const { outcome, ...more } = status;
    node.result(question!, outcome, more);
    const stops = node.ofType('operation').filter(({ operation }) => operation.action === 'stop');
    return `${node.state.groups[0]!.ownership} ${stops.length > 0 ? 'stopped again' : 'no stop'}`;
  };

  it.each([
    ['it does not run', { outcome: 'not-running', exitCode: 7 }],
    ['it is not installed', { outcome: 'failed', exitCode: 5 }],
  ] as const)('ends the failure if the probe says that %s', (_, status) => {
    expect(failedStopCase(status)).toBe('stopped no stop');
  });

  it.each([
    ['it runs', { outcome: 'running', exitCode: 0 }],
    ['it is broken', { outcome: 'failed', exitCode: 1 }],
    ['nothing in time', { outcome: 'timeout' }],
  ] as const)('stops it again if the probe says %s', (_, status) => {
    expect(failedStopCase(status)).toMatch(/^(stopping|stopFailed) stopped again$/);
  });
});

it.each(['present', 'former', 'node2'])('finds a resource whose stop failed before it was renamed: %s', (how) => {
  const at = (name: string, node: string) => `<rsc_location id="l" rsc="${name}" node="${node}" score="100"/>`;
  const pair = new Pair(cibOf(dummy('former'), {}, at('former', 'node1')));
  const { node1: failedStopCase, node2: other } = pair.nodes;
  failedStopCase.answer = ({ action }) => (action === 'stop' ? 'failed' : action === 'status' ? 'running' : 'done');
  for (const name of ['former', 'present']) {
    const cib = cibOf(dummy(name), {}, at(name, 'node2'));
    pair.reload('node1', cib).reload('node2', cib).rounds(30);
  }
  expect(pair.held).toEqual({ node1: ['former'], node2: [] });
  failedStopCase.answer = ({ action }) => (action === 'status' ? 'not-running' : 'done');
  cleanup(how === 'node2' ? other : failedStopCase, { group: how === 'node2' ? 'present' : how });
  for (const { message } of other.ofType('send'))
    if (textOf(message, 't') === 'pbcleanup') failedStopCase.message(message);
  expect(pair.rounds(40).held).toEqual({ node1: [], node2: ['present'] });
  expect(failed(failedStopCase)).toEqual([]);
});

describe('on a node that has no configuration yet', () => {
  function waiting(): LoneNode {
    const failure = { task: 'start', intervalMs: 0, exitCode: 1, count: 1_000_000, lastUs: 0 } as const;
    const crmFailures = resources.map(({ id }) => ({ ...failure, resource: id }));
    return new LoneNode({ groups: [], awaitsCib: true }).boot({ adopted: true }, { crmFailures }).heard();
  }
  const failedAfterLoading = (node: LoneNode): string[] => {
    node.dispatch({ type: 'reconfigure', settings: nodeOptions('node1', { crm, groups, awaitsCib: false }) });
    return node.state.crm!.failures.map(({ resource }) => resource);
  };
  const others = resources.map(({ id }) => id).filter((id) => id !== 'db');

  it('a cleanup of everything clears the failures of an earlier daemon', () => {
    const node = waiting().command({ verb: 'cleanup' });
    expect(node.replies).toEqual(['1 ok final']);
    expect(failedAfterLoading(node)).toEqual([]);
  });

  it.each(['db', 'store'])('a cleanup of %s clears the failures of that resource only', (group) => {
    const node = waiting().command({ verb: 'cleanup', group });
    expect(node.replies).toEqual(['1 ok final']);
    expect(failedAfterLoading(node)).toEqual(others);
  });

  it('a cleanup on the peer reaches it', () => {
    const node = waiting().peerReports();
    node.message(messageOf('pbcleanup', { group: 'store', pbto: node.state.generation.toString(16) }));
    expect(failedAfterLoading(node)).toEqual(others);
  });
});
