/** A lost carrier in crm mode, with two node machines and the real planner. */
import { describe, expect, it } from 'vitest';
import { situationNow } from '../../../../../src/core/node/crm/question.ts';
import { explain } from '../../../../../src/core/scheduler/explain/explain.ts';
import { decide } from '../../../../../src/core/scheduler/simulate.ts';
import { PlanService } from '../../../../../src/planner/plan-service.ts';
import { cibOf, dummy, environment, nowS } from '../../../planner/cluster.ts';
import { type Name, Pair } from './pair.ts';

const meta = (id: string, name: string, value: string): string =>
  `<meta_attributes id="${id}-m"><nvpair id="${id}-${name}" name="${name}" value="${value}"/></meta_attributes>`;
const location = (resource: string, node: Name, score: string): string =>
  `<rsc_location id="${resource}-${node}" rsc="${resource}" node="${node}" score="${score}"/>`;
const colocation = (dependent: string, primary: string, roles = ''): string =>
  `<rsc_colocation id="${dependent}-with" rsc="${dependent}" with-rsc="${primary}" score="INFINITY" ${roles}/>`;
const promotable = `<clone id="ms">${meta('ms', 'promotable', 'true')}${dummy('db')}</clone>`;
const promotion = (node: Name, score: number): string =>
  `<rsc_location id="p-${node}" rsc="ms"><rule id="r-${node}" role="Promoted" score="${score}">
    <expression id="e-${node}" attribute="#uname" operation="eq" value="${node}"/></rule></rsc_location>`;
const vip = dummy('vip');
const preferred = location('vip', 'node1', '100');

class Cables {
  readonly pair: Pair;
  readonly #cib: ReturnType<typeof cibOf>;

  constructor(cib: ReturnType<typeof cibOf>, coordinator: Name = 'node1') {
    this.#cib = cib;
    this.pair = new Pair(cib, coordinator);
    this.set('node1', true).set('node2', true).pass(1);
  }

  set(node: Name, isUp: boolean, key = 'vip', more: readonly object[] = []): this {
    const groups = [{ key, device: 'eth0', cable: isUp ? 'connected' : 'lost', missing: [] }, ...more];
    this.pair.nodes[node].dispatch({ type: 'network', reachability: { groups: groups as never, cutOff: [] } });
    return this;
  }

  pass(seconds: number): this {
    this.pair.rounds(Math.round(seconds * 100));
    return this;
  }

  get stops(): number {
    const operations = Object.values(this.pair.nodes).flatMap((node) => node.ofType('operation'));
    return operations.filter(({ operation }) => operation.action === 'stop').length;
  }

  /** Returns what a tool on that node derives from the status section. */
  seenOn(node: Name) {
    const situation = situationNow(this.pair.nodes[node].state)!;
    return decide(new PlanService(this.#cib, environment).withStatus(this.#cib, situation, nowS), environment);
  }
}

describe.each(['node1', 'node2'] as const)('with %s as the coordinator, a lost carrier moves', (coordinator) => {
  it.each([
    [
      'a whole group',
      `<group id="g">${dummy('fs')}${vip}${dummy('web')}</group>`,
      location('g', 'node1', 'INFINITY'),
      ['fs', 'vip', 'web'],
    ],
    ['a resource that follows the address', vip + dummy('web'), preferred + colocation('web', 'vip'), ['vip', 'web']],
    [
      'a resource that the address follows',
      vip + dummy('web'),
      location('web', 'node1', '100') + colocation('vip', 'web'),
      ['vip', 'web'],
    ],
    [
      'a promoted role that the address follows',
      promotable + vip,
      promotion('node1', 1000) + promotion('node2', 10) + colocation('vip', 'ms', 'with-rsc-role="Promoted"'),
      ['db', 'db#promoted', 'vip'],
    ],
    [
      'a promoted role that the group of the address follows',
      `${promotable}<group id="g">${dummy('fs')}${vip}</group>`,
      promotion('node1', 1000) + promotion('node2', 10) + colocation('g', 'ms', 'with-rsc-role="Promoted"'),
      ['db', 'db#promoted', 'fs', 'vip'],
    ],
    [
      'a promoted role that follows the address',
      promotable + vip,
      preferred + promotion('node1', 1000) + promotion('node2', 10) + colocation('ms', 'vip', 'rsc-role="Promoted"'),
      ['db', 'db#promoted', 'vip'],
    ],
  ])('%s', (_, resources, constraints, moved) => {
    const cables = new Cables(cibOf(resources, {}, constraints), coordinator);
    expect(cables.pair.held.node1).toEqual(moved);
    cables.set('node1', false).pass(1.9);
    expect(cables.pair.held.node1).toEqual(moved);
    expect(cables.pass(0.6).pair.held.node2).toEqual(moved);
  });
});

it.each([
  ['the peer must not run the address', cibOf(vip, {}, location('vip', 'node2', '-INFINITY'))],
  [
    'the peer must not run a dependent',
    cibOf(`<group id="g">${vip}${dummy('web')}</group>`, {}, location('web', 'node2', '-INFINITY')),
  ],
  [
    'the address has no influence on the resource that it follows',
    cibOf(
      dummy('vip', meta('vip', 'critical', 'false')) + dummy('web'),
      {},
      location('web', 'node1', '100') + colocation('vip', 'web'),
    ),
  ],
  [
    'the peer cannot be promoted',
    cibOf(
      promotable + vip,
      {},
      promotion('node1', 10) + promotion('node2', -1_000_000) + colocation('vip', 'ms', 'with-rsc-role="Promoted"'),
    ),
  ],
])('nothing stops when %s, and the alarm and the explanation name the carrier', (_, cib) => {
  const cables = new Cables(cib);
  const { stops } = cables;
  cables.set('node1', false).pass(4.5);
  expect([cables.stops, cables.pair.held.node1.includes('vip')]).toEqual([stops, true]);
  expect(cables.pair.nodes.node1.alarms).toContain('address-unreachable vip');
  expect(explain(cables.seenOn('node2'), 'vip')?.sentence).toContain('Clients cannot reach vip on node1');
  expect(cables.set('node1', true).pass(0.1).pair.nodes.node1.alarms).toEqual([]);
});

it('nothing moves in maintenance mode, and the address moves when that ends', () => {
  const cib = cibOf(vip, {}, preferred);
  const cables = new Cables(cib);
  const paused = cibOf(vip, { 'maintenance-mode': 'true' }, preferred);
  cables.pair.reload('node1', paused).reload('node2', paused);
  expect(cables.set('node1', false).pass(3).pair.held).toEqual({ node1: ['vip'], node2: [] });
  cables.pair.reload('node1', cib).reload('node2', cib);
  expect(cables.pass(0.5).pair.held).toEqual({ node1: [], node2: ['vip'] });
});

it('nothing moves when both nodes lose the carrier, also not back to the preferred node', () => {
  const cables = new Cables(cibOf(vip, {}, preferred));
  cables.set('node1', false).pass(0.5).set('node2', false).pass(3);
  expect([cables.stops, cables.pair.held.node1]).toEqual([0, ['vip']]);
  expect(cables.set('node2', true).pass(2.5).pair.held.node2).toEqual(['vip']);
  cables.set('node2', false).pass(3);
  expect([cables.stops, cables.pair.held.node2]).toEqual([1, ['vip']]);
});

it('a group with a lost carrier on each node stays where it is', () => {
  const cables = new Cables(cibOf(`<group id="g">${vip}${dummy('vip2')}</group>`, {}, location('g', 'node1', '9')));
  const second = (cable: string) => [{ key: 'vip2', device: 'eth2', cable, missing: [] }];
  cables.set('node1', false, 'vip', second('connected')).set('node2', true, 'vip', second('lost')).pass(3);
  expect([cables.stops, cables.pair.held.node1]).toEqual([0, ['vip', 'vip2']]);
});

it('a loose plug moves the address once, and it returns to its preferred node when the carrier holds', () => {
  const cables = new Cables(cibOf(vip, {}, preferred));
  for (let batch = 0; batch < 3; batch++) cables.set('node1', false).pass(2.5).set('node1', true).pass(1.5);
  expect([cables.stops, cables.pair.held.node2]).toEqual([1, ['vip']]);
  expect(cables.pass(1).pair.held).toEqual({ node1: ['vip'], node2: [] });
});

it('tools on both nodes see nothing left to do after the move, and name the cause', () => {
  const cables = new Cables(cibOf(`<group id="g">${vip}${dummy('web')}</group>`, {}, location('g', 'node1', '100')));
  cables.set('node1', false).pass(2.5);
  for (const node of ['node1', 'node2'] as const) {
    const seen = cables.seenOn(node);
    expect(seen.transition.filter(({ task }) => task === 'start' || task === 'stop')).toEqual([]);
    expect(explain(seen, 'web')?.sentence).toContain(
      'vip is kept off node1: its network device on node1 has lost its carrier',
    );
    expect(cables.pair.nodes[node].alarms).toEqual(['carrier-lost node1']);
  }
});

it('the address returns to the node without a carrier when its peer is gone', () => {
  const cables = new Cables(cibOf(vip, {}, preferred));
  cables.set('node1', false).pass(2.5).pair.cutPower('node2').rounds(20);
  expect(cables.pair.held.node1).toEqual(['vip']);
});

it('an infinite stickiness does not keep a group on a node whose cable is pulled', () => {
  const group = `<group id="g">${meta('g', 'resource-stickiness', 'INFINITY')}${dummy('fs')}${vip}</group>`;
  const cables = new Cables(cibOf(group));
  expect(cables.pair.held.node1).toEqual(['fs', 'vip']);
  expect(cables.set('node1', false).pass(2.5).pair.held.node2).toEqual(['fs', 'vip']);
});
