import { describe, expect, it } from 'vitest';
import { nonEmpty } from '../../../../src/core/base/non-empty.ts';
import { groupKey } from '../../../../src/core/base/types.ts';
import type { CrmConfiguration } from '../../../../src/core/config/crm-configuration.ts';
import { situationNow } from '../../../../src/core/node/crm/question.ts';
import type { CrmPlan, CrmQuestion, CrmTask } from '../../../../src/core/node/crm-plan.ts';
import type { CrmReport } from '../../../../src/core/node/ownership/report-state.ts';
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
    notices: {},
    failures: [],
    ...more,
  },
});

/** node1 coordinates. */
function settled(self: 'node1' | 'node2' = 'node1', changes = {}): LoneNode {
  const coordinator = node1;
  const options = { crm, groups, ...changes };
  return new LoneNode(options, self).boot().heard().says({}, word(coordinator)).says({}, word(coordinator));
}

const questions = (node: LoneNode): CrmQuestion[] => node.ofType('ask').map(({ question }) => question);

function answer(node: LoneNode, ...tasks: readonly CrmTask[]): void {
  const plan: CrmPlan = { id: questions(node).at(-1)!.id, tasks, idle: [] };
  node.give({ type: 'planned', plan });
}

const start = (resource: string, node: string, ...after: number[]): CrmTask => ({
  task: 'start',
  resource,
  node,
  after,
});

describe('a node that looks for what runs here', () => {
  it('says each answer with the next keepalive while many are open, and the last ones at once', () => {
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
    node.boot().heard().says({}, word(node1)).forget();
    for (const operation of [...node.held]) node.result(operation, 'not-running');
    const hurries = node.ofType('advertise').map(({ immediately }) => immediately);
    expect(hurries.slice(0, 2)).toEqual([false, false]);
    expect(hurries.slice(2)).toEqual(Array(hurries.length - 2).fill(true));
    expect(hurries.length).toBeGreaterThan(8);
  });
});

describe('the coordinator', () => {
  it('asks once, and starts in the order of the plan', () => {
    const node = settled();
    expect(questions(node)).toHaveLength(1);
    answer(node, start('a', 'node1'), start('b', 'node1', 0));
    expect(node.changes).toEqual(['start a#0', 'start b#0']);
  });

  it('offers what the other node is to start, and takes the offer back when it runs there', () => {
    const node = settled();
    answer(node, start('a', 'node2'));
    expect([node.states, node.changes]).toEqual(['offered stopped', []]);
    node.says({ a: 'starting' }, word(node1)).says({ a: 'running' }, word(node1));
    expect(node.states).toBe('stopped stopped');
  });

  it('offers once: what is being started there is not offered and taken back again with every word', () => {
    const node = settled();
    answer(node, start('a', 'node2'));
    node.says({ a: 'starting' }, word(node1));
    const withdrawnAt = node.state.groups[0]!.withdrawnAtVersion;
    expect(withdrawnAt).toBe(node.state.reportVersion);
    node.says({ a: 'starting', b: 'startFailed' }, word(node1)).says({ a: 'starting' }, word(node1));
    expect(node.state.groups[0]!.withdrawnAtVersion).toBe(withdrawnAt);
  });

  it('tells the planner of a service that is dead, though its script ended with 0', () => {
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

  it('begins nothing beside a node with another configuration', () => {
    const other = word(node1, { configuration: 'fedcba9876543210' });
    const node = new LoneNode({ crm, groups }).boot().heard().says({}, other).says({}, other);
    expect(questions(node)).toEqual([]);
  });

  it('says so when it lasts, and until it is over', () => {
    const other = word(node1, { configuration: 'fedcba9876543210' });
    const node = new LoneNode({ crm, groups }).boot().heard().says({}, other).says({}, other);
    const isTold = (): boolean => node.state.alarms.has('crm-configurations-differ');
    node.says({}, other);
    expect(isTold()).toBe(false);
    expect(node.pass(10_000) && isTold()).toBe(true);
    node.says({}, word(node1));
    expect(isTold()).toBe(false);
  });

  it('goes on with no plan when the other node takes up another configuration', () => {
    const node = settled();
    node.answer = () => 'hold';
    answer(node, start('a', 'node1'), start('b', 'node1', 0));
    node.says({}, word(node1, { configuration: 'fedcba9876543210' }));
    node.answer = () => 'done';
    node.result(node.held[0]!, 'done');
    expect(node.changes).toEqual(['start a#0']);
  });

  it('tells how old a failure of the other node is, whoever coordinates and whenever somebody asks', () => {
    const failure = { resource: 'b', task: 'start', intervalMs: 0, exitCode: 1, count: 1 } as const;
    const follower = settled('node2').says({}, word(node1, { failures: [failure] }));
    // It goes on saying so.
    for (let second = 0; second < 5; second++) follower.pass(1000).says({}, word(node1, { failures: [failure] }));
    const there = situationNow(follower.state)?.nodes.find(({ name }) => name === 'node1');
    expect(there?.failures).toMatchObject([{ resource: 'b', ageMs: 5000 }]);
  });

  it('asks again when what ended a plan is over, though all is as it was', () => {
    const node = settled();
    answer(node, start('a', 'node2'));
    const failure = { resource: 'b', task: 'start', intervalMs: 0, exitCode: 1, count: 1 } as const;
    node
      .says({}, word(node1, { failures: [failure] }))
      .forget()
      .says({}, word(node1));
    expect(questions(node)).toHaveLength(1);
    answer(node, start('a', 'node2'));
    expect(node.states).toBe('offered stopped');
  });

  it('does not act upon an answer to what is no longer so', () => {
    const node = settled();
    const { id } = questions(node)[0]!;
    node.silent();
    node.forget().give({ type: 'planned', plan: { id, tasks: [start('a', 'node1')], idle: [] } });
    expect(node.changes).toEqual([]);
  });
});

describe('without a configuration', () => {
  /** A daemon before this one started them. */
  function restarted(): LoneNode {
    const node = new LoneNode({ groups: [], awaitsCib: true });
    const inventory = groups.flatMap((group) => inventoryOf(group));
    return node.boot({ adopted: true, inventory, lastBeatUs: node.nowUs }).heard().says({}).says({});
  }

  it('stops nothing that runs, and asks the planner when there is one', () => {
    const node = restarted().pass(20_000);
    expect(node.changes).toEqual([]);
    node.give({ type: 'reconfigure', settings: nodeOptions('node1', { groups, crm, awaitsCib: false }) });
    node.says({}, word(node1)).says({}, word(node1));
    expect(questions(node).at(-1)?.nodes[0]?.resources).toMatchObject({ a: 'running', b: 'running' });
    expect(node.changes).toEqual([]);
  });

  it('asks, and does not stop, what has run since before an earlier host died (S10)', () => {
    const node = new LoneNode({ groups: [], awaitsCib: true });
    node.answer = ({ action }) => (action === 'status' ? 'running' : 'done');
    const [ground, above] = groups.flatMap((group) => inventoryOf(group));
    const inventory = [{ ...ground!, state: 'unknown', wasRunning: true }, above!] as const;
    node.boot({ adopted: true, inventory, lastBeatUs: node.nowUs }).heard().says({}).says({});
    expect(node.changes).not.toContain('stop a#0');
    expect(node.state.groups.map(({ ownership }) => ownership)).toEqual(['running', 'running']);
  });

  it('gives up a role before its instance where it has asked for both, and the other node has them', () => {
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
      .says({ a: 'running', 'a#promoted': 'running' });
    expect(node.changes).toEqual(['stop a#promoted#0', 'stop a#0']);
  });

  it('remembers what the other node could not stop (S9)', () => {
    const node = new LoneNode({ groups: [], awaitsCib: true }).boot({}, { stuckAtPeer: ['a'] }).pass(1000);
    expect(node.ofType('persist').filter(({ name }) => name === 'stuck-at-peer.json')).toEqual([]);
    node.give({ type: 'reconfigure', settings: nodeOptions('node1', { groups, crm, awaitsCib: false }) });
    expect(node.state.groups.map(({ stopFailedAtPeer: stuckAtPeer }) => stuckAtPeer)).toEqual([true, false]);
  });

  it('lets go of everything when it leaves', () => {
    const node = restarted();
    node.give({ type: 'stopRequested' });
    expect(node.pass(20_000).changes).toEqual(['stop b#0', 'stop a#0']);
  });
});

describe('the other node', () => {
  it('starts what is offered, and stops what it is told to', () => {
    const node = settled('node2');
    node.says({ a: 'offered' }, word(node1));
    expect(node.changes).toEqual(['start a#0']);
    node.says({ a: 'stopped' }, word(node1, { stops: ['a'] }));
    expect(node.changes).toEqual(['start a#0', 'stop a#0']);
  });

  it('does not stop what somebody has taken in hand while the order was on its way', () => {
    const node = settled('node2').says({ a: 'offered' }, word(node1));
    node.command({ verb: 'unmanage', group: 'a', at: 'now' }).says({ a: 'stopped' }, word(node1, { stops: ['a'] }));
    expect(node.changes).toEqual(['start a#0']);
    node.give({ type: 'stopRequested' });
    expect(node.changes).toEqual(['start a#0', 'stop a#0']);
  });

  it('does not notify what somebody has taken in hand while the call was on its way', () => {
    const calls = [{ id: '1.0', resource: 'a', type: 'pre', operation: 'stop' }] as const;
    const node = settled('node2').says({ a: 'offered' }, word(node1));
    node.command({ verb: 'unmanage', group: 'a', at: 'now' }).says({ a: 'stopped' }, word(node1, { calls }));
    expect(node.changes).toEqual(['start a#0']);
  });

  it('starts nothing that is offered by another configuration', () => {
    const node = settled('node2').says({ a: 'offered' }, word(node1, { configuration: 'fedcba9876543210' }));
    expect(node.changes).toEqual([]);
  });

  it('asks no planner', () => {
    expect(questions(settled('node2'))).toEqual([]);
  });

  it('coordinates when it is alone', () => {
    const node = settled('node2').silent().pass(ms(0.001));
    expect(questions(node)).toHaveLength(1);
    answer(node, start('a', 'node2'));
    expect(node.changes).toEqual(['start a#0']);
  });
});
