/** Clones on a pair with the real planner: instances on both nodes, and a role that one of them has. */
import { describe, expect, it } from 'vitest';
import { setDampenedAttribute } from '../../../../src/core/node/attributes/attributes.ts';
import { cibOf, dummy } from '../../../planner/cluster.ts';
import { type Name, other, Pair } from './pair.ts';

const meta = (name: string, value: string): string =>
  `<meta_attributes id="m"><nvpair id="m1" name="${name}" value="${value}"/></meta_attributes>`;
const promotable = cibOf(`<clone id="all">${meta('promotable', 'true')}${dummy('db')}</clone>`);

/** The agents have said how fit they are, as `crm_attribute -p` does. */
function score(pair: Pair, at: Name, value: string): Pair {
  setDampenedAttribute(pair.nodes[at].state, 'master-db', value, 0);
  pair.nodes[at].heard();
  return pair.rounds(14);
}

const role = 'db#promoted';
const isPromoted = (pair: Pair, at: Name): boolean => pair.held[at].includes(role);

describe('an anonymous clone', () => {
  it('runs on both nodes, and goes on where it is when the other node is lost', () => {
    const pair = new Pair(cibOf(`<clone id="all">${dummy('web')}</clone>`));
    expect(pair.held).toEqual({ node1: ['web'], node2: ['web'] });
    pair.nodes.node1.forget().silent().pass(10);
    expect(pair.nodes.node1.changes).toEqual([]);
  });

  it('runs once with clone-max=1', () => {
    const pair = new Pair(cibOf(`<clone id="all">${meta('clone-max', '1')}${dummy('web')}</clone>`));
    expect([...pair.held.node1, ...pair.held.node2]).toEqual(['web']);
  });

  it('becomes a single resource: one of the two lets go', () => {
    const pair = new Pair(cibOf(`<clone id="all">${dummy('web')}</clone>`));
    const alone = cibOf(dummy('web'));
    pair.reload('node1', alone).reload('node2', alone).rounds(20);
    expect([...pair.held.node1, ...pair.held.node2]).toEqual(['web']);
  });
});

describe('a promotable clone', () => {
  it.each(['node1', 'node2'] as const)('is promoted on %s when its agent says so there', (home) => {
    const pair = new Pair(promotable);
    expect(pair.held).toEqual({ node1: ['db'], node2: ['db'] });
    score(pair, home, '10');
    expect(isPromoted(pair, home)).toBe(true);
    expect(isPromoted(pair, other(home))).toBe(false);
  });

  it.each(['node1', 'node2'] as const)('is promoted elsewhere only when %s has given up the role', (home) => {
    const pair = score(new Pair(promotable), home, '10');
    const node = pair.nodes[home];
    node.answer = ({ action }) => (action === 'stop' ? 'hold' : 'done');
    score(pair, other(home), '20');
    expect(node.held).toMatchObject([{ action: 'stop', group: role }]);
    expect(isPromoted(pair, other(home))).toBe(false);
    node.answer = () => 'done';
    node.result(node.held[0]!, 'done');
    pair.rounds(14);
    expect(isPromoted(pair, home)).toBe(false);
    expect(isPromoted(pair, other(home))).toBe(true);
  });

  it('is demoted before it stops when its node leaves', () => {
    const pair = score(new Pair(promotable), 'node1', '10');
    const node = pair.nodes.node1.forget();
    node.give({ type: 'stopRequested' });
    pair.rounds(60);
    expect(node.changes).toEqual([`stop ${role}#0`, 'stop db#0']);
  });

  it('is demoted before it stops when its node has slept', () => {
    const pair = score(new Pair(promotable), 'node1', '10');
    const node = pair.nodes.node1.forget();
    node.give({ type: 'ownPause', gapUs: 10_000_000 });
    expect(node.changes).toEqual([`stop ${role}#0`, 'stop db#0']);
  });

  it('is asked at once what it is fit for when the other node is lost', () => {
    const pair = score(new Pair(promotable), 'node1', '10');
    const node = pair.nodes.node2.forget();
    pair.cutPower('node1');
    expect(node.operations).toContain('status db#0');
  });

  it('that could not be demoted is stopped, and the other one is promoted once that is done', () => {
    const pair = score(new Pair(promotable), 'node1', '10');
    const { node1, node2 } = pair.nodes;
    let stopped = false;
    node1.answer = ({ action, group }) => {
      if (action === 'stop' && group === 'db') stopped = true;
      return action === 'stop' && group === role && !stopped ? 'failed' : 'done';
    };
    node2.answer = ({ action, group }) => {
      if (action === 'start' && group === role) expect(stopped).toBe(true);
      return 'done';
    };
    score(pair, 'node2', '20').rounds(40);
    expect(stopped).toBe(true);
    expect(isPromoted(pair, 'node1')).toBe(false);
  });
});

describe('a database that ends with its demotion', () => {
  const operations = '<operations><op id="op" name="monitor" interval="400ms" timeout="5s"/></operations>';
  const notified = meta('promotable', 'true').replace(
    '/></meta',
    '/><nvpair id="m2" name="notify" value="true"/></meta',
  );

  it.each(['node1', 'node2'] as const)('has not failed on %s when it was to stop there anyway', (home) => {
    const pair = score(new Pair(cibOf(`<clone id="all">${notified}${dummy('db', operations)}</clone>`)), home, '10');
    const node = pair.nodes[home];
    node.answer = ({ action }) => (action === 'status' ? 'running' : 'done');
    pair.rounds(120);
    node.forget().answer = ({ action, group }) => {
      // As agents do, it tells of its end by an attribute, so that the plan is made anew in the middle.
      if (action === 'stop' && group === role) setDampenedAttribute(node.state, 'db-status', 'STOP', 0);
      if (action === 'status') return isPromoted(pair, home) ? 'running' : 'not-running';
      return action === 'notify' ? 'hold' : 'done';
    };
    setDampenedAttribute(node.state, 'standby', 'on', 0);
    for (let call = 0; call < 10; call++) {
      // An agent takes its time: a monitor is due in the middle.
      pair.rounds(45);
      for (const operation of node.held) node.result(operation, 'done');
    }
    expect(node.changes.filter((change) => !change.startsWith('notify'))).toEqual([`stop ${role}#0`, 'stop db#0']);
    expect(node.state.crm?.failures).toEqual([]);
    expect(pair.held[home]).toEqual([]);
  });

  it('is asked again once the plan is over', () => {
    const pair = score(new Pair(cibOf(`<clone id="all">${notified}${dummy('db', operations)}</clone>`)), 'node1', '10');
    const node = pair.nodes.node1;
    node.answer = ({ action }) => (action === 'status' ? 'running' : 'done');
    score(pair, 'node1', '-1').rounds(20).nodes.node1.forget();
    pair.rounds(60);
    expect(isPromoted(pair, 'node1')).toBe(false);
    expect(node.operations).toContain('status db#0');
  });

  it('is asked again where no other plan is to come: the nodes go by different configurations', () => {
    const clone = `<clone id="all">${notified}${dummy('db', operations)}</clone>`;
    const pair = score(new Pair(cibOf(clone)), 'node1', '10');
    const node = pair.nodes.node1;
    node.answer = ({ action }) => (action === 'status' ? 'running' : action === 'notify' ? 'hold' : 'done');
    score(pair, 'node1', '-1').rounds(4);
    expect(node.state.groups.find(({ key }) => key === 'db')?.isMonitorSuspended).toBe(true);
    pair.reload('node2', cibOf(clone + dummy('more')));
    for (const operation of node.held) node.result(operation, 'done');
    node.forget();
    pair.rounds(80);
    expect(node.operations).toContain('status db#0');
  });
});

describe('a clone with notify=true', () => {
  const notified = cibOf(
    `<clone id="all"><meta_attributes id="m"><nvpair id="m1" name="promotable" value="true"/>
     <nvpair id="m2" name="notify" value="true"/></meta_attributes>${dummy('db')}</clone>`,
  );
  /** What the agent on this node was called with, in order: notifications with their occasion and lists. */
  const calls = (pair: Pair, at: Name): string[] =>
    pair.nodes[at]
      .ofType('operation')
      .map(({ operation: { group, action, told = {} } }) =>
        action === 'notify'
          ? `${told['notify_type']}-${told['notify_operation']} ${told['notify_promote_uname']}`.trim()
          : `${action} ${group}`,
      );

  it.each(['node1', 'node2'] as const)('tells both instances before and after %s is promoted, once', (home) => {
    const pair = new Pair(notified);
    const before = { node1: calls(pair, 'node1').length, node2: calls(pair, 'node2').length };
    score(pair, home, '10').rounds(20);
    expect(isPromoted(pair, home)).toBe(true);
    expect(calls(pair, home).slice(before[home])).toEqual([
      `pre-promote ${home}`,
      `start ${role}`,
      `post-promote ${home}`,
    ]);
    expect(calls(pair, other(home)).slice(before[other(home)])).toEqual([
      `pre-promote ${home}`,
      `post-promote ${home}`,
    ]);
  });

  it('keeps no record of notifications that are over, whoever coordinates', () => {
    const pair = new Pair(notified);
    for (const value of ['10', '0', '10', '0', '10', '0']) {
      score(pair, 'node1', value);
      score(pair, 'node2', String(10 - Number(value))).rounds(10);
    }
    const kept = Object.values(pair.nodes).map(({ state }) => state.crm?.calls.size ?? 0);
    expect(Math.max(...kept)).toBeLessThanOrEqual(8);
  });

  it.each(['node1', 'node2'] as const)('tells %s once, though attributes change while its agent is busy', (home) => {
    const pair = new Pair(notified);
    const node = pair.nodes[home];
    const before = calls(pair, home).length;
    node.answer = ({ action }) => (action === 'notify' ? 'hold' : 'done');
    score(pair, home, '10');
    for (const place of ['7', '8']) {
      setDampenedAttribute(node.state, 'db-xlog-loc', place, 0);
      node.heard();
      pair.rounds(14);
    }
    expect(calls(pair, home).slice(before)).toEqual([`pre-promote ${home}`]);
    node.answer = () => 'done';
    for (const operation of node.held) node.result(operation, 'done');
    pair.rounds(20);
    expect(calls(pair, home).slice(before)).toEqual([`pre-promote ${home}`, `start ${role}`, `post-promote ${home}`]);
  });

  it.each(['node1', 'node2'] as const)(
    'tells both that %s is promoted, though an attribute changes meanwhile',
    (home) => {
      const pair = new Pair(notified);
      const before = { node1: calls(pair, 'node1').length, node2: calls(pair, 'node2').length };
      const node = pair.nodes[home];
      node.answer = ({ action, group }) => {
        if (group === role && action === 'start') setDampenedAttribute(node.state, 'readable', '1', 0);
        return 'done';
      };
      score(pair, home, '10').rounds(20);
      expect(calls(pair, home).slice(before[home])).toEqual([
        `pre-promote ${home}`,
        `start ${role}`,
        `post-promote ${home}`,
      ]);
      expect(calls(pair, other(home)).slice(before[other(home)])).toEqual([
        `pre-promote ${home}`,
        `post-promote ${home}`,
      ]);
    },
  );

  it('does not wait for a monitor to tell an instance, and takes its end for no failure', () => {
    const operations = '<operations><op id="op" name="monitor" interval="400ms" timeout="5s"/></operations>';
    const text = `<clone id="all"><meta_attributes id="m"><nvpair id="m1" name="promotable" value="true"/>
      <nvpair id="m2" name="notify" value="true"/></meta_attributes>${dummy('db', operations)}</clone>`;
    const pair = new Pair(cibOf(text));
    const { node1 } = pair.nodes;
    node1.answer = ({ action }) => (action === 'status' ? 'running' : 'done');
    pair.rounds(120);
    node1.answer = ({ action }) => (action === 'status' ? 'hold' : 'done');
    pair.rounds(50);
    const [check] = node1.held;
    score(pair, 'node1', '10');
    node1.result(check!, 'timeout');
    expect(isPromoted(pair, 'node1')).toBe(true);
    expect(node1.state.crm?.failures).toEqual([]);
  });

  it('tells the agent that is promoted who the others are, in old words and new', () => {
    const pair = score(new Pair(notified), 'node2', '10').rounds(20);
    const operations = pair.nodes.node2.ofType('operation').map(({ operation }) => operation);
    const promote = operations.find(({ group, action }) => group === role && action === 'start');
    expect(promote?.told).toMatchObject({
      notify_promote_resource: expect.stringMatching(/^db:[01]$/),
      notify_slave_uname: expect.stringMatching(/node1 node2|node2 node1/),
      notify_unpromoted_uname: expect.stringMatching(/node1 node2|node2 node1/),
      notify_master_uname: '',
      notify_available_uname: 'node1 node2',
      notify_all_uname: 'node1 node2',
    });
  });

  it('names the occasion as Pacemaker does', () => {
    const pair = score(new Pair(notified), 'node1', '10').rounds(20);
    const keys = pair.nodes.node2
      .ofType('operation')
      .map(({ operation: { told = {} } }) => `${told['notify_key_type']} ${told['notify_key_operation']}`);
    expect(keys.filter((key) => key.includes('promote'))).toEqual(['pre promote', 'post promoted']);
  });

  it('speaks of no roles where there are none', () => {
    const plain = cibOf(`<clone id="all">${meta('notify', 'true')}${dummy('web')}</clone>`);
    const pair = new Pair(plain).rounds(20);
    pair.nodes.node1.give({ type: 'stopRequested' });
    const told = pair.rounds(60).nodes.node1.ofType('operation').at(-1)?.operation.told;
    expect(told).toMatchObject({ notify_stop_uname: 'node1', notify_slave_uname: '', notify_unpromoted_uname: '' });
  });
});
