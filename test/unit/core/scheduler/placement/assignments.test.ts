import { describe, expect, it } from 'vitest';
import { actionsOf, type Cluster, clone, colocation, dummy, location, meta, type State } from '../cluster.ts';

const onFail = (name: string, reaction: string): string =>
  `<operations><op id="op-${name}" name="${name}" interval="0" on-fail="${reaction}"/></operations>`;
const running = { did: { a: 'start=0' } };
const promotable = { promotable: 'true' };
const single = { 'clone-max': '1' };
const unique = { 'globally-unique': 'true' };
const group = (id: string, ...members: string[]): string => `<group id="${id}">${members.join('')}</group>`;
const left = (id: string): string => dummy(id, meta(id, { 'is-managed': 'false' }));
const scored = (score: number, did: Record<string, string> = { a: 'start=0' }): State => ({
  did,
  attributes: { 'master-a': String(score) },
});
const ofPromoted = 'rsc-role="Promoted"';

/** A title, the cluster, and the actions that `crm_simulate` 2.1.5 gives for it. */
type Row = [string, Cluster, string];

const instances: Row[] = [
  [
    'a failed instance stays on the busier of two equal nodes if its score there is positive',
    {
      resources: dummy('b') + clone('c', dummy('a'), single),
      constraints: location('c', 'one', 'INFINITY') + location('c', 'two', 'INFINITY'),
      one: { did: { b: 'start=0', a: 'start=0 monitor/1000=1' } },
    },
    'recover a:0 one',
  ],
  [
    'a failed instance is assigned after the others, which may take its node',
    {
      resources: clone('c', dummy('a')),
      constraints: location('c', 'one', 50),
      one: { did: { a: 'start=0 monitor/1000=1' } },
      two: running,
    },
    'recover a:0 one two, move a:1 two one',
  ],
  [
    'a sticky instance moves from a node where its clone is ineligible',
    {
      resources: clone('c', dummy('a'), { 'resource-stickiness': '100' }),
      constraints: location('c', 'one', -10),
      one: running,
    },
    'move a:0 one two',
  ],
  [
    'a negative score of a dependent counts against stickiness, and bans the clone from no node',
    {
      resources: clone('c', dummy('a'), single) + dummy('b'),
      constraints: colocation('b', 'c', 1) + location('b', 'one', '-INFINITY'),
      one: running,
    },
    'start b two',
  ],
  [
    'with an instance for every node, instances still yield to a dependent that avoids them',
    {
      resources: clone('c', dummy('a')) + dummy('b'),
      constraints: colocation('b', 'c', -500_000) + location('b', 'one', 50),
      one: running,
    },
    'move a:0 one two, start a:1 one, start b one',
  ],
  [
    'a promotion score makes no node eligible',
    {
      resources: clone('c', dummy('a'), promotable),
      constraints: location('c', 'two', -10),
      one: scored(0, {}),
      two: scored(100),
    },
    'stop a:0 two, promote a:1 one',
  ],
  [
    'a second anonymous instance on a node is surplus, whatever its number',
    { resources: clone('c', dummy('a')), one: { did: { 'a:0': 'start=0', 'a:1': 'start=0' } } },
    'start a:1 two, stop a:2 one',
  ],
  [
    'a unique instance beyond clone-max is independent of its clone',
    { resources: clone('c', dummy('a', onFail('start', 'standby')), unique), one: { did: { 'a:2': 'start=1' } } },
    'start a:0 one, start a:1 two, stop a:2 one',
  ],
  [
    'an instance that is frozen without its ticket satisfies no colocation',
    {
      resources: clone('c', dummy('a')) + dummy('b'),
      constraints: `${colocation('b', 'c')}<rsc_ticket id="t" rsc="c" ticket="T" loss-policy="freeze"/>`,
      one: { did: { a: 'start=0', b: 'start=0' } },
    },
    'stop b one',
  ],
  [
    'for a mandatory colocation with a clone, a node without the attribute matches no other node',
    {
      resources: clone('c', dummy('a')) + dummy('b'),
      constraints:
        colocation('b', 'c', 'INFINITY', 'node-attribute="site"') + location('c', 'one', -1) + location('b', 'one', 5),
    },
    'start a:0 two, start b two',
  ],
  [
    'instances that must leave their nodes keep their order, even if one has failed',
    {
      resources: clone('c', dummy('a')),
      constraints: location('c', 'two', -200),
      one: { did: { a: 'start=0 stop=1' } },
      two: running,
    },
    'stop a:1 two',
  ],
  [
    'a promotion score on a node where the clone is ineligible does not affect the order',
    {
      resources: clone('c', dummy('a'), { ...promotable, ...unique }),
      constraints: location('c', 'one', -1),
      one: { attributes: { 'master-a:1': '5' } },
    },
    'start a:0 two',
  ],
  [
    'a group on a node that no location allows stops, and another instance starts',
    {
      resources: clone('c', group('g', dummy('a'))),
      constraints: location('c', 'two', 50),
      options: { 'symmetric-cluster': 'false' },
      one: running,
    },
    'stop a:0 one, start a:1 two',
  ],
  [
    'an instance beyond clone-max satisfies no colocation',
    {
      resources: clone('c', left('a'), single) + dummy('b'),
      constraints: colocation('b', 'c'),
      one: running,
      two: running,
    },
    'start b one',
  ],
  [
    'an instance whose failure has expired displaces no running instance',
    {
      resources: clone('c', dummy('a'), { ...single, 'failure-timeout': '60s' }),
      one: { did: { a: 'start=1@1699990000' } },
      two: running,
    },
    '',
  ],
  [
    'without a fence device, the surplus instance is the one that a location bans',
    {
      resources: clone('c', dummy('a'), single),
      constraints: location('c', 'one', -5),
      options: { 'stonith-enabled': 'true' },
      one: running,
      two: running,
    },
    'stop a:0 one',
  ],
];

const members: Row[] = [
  [
    'a cloned group keeps a node that is as good as the other although one has failed',
    {
      resources: dummy('b') + clone('c', group('g', dummy('a')), { ...single, 'resource-stickiness': '0' }),
      one: { did: { b: 'start=0', a: 'start=0 monitor/1000=1' } },
    },
    'recover a:0 one',
  ],
  [
    'a member stops where its clone is banned, although the previous member is unmanaged there',
    {
      resources: clone('c', group('g', left('a'), dummy('b'))),
      constraints: location('c', 'one', -10),
      one: { did: { a: 'start=0', b: 'start=0' } },
    },
    'stop b:0 one',
  ],
  [
    'a member stops without the primary of its group, although the previous member is unmanaged there',
    {
      resources: group('g', left('a'), dummy('b')) + left('d'),
      constraints: colocation('g', 'd'),
      one: { did: { a: 'start=0', b: 'start=0' } },
    },
    'stop b one',
  ],
  [
    'a member stays promoted if an untouchable member is promoted',
    {
      resources: clone('c', group('g', left('a'), dummy('b')), { ...promotable, ...single }),
      one: { did: { a: 'start=0 promote=0', b: 'start=0 promote=0' } },
    },
    '',
  ],
];

const counted: Row[] = [
  [
    'not a dependent that a failure stops',
    {
      resources: dummy('b') + dummy('a', onFail('start', 'stop')),
      constraints: colocation('a', 'b') + location('a', 'two', 50),
      one: { did: { a: 'start=1' } },
    },
    'start b one, stop a one',
  ],
  [
    'not a dependent that is stopped for being multiply active',
    {
      resources: dummy('b') + dummy('a', meta('a', { 'multiple-active': 'stop_only' })),
      constraints: colocation('a', 'b') + location('a', 'two', 50),
      one: running,
      two: running,
    },
    'start b one, stop a one, stop a two',
  ],
  [
    'not an untouchable resource inside a container',
    { resources: dummy('a', meta('a', { container: 'b', 'is-managed': 'false' })) + dummy('b'), two: running },
    'start b one',
  ],
  [
    'in a cycle, the scores of a resource return to it once',
    { resources: dummy('a') + dummy('b'), constraints: colocation('a', 'b', 1) + colocation('b', 'a', -100) },
    'start a two, start b one',
  ],
];

const promotion: Row[] = [
  [
    'the score of the agent decides between equal totals',
    {
      resources: clone('c', dummy('a'), promotable),
      constraints: location('c', 'one', 5),
      one: scored(0),
      two: scored(5),
    },
    'promote a:1 two',
  ],
  [
    'a preference for a resource that runs nowhere prevents no promotion',
    {
      resources: clone('c', dummy('a'), promotable) + dummy('b'),
      constraints: colocation('c', 'b', 20, ofPromoted) + location('b', 'one', '-INFINITY'),
      nodes: ['one'],
      one: scored(5),
    },
    'promote a:0 one',
  ],
  [
    'with fewer instances than nodes, a preference counts on the node of the primary',
    {
      resources: clone('c', dummy('a'), { ...promotable, ...single }) + clone('d', dummy('b')),
      constraints: colocation('c', 'd', 20, ofPromoted),
      one: { did: { a: 'start=0', b: 'start=0' } },
      two: { did: { b: 'start=0' } },
    },
    'promote a:0 one',
  ],
  [
    'an interleaved instance is promoted on the node of its primary instance',
    {
      resources: clone('c', dummy('a'), { ...promotable, interleave: 'true' }) + clone('d', dummy('b')),
      constraints: colocation('c', 'd', 'INFINITY', ofPromoted),
      nodes: ['one'],
      one: { did: { a: 'start=0', b: 'start=0' } },
    },
    'promote a:0 one',
  ],
  [
    'a group is not promoted without all its members',
    {
      resources: clone('c', group('g', dummy('a'), dummy('b', onFail('start', 'stop'))), { ...promotable, ...unique }),
      nodes: ['one'],
      one: { did: { 'a:0': 'start=0', 'b:0': 'start=1' }, attributes: { 'master-a:0': '5' } },
    },
    'stop b:0 one',
  ],
  [
    'no instance replaces one that only the lack of quorum keeps demoted',
    {
      resources: clone('c', dummy('a'), promotable),
      options: { 'no-quorum-policy': 'demote' },
      quorum: false,
      one: scored(100),
      two: scored(5, {}),
    },
    'start a:1 two blocked',
  ],
  [
    'an instance frozen without quorum stays promoted, although another has a higher score',
    {
      resources: clone('c', dummy('a'), promotable),
      options: { 'no-quorum-policy': 'freeze' },
      quorum: false,
      one: scored(5, { a: 'start=0 promote=0' }),
      two: scored(50),
    },
    '',
  ],
  [
    'a preference counts on the node of the primary, although only one node is eligible for the clone',
    {
      resources: clone('c', dummy('a'), { ...promotable, ...single }) + clone('d', dummy('b')),
      constraints: colocation('c', 'd', 100, 'rsc-role="Unpromoted"') + location('c', 'two', -200),
      one: scored(10, { a: 'start=0', b: 'start=0' }),
      two: { did: { b: 'start=0' } },
    },
    '',
  ],
  [
    'a group is not promoted merely for being on the node of its primary',
    {
      resources: clone('c', group('g', dummy('a')), promotable) + dummy('b'),
      constraints: colocation('c', 'b', 'INFINITY', ofPromoted),
      nodes: ['one'],
      one: { did: { a: 'start=0', b: 'start=0' } },
    },
    '',
  ],
];

describe.each([
  ['instances', instances],
  ['members of a group', members],
  ['who is heard', counted],
  ['promotion', promotion],
])('%s', (_, rows) => {
  it.each(rows)('%s', (_, cluster, expected) => {
    expect(actionsOf(cluster)).toBe(expected);
  });
});
