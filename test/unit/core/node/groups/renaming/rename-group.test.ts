/**
 * A resource whose name alone changes keeps running. A removed resource stops in the order of its former configuration.
 */

import { describe, expect, it } from 'vitest';
import type { InventoryEntry, Operation } from '../../../../../../src/core/node/agents.ts';
import { encodeReport } from '../../../../../../src/core/node/ownership/report.ts';
import { messageOf } from '../../../../../../src/core/transport/codec/message.ts';
import { holdOf } from '../../../../../../src/core/transport/liveness/guardian-state.ts';
import { cibOf, dummy } from '../../../../planner/cluster.ts';
import { type Name, other, Pair } from '../../crm/pair.ts';
import { LoneNode } from '../../lone-node.ts';

/** Returns a primitive with the IDs that a tool derives from its name. */
const service = (name: string, type = 'file'): string =>
  dummy(
    name,
    `<instance_attributes id="${name}-a"><nvpair id="${name}-b" name="state" value="${type}"/></instance_attributes>`,
  );
const beside = dummy('beside');

function changesOf(pair: Pair): string[] {
  return (['node1', 'node2'] as const).flatMap((name) => pair.nodes[name].changes.map((each) => `${name} ${each}`));
}

const homeOf = ({ held }: Pair, key: string): Name => (held.node1.includes(key) ? 'node1' : 'node2');

describe.each(['node1', 'node2'] as const)('a resource that is renamed by a commit which reaches %s first', (first) => {
  it.each([
    ['alone', '', ''],
    ['beside others of the same kind', service('one') + service('two'), service('one') + service('two')],
  ])('keeps running under its new name %s', (_, before, after) => {
    const pair = new Pair(cibOf(service('former') + before));
    const home = homeOf(pair, 'former');
    for (const node of Object.values(pair.nodes)) node.forget();
    const renamed = cibOf(service('present') + after);
    pair.reload(first, renamed).reload(other(first), renamed).rounds(20);
    expect(changesOf(pair)).toEqual([]);
    expect(pair.held[home]).toContain('present');
    expect(pair.held[other(home)]).not.toContain('present');
  });

  it('passes its former name to the agent until it stops', () => {
    const pair = new Pair(cibOf(service('former')));
    const home = homeOf(pair, 'former');
    const renamed = cibOf(service('present'));
    pair.reload(first, renamed).reload(other(first), renamed).rounds(6);
    pair.nodes[home].forget();
    const stopped = cibOf(
      service('present').replace(
        '</primitive>',
        '<meta_attributes id="m"><nvpair id="n" name="target-role" value="Stopped"/></meta_attributes></primitive>',
      ),
    );
    pair.reload(first, stopped).reload(other(first), stopped).rounds(12);
    pair.reload(first, renamed).reload(other(first), renamed).rounds(12);
    const called = Object.values(pair.nodes).flatMap((node) =>
      node
        .ofType('operation')
        .flatMap(({ operation: { action, resource } }) =>
          action === 'status' ? [] : [`${action} ${resource.written}`],
        ),
    );
    expect(called).toEqual(['stop former', 'start present']);
  });

  it('takes the new name once its start has completed', () => {
    const pair = new Pair(cibOf(beside));
    for (const node of Object.values(pair.nodes))
      node.forget().answer = ({ action }) =>
        action === 'start' ? 'hold' : action === 'status' ? 'not-running' : 'done';
    const more = cibOf(beside + service('former'));
    pair.reload(first, more).reload(other(first), more).rounds(12);
    const home = homeOf(pair, 'former');
    const renamed = cibOf(beside + service('present'));
    pair.reload(first, renamed).reload(other(first), renamed).rounds(6);
    for (const operation of [...pair.nodes[home].held]) pair.nodes[home].result(operation, 'done');
    pair.rounds(12);
    expect(changesOf(pair)).toEqual([`${home} start former#0`]);
    expect(pair.held[home]).toContain('present');
  });
});

describe('a node whose daemon or agent host ended in the middle of a rename', () => {
  const former = new Pair(cibOf(service('former'))).nodes;
  const present = new Pair(cibOf(service('present'))).nodes;
  const [group] = former.node1.state.options.groups;
  const inventory: InventoryEntry[] = [
    { group: group!.key, index: 0, resource: group!.resources[0]!, state: 'running' },
  ];

  const bootWith = (inventory: readonly InventoryEntry[], configuration: Pair['nodes'] = present): LoneNode => {
    const node = new LoneNode(configuration.node1.state.options);
    node.answer = ({ action }) => (action === 'status' ? 'running' : 'done');
    return node.boot({ adopted: true, inventory, lastBeatUs: node.nowUs });
  };
  const statesOf = ({ state }: LoneNode): string[] => state.groups.map(({ key, ownership }) => `${key} ${ownership}`);

  it('keeps a resource that the inventory has under the former name', () => {
    const node = bootWith(inventory).heard().peerReports().peerReports();
    expect(statesOf(node)).toEqual(['present running']);
    expect(node.changes).toEqual([]);
    expect(node.ofType('rename')).toMatchObject([{ from: 'former', group: 'present' }]);
  });

  it('stops a removed resource if the only identical one runs on the peer', () => {
    const node = bootWith(inventory).heard().peerReports({ present: 'running' }).peerReports();
    expect(node.changes).toEqual(['stop present#0']);
    expect(node.ofType('operation').at(-1)?.operation.resource.written).toBe('former');
    expect(statesOf(node)).toEqual(['present stopped']);
    expect(node.logged).not.toContain('split-found');
  });

  it('stops both of two resources that a single one has replaced', () => {
    const two = new Pair(cibOf(service('one') + service('two'))).nodes.node1.state.options.groups;
    const node = bootWith(
      two.map(({ key, resources }) => ({ group: key, index: 0, resource: resources[0]!, state: 'running' })),
    );
    node.heard().peerReports().peerReports();
    expect(node.changes.filter((each) => each.startsWith('stop'))).toEqual(['stop one#0', 'stop two#0']);
  });

  it('keeps a database and its Promoted role', () => {
    const promotable = (name: string) =>
      new Pair(
        cibOf(
          `<clone id="all"><meta_attributes id="m"><nvpair id="n" name="promotable" value="true"/></meta_attributes>${service(name)}</clone>`,
        ),
      ).nodes;
    const { groups } = promotable('former').node1.state.options;
    const running = groups.map(({ key, resources }) => ({
      group: key,
      index: 0,
      resource: resources[0]!,
      state: 'running' as const,
    }));
    const node = bootWith(running, promotable('present'));
    node.heard().peerReports().peerReports();
    expect(statesOf(node)).toEqual(['present running', 'present#promoted running']);
    expect(node.changes.filter((each) => each.startsWith('stop'))).toEqual([]);
  });

  it('keeps an unmanaged resource unmanaged', () => {
    const node = new LoneNode(present.node1.state.options);
    const unmanaged = [{ group: group!.key, who: 'root', at: 'now' }];
    node.boot({ adopted: true, inventory, lastBeatUs: node.nowUs }, { unmanaged }).heard().peerReports().peerReports();
    expect(statesOf(node)).toEqual(['present running']);
    expect(node.state.groups[0]?.unmanaged).toMatchObject({ who: 'root' });
    expect(node.operations).toEqual([]);
    expect(node.persisted('unmanaged.json').at(-1)).toContain('present');
  });

  it('does not probe another resource under the name with which this one was started', () => {
    const { nodes } = new Pair(cibOf(service('present') + service('former', 'another file')));
    const { key, resources } = nodes.node1.state.options.groups[0]!;
    const resource = { ...resources[0]!, written: 'former' };
    const node = bootWith([{ group: key, index: 0, resource, state: 'running' }], nodes);
    expect(statesOf(node)).toEqual(['present running', 'former stopped']);
    expect(node.operations).toEqual([]);
  });

  it('keeps it running with a new agent host that has only the former name', () => {
    const pair = new Pair(cibOf(service('former')));
    const home = homeOf(pair, 'former');
    const renamed = cibOf(service('present'));
    pair.reload('node1', renamed).reload('node2', renamed).rounds(6);
    const node = pair.nodes[home].forget();
    node.dispatch({ type: 'hostLost', reason: 'killed' });
    node.dispatch({
      type: 'hostReady',
      hello: { hostPid: 2, adopted: false, inventory, guardianActed: false, lastBeatUs: 0 },
    });
    expect(node.changes).toEqual([]);
    expect(node.ofType('rename')).toHaveLength(1);
  });
});

it('keeps it running if the agent host ended just before the rename', () => {
  const pair = new Pair(cibOf(service('former')));
  const home = homeOf(pair, 'former');
  const node = pair.nodes[home].forget();
  const { key, resources } = node.state.options.groups[0]!;
  const inventory: InventoryEntry[] = [{ group: key, index: 0, resource: resources[0]!, state: 'running' }];
  node.dispatch({ type: 'hostLost', reason: 'killed' });
  const renamed = cibOf(service('present'));
  pair.reload(home, renamed).reload(other(home), renamed);
  const hello = { hostPid: 2, adopted: false, inventory, guardianActed: false, lastBeatUs: 0 };
  node.dispatch({ type: 'hostReady', hello });
  pair.rounds(12);
  expect(changesOf(pair).filter((each) => each.includes('stop'))).toEqual([]);
  expect(pair.held[home]).toEqual(['present']);
});

it('moves its alarms to the new name, so that a cleanup finds them', () => {
  const pair = new Pair(cibOf(service('former')));
  const home = homeOf(pair, 'former');
  const node = pair.nodes[home];
  const { key: group, resources } = node.state.options.groups[0]!;
  node.dispatch({
    type: 'addressConflict',
    conflict: { operationId: 1, group, resource: resources[0]!, hardwareAddress: '02:00:00:00:00:01' },
  });
  pair.reload(home, cibOf(service('present')));
  expect(node.alarms).toEqual(['address-shared present']);
  node.command({ verb: 'cleanup', group: 'present' });
  expect(node.alarms).toEqual([]);
});

it('a renamed resource restarts before another one that takes its former name is probed or started', () => {
  const pair = new Pair(cibOf(service('former')));
  const home = homeOf(pair, 'former');
  const renamed = cibOf(service('present'));
  pair.reload('node1', renamed).reload('node2', renamed).rounds(6);
  /** Models agents that store state under the resource name. */
  const notes = new Map(Object.keys(pair.nodes).map((name) => [name, new Set(name === home ? ['former'] : [])]));
  for (const [name, node] of Object.entries(pair.nodes))
    node.forget().answer = ({ action, resource: { written } }) => {
      const running = notes.get(name)!;
      if (action === 'status') return running.has(written) ? 'running' : 'not-running';
      if (action === 'start') running.add(written);
      if (action === 'stop') running.delete(written);
      return 'done';
    };
  const here = `<rsc_location id="l" rsc="former" node="${home}" score="1000"/><rsc_location id="m" rsc="present" node="${home}" score="1000"/>`;
  const more = cibOf(service('present') + service('former', 'another file'), {}, here);
  pair.reload('node1', more).reload('node2', more).rounds(40);
  const called = pair.nodes[home]
    .ofType('operation')
    .flatMap(({ operation: { action, group, resource } }) =>
      action === 'status' ? [] : [`${action} ${group} as ${resource.written}`],
    );
  expect(called[0]).toBe('stop present as former');
  expect(called.slice(1).toSorted()).toEqual(['start former as former', 'start present as present']);
  expect(pair.held[home].toSorted()).toEqual(['former', 'present']);
});

it.each([
  ['two by two', ['three', 'four']],
  ['two by one', ['three']],
])('identical resources each get their own new name if both nodes apply the commit at once: %s', (_, names) => {
  const on = (name: string, node: Name) => `<rsc_location id="l-${name}" rsc="${name}" node="${node}" score="100"/>`;
  const pair = new Pair(cibOf(service('one') + service('two'), {}, on('one', 'node1') + on('two', 'node2')));
  expect(pair.held).toEqual({ node1: ['one'], node2: ['two'] });
  for (const node of Object.values(pair.nodes)) node.forget();
  const renamed = cibOf(names.map((name) => service(name)).join(''));
  // The nodes exchange no reports in between.
  pair.off.add('node1');
  pair.reload('node1', renamed).reload('node2', renamed).off.clear();
  pair.rounds(30);
  const [three = '', four] = names;
  expect(pair.held).toEqual({ node1: [three], node2: four === undefined ? [] : [four] });
  expect(changesOf(pair)).toEqual(four === undefined ? ['node2 stop two#0'] : []);
});

it('a resource stays where it was after a split brain in which the peer started it under its new name', () => {
  const pair = new Pair(cibOf(service('former')));
  const home = homeOf(pair, 'former');
  const renamed = cibOf(service('present'));
  // Both nodes keep running, but exchange no reports.
  pair.off.add('neither' as Name);
  for (const node of Object.values(pair.nodes)) node.pass(300).silent();
  pair.reload(other(home), renamed).rounds(20);
  expect(pair.held).toEqual({ [home]: ['former'], [other(home)]: ['present'] });
  pair.off.clear();
  for (const node of Object.values(pair.nodes)) node.heard(true);
  pair.reload(home, renamed).rounds(30);
  expect(pair.held).toEqual({ [home]: ['present'], [other(home)]: [] });
  expect(pair.nodes[home].changes.filter((each) => each.startsWith('stop'))).toEqual([]);
});

it.each([
  ['gives way to it under the name that it had', 'former', []],
  ['goes on beside something else', 'other', ['present']],
])('a resource that is renamed while a restarted peer does not receive this node %s', (_, key, held) => {
  const pair = new Pair(cibOf(service('former')));
  const home = homeOf(pair, 'former');
  const node = pair.nodes[home];
  pair
    .cutPower(other(home))
    .reload(home, cibOf(service('present')))
    .rounds(20);
  expect(pair.held[home]).toEqual(['present']);
  node.peerGeneration += 1;
  node.heard(true);
  const groups = [{ key, ownership: 'running', takenUnfenced: true, owner: home }] as const;
  const report = encodeReport({ version: 3, ack: 0, ackGeneration: 0, stage: 'member', groups });
  const { fields } = messageOf('status', { st: 'active', dt: '12c', pbver: '1', pbsees: 'init' });
  for (let count = 0; count < 10; count += 1) node.pass(100).message({ fields: [...fields, ...report] });
  expect(pair.held[home]).toEqual(held);
});

it.each(['dead', 'init'])(
  'yields to a peer that has renamed the resource alone, and reports this node as %s',
  (pbsees) => {
    const pair = new Pair(cibOf(service('former')));
    const home = homeOf(pair, 'former');
    const [hears, oneWay] = [pair.nodes[home], pair.nodes[other(home)]];
    pair.off.add('neither' as Name);
    for (const node of [hears, oneWay]) node.pass(300).silent();
    pair.reload(other(home), cibOf(service('present'))).rounds(20);
    expect(pair.held).toEqual({ [home]: ['former'], [other(home)]: ['present'] });
    hears.heard(true);
    const pbto = pbsees === 'dead' ? (100).toString(16) : '0';
    const status = messageOf('status', { st: 'active', dt: '12c', pbver: '1', pbsees, pbto });
    const fields = [...status.fields, ...oneWay.ofType('advertise').at(-1)!.fields];
    for (let count = 0; count < 10; count += 1) hears.pass(100).message({ fields });
    expect(pair.held).toEqual({ [home]: [], [other(home)]: ['present'] });
  },
);

it('yields over a one-way link to a peer whose daemon has never known the former name', () => {
  const [former, present] = [new Pair(cibOf(service('former'))), new Pair(cibOf(service('present')))];
  const home = homeOf(former, 'former');
  const hears = former.cutPower(other(home)).nodes[home];
  const oneWay = present.cutPower(home).rounds(20).nodes[other(home)];
  expect([former.held[home], present.held[other(home)]]).toEqual([['former'], ['present']]);
  hears.heard(true);
  const status = messageOf('status', { st: 'active', dt: '12c', pbver: '1', pbsees: 'init', pbto: '0' });
  const fields = [...status.fields, ...oneWay.ofType('advertise').at(-1)!.fields];
  for (let count = 0; count < 10; count += 1) hears.pass(100).message({ fields });
  expect(former.held[home]).toEqual([]);
});

describe('removed resources', () => {
  const chain = `<group id="all">${dummy('disk')}${dummy('database')}${dummy('website')}</group>`;

  it('stop with their dependents first', () => {
    const pair = new Pair(cibOf(chain + beside));
    const home = homeOf(pair, 'disk');
    const node = pair.nodes[home].forget();
    const without = cibOf(beside);
    pair.reload('node1', without).reload('node2', without).rounds(12);
    expect(node.changes.filter((each) => each.startsWith('stop'))).toEqual([
      'stop website#0',
      'stop database#0',
      'stop disk#0',
    ]);
  });

  it('keep that order while the stops are slow, even after another commit', () => {
    const pair = new Pair(cibOf(chain + beside));
    const home = homeOf(pair, 'disk');
    const node = pair.nodes[home].forget();
    node.answer = ({ action }: Operation) => (action === 'stop' ? 'hold' : 'done');
    for (const cib of [cibOf(beside), cibOf(beside + service('more'))])
      pair.reload('node1', cib).reload('node2', cib).rounds(4);
    const stopped: string[] = [];
    for (let count = 0; count < 3; count += 1) {
      const stops = node.held.filter(({ action }) => action === 'stop');
      stopped.push(stops.map(({ group }) => group).join(' '));
      for (const operation of stops) node.result(operation, 'done');
      pair.rounds(4);
    }
    expect(stopped).toEqual(['website', 'database', 'disk']);
  });
});

describe('a resource that is renamed after the daemon on its node has died', () => {
  const kinds = [
    ['alone', ''],
    ['beside one of the same kind', service('sibling')],
  ] as const;

  function dying(more: string) {
    const pair = new Pair(cibOf(service('former') + more));
    const home = homeOf(pair, 'former');
    const left = pair.nodes[other(home)].forget();
    const renamed = cibOf(service('present') + more);
    pair.off.add(home);
    let number = 0;
    const word = (...keys: readonly string[]): void => {
      number += 1;
      const said = { generation: left.peerGeneration, incarnation: 'a', number, certain: true };
      const holds = keys.map((key) => holdOf(key, 'stopping'));
      left.dispatch({ type: 'guardianReport', node: left.state.options.peer, ...said, holds });
      pair.rounds(6);
    };
    const starts = (): string[] =>
      left.changes.filter((each) => each === 'start present#0' || each === 'start former#0');
    return { left, word, starts, rename: () => void pair.reload(other(home), renamed) };
  }

  it.each(kinds)('starts here once the guardian there has stopped it, %s', (_, more) => {
    const { left, word, starts, rename } = dying(more);
    word('former');
    left.silent();
    rename();
    word('former');
    word('former');
    expect(starts()).toEqual([]);
    word();
    expect(starts()).toEqual(['start present#0']);
  });

  it.each(kinds)('also starts if the guardian reports only after the commit, %s', (_, more) => {
    const { left, word, starts, rename } = dying(more);
    rename();
    word('former');
    left.silent();
    word('former');
    expect(starts()).toEqual([]);
    word();
    expect(starts()).toEqual(['start present#0']);
  });

  it('also waits for a name that only the peer has known', () => {
    const { left, word, starts } = dying('');
    word('present');
    left.silent();
    word('present');
    expect(starts()).toEqual([]);
    word();
    expect(starts()).toEqual(['start former#0']);
  });

  it('does not start here when it could not be stopped there (S9)', () => {
    const pair = new Pair(cibOf(service('former')));
    const home = homeOf(pair, 'former');
    const left = pair.nodes[other(home)].forget();
    left.peerReports({ former: 'stopFailed' }, { version: 1_000_000 });
    pair.off.add(home);
    left.silent();
    pair.reload(other(home), cibOf(service('present'))).rounds(20);
    left.pass(3000);
    expect(left.changes).toEqual([]);
    left.command({ verb: 'cleanup' });
    pair.rounds(6);
    expect(left.changes).toEqual(['start present#0']);
  });
});

describe('a probed resource that the peer has under another name, in a configuration that never arrives,', () => {
  function finding(lists: Pair): LoneNode {
    const peer = lists.nodes.node1;
    const node = new LoneNode(new Pair(cibOf(service('former'))).nodes.node2.state.options, 'node2');
    node.peerGeneration = 100;
    node.answer = ({ action }) => (action === 'status' ? 'running' : 'done');
    const report = { ...peer.state.published.report!, version: 1000, ackGeneration: node.state.generation };
    return node.boot().heard().peerReports({}, report).pass(10_000);
  }
  const alone = (resources: string): Pair => new Pair(cibOf(resources)).cutPower('node2').rounds(20);

  it('is stopped if the peer runs it', () => {
    expect(finding(alone(service('present'))).changes).toEqual(['stop former#0']);
  });

  it('is not touched if the peer runs something else', () => {
    expect(finding(alone(service('present', 'other'))).changes).toEqual([]);
  });
});
