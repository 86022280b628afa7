/**
 * A live node fails to stop a resource. These tests check whether it is fenced, by which node, and that nothing starts
 * before.
 */

import { describe, expect, it } from 'vitest';
import { groupKey } from '../../../../../src/core/base/types.ts';
import { countFailure } from '../../../../../src/core/node/crm/failures.ts';
import { crm } from '../../../../../src/core/node/crm/manager.ts';
import type { FencingSettings } from '../../../../../src/core/node/fencing/settings.ts';
import { messageOf } from '../../../../../src/core/transport/codec/message.ts';
import { type GuardianHold, holdOf } from '../../../../../src/core/transport/liveness/guardian-state.ts';
import { cibOf, dummy } from '../../../planner/cluster.ts';
import { type Name, other, Pair } from './pair.ts';

const fencing: FencingSettings = {
  devices: [{ name: 'board', type: 'fence_ipmilan' }],
  action: 'reset',
  timeoutMs: 5000,
  delayMs: 0,
  waitForAll: true,
  probeIntervalMs: 0,
};
const prefers = (node: Name): string => `<rsc_location id="l" rsc="web" node="${node}" score="100"/>`;

/** Makes `web` leave its node, and lets its stop fail. */
function failToStop(home: Name, first: Name, isFenced: boolean, meta = ''): Pair {
  const options = { 'stonith-enabled': String(isFenced) };
  const pair = new Pair(cibOf(dummy('web', meta), options, prefers(home)), first, false, isFenced ? { fencing } : {});
  expect(pair.held[home]).toEqual(['web']);
  pair.nodes[home].answer = ({ action }) => (action === 'stop' ? 'failed' : action === 'status' ? 'running' : 'done');
  pair.nodes[home].command({ verb: 'standby', scope: 'all' });
  return pair.rounds(20);
}

const fenced = (pair: Pair, by: Name) => pair.nodes[by].ofType('fence');

describe.each<[Name, Name]>([
  ['node1', 'node1'],
  ['node1', 'node2'],
  ['node2', 'node1'],
])('a stop that fails on %s, while %s coordinates', (home, first) => {
  it('makes the peer fence that node, and then start its resources', () => {
    const pair = failToStop(home, first, true);
    const survivor = other(home);
    expect(fenced(pair, home)).toEqual([]);
    const [fence] = fenced(pair, survivor);
    expect(fence).toMatchObject({ device: 'board', target: home });
    expect(pair.held[survivor]).toEqual([]);
    const confirmed = { outcome: 'confirmed', verified: true, detail: '' } as const;
    pair.nodes[survivor].dispatch({ type: 'fenceResult', attempt: fence!.attempt, ...confirmed });
    expect(pair.held[survivor]).toEqual([]);
    pair.cutPower(home).rounds(60);
    expect(pair.held[survivor]).toEqual(['web']);
  });

  it('changes nothing without fencing', () => {
    const pair = failToStop(home, first, false);
    expect(pair.held).toEqual({ [home]: ['web'], [other(home)]: [] });
    expect([...fenced(pair, 'node1'), ...fenced(pair, 'node2')]).toEqual([]);
  });

  it('fences no node if the stop has on-fail=block', () => {
    const blocks = '<operations><op id="s" name="stop" interval="0" on-fail="block"/></operations>';
    const pair = failToStop(home, first, true, blocks);
    expect([...fenced(pair, 'node1'), ...fenced(pair, 'node2')]).toEqual([]);
  });
});

describe('a node that was fenced while it was up', () => {
  const confirmed = { outcome: 'confirmed', verified: true, detail: '' } as const;

  /** The node is back within its deadtime, so it was never seen as silent. */
  function powerReturns(): { readonly pair: Pair; readonly survivor: Pair['nodes'][Name] } {
    const pair = failToStop('node2', 'node1', true);
    const survivor = pair.nodes.node1;
    survivor.dispatch({ type: 'fenceResult', attempt: fenced(pair, 'node1')[0]!.attempt, ...confirmed });
    survivor.peerGeneration += 1;
    survivor.heard();
    return { pair, survivor };
  }

  it.each([
    ['silent', true, false],
    ['up', false, false],
    ['up', true, true],
  ])('counts as %s before its deadtime (power status OFF: %s, heard since: %s)', (presence, verified, isHeard) => {
    const pair = failToStop('node2', 'node1', true);
    const survivor = pair.nodes.node1;
    survivor.dispatch({ type: 'fenceResult', attempt: fenced(pair, 'node1')[0]!.attempt, ...confirmed, verified });
    if (isHeard) survivor.peerReports({ web: 'stopFailed' });
    survivor.pass(4000);
    expect(survivor.state.peer.presence).toBe(presence);
  });

  it('is not fenced again when it is back', () => {
    expect(fenced(powerReturns().pair, 'node1')).toHaveLength(1);
  });

  it('is fenced again only for a failure of its new incarnation', () => {
    const { pair, survivor } = powerReturns();
    const word = crm.crmReport(pair.nodes.node2.state)!;
    const failures = [{ resource: 'web', task: 'start', intervalMs: 0, exitCode: 1, count: 1 }] as const;
    survivor.peerReports({ web: 'stopped' }, { crm: { ...word, failures } });
    expect(survivor.state.peer.report?.crm?.failures).toHaveLength(1);
    expect(fenced(pair, 'node1')).toHaveLength(1);
  });
});

it('a monitor with on-fail=fence has its node fenced', () => {
  const monitors = '<operations><op id="m" name="monitor" interval="10s" on-fail="fence"/></operations>';
  const pair = new Pair(
    cibOf(dummy('web', monitors), { 'stonith-enabled': 'true' }, prefers('node2')),
    'node1',
    false,
    {
      fencing,
    },
  );
  const monitor = { group: groupKey('web'), action: 'status', intervalMs: 10_000 } as const;
  const { node2 } = pair.nodes;
  countFailure(node2.state, node2.state.crm!, monitor, { exitCode: 7 });
  node2.heard();
  pair.rounds(10);
  expect(fenced(pair, 'node1')).toMatchObject([{ target: 'node2' }]);
});

it('a node that reports no failure is not fenced, whatever the plan says', () => {
  const pair = new Pair(cibOf(dummy('web'), { 'stonith-enabled': 'true' }), 'node1', false, { fencing });
  pair.nodes.node1.state.crm!.fence = ['node2'];
  pair.nodes.node1.heard();
  pair.rounds(2);
  expect(fenced(pair, 'node1')).toEqual([]);
});

it.each([
  [1, 1, [{ target: 'node2' }]],
  [190, 0, []],
])(
  'if the plan demands it and a monitor has exited with %i (count %i), these are fenced: %j',
  (exitCode, count, strikes) => {
    const pair = new Pair(cibOf(dummy('web'), { 'stonith-enabled': 'true' }), 'node1', false, { fencing });
    const { node1, node2 } = pair.nodes;
    node1.state.crm!.fence = ['node2'];
    const failures = [{ resource: 'web', task: 'monitor', intervalMs: 10_000, exitCode, count }] as const;
    node1.peerReports({}, { version: 1_000_000, crm: { ...crm.crmReport(node2.state)!, failures } });
    expect(fenced(pair, 'node1')).toMatchObject(strikes);
  },
);

it.each(['node1', 'node2'] as const)(
  'a node that was lost for a moment is not fenced for an old failure, while %s coordinates',
  (first) => {
    const late = { fencing: { ...fencing, delayMs: 5000 } };
    const pair = new Pair(cibOf(dummy('web'), { 'stonith-enabled': 'true' }, prefers('node1')), first, false, late);
    const { node1, node2 } = pair.nodes;
    const monitor = { group: groupKey('web'), action: 'status', intervalMs: 10_000 } as const;
    countFailure(node2.state, node2.state.crm!, monitor, { exitCode: 7 });
    node2.heard();
    pair.rounds(10).cutPower('node2').rounds(5);
    expect(node1.state.peer.presence).toBe('silent');
    node1.forget();
    pair.off.clear();
    node1.heard(true);
    pair.rounds(10);
    expect(fenced(pair, 'node1')).toEqual([]);
    expect(node1.ofType('log').map(({ message }) => message.code)).not.toContain('fencing-failed-stop');
  },
);

it.each(['node1', 'node2'] as const)(
  'a node with the attribute "terminate" is fenced, while %s coordinates',
  (first) => {
    const mark = (value: string) => {
      const pair = new Pair(cibOf(dummy('web'), { 'stonith-enabled': 'true' }), first, false, { fencing });
      const { node1, node2 } = pair.nodes;
      node2.state.attributes.own.set('terminate', value);
      node1.state.attributes.peer = new Map([['terminate', value]]);
      node2.heard();
      pair.rounds(10);
      return [fenced(pair, 'node1').map(({ target }) => target), fenced(pair, 'node2')];
    };
    expect(mark('true')).toEqual([['node2'], []]);
    expect(mark('0')).toEqual([[], []]);
  },
);

it.each([false, true])(
  'resources that a guardian has stopped start here without fencing; with a commit meanwhile: %s',
  (isChanged) => {
    const pair = new Pair(cibOf(dummy('web'), { 'stonith-enabled': 'true' }, prefers('node2')), 'node1', false, {
      fencing,
    });
    expect(pair.held.node2).toEqual(['web']);
    const { node1: left } = pair.nodes;
    pair.off.add('node2');
    const says = (number: number, ...holds: readonly GuardianHold[]): void => {
      const word = { generation: left.peerGeneration, incarnation: 'a', number, certain: true, holds };
      left.dispatch({ type: 'guardianReport', node: left.state.options.peer, ...word });
      pair.rounds(6);
    };
    says(1, holdOf('web', 'stopping'));
    left.silent();
    says(2, holdOf('web', 'stopping'));
    if (isChanged)
      pair.reload('node1', cibOf(dummy('web') + dummy('more'), { 'stonith-enabled': 'true' }, prefers('node2')));
    expect(pair.held.node1).toEqual([]);
    says(3);
    expect(pair.rounds(20).held.node1).toContain('web');
    expect(fenced(pair, 'node1')).toEqual([]);
  },
);

it('does not fence a peer whose shutdown arrives just when the next attempt is due', () => {
  const pair = failToStop('node2', 'node1', true);
  const survivor = pair.nodes.node1;
  const { attempt } = fenced(pair, 'node1')[0]!;
  survivor.dispatch({ type: 'fenceResult', attempt, outcome: 'failed', verified: false, detail: '' });
  survivor.nowUs = survivor.state.fencing.dueUs;
  survivor.message(messageOf('shutdone', {}));
  expect(fenced(pair, 'node1')).toHaveLength(1);
});
