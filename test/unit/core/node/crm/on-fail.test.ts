/** The final result of each `on-fail` value when a monitor fails once, on two nodes with the real planner. */
import { describe, expect, it } from 'vitest';
import { setDampenedAttribute } from '../../../../../src/core/node/attributes/attributes.ts';
import { situationNow } from '../../../../../src/core/node/crm/question.ts';
import type { FencingSettings } from '../../../../../src/core/node/fencing/settings.ts';
import { PlanService } from '../../../../../src/planner/plan-service.ts';
import { cibOf, dummy, environment, nowS } from '../../../planner/cluster.ts';
import { other, Pair } from './pair.ts';

const fencing: FencingSettings = {
  devices: [{ name: 'board', type: 'fence_ipmilan' }],
  action: 'reset',
  timeoutMs: 5000,
  delayMs: 0,
  waitForAll: true,
  probeIntervalMs: 0,
};
const prefers = '<rsc_location id="l" rsc="web" node="node1" score="100"/>';
const monitor = (onFail: string, more = ''): string =>
  `<operations><op id="m" name="monitor" interval="10s" on-fail="${onFail}" ${more}/></operations>`;

/** Lets `key` fail once on node1, with an agent that reports the real state. Returns the actions of node1. */
function dies(pair: Pair, key: string): string[] {
  const dead = new Set([key]);
  for (const node of Object.values(pair.nodes))
    node.answer = ({ action, group }) => {
      if (action !== 'status') {
        dead.delete(group);
        return 'done';
      }
      return dead.has(group) && node === pair.nodes.node1 ? 'not-running' : 'running';
    };
  const node = pair.nodes.node1.forget();
  for (let second = 0; second < 12; second += 1) {
    for (const each of Object.values(pair.nodes)) each.pass(1000);
    pair.rounds(4);
  }
  return node.changes;
}

it.each<[string, string[], Pair['held']]>([
  ['restart', ['stop web#0', 'start web#0'], { node1: ['web'], node2: [] }],
  ['ignore', [], { node1: ['web'], node2: [] }],
  ['block', [], { node1: ['web'], node2: [] }],
  ['standby', ['stop web#0'], { node1: [], node2: ['web'] }],
  ['stop', ['stop web#0'], { node1: [], node2: [] }],
])('on-fail=%s', (word, changes, held) => {
  const pair = new Pair(cibOf(dummy('web', monitor(word)), {}, prefers));
  expect(pair.held.node1).toEqual(['web']);
  expect(dies(pair, 'web')).toEqual(changes);
  expect(pair.held).toEqual(held);
});

it('on-fail=fence: the peer fences the node, and starts the resource once that is confirmed', () => {
  const cib = cibOf(dummy('web', monitor('fence')), { 'stonith-enabled': 'true' }, prefers);
  const pair = new Pair(cib, 'node1', false, { fencing });
  expect(dies(pair, 'web')).toEqual([]);
  const fence = pair.nodes.node2.ofType('fence').at(-1);
  expect(fence).toMatchObject({ device: 'board', target: 'node1' });
  expect(pair.held.node2).toEqual([]);
  const confirmed = { outcome: 'confirmed', verified: true, detail: '' } as const;
  pair.nodes.node2.dispatch({ type: 'fenceResult', attempt: fence!.attempt, ...confirmed });
  expect(pair.cutPower('node1').rounds(60).held.node2).toEqual(['web']);
});

it('on-fail=demote: the instance is demoted and promoted again, and keeps running', () => {
  const meta = '<meta_attributes id="c"><nvpair id="p" name="promotable" value="true"/></meta_attributes>';
  const pair = new Pair(cibOf(`<clone id="all">${meta}${dummy('db', monitor('demote', 'role="Promoted"'))}</clone>`));
  setDampenedAttribute(pair.nodes.node1.state, 'master-db', '10', 0);
  pair.nodes.node1.heard();
  expect(pair.rounds(14).held.node1).toContain('db#promoted');
  expect(dies(pair, 'db#promoted')).toEqual(['stop db#promoted#0', 'start db#promoted#0']);
  expect(pair.held).toEqual({ node1: ['db', 'db#promoted'], node2: ['db'] });
});

describe.each(['node1', 'node2'] as const)('a failed promotion on %s', (home) => {
  const meta = '<meta_attributes id="c"><nvpair id="p" name="promotable" value="true"/></meta_attributes>';
  const database = (operations = '') => cibOf(`<clone id="all">${meta}${dummy('db', operations)}</clone>`);
  const demoteOnly = '<operations><op id="o" name="promote" interval="0" on-fail="demote"/></operations>';
  const [promote, demote] = ['start db#promoted#0', 'stop db#promoted#0'];

  /** Gives `home` the highest score, and lets its first promotions fail. Returns the pair and the actions of `home`. */
  function failing(times: number, cib = database(), peerScore = '-1') {
    const pair = new Pair(cib);
    const node = pair.nodes[home];
    const before = node.changes.length;
    let attempts = 0;
    node.answer = ({ action, group }) => {
      if (action === 'status') return 'running';
      return action === 'start' && group === 'db#promoted' && attempts++ < times ? 'failed' : 'done';
    };
    for (const [at, score] of [
      [home, '10'],
      [other(home), peerScore],
    ] as const) {
      setDampenedAttribute(pair.nodes[at].state, 'master-db', score, 0);
      pair.nodes[at].heard();
      pair.rounds(4);
    }
    return { pair: pair.rounds(250), changes: node.changes.slice(before) };
  }

  it('restarts the instance, which is promoted again only after a cleanup', () => {
    const { pair, changes } = failing(1);
    expect(changes).toEqual([promote, demote, 'stop db#0', 'start db#0']);
    expect(pair.nodes[home].state.crm?.failures).toMatchObject([{ task: 'start', count: 1 }]);
    pair.nodes[home].command({ verb: 'cleanup' });
    expect(pair.rounds(30).held[home]).toContain('db#promoted');
  });

  it('leaves the role to the peer, and keeps the replica', () => {
    expect(failing(1, database(), '5').pair.held).toEqual({ [home]: ['db'], [other(home)]: ['db', 'db#promoted'] });
  });

  it('stays in the status after the recovery', () => {
    const cib = database();
    const question = situationNow(failing(1, cib).pair.nodes.node1.state)!;
    const { status } = new PlanService(cib, environment).withStatus(cib, question, nowS);
    const operations = status.nodes.find(({ uname }) => uname === home)?.history[0]?.operations;
    const failure = operations?.find(({ id }) => id === 'db_last_failure_0');
    expect(failure?.attributes).toMatchObject({ operation: 'promote', 'rc-code': '1' });
  });

  it('only demotes with on-fail=demote', () => {
    expect(failing(1, database(demoteOnly)).changes).toEqual([promote, demote, promote]);
  });

  it('is fatal the third time in a row, so that the peer keeps the role', () => {
    const { pair, changes } = failing(Number.POSITIVE_INFINITY, database(demoteOnly), '5');
    expect(changes.filter((change) => change === promote)).toHaveLength(3);
    expect(pair.held).toEqual({ [home]: [], [other(home)]: ['db', 'db#promoted'] });
  });
});
