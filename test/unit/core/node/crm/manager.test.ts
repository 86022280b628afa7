import { describe, expect, it } from 'vitest';
import { nonEmpty } from '../../../../../src/core/base/non-empty.ts';
import { groupKey } from '../../../../../src/core/base/types.ts';
import type { CrmConfiguration } from '../../../../../src/core/config/crm-configuration.ts';
import { situationNow } from '../../../../../src/core/node/crm/question.ts';
import type { CrmPlan, CrmQuestion, CrmTask } from '../../../../../src/core/node/crm-plan.ts';
import type { CrmReport } from '../../../../../src/core/node/ownership/report-state.ts';
import { inventoryOf, LoneNode, ms, node1, nodeOptions, resourceOf } from '../lone-node.ts';

const digest = '0123456789abcdef';
const crm: CrmConfiguration = {
  digest,
  resources: ['a', 'b'].map((id) => ({ id, agent: '', call: id, startTimeoutMs: 1000, stopTimeoutMs: 1000 })),
  requiresFencing: false,
  isStartFailureFatal: true,
};
const groups = ['a', 'b'].map((id, index) => ({
  key: groupKey(id),
  index,
  owner: node1,
  resources: nonEmpty([resourceOf(id)]),
}));
const word = (coordinator: typeof node1, more: Partial<CrmReport> = {}): { readonly crm: CrmReport } => ({
  crm: {
    coordinator,
    canCoordinate: true,
    configuration: digest,
    stops: [],
    starts: [],
    moves: [],
    calls: [],
    answered: [],
    notifications: {},
    failures: [],
    ...more,
  },
});

/** node1 coordinates. */
function settled(self: 'node1' | 'node2' = 'node1', changes = {}): LoneNode {
  const coordinator = node1;
  const options = { crm, groups, ...changes };
  return new LoneNode(options, self)
    .boot()
    .heard()
    .peerReports({}, word(coordinator))
    .peerReports({}, word(coordinator));
}

const questions = (node: LoneNode): CrmQuestion[] => node.ofType('ask').map(({ question }) => question);

function answer(node: LoneNode, ...tasks: readonly CrmTask[]): void {
  const plan: CrmPlan = { id: questions(node).at(-1)!.id, tasks, idle: [] };
  node.dispatch({ type: 'planned', plan });
}

const start = (resource: string, node: string, ...after: number[]): CrmTask => ({
  task: 'start',
  resource,
  node,
  after,
});

describe('a node that probes its resources', () => {
  it('reports results with the next keepalive while many probes are open, and the last ones at once', () => {
    const ids = Array.from({ length: 10 }, (_, at) => `r${at}`);
    const resources = ids.map((id) => ({ id, agent: '', call: id, startTimeoutMs: 1000, stopTimeoutMs: 1000 }));
    const many = ids.map((id, index) => ({
      key: groupKey(id),
      index,
      owner: node1,
      resources: nonEmpty([resourceOf(id)]),
    }));
    const node = new LoneNode({ crm: { ...crm, resources }, groups: many });
    node.answer = () => 'hold';
    node.boot().heard().peerReports({}, word(node1)).forget();
    for (const operation of [...node.held]) node.result(operation, 'not-running');
    const hurries = node.ofType('advertise').map(({ immediately }) => immediately);
    expect(hurries.slice(0, 2)).toEqual([false, false]);
    expect(hurries.slice(2)).toEqual(Array(hurries.length - 2).fill(true));
    expect(hurries.length).toBeGreaterThan(8);
  });
});

describe('the coordinator', () => {
  it('asks the planner once, and starts resources in the order of the plan', () => {
    const node = settled();
    expect(questions(node)).toHaveLength(1);
    answer(node, start('a', 'node1'), start('b', 'node1', 0));
    expect(node.changes).toEqual(['start a#0', 'start b#0']);
  });

  it('offers a resource that the peer is to start, and withdraws the offer once it runs there', () => {
    const node = settled();
    answer(node, start('a', 'node2'));
    expect([node.states, node.changes]).toEqual(['offered stopped', []]);
    node.peerReports({ a: 'starting' }, word(node1)).peerReports({ a: 'running' }, word(node1));
    expect(node.states).toBe('stopped stopped');
  });

  it('does not repeat and withdraw the offer with every report while the peer is starting the resource', () => {
    const node = settled();
    answer(node, start('a', 'node2'));
    node.peerReports({ a: 'starting' }, word(node1));
    const withdrawnAt = node.state.groups[0]!.withdrawnAtVersion;
    expect(withdrawnAt).toBe(node.state.reportVersion);
    node.peerReports({ a: 'starting', b: 'startFailed' }, word(node1)).peerReports({ a: 'starting' }, word(node1));
    expect(node.state.groups[0]!.withdrawnAtVersion).toBe(withdrawnAt);
  });

  it('reports a stopped service to the planner although its script exited with 0', () => {
    const monitoring = { intervalMs: 1000, intervalsMs: {}, failuresMax: 3, failureWindowMs: 600_000 };
    const node = settled('node1', { monitoring });
    node.answer = ({ action }) => (action === 'status' ? 'running' : 'done');
    answer(node, start('a', 'node1'));
    node.pass(2500).forget();
    node.answer = () => 'hold';
    node.pass(1500);
    const [status] = node.held;
    node.result(status!, 'not-running', { exitCode: 0 });
    expect(questions(node).at(-1)?.nodes[0]?.failures).toMatchObject([
      { resource: 'a', task: 'monitor', exitCode: 7, count: 1, isPresent: true },
    ]);
  });

  it('begins nothing while the peer has another configuration', () => {
    const other = word(node1, { configuration: 'fedcba9876543210' });
    const node = new LoneNode({ crm, groups }).boot().heard().peerReports({}, other).peerReports({}, other);
    expect(questions(node)).toEqual([]);
  });

  it('raises an alarm for as long as such a difference lasts', () => {
    const other = word(node1, { configuration: 'fedcba9876543210' });
    const node = new LoneNode({ crm, groups }).boot().heard().peerReports({}, other).peerReports({}, other);
    const isNotified = (): boolean => node.state.alarms.has('crm-configurations-differ');
    node.peerReports({}, other);
    expect(isNotified()).toBe(false);
    expect(node.pass(10_000) && isNotified()).toBe(true);
    node.peerReports({}, word(node1));
    expect(isNotified()).toBe(false);
  });

  it('aborts the plan when the peer applies another configuration', () => {
    const node = settled();
    node.answer = () => 'hold';
    answer(node, start('a', 'node1'), start('b', 'node1', 0));
    node.peerReports({}, word(node1, { configuration: 'fedcba9876543210' }));
    node.answer = () => 'done';
    node.result(node.held[0]!, 'done');
    expect(node.changes).toEqual(['start a#0']);
  });

  it('gives the age of a failure of the peer, whichever node coordinates and whenever it is requested', () => {
    const failure = { resource: 'b', task: 'start', intervalMs: 0, exitCode: 1, count: 1 } as const;
    const follower = settled('node2').peerReports({}, word(node1, { failures: [failure] }));
    // The peer keeps reporting the failure.
    for (let second = 0; second < 5; second++)
      follower.pass(1000).peerReports({}, word(node1, { failures: [failure] }));
    const there = situationNow(follower.state)?.nodes.find(({ name }) => name === 'node1');
    expect(there?.failures).toMatchObject([{ resource: 'b', ageMs: 5000 }]);
  });

  it('asks again after a plan was aborted, even if the situation is the same as before', () => {
    const node = settled();
    answer(node, start('a', 'node2'));
    const failure = { resource: 'b', task: 'start', intervalMs: 0, exitCode: 1, count: 1 } as const;
    node
      .peerReports({}, word(node1, { failures: [failure] }))
      .forget()
      .peerReports({}, word(node1));
    expect(questions(node)).toHaveLength(1);
    answer(node, start('a', 'node2'));
    expect(node.states).toBe('offered stopped');
  });

  it('ignores an answer to an outdated question', () => {
    const node = settled();
    const { id } = questions(node)[0]!;
    node.silent();
    node.forget().dispatch({ type: 'planned', plan: { id, tasks: [start('a', 'node1')], idle: [] } });
    expect(node.changes).toEqual([]);
  });
});

describe('without a configuration', () => {
  /** Returns a node whose resources an earlier daemon started. */
  function restarted(): LoneNode {
    const node = new LoneNode({ groups: [], awaitsCib: true });
    const inventory = groups.flatMap((group) => inventoryOf(group));
    return node.boot({ adopted: true, inventory, lastBeatUs: node.nowUs }).heard().peerReports({}).peerReports({});
  }

  it('stops nothing that runs, and asks the planner once a configuration arrives', () => {
    const node = restarted().pass(20_000);
    expect(node.changes).toEqual([]);
    node.dispatch({ type: 'reconfigure', settings: nodeOptions('node1', { groups, crm, awaitsCib: false }) });
    node.peerReports({}, word(node1)).peerReports({}, word(node1));
    expect(questions(node).at(-1)?.nodes[0]?.resources).toMatchObject({ a: 'running', b: 'running' });
    expect(node.changes).toEqual([]);
  });

  it('probes a resource that has run since before an earlier agent host died, and does not stop it (S10)', () => {
    const node = new LoneNode({ groups: [], awaitsCib: true });
    node.answer = ({ action }) => (action === 'status' ? 'running' : 'done');
    const [ground, above] = groups.flatMap((group) => inventoryOf(group));
    const inventory = [{ ...ground!, state: 'unknown', wasRunning: true }, above!] as const;
    node.boot({ adopted: true, inventory, lastBeatUs: node.nowUs }).heard().peerReports({}).peerReports({});
    expect(node.changes).not.toContain('stop a#0');
    expect(node.state.groups.map(({ ownership }) => ownership)).toEqual(['running', 'running']);
  });

  it('demotes before it stops if it has probed both instance and role, and the peer holds them', () => {
    const node = new LoneNode({ groups: [], awaitsCib: true });
    node.answer = ({ action }) => (action === 'status' ? 'running' : 'done');
    const inventory = ['a', 'a#promoted'].map(
      (group) =>
        ({
          group: groupKey(group),
          index: 0,
          resource: resourceOf(group),
          state: 'unknown',
          wasRunning: true,
        }) as const,
    );
    node
      .boot({ adopted: true, inventory, lastBeatUs: node.nowUs })
      .heard()
      .peerReports({ a: 'running', 'a#promoted': 'running' });
    expect(node.changes).toEqual(['stop a#promoted#0', 'stop a#0']);
  });

  it('remembers a failed stop of the peer (S9)', () => {
    const node = new LoneNode({ groups: [], awaitsCib: true }).boot({}, { stopFailedAtPeer: ['a'] }).pass(1000);
    expect(node.ofType('persist').filter(({ name }) => name === 'stuck-at-peer.json')).toEqual([]);
    node.dispatch({ type: 'reconfigure', settings: nodeOptions('node1', { groups, crm, awaitsCib: false }) });
    expect(node.state.groups.map(({ stopFailedAtPeer }) => stopFailedAtPeer)).toEqual([true, false]);
  });

  it('stops everything when it leaves', () => {
    const node = restarted();
    node.dispatch({ type: 'stopRequested' });
    expect(node.pass(20_000).changes).toEqual(['stop b#0', 'stop a#0']);
  });
});

describe('the node that does not coordinate', () => {
  it('starts offered resources, and stops those that the coordinator lists', () => {
    const node = settled('node2');
    node.peerReports({ a: 'offered' }, word(node1));
    expect(node.changes).toEqual(['start a#0']);
    node.peerReports({ a: 'stopped' }, word(node1, { stops: ['a'] }));
    expect(node.changes).toEqual(['start a#0', 'stop a#0']);
  });

  it('does not stop a resource that was unmanaged while the order was in transit', () => {
    const node = settled('node2').peerReports({ a: 'offered' }, word(node1));
    node
      .command({ verb: 'unmanage', group: 'a', at: 'now' })
      .peerReports({ a: 'stopped' }, word(node1, { stops: ['a'] }));
    expect(node.changes).toEqual(['start a#0']);
    node.dispatch({ type: 'stopRequested' });
    expect(node.changes).toEqual(['start a#0', 'stop a#0']);
  });

  it('does not notify a resource that was unmanaged while the call was in transit', () => {
    const calls = [{ id: '1.0', resource: 'a', type: 'pre', operation: 'stop' }] as const;
    const node = settled('node2').peerReports({ a: 'offered' }, word(node1));
    node.command({ verb: 'unmanage', group: 'a', at: 'now' }).peerReports({ a: 'stopped' }, word(node1, { calls }));
    expect(node.changes).toEqual(['start a#0']);
  });

  it('starts nothing that is offered under another configuration', () => {
    const node = settled('node2').peerReports({ a: 'offered' }, word(node1, { configuration: 'fedcba9876543210' }));
    expect(node.changes).toEqual([]);
  });

  it('does not ask its planner', () => {
    expect(questions(settled('node2'))).toEqual([]);
  });

  it('coordinates when it is alone', () => {
    const node = settled('node2').silent().pass(ms(0.001));
    expect(questions(node)).toHaveLength(1);
    answer(node, start('a', 'node2'));
    expect(node.changes).toEqual(['start a#0']);
  });
});
