/**
 * Resources that are stopped without a plan stop with their dependents first, in the same order as under the guardian.
 */
import { describe, expect, it } from 'vitest';
import type { AgentAction } from '../../../../../src/core/node/agents.ts';
import { probeResultOf } from '../../../../../src/core/node/groups/probe.ts';
import { cibOf, dummy } from '../../../planner/cluster.ts';
import { inventoryOf, LoneNode } from '../lone-node.ts';
import { Pair } from './pair.ts';

const chain = `<group id="all">${dummy('disk')}${dummy('database')}${dummy('website')}</group>`;
const order = '<rsc_order id="o" first="disk" then="database"/>';
const circle = `${order}<rsc_order id="p" first="database" then="disk"/>`;

/** Answers each stop before the next round. Stops that were requested at the same time form one entry. */
function stopsOf(node: LoneNode): string[] {
  const stops: string[] = [];
  while (node.held.length > 0) {
    const together = [...node.held];
    stops.push(together.map(({ group }) => group).join(' '));
    for (const operation of together) node.result(operation, 'done');
  }
  return stops;
}

const holdStops = ({ action }: { readonly action: AgentAction }) => (action === 'stop' ? 'hold' : 'done');

function running(resources: string, constraints = ''): LoneNode {
  const pair = new Pair(cibOf(resources, { 'stonith-enabled': 'false' }, constraints));
  const { node1 } = pair.nodes;
  node1.answer = holdStops;
  return node1;
}

describe('a node that has stalled', () => {
  it('stops the last member of a group first', () => {
    const node = running(chain);
    expect(node.state.groups.map(({ ownership }) => ownership)).toEqual(['running', 'running', 'running']);
    node.dispatch({ type: 'stall', gapUs: 1_000_000 });
    expect(stopsOf(node)).toEqual(['website', 'database', 'disk']);
  });

  it("uses the previous daemon's order and timeouts until it has its configuration", () => {
    const { crm, groups } = running(chain).state.options;
    const inventory = groups.flatMap((group) => inventoryOf(group));
    const node = new LoneNode({ groups: [], awaitsCib: true });
    node.answer = holdStops;
    node.boot({ adopted: true, inventory, stopOrder: crm!.stopOrder!, lastBeatUs: node.nowUs }).heard().peerReports();
    expect(node.held).toEqual([]);
    node.dispatch({ type: 'stall', gapUs: 1_000_000 });
    expect(node.held.map(({ timeoutMs }) => timeoutMs)).toEqual([20_000]);
    expect(stopsOf(node)).toEqual(['website', 'database', 'disk']);
  });

  it('stops unrelated resources at the same time', () => {
    const node = running(dummy('disk') + dummy('mail'));
    const both = node.state.groups.filter(({ ownership }) => ownership === 'running').map(({ key }) => key);
    node.dispatch({ type: 'stall', gapUs: 1_000_000 });
    expect(stopsOf(node)).toEqual([both.join(' ')]);
  });

  it('continues past a resource that cannot be stopped', () => {
    const node = running(chain);
    node.answer = ({ action, group }) => (action !== 'stop' || group !== 'website' ? 'done' : 'failed');
    node.dispatch({ type: 'stall', gapUs: 1_000_000 });
    node.pass(1000);
    expect(node.state.groups.map(({ ownership }) => ownership)).toEqual(['stopped', 'stopped', 'stopFailed']);
  });
});

/** Makes both nodes run everything: node2 has taken over while it did not receive node1. */
function split(resources: string, constraints = ''): Pair {
  const pair = new Pair(cibOf(resources, { 'stonith-enabled': 'false' }, constraints));
  pair.cutPower('node1').rounds(20);
  const { node1, node2 } = pair.nodes;
  expect(pair.held.node2).toEqual(pair.held.node1);
  pair.off.clear();
  node2.answer = holdStops;
  node1.heard(true);
  node2.heard(true);
  return pair.rounds(2);
}

describe('the node that yields after a split brain', () => {
  it('stops the last member of a group first', () => {
    const pair = split(chain);
    expect(stopsOf(pair.nodes.node2)).toEqual(['website', 'database', 'disk']);
    expect(pair.rounds(4).held).toEqual({ node1: ['disk', 'database', 'website'], node2: [] });
  });

  it('stops unrelated resources at the same time', () => {
    const home = ['disk', 'mail'].map((id) => `<rsc_location id="l-${id}" rsc="${id}" node="node1" score="9"/>`);
    expect(stopsOf(split(dummy('disk') + dummy('mail'), home.join('')).nodes.node2)).toEqual(['disk mail']);
  });

  it('stops the dependents too, although the peer does not run them', () => {
    const pair = new Pair(cibOf(chain));
    const { node1 } = pair.nodes;
    node1.answer = holdStops;
    for (let version = 1000; version < 1005; version += 1)
      node1.pass(100).peerReports({ disk: 'running' }, { version, fields: { pbsees: 'dead' } });
    expect(stopsOf(node1)).toEqual(['website', 'database', 'disk']);
  });
});

describe('the node that yields a Promoted role', () => {
  it('stops the dependents of the role before it demotes', () => {
    const promotable = '<meta_attributes id="m"><nvpair id="m1" name="promotable" value="true"/></meta_attributes>';
    const constraints = `<rsc_location id="l" rsc="both"><rule id="l-r" role="Promoted" score="9"><expression id="l-e" attribute="#uname" operation="eq" value="node1"/></rule></rsc_location>
<rsc_order id="o" first="both" first-action="promote" then="website" then-action="start"/>
<rsc_colocation id="c" rsc="website" with-rsc="both" with-rsc-role="Promoted" score="INFINITY"/>`;
    const pair = new Pair(
      cibOf(`<clone id="both">${promotable}${dummy('database')}</clone>${dummy('website')}`, {}, constraints),
    );
    const { node1 } = pair.nodes;
    const held = node1.state.groups.filter(({ ownership }) => ownership === 'running').map(({ key }) => key);
    expect(held).toEqual(['database', 'database#promoted', 'website']);
    node1.answer = holdStops;
    for (let version = 1000; version < 1005; version += 1)
      node1.pass(100).peerReports({ 'database#promoted': 'running' }, { version, fields: { pbsees: 'dead' } });
    expect(stopsOf(node1).slice(0, 2)).toEqual(['website', 'database#promoted']);
  });
});

describe('a resource that the peer also runs under a former name', () => {
  it('stops after its dependents', () => {
    const off = { 'stonith-enabled': 'false' };
    const pair = new Pair(cibOf(`<group id="all">${dummy('disk')}${dummy('database')}</group>`, off));
    pair.cutPower('node1').rounds(20);
    const renamed = cibOf(`<group id="all">${dummy('new-disk')}${dummy('website')}</group>`, off);
    pair.reload('node2', renamed).rounds(20);
    expect(pair.held.node2).toEqual(['new-disk', 'website']);
    pair.off.clear();
    const { node1, node2 } = pair.nodes;
    node2.answer = holdStops;
    node1.heard(true);
    node2.heard(true);
    expect(stopsOf(pair.rounds(2).nodes.node2)).toEqual(['website', 'new-disk']);
  });
});

describe('a node whose probe finds that a resource it had started does not run', () => {
  it('stops it in order anyway', () => {
    const { options } = running(chain).state;
    const node = new LoneNode(options);
    node.answer = ({ action }) => (action === 'stop' ? 'hold' : action === 'status' ? 'not-running' : 'done');
    const inventory = options.groups.flatMap((group) => inventoryOf(group, 'unknown'));
    node.boot({ inventory: inventory.map((entry) => ({ ...entry, wasRunning: true })) });
    expect(stopsOf(node)).toEqual(['website', 'database', 'disk']);
  });
});

describe('a node that finds resources running at boot, and is asked to leave', () => {
  function found(resources: string, constraints = ''): LoneNode {
    const { options } = running(resources, constraints).state;
    const node = new LoneNode(options);
    node.answer = ({ action }) => (action === 'stop' ? 'hold' : action === 'status' ? 'running' : 'done');
    const inventory = options.groups.flatMap((group) => inventoryOf(group, 'unknown'));
    node.boot({ inventory: inventory.map((entry) => ({ ...entry, wasRunning: true })) });
    expect(new Set(node.state.groups.map(({ ownership }) => ownership))).toEqual(new Set(['unknown']));
    node.dispatch({ type: 'stopRequested' });
    return node;
  }

  it('stops the last member of a group first', () => {
    expect(stopsOf(found(chain))).toEqual(['website', 'database', 'disk']);
  });

  it('demotes a database before it stops it', () => {
    const meta = '<meta_attributes id="m"><nvpair id="p" name="promotable" value="true"/></meta_attributes>';
    expect(stopsOf(found(`<clone id="ms">${meta}${dummy('db')}</clone>`))).toEqual(['db#promoted', 'db']);
  });

  it('begins with one resource if the orders form a cycle', () => {
    expect(stopsOf(found(dummy('disk') + dummy('database'), circle)).toSorted()).toEqual(['database', 'disk']);
  });
});

describe('a daemon that was killed while it stopped removed resources', () => {
  const all = running(chain).state.options;
  const inventory = all.groups.flatMap((group) => inventoryOf(group));
  const stopOrder = all.crm?.stopOrder ?? {};

  it.each([
    ['the configuration', cibOf(dummy('beside'))],
    ['none yet', undefined],
  ])('continues in the former order, with %s', (_, cib) => {
    const { crm, groups } = new Pair(cibOf(dummy('beside'))).nodes.node1.state.options;
    const node = new LoneNode(cib === undefined ? { groups: [], awaitsCib: true } : { crm: crm!, groups });
    node.answer = holdStops;
    node.boot({ adopted: true, inventory, stopOrder, lastBeatUs: node.nowUs });
    if (cib === undefined)
      node.dispatch({ type: 'reconfigure', settings: { ...node.state.options, crm: crm!, groups, awaitsCib: false } });
    node.heard().peerReports();
    expect(stopsOf(node)).toEqual(['website', 'database', 'disk']);
  });
});

describe('a daemon without its configuration that finds unmanaged primitives which the peer runs', () => {
  it('stops them without waiting for the configuration, in the former order', () => {
    const { crm, groups } = running(chain).state.options;
    const order = ['website', 'database', 'disk'];
    const inventory = groups
      .flatMap((group) => inventoryOf(group))
      .map((entry) => ({ ...entry, isLeftRunning: true as const }));
    const stopOrder = Object.fromEntries(
      order.map((key) => [key, { ...crm!.stopOrder![key]!, isUnmanaged: true as const }]),
    );
    const node = new LoneNode({ groups: [], awaitsCib: true });
    node.answer = (operation) => (operation.action === 'status' ? 'running' : holdStops(operation));
    node.boot({ inventory, stopOrder }).heard();
    node.peerReports({ website: 'running', database: 'running', disk: 'running' });
    expect(stopsOf(node)).toEqual(order);
  });
});

describe('a daemon that finds an unmanaged promoted instance, of which the peer runs the only permitted one', () => {
  const meta = ['promotable=true', 'clone-max=1', 'is-managed=false']
    .map((pair) => pair.split('='))
    .map(([name, value]) => `<nvpair id="${name}" name="${name}" value="${value}"/>`);
  const clone = `<clone id="ms"><meta_attributes id="m">${meta.join('')}</meta_attributes>${dummy('db')}</clone>`;

  it.each([true, false])('demotes it before it stops it (has its configuration: %s)', (hasCib) => {
    const { crm, groups } = running(clone).state.options;
    const inventory = groups
      .flatMap((group) => inventoryOf(group))
      .map((entry) => ({ ...entry, isLeftRunning: true as const }));
    const node = new LoneNode(hasCib ? { crm: crm!, groups } : { groups: [], awaitsCib: true });
    node.answer = (operation) => (operation.action === 'status' ? 'running' : holdStops(operation));
    node.boot({ inventory, stopOrder: crm!.stopOrder! }).heard();
    node.peerReports({ db: 'running', 'db#promoted': 'stopped' });
    expect(stopsOf(node)).toEqual(['db#promoted', 'db']);
  });
});

it('a dependent that waits for its stop keeps a probe result in the report, so that the peer keeps its own copy', () => {
  const { options } = running(chain).state;
  const node = new LoneNode(options);
  node.answer = (operation) => (operation.action === 'status' ? 'running' : holdStops(operation));
  node.boot().heard().peerReports({ disk: 'running' });
  expect(node.state.groups.map((group) => [group.key, group.ownership, probeResultOf(group)])).toEqual([
    ['disk', 'unknown', 'service'],
    ['database', 'unknown', 'nothing'],
    ['website', 'stopping', 'nothing'],
  ]);
});

it('an unmanaged duplicate under running dependents stops after a second, if the maintenance goes on', () => {
  const { crm, groups } = new Pair(cibOf(chain, { 'maintenance-mode': 'true' })).nodes.node1.state.options;
  const node = new LoneNode({ crm: crm!, groups });
  const inventory = groups
    .flatMap((group) => inventoryOf(group))
    .map((entry) => ({ ...entry, isLeftRunning: true as const }));
  node.answer = (operation) => (operation.action === 'status' ? 'running' : holdStops(operation));
  node.boot({ inventory, stopOrder: crm!.stopOrder! }).heard();
  const passTenths = (tenths: number) => {
    for (let passed = 0; passed < tenths; passed += 1)
      node.peerReports({ disk: 'running', database: 'stopped', website: 'stopped' }).pass(100);
  };
  passTenths(9);
  expect(stopsOf(node)).toEqual([]);
  passTenths(1);
  expect(stopsOf(node)).toEqual(['disk']);
});
