/**
 * A renamed clone keeps running. All its agents receive the former name, and so find each other's attributes, until
 * every instance has stopped.
 */
import { describe, expect, it } from 'vitest';
import { setDampenedAttribute } from '../../../../../../src/core/node/attributes/attributes.ts';
import { cibOf, dummy } from '../../../../planner/cluster.ts';
import { type Name, other, Pair } from '../../crm/pair.ts';
import { inventoryOf, LoneNode } from '../../lone-node.ts';

type Options = Readonly<Record<string, string>>;

function clone(name: string, options: Options, id = 'all') {
  const pairs = Object.entries(options).map(([key, value]) => `<nvpair id="m-${key}" name="${key}" value="${value}"/>`);
  return cibOf(`<clone id="${id}"><meta_attributes id="m">${pairs.join('')}</meta_attributes>${dummy(name)}</clone>`);
}

const changesOf = (pair: Pair): string[] =>
  (['node1', 'node2'] as const).flatMap((name) => pair.nodes[name].changes.map((change) => `${name} ${change}`));

function forget(pair: Pair): Pair {
  for (const node of Object.values(pair.nodes)) node.forget();
  return pair;
}

const kinds: readonly (readonly [string, Options])[] = [
  ['an anonymous clone', {}],
  ['a clone whose instances differ', { 'globally-unique': 'true', 'clone-max': '2', 'clone-node-max': '1' }],
];

describe.each(['node1', 'node2'] as const)('with a commit that reaches %s first,', (first) => {
  it.each(kinds)('%s keeps running under its new name', (_, options) => {
    // The result must not depend on which name sorts first.
    for (const [before, after] of [
      ['former', 'present'],
      ['present', 'former'],
    ] as const) {
      const pair = new Pair(clone(before, options));
      const held = pair.held;
      expect([held.node1.length, held.node2.length]).toEqual([1, 1]);
      const renamed = clone(after, options);
      forget(pair).reload(first, renamed).rounds(10).reload(other(first), renamed).rounds(20);
      expect(changesOf(pair)).toEqual([]);
      const present = (keys: readonly string[]) => keys.map((key) => key.replace(before, after));
      expect(pair.held).toEqual({ node1: present(held.node1), node2: present(held.node2) });
    }
  });

  it('a clone keeps running if only the clone itself is renamed', () => {
    const pair = new Pair(clone('web', {}, 'all'));
    const renamed = clone('web', {}, 'both');
    forget(pair).reload(first, renamed).rounds(10).reload(other(first), renamed).rounds(20);
    expect(changesOf(pair)).toEqual([]);
  });

  it.each(['node1', 'node2'] as const)(
    'a database stays promoted on %s, by the promotion score of its agent',
    (home) => {
      const { pair } = promoted(home);
      rename(pair, first);
      expect(changesOf(pair)).toEqual([]);
      expect(pair.held[home]).toEqual(['present', 'present#promoted']);
      expect(pair.held[other(home)]).toEqual(['present']);
    },
  );
});

const promotable = { promotable: 'true', notify: 'true' };

function promoted(home: Name): { readonly pair: Pair } {
  const pair = new Pair(clone('former', promotable));
  setDampenedAttribute(pair.nodes[home].state, 'master-former', '10', 0);
  pair.nodes[home].heard();
  pair.rounds(20);
  expect(pair.held[home]).toEqual(['former', 'former#promoted']);
  return { pair: forget(pair) };
}

function rename(pair: Pair, first: Name): void {
  const renamed = clone('present', promotable);
  pair.reload(first, renamed).rounds(10).reload(other(first), renamed).rounds(20);
}

function set(pair: Pair, at: Name, name: string, value: string): void {
  setDampenedAttribute(pair.nodes[at].state, name, value, 0);
  pair.nodes[at].heard();
}

/** Returns the agent calls on a node, with the resource name that each received. */
const calls = (pair: Pair, at: Name): string[] =>
  pair.nodes[at]
    .ofType('operation')
    .flatMap(({ operation: { action, resource } }) =>
      action === 'status' || action === 'notify' ? [] : [`${action} ${resource.written}`],
    );

describe('the agents of a renamed database', () => {
  it('receive the former name when the role moves, and their promotion scores count', () => {
    const { pair } = promoted('node1');
    rename(pair, 'node1');
    set(pair, 'node2', 'master-former', '20');
    pair.rounds(40);
    expect(calls(pair, 'node1')).toEqual(['stop former#promoted']);
    expect(calls(pair, 'node2')).toEqual(['start former#promoted']);
  });

  it('receive the former name if an instance starts while another one still runs', () => {
    const { pair } = promoted('node1');
    rename(pair, 'node1');
    for (const value of ['on', 'off']) {
      set(pair, 'node2', 'standby', value);
      pair.rounds(40);
    }
    expect(calls(pair, 'node2')).toEqual(['stop former', 'start former']);
  });

  it('receive the new name once every instance has stopped', () => {
    const { pair } = promoted('node1');
    rename(pair, 'node1');
    for (const value of ['on', 'off']) {
      for (const name of ['node1', 'node2'] as const) set(pair, name, 'standby', value);
      pair.rounds(60);
    }
    expect(calls(pair, 'node2')).toEqual(['stop former', 'start present']);
  });

  it('are notified of the other instances under the former name', () => {
    const { pair } = promoted('node1');
    rename(pair, 'node1');
    set(pair, 'node2', 'master-former', '20');
    pair.rounds(40);
    const promotion = pair.nodes.node2.ofType('operation').find(({ operation }) => operation.action === 'start');
    expect(promotion?.operation.metaAttributes?.['notify_promote_resource']).toMatch(/^former/);
  });
});

it('a probed resource is judged under its new name', () => {
  const { nodes } = new Pair(clone('former', promotable));
  const { groups } = nodes.node1.state.options;
  const { crm: next, groups: present } = new Pair(clone('present', promotable)).nodes.node1.state.options;
  const node = new LoneNode(nodes.node1.state.options);
  node.answer = ({ action }) => (action === 'status' ? 'running' : 'done');
  const inventory = groups.flatMap((group) => inventoryOf(group, 'unknown'));
  node.boot({ inventory: inventory.map((entry) => ({ ...entry, wasRunning: true })) });
  node.dispatch({ type: 'reconfigure', settings: { ...node.state.options, crm: next!, groups: present } });
  // The peer has promoted its own instance meanwhile.
  node.heard().peerReports({ present: 'running', 'present#promoted': 'running' }).peerReports().peerReports();
  expect(node.state.groups.map(({ key }) => key)).toEqual(['present', 'present#promoted']);
  expect(node.changes).toEqual(['stop present#promoted#0']);
});

it('a probed resource is stopped if it is no longer configured', () => {
  const { nodes } = new Pair(cibOf(dummy('gone') + dummy('beside')));
  const node = new LoneNode(nodes.node1.state.options);
  node.answer = ({ action, group }) => (action === 'status' ? (group === 'gone' ? 'running' : 'not-running') : 'done');
  const [gone] = nodes.node1.state.options.groups;
  node.boot({ inventory: inventoryOf(gone!, 'unknown').map((entry) => ({ ...entry, wasRunning: true })) });
  const { crm, groups } = new Pair(cibOf(dummy('beside', '<operations/>'))).nodes.node1.state.options;
  node.dispatch({ type: 'reconfigure', settings: { ...node.state.options, crm: crm!, groups } });
  node.heard().peerReports().peerReports();
  expect(node.changes).toEqual(['stop gone#0']);
  expect(node.state.groups.map(({ key }) => key)).toEqual(['beside']);
});
