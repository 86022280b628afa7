/** Clones on a pair with the real planner: instances on both nodes, and a Promoted role on one of them. */
import { describe, expect, it } from 'vitest';
import { setDampenedAttribute } from '../../../../../src/core/node/attributes/attributes.ts';
import { cibOf, dummy } from '../../../planner/cluster.ts';
import { fencing } from '../fencing/fenced-pair.ts';
import { type Name, other, Pair } from './pair.ts';

const meta = (name: string, value: string): string =>
  `<meta_attributes id="m"><nvpair id="m1" name="${name}" value="${value}"/></meta_attributes>`;
const promotable = cibOf(`<clone id="all">${meta('promotable', 'true')}${dummy('db')}</clone>`);

/** Sets a promotion score, as an agent does with `crm_attribute -p`. */
function score(pair: Pair, at: Name, value: string): Pair {
  setDampenedAttribute(pair.nodes[at].state, 'master-db', value, 0);
  pair.nodes[at].heard();
  return pair.rounds(14);
}

const role = 'db#promoted';
const isPromoted = (pair: Pair, at: Name): boolean => pair.held[at].includes(role);

describe('an anonymous clone', () => {
  it('runs on both nodes, and keeps running on the survivor when one is lost', () => {
    const pair = new Pair(cibOf(`<clone id="all">${dummy('web')}</clone>`));
    expect(pair.held).toEqual({ node1: ['web'], node2: ['web'] });
    pair.nodes.node1.forget().silent().pass(10);
    expect(pair.nodes.node1.changes).toEqual([]);
  });

  it('runs once with clone-max=1', () => {
    const pair = new Pair(cibOf(`<clone id="all">${meta('clone-max', '1')}${dummy('web')}</clone>`));
    expect([...pair.held.node1, ...pair.held.node2]).toEqual(['web']);
  });

  it('stops on one node when it becomes a single resource', () => {
    const pair = new Pair(cibOf(`<clone id="all">${dummy('web')}</clone>`));
    const alone = cibOf(dummy('web'));
    pair.reload('node1', alone).reload('node2', alone).rounds(20);
    expect([...pair.held.node1, ...pair.held.node2]).toEqual(['web']);
  });
});

describe('a promotable clone', () => {
  it.each(['node1', 'node2'] as const)('is promoted on %s when its agent sets a promotion score there', (home) => {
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
    node.dispatch({ type: 'stopRequested' });
    pair.rounds(60);
    expect(node.changes).toEqual([`stop ${role}#0`, 'stop db#0']);
  });

  it('is demoted before it stops when its node has stalled', () => {
    const pair = score(new Pair(promotable), 'node1', '10');
    const node = pair.nodes.node1.forget();
    node.dispatch({ type: 'stall', gapUs: 10_000_000 });
    expect(node.changes).toEqual([`stop ${role}#0`, 'stop db#0']);
  });

  it('is monitored for its promotion score as soon as the planner has answered after the loss of the peer', () => {
    const pair = score(new Pair(promotable), 'node1', '10');
    const node = pair.nodes.node2.forget();
    pair.cutPower('node1').rounds(1);
    expect(node.operations).toContain('status db#0');
  });

  it('is monitored after the loss of the peer although the planner has exited', () => {
    const pair = score(new Pair(promotable), 'node1', '10');
    const node = pair.nodes.node2.forget();
    pair.cutPower('node1');
    node.dispatch({ type: 'plannerLost' });
    expect(node.operations).toContain('status db#0');
  });

  it('that could not be demoted is stopped, and then the other instance is promoted', () => {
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

describe('a database that exits when it is demoted', () => {
  const operations = '<operations><op id="op" name="monitor" interval="400ms" timeout="5s"/></operations>';
  const notified = meta('promotable', 'true').replace(
    '/></meta',
    '/><nvpair id="m2" name="notify" value="true"/></meta',
  );

  it.each(['node1', 'node2'] as const)('does not count as failed on %s if it was to stop there anyway', (home) => {
    const pair = score(new Pair(cibOf(`<clone id="all">${notified}${dummy('db', operations)}</clone>`)), home, '10');
    const node = pair.nodes[home];
    node.answer = ({ action }) => (action === 'status' ? 'running' : 'done');
    pair.rounds(120);
    node.forget().answer = ({ action, group }) => {
      // Like real agents, it sets an attribute when it exits, which aborts the plan.
      if (action === 'stop' && group === role) setDampenedAttribute(node.state, 'db-status', 'STOP', 0);
      if (action === 'status') return isPromoted(pair, home) ? 'running' : 'not-running';
      return action === 'notify' ? 'hold' : 'done';
    };
    setDampenedAttribute(node.state, 'standby', 'on', 0);
    for (let call = 0; call < 10; call++) {
      // The agent is slow, so a monitor becomes due in the middle.
      pair.rounds(45);
      for (const operation of node.held) node.result(operation, 'done');
    }
    expect(node.changes.filter((change) => !change.startsWith('notify'))).toEqual([`stop ${role}#0`, 'stop db#0']);
    expect(node.state.crm?.failures).toEqual([]);
    expect(pair.held[home]).toEqual([]);
  });

  /** Lets the notifications on `at` end slowly, and returns its operations before the promotion. */
  function operationsUntilPromotion(pair: Pair, at: Name): string[] {
    const node = pair.nodes[at];
    for (let call = 0; call < 12; call++) {
      pair.rounds(45);
      for (const operation of node.held) node.result(operation, 'done');
    }
    expect(isPromoted(pair, at)).toBe(true);
    // The monitors have resumed.
    expect(node.operations.at(-1)).toBe('status db#0');
    return node.operations.slice(0, node.operations.indexOf(`start ${role}#0`));
  }

  function pairWithSuccessor(home: Name): Pair {
    const pair = new Pair(cibOf(`<clone id="all">${notified}${dummy('db', operations)}</clone>`));
    for (const node of Object.values(pair.nodes))
      node.answer = ({ action }) => (action === 'status' ? 'running' : 'done');
    score(score(pair, home, '10'), other(home), '5').rounds(150);
    const successor = pair.nodes[other(home)];
    successor.answer = ({ action }) => (action === 'status' ? 'running' : action === 'notify' ? 'hold' : 'done');
    return pair;
  }

  it.each(['node1', 'node2'] as const)('is taken over from %s without a monitor between the notifications', (home) => {
    const pair = pairWithSuccessor(home);
    const node = pair.nodes[home];
    node.answer = ({ action, group }) => {
      if (action === 'stop' && group === role) setDampenedAttribute(node.state, 'db-status', 'STOP', 0);
      return action === 'status' ? 'running' : 'done';
    };
    setDampenedAttribute(node.state, 'standby', 'on', 0);
    pair.nodes[other(home)].forget();
    const operations = operationsUntilPromotion(pair, other(home));
    expect(operations.slice(operations.indexOf('notify db#0'))).toEqual(Array(5).fill('notify db#0'));
  });

  it.each(['node1', 'node2'] as const)('is taken over from the lost %s without a monitor first', (home) => {
    const pair = pairWithSuccessor(home);
    pair.off.add(home);
    pair.nodes[other(home)].pass(300).forget().silent();
    expect(operationsUntilPromotion(pair, other(home))).not.toContain('status db#0');
  });

  it('is monitored again if the promotion waits for a fencing that does not succeed', () => {
    const clone = `<clone id="all">${notified}${dummy('db', operations)}</clone>`;
    const pair = new Pair(cibOf(clone, { 'stonith-enabled': 'true' }), 'node1', false, { fencing });
    for (const node of Object.values(pair.nodes))
      node.answer = ({ action }) => (action === 'status' ? 'running' : 'done');
    score(score(pair, 'node1', '10'), 'node2', '5').rounds(150);
    const survivor = pair.cutPower('node1').rounds(5).nodes.node2;
    expect(survivor.forget().pass(14_000).operations).toEqual([]);
    expect(new Set(survivor.pass(2000).operations)).toEqual(new Set(['status db#0']));
  });

  it('is monitored again once the plan has ended', () => {
    const pair = score(new Pair(cibOf(`<clone id="all">${notified}${dummy('db', operations)}</clone>`)), 'node1', '10');
    const node = pair.nodes.node1;
    node.answer = ({ action }) => (action === 'status' ? 'running' : 'done');
    score(pair, 'node1', '-1').rounds(20).nodes.node1.forget();
    pair.rounds(60);
    expect(isPromoted(pair, 'node1')).toBe(false);
    expect(node.operations).toContain('status db#0');
  });

  it('is monitored again if no further plan will come because the configurations differ', () => {
    const clone = `<clone id="all">${notified}${dummy('db', operations)}</clone>`;
    // A demotion waits for the first monitors after the promotion, so these must have run.
    const pair = score(new Pair(cibOf(clone)), 'node1', '10').rounds(150);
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
  /** Returns the agent calls on this node in order, and for notifications their type and lists. */
  const calls = (pair: Pair, at: Name): string[] =>
    pair.nodes[at]
      .ofType('operation')
      .map(({ operation: { group, action, metaAttributes = {} } }) =>
        action === 'notify'
          ? `${metaAttributes['notify_type']}-${metaAttributes['notify_operation']} ${metaAttributes['notify_promote_uname']}`.trim()
          : `${action} ${group}`,
      );

  it.each(['node1', 'node2'] as const)('notifies both instances once before and once after %s is promoted', (home) => {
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

  it.each(['node1', 'node2'] as const)('announces the promotion only after %s has been demoted', (home) => {
    const pair = score(new Pair(notified), home, '10').rounds(20);
    const [from, to] = [pair.nodes[home], other(home)];
    const before = calls(pair, to).length;
    from.answer = ({ action }) => (action === 'stop' ? 'hold' : 'done');
    score(pair, to, '20').rounds(20);
    expect(calls(pair, to).slice(before)).toEqual([`pre-demote ${to}`]);
    from.result(from.held[0]!, 'done');
    pair.rounds(30);
    expect(calls(pair, to).slice(before)).toEqual([
      `pre-demote ${to}`,
      `post-demote ${to}`,
      `pre-promote ${to}`,
      `start ${role}`,
      `post-promote ${to}`,
    ]);
    expect(pair.nodes[to].ofType('operation')[before + 2]?.operation.metaAttributes).toMatchObject({
      notify_demote_uname: home,
      notify_master_uname: home,
    });
  });

  it.each(['node1', 'node2'] as const)('announces the promotion only after %s has stopped for standby', (home) => {
    const to = other(home);
    const pair = score(score(new Pair(notified), home, '10').rounds(20), to, '5');
    const from = pair.nodes[home];
    const before = calls(pair, to).length;
    from.answer = ({ action, group }) => (action === 'stop' && group === 'db' ? 'hold' : 'done');
    setDampenedAttribute(from.state, 'standby', 'on', 0);
    from.heard();
    pair.rounds(40);
    expect(calls(pair, to).slice(before)).toEqual([`pre-demote ${to}`, `post-demote ${to}`, `pre-stop ${to}`]);
    from.result(from.held[0]!, 'done');
    expect(calls(pair.rounds(30), to).slice(before + 3, before + 6)).toEqual([
      `post-stop ${to}`,
      `pre-promote ${to}`,
      `start ${role}`,
    ]);
  });

  it('keeps no record of finished notifications, whichever node coordinates', () => {
    const pair = new Pair(notified);
    for (const value of ['10', '0', '10', '0', '10', '0']) {
      score(pair, 'node1', value);
      score(pair, 'node2', String(10 - Number(value))).rounds(10);
    }
    const kept = Object.values(pair.nodes).map(({ state }) => state.crm?.calls.size ?? 0);
    expect(Math.max(...kept)).toBeLessThanOrEqual(8);
  });

  it.each(['node1', 'node2'] as const)(
    'notifies %s once, although attributes change while its agent is busy',
    (home) => {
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
    },
  );

  it.each(['node1', 'node2'] as const)(
    'notifies both that %s is promoted, although an attribute changes meanwhile',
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

  it.each(['node1', 'node2'] as const)('notifies both of their start, during which %s sets its score', (home) => {
    const pair = new Pair(cibOf(dummy('more')));
    for (const node of Object.values(pair.nodes))
      node.forget().answer = ({ action }) =>
        action === 'start' ? 'hold' : action === 'status' ? 'not-running' : 'done';
    pair.reload('node1', notified).reload('node2', notified).rounds(20);
    score(pair, home, '10');
    for (const node of [pair.nodes[home], pair.nodes[other(home)]]) {
      node.answer = () => 'done';
      node.result(node.held[0]!, 'done');
      pair.rounds(5);
    }
    pair.rounds(30);
    for (const at of [home, other(home)])
      expect(calls(pair, at).filter((call) => /^p/.test(call))).toEqual([
        'post-start',
        `pre-promote ${home}`,
        `post-promote ${home}`,
      ]);
  });

  it('does not plan again while the peer has yet to report the start that it was ordered', () => {
    const pair = new Pair(cibOf(dummy('more')));
    const { node1, node2 } = pair.nodes;
    node1.answer = ({ action }) => (action === 'start' ? 'hold' : action === 'status' ? 'not-running' : 'done');
    pair.reload('node1', notified).answers.clear();
    pair.reload('node2', notified).rounds(10).answers.add('node1');
    pair.rounds(1).off.add('node2');
    setDampenedAttribute(node1.state, 'master-db', '10', 0);
    node1.answer = () => 'done';
    node1.result(node1.held[0]!, 'done');
    pair.rounds(10).off.clear();
    pair.rounds(40);
    for (const at of ['node1', 'node2'] as const)
      expect(calls(pair, at).filter((call) => /^p/.test(call))).toEqual([
        'post-start',
        'pre-promote node1',
        'post-promote node1',
      ]);
    expect(node2.changes).toContain('start db#0');
  });

  it('does not wait for a monitor before a notification, and does not count the cancelled monitor as a failure', () => {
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

  it('passes the other instances to the agent that is promoted, under old and new role names', () => {
    const pair = score(new Pair(notified), 'node2', '10').rounds(20);
    const operations = pair.nodes.node2.ofType('operation').map(({ operation }) => operation);
    const promote = operations.find(({ group, action }) => group === role && action === 'start');
    expect(promote?.metaAttributes).toMatchObject({
      notify_promote_resource: expect.stringMatching(/^db:[01]$/),
      notify_slave_uname: expect.stringMatching(/node1 node2|node2 node1/),
      notify_unpromoted_uname: expect.stringMatching(/node1 node2|node2 node1/),
      notify_master_uname: ' ',
      notify_available_uname: 'node1 node2',
      notify_all_uname: 'node1 node2',
    });
  });

  it('names the notification as Pacemaker does', () => {
    const pair = score(new Pair(notified), 'node1', '10').rounds(20);
    const keys = pair.nodes.node2
      .ofType('operation')
      .map(
        ({ operation: { metaAttributes = {} } }) =>
          `${metaAttributes['notify_key_type']} ${metaAttributes['notify_key_operation']}`,
      );
    expect(keys.filter((key) => key.includes('promote'))).toEqual(['pre promote', 'post promoted']);
  });

  it('lists no roles for a clone that is not promotable', () => {
    const plain = cibOf(`<clone id="all">${meta('notify', 'true')}${dummy('web')}</clone>`);
    const pair = new Pair(plain).rounds(20);
    pair.nodes.node1.dispatch({ type: 'stopRequested' });
    const metaAttributes = pair.rounds(60).nodes.node1.ofType('operation').at(-1)?.operation.metaAttributes;
    expect(metaAttributes).toMatchObject({
      notify_stop_uname: 'node1',
      notify_slave_uname: ' ',
      notify_unpromoted_uname: ' ',
    });
  });
});
