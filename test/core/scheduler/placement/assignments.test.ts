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
    'one that has failed stays on the busier of two equal nodes if anything speaks for that',
    {
      resources: dummy('b') + clone('c', dummy('a'), single),
      constraints: location('c', 'one', 'INFINITY') + location('c', 'two', 'INFINITY'),
      one: { did: { b: 'start=0', a: 'start=0 monitor/1000=1' } },
    },
    'recover a:0 one',
  ],
  [
    'one that has failed is seated after the others, which may take its node',
    {
      resources: clone('c', dummy('a')),
      constraints: location('c', 'one', 50),
      one: { did: { a: 'start=0 monitor/1000=1' } },
      two: running,
    },
    'recover a:0 one two, move a:1 two one',
  ],
  [
    'one that would stick to a node where its clone is not wanted moves',
    {
      resources: clone('c', dummy('a'), { 'resource-stickiness': '100' }),
      constraints: location('c', 'one', -10),
      one: running,
    },
    'move a:0 one two',
  ],
  [
    'what a follower dislikes weighs against stickiness, and closes no node to the clone',
    {
      resources: clone('c', dummy('a'), single) + dummy('b'),
      constraints: colocation('b', 'c', 1) + location('b', 'one', '-INFINITY'),
      one: running,
    },
    'start b two',
  ],
  [
    'with one for every node they still make way for a follower that would avoid them',
    {
      resources: clone('c', dummy('a')) + dummy('b'),
      constraints: colocation('b', 'c', -500_000) + location('b', 'one', 50),
      one: running,
    },
    'move a:0 one two, start a:1 one, start b one',
  ],
  [
    'the word of the agent opens no node',
    {
      resources: clone('c', dummy('a'), promotable),
      constraints: location('c', 'two', -10),
      one: scored(0, {}),
      two: scored(100),
    },
    'stop a:0 two, promote a:1 one',
  ],
  [
    'a second anonymous one on a node is one too many, whatever its number',
    { resources: clone('c', dummy('a')), one: { did: { 'a:0': 'start=0', 'a:1': 'start=0' } } },
    'start a:1 two, stop a:2 one',
  ],
  [
    'a unique one beyond clone-max has nothing to do with its clone',
    { resources: clone('c', dummy('a', onFail('start', 'standby')), unique), one: { did: { 'a:2': 'start=1' } } },
    'start a:0 one, start a:1 two, stop a:2 one',
  ],
  [
    'one that is frozen without its ticket is no company',
    {
      resources: clone('c', dummy('a')) + dummy('b'),
      constraints: `${colocation('b', 'c')}<rsc_ticket id="t" rsc="c" ticket="T" loss-policy="freeze"/>`,
      one: { did: { a: 'start=0', b: 'start=0' } },
    },
    'stop b one',
  ],
  [
    'an attribute that a node does not have joins it with no other, for what must be with a clone',
    {
      resources: clone('c', dummy('a')) + dummy('b'),
      constraints:
        colocation('b', 'c', 'INFINITY', 'node-attribute="site"') + location('c', 'one', -1) + location('b', 'one', 5),
    },
    'start a:0 two, start b two',
  ],
  [
    'of those that may not be where they run the first is first, also when it has failed',
    {
      resources: clone('c', dummy('a')),
      constraints: location('c', 'two', -200),
      one: { did: { a: 'start=0 stop=1' } },
      two: running,
    },
    'stop a:1 two',
  ],
  [
    'the word of the agent gives no earlier turn on a node where the clone may not be',
    {
      resources: clone('c', dummy('a'), { ...promotable, ...unique }),
      constraints: location('c', 'one', -1),
      one: { attributes: { 'master-a:1': '5' } },
    },
    'start a:0 two',
  ],
  [
    'a group that runs on a node that no location has opened stops, and another one starts',
    {
      resources: clone('c', group('g', dummy('a'))),
      constraints: location('c', 'two', 50),
      options: { 'symmetric-cluster': 'false' },
      one: running,
    },
    'stop a:0 one, start a:1 two',
  ],
  [
    'one beyond clone-max is no company',
    {
      resources: clone('c', left('a'), single) + dummy('b'),
      constraints: colocation('b', 'c'),
      one: running,
      two: running,
    },
    'start b one',
  ],
  [
    'one whose failure is forgotten takes the place of none that runs',
    {
      resources: clone('c', dummy('a'), { ...single, 'failure-timeout': '60s' }),
      one: { did: { a: 'start=1@1699990000' } },
      two: running,
    },
    '',
  ],
  [
    'without a fence device the one too many is where a location does not want it',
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
    'one stops where its clone may not be, although the one before it is left there',
    {
      resources: clone('c', group('g', left('a'), dummy('b'))),
      constraints: location('c', 'one', -10),
      one: { did: { a: 'start=0', b: 'start=0' } },
    },
    'stop b:0 one',
  ],
  [
    'one stops without what its group must be with, although the one before it is left there',
    {
      resources: group('g', left('a'), dummy('b')) + left('d'),
      constraints: colocation('g', 'd'),
      one: { did: { a: 'start=0', b: 'start=0' } },
    },
    'stop b one',
  ],
  [
    'one stays promoted beside one that is left promoted',
    {
      resources: clone('c', group('g', left('a'), dummy('b')), { ...promotable, ...single }),
      one: { did: { a: 'start=0 promote=0', b: 'start=0 promote=0' } },
    },
    '',
  ],
];

const counted: Row[] = [
  [
    'not what a failure stops',
    {
      resources: dummy('b') + dummy('a', onFail('start', 'stop')),
      constraints: colocation('a', 'b') + location('a', 'two', 50),
      one: { did: { a: 'start=1' } },
    },
    'start b one, stop a one',
  ],
  [
    'not what is stopped for running twice',
    {
      resources: dummy('b') + dummy('a', meta('a', { 'multiple-active': 'stop_only' })),
      constraints: colocation('a', 'b') + location('a', 'two', 50),
      one: running,
      two: running,
    },
    'start b one, stop a one, stop a two',
  ],
  [
    'not what is left alone inside a container',
    { resources: dummy('a', meta('a', { container: 'b', 'is-managed': 'false' })) + dummy('b'), two: running },
    'start b one',
  ],
  [
    'in a circle a resource hears itself once more',
    { resources: dummy('a') + dummy('b'), constraints: colocation('a', 'b', 1) + colocation('b', 'a', -100) },
    'start a two, start b one',
  ],
];

const promotion: Row[] = [
  [
    'of equal sums the word of the agent decides',
    {
      resources: clone('c', dummy('a'), promotable),
      constraints: location('c', 'one', 5),
      one: scored(0),
      two: scored(5),
    },
    'promote a:1 two',
  ],
  [
    'a preference for what can run nowhere keeps nobody down',
    {
      resources: clone('c', dummy('a'), promotable) + dummy('b'),
      constraints: colocation('c', 'b', 20, ofPromoted) + location('b', 'one', '-INFINITY'),
      nodes: ['one'],
      one: scored(5),
    },
    'promote a:0 one',
  ],
  [
    'with fewer instances than nodes a preference counts where the other one is',
    {
      resources: clone('c', dummy('a'), { ...promotable, ...single }) + clone('d', dummy('b')),
      constraints: colocation('c', 'd', 20, ofPromoted),
      one: { did: { a: 'start=0', b: 'start=0' } },
      two: { did: { b: 'start=0' } },
    },
    'promote a:0 one',
  ],
  [
    'an interleaved one is promoted beside the instance that it must be with',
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
    'nobody takes the place of one that only the lack of quorum keeps down',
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
    'one that is frozen without quorum stays promoted, although another is fitter',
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
    'a preference counts where the other one is although only one node is open to the clone',
    {
      resources: clone('c', dummy('a'), { ...promotable, ...single }) + clone('d', dummy('b')),
      constraints: colocation('c', 'd', 100, 'rsc-role="Unpromoted"') + location('c', 'two', -200),
      one: scored(10, { a: 'start=0', b: 'start=0' }),
      two: { did: { b: 'start=0' } },
    },
    '',
  ],
  [
    'a group is not promoted just for being beside what it must be with',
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
