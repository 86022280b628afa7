/** The behaviour of resources when names, configurations and nodes change. */
import { describe, expect, it } from 'vitest';
import { groupKey } from '../../../../../src/core/base/types.ts';
import { countFailure } from '../../../../../src/core/node/crm/failures.ts';
import { cibOf, dummy } from '../../../planner/cluster.ts';
import type { LoneNode } from '../lone-node.ts';
import { type Name, other, Pair } from './pair.ts';

const prefers = (resource: string, node: Name): string =>
  `<rsc_location id="l" rsc="${resource}" node="${node}" score="100"/>`;
const address = (id: string): string =>
  `<primitive id="${id}" class="ocf" provider="heartbeat" type="IPaddr2"><instance_attributes id="${id}-i"><nvpair id="${id}-ip" name="ip" value="10.0.0.5"/></instance_attributes></primitive>`;
/** Stops stay in flight until the test answers them. */
const stopsSlowly = ({ action }: { readonly action: string }) =>
  action === 'stop' ? ('hold' as const) : action === 'status' ? ('running' as const) : ('done' as const);

function letStop(node: LoneNode): void {
  node.answer = ({ action }) => (action === 'status' ? 'not-running' : 'done');
  for (const operation of node.held.filter(({ action }) => action === 'stop')) node.result(operation, 'done');
}

describe('a resource with another name', () => {
  it.each<[string, (id: string) => string]>([
    ['service', dummy],
    ['address', address],
  ])('%s: starts on one node only after the other has released it', (_, make) => {
    const pair = new Pair(cibOf(make('before'), {}, prefers('before', 'node2')));
    expect(pair.held).toEqual({ node1: [], node2: ['before'] });
    pair.nodes.node2.answer = stopsSlowly;
    const renamed = cibOf(make('after') + dummy('beside'), {}, prefers('after', 'node1'));
    pair.reload('node1', renamed).reload('node2', renamed).rounds(12);
    expect(pair.held.node1).toEqual([]);
    // It has kept running there under its new name, and is moving to where the configuration wants it.
    expect(pair.held.node2).toContain('after');
    letStop(pair.nodes.node2);
    pair.rounds(12);
    expect([...pair.held.node1, ...pair.held.node2].sort()).toEqual(['after', 'beside']);
    expect(pair.held.node1).toContain('after');
  });
});

it('treats identical resources without parameters as separate resources', () => {
  const pair = new Pair(cibOf(dummy('a') + dummy('b')));
  const more = cibOf(dummy('a') + dummy('b') + dummy('c') + dummy('d'));
  pair.rounds(6).reload('node1', more).rounds(2).reload('node2', more).rounds(12);
  expect([...pair.held.node1, ...pair.held.node2].sort()).toEqual(['a', 'b', 'c', 'd']);
});

it('does not warn about haresources while only the peer has received a commit that adds an identical resource', () => {
  const pair = new Pair(cibOf(dummy('a')));
  pair
    .rounds(6)
    .reload('node1', cibOf(dummy('a') + dummy('b')))
    .rounds(4);
  expect(pair.nodes.node2.logged).not.toContain('resource-elsewhere');
  expect(pair.nodes.node2.alarms).toEqual([]);
});

describe('an address', () => {
  const carefulStarts = ({ nodes }: Pair, node: Name) =>
    nodes[node]
      .ofType('operation')
      .filter(({ operation }) => operation.action === 'start')
      .map(({ operation }) => operation.careful);

  it('is checked for on the network before a cold start, but not when it moves between the nodes', () => {
    const pair = new Pair(cibOf(address('vip')));
    expect(carefulStarts(pair, 'node1')).toEqual([true]);
    for (const node of ['node2', 'node1'] as const) {
      const moved = cibOf(address('vip'), {}, prefers('vip', node));
      pair.reload('node1', moved).reload('node2', moved).rounds(12);
      expect(pair.held[node]).toEqual(['vip']);
    }
    expect(carefulStarts(pair, 'node2')).toEqual([false]);
    expect(carefulStarts(pair, 'node1')).toEqual([true, false]);
  });

  it('of another machine is taken by neither node, however often they try', () => {
    const pair = new Pair(cibOf(dummy('web')));
    for (const node of Object.values(pair.nodes))
      node.answer = ({ action, careful }) =>
        action === 'status' ? 'not-running' : action === 'start' && careful === true ? 'failed' : 'done';
    const more = cibOf(dummy('web') + address('vip'), { 'start-failure-is-fatal': 'false' });
    pair.reload('node1', more).reload('node2', more).rounds(40);
    const starts = [...carefulStarts(pair, 'node1').slice(1), ...carefulStarts(pair, 'node2')];
    expect(starts.length).toBeGreaterThan(1);
    expect(new Set(starts)).toEqual(new Set([true]));
  });
});

it.each(['all', 'local', 'foreign'] as const)('hb_takeover %s ends the standby of a node', (scope) => {
  const pair = new Pair(cibOf(dummy('web'), {}, prefers('web', 'node1')));
  pair.nodes.node1.command({ verb: 'standby', scope: 'all' });
  pair.rounds(12);
  expect(pair.held.node2).toEqual(['web']);
  pair.nodes.node1.command({ verb: 'takeover', scope });
  pair.rounds(12);
  expect(pair.held.node1).toEqual(['web']);
});

describe('a node that leaves', () => {
  const unmanaged = '<meta_attributes id="m"><nvpair id="m1" name="is-managed" value="false"/></meta_attributes>';
  it.each([
    ['with maintenance-mode', cibOf(dummy('web'), { 'maintenance-mode': 'true' }), ['web']],
    ['with an unmanaged resource', cibOf(dummy('web', unmanaged)), ['web']],
    ['with everything as usual', cibOf(dummy('web')), []],
  ])('completes its shutdown %s', (_, cib, leftRunning) => {
    const pair = new Pair(cibOf(dummy('web')));
    expect(pair.held.node1).toEqual(['web']);
    pair.reload('node1', cib).reload('node2', cib).rounds(6);
    pair.nodes.node1.dispatch({ type: 'stopRequested' });
    pair.rounds(30);
    expect(pair.nodes.node1.stage).toBe('left');
    expect(pair.held.node1).toEqual(leftRunning);
  });

  it('completes its shutdown while the peer has another configuration', () => {
    const pair = new Pair(cibOf(dummy('web')));
    pair.reload('node2', cibOf(dummy('web') + dummy('more')));
    pair.nodes.node1.dispatch({ type: 'stopRequested' });
    pair.rounds(30);
    expect(pair.held.node1).toEqual([]);
  });
});

describe('failures', () => {
  const options = { 'failure-timeout': '60s', 'migration-threshold': '3' };
  const pairs = Object.entries(options).map(
    ([name, value]) => `<nvpair id="${name}" name="${name}" value="${value}"/>`,
  );
  const meta = `<meta_attributes id="m">${pairs.join('')}</meta_attributes>`;

  it.each(['node1', 'node2'] as const)('on %s that are older than failure-timeout do not count', (home) => {
    const pair = new Pair(cibOf(dummy('web', meta), {}, prefers('web', home)));
    const node = pair.nodes[home];
    const failAfter = (ms: number): void => {
      for (const each of Object.values(pair.nodes)) each.pass(ms);
      const monitor = { group: groupKey('web'), action: 'status', intervalMs: 10_000 } as const;
      countFailure(node.state, node.state.crm!, monitor, { exitCode: 7 });
      node.heard();
      pair.rounds(12);
    };
    for (const ms of [0, 0, 61_000, 0]) failAfter(ms);
    expect(pair.held[home]).toEqual(['web']);
    failAfter(0);
    expect(pair.held[other(home)]).toEqual(['web']);
    // Once the failure has expired there too, the resource fails back.
    for (const each of Object.values(pair.nodes)) each.pass(61_000);
    expect(pair.rounds(12).held[home]).toEqual(['web']);
  });
});

it('a node whose planner always dies leaves the decisions to the other one', () => {
  const pair = new Pair(cibOf(dummy('web')));
  const { node1, node2 } = pair.nodes;
  const more = cibOf(dummy('web') + dummy('more'));
  pair.answers.delete('node1');
  pair.reload('node1', more).reload('node2', more).rounds(6);
  expect(node1.state.crm?.coordinator).toBe('node1');
  for (let death = 0; death < 3; death++) node1.dispatch({ type: 'plannerLost' });
  pair.rounds(12);
  expect([node1, node2].map(({ state }) => state.crm?.coordinator)).toEqual(['node2', 'node2']);
  expect([...pair.held.node1, ...pair.held.node2].sort()).toEqual(['more', 'web']);
  // Much later the other planner fails instead.
  pair.answers.delete('node2');
  pair.answers.add('node1');
  const last = cibOf(dummy('web') + dummy('more') + dummy('last'));
  pair.reload('node1', last).reload('node2', last).rounds(6);
  for (let death = 0; death < 3; death++) node2.dispatch({ type: 'plannerLost' });
  pair.rounds(12);
  expect([node1, node2].map(({ state }) => state.crm?.coordinator)).toEqual(['node1', 'node1']);
  expect([...pair.held.node1, ...pair.held.node2].sort()).toEqual(['last', 'more', 'web']);
});

describe('a reload', () => {
  it('starts a new resource even if the node with the higher name coordinates', () => {
    const pair = new Pair(cibOf(dummy('web')), 'node2', true);
    const { node1: lower, node2: higher } = pair.nodes;
    const hello = { hostPid: 1, adopted: false, inventory: [], guardianActed: false, lastBeatUs: 0 };
    lower.dispatch({ type: 'hostReady', hello });
    pair.rounds(6);
    expect(higher.state.crm?.coordinator).toBe('node2');
    const more = cibOf(dummy('web') + dummy('new'), {}, prefers('new', 'node2'));
    pair.reload('node1', more).reload('node2', more).rounds(12);
    expect(pair.held.node2).toContain('new');
  });
});

describe('changed parameters', () => {
  const web = (value: string): string => {
    const parameter = `<instance_attributes id="i"><nvpair id="p" name="state" value="${value}"/></instance_attributes>`;
    return `<group id="web">${dummy('disk', parameter)}${dummy('database')}</group>`;
  };

  it.each(['node1', 'node2'] as const)('on %s stop the dependent resources first', (home) => {
    const pair = new Pair(cibOf(web('/one'), {}, prefers('web', home)));
    const node = pair.nodes[home].forget();
    const other = cibOf(web('/two'), {}, prefers('web', home));
    pair.reload('node1', other).reload('node2', other).rounds(20);
    const changes = node
      .ofType('operation')
      .flatMap(({ operation: { action, group } }) =>
        action === 'start' || action === 'stop' ? [`${action} ${group}`] : [],
      );
    expect(changes).toEqual(['stop database', 'stop disk', 'start disk', 'start database']);
    expect(pair.held[home]).toEqual(['disk', 'database']);
  });
});

describe('a resource that was removed and does not stop', () => {
  it('does not keep other resources from starting', () => {
    const pair = new Pair(cibOf(dummy('old'), {}, prefers('old', 'node2')));
    pair.nodes.node2.answer = ({ action }) => (action === 'stop' ? 'failed' : action === 'status' ? 'running' : 'done');
    const parameter = '<instance_attributes id="i"><nvpair id="p" name="state" value="/x"/></instance_attributes>';
    for (const cib of [cibOf(dummy('new', parameter)), cibOf(dummy('same') + dummy('new', parameter))])
      pair.reload('node1', cib).reload('node2', cib).rounds(20);
    expect(pair.held.node2).toContain('old');
    expect([...pair.held.node1, ...pair.held.node2]).toContain('new');
    // It is the resource that does not stop, under another name.
    expect([...pair.held.node1, ...pair.held.node2]).not.toContain('same');
  });

  it('keeps running if the configuration says so', () => {
    const pair = new Pair(cibOf(dummy('old'), {}, prefers('old', 'node1')));
    const without = cibOf('', { 'stop-orphan-resources': 'false' });
    pair.reload('node1', without).reload('node2', without).rounds(10);
    expect(pair.held.node1).toEqual(['old']);
  });
});

describe('two monitors of one resource', () => {
  it('alternate, each with its own timeout and its own failures', () => {
    const monitors = `<operations><op id="a" name="monitor" interval="10s" timeout="5s"/><op id="b" name="monitor" interval="30s" timeout="8s"/></operations>`;
    const pair = new Pair(cibOf(dummy('web', monitors)));
    const node = pair.nodes.node1;
    node.answer = ({ action }) => (action === 'status' ? 'running' : 'done');
    node.forget().pass(65_000);
    const asked = node
      .ofType('operation')
      .map(({ operation: { intervalMs, timeoutMs } }) => `${intervalMs} ${timeoutMs}`);
    expect(asked.filter((each) => each === '30000 8000')).toHaveLength(2);
    expect(asked.filter((each) => each === '10000 5000').length).toBeGreaterThanOrEqual(4);
    node.answer = ({ intervalMs }) => (intervalMs === 30_000 ? 'timeout' : 'running');
    node.pass(30_000);
    expect(node.state.crm?.failures).toMatchObject([{ task: 'monitor', intervalMs: 30_000, isPresent: true }]);
  });
});

describe.each(['node1', 'node2'] as const)('a resource under pairbeat unmanage on %s', (home) => {
  it('is not touched until it is managed again, whatever the scheduler would do', () => {
    const pair = new Pair(cibOf(dummy('web'), {}, prefers('web', home)));
    const node = pair.nodes[home];
    node.answer = ({ action }) => (action === 'status' ? 'running' : 'done');
    node.command({ verb: 'unmanage', group: 'web', at: 'now' });
    pair.rounds(4);
    node.command({ verb: 'standby', scope: 'all' });
    expect(pair.rounds(10).held[home]).toEqual(['web']);
    node.command({ verb: 'manage', group: 'web' });
    expect(pair.rounds(20).held[other(home)]).toEqual(['web']);
  });
});
