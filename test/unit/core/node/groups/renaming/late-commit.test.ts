/**
 * A resource is renamed during a partition, and only one node has the commit. Which node keeps it must not depend on
 * the names.
 */
import { describe, expect, it } from 'vitest';
import { cibOf, dummy } from '../../../../planner/cluster.ts';
import { type Name, other, Pair } from '../../crm/pair.ts';

const off = { 'stonith-enabled': 'false' };
const beside = dummy('beside');

/** Makes both nodes run it. The peer has taken it over without fencing, and gets the new name before or after that. */
function split(before: string, after: string, reads: 'before' | 'after') {
  const pair = new Pair(cibOf(dummy(before), off));
  const home: Name = pair.held.node1.length > 0 ? 'node1' : 'node2';
  const renamed = cibOf(dummy(after), off);
  for (const node of Object.values(pair.nodes)) node.forget();
  pair.off.add('neither' as Name);
  if (reads === 'before') pair.nodes[other(home)].pass(10);
  for (const node of Object.values(pair.nodes)) node.pass(300).silent();
  if (reads === 'after') pair.rounds(20);
  pair.reload(other(home), renamed).rounds(20);
  expect(pair.held).toEqual({ [home]: [before], [other(home)]: [after] });
  pair.off.clear();
  for (const node of Object.values(pair.nodes)) node.heard(true);
  return { pair, home, renamed };
}

const stopsOf = (pair: Pair, at: Name): string[] =>
  pair.nodes[at].changes.filter((change) => change.startsWith('stop'));

describe.each([
  ['former', 'present'],
  ['present', 'former'],
])('%s that is renamed to %s on the node that took it over without fencing', (before, after) => {
  describe.each(['before', 'after'] as const)('%s that', (reads) => {
    it('keeps running where it was if the peer gets the commit long after they reconnect', () => {
      const { pair, home, renamed } = split(before, after, reads);
      pair.rounds(30);
      expect(pair.held).toEqual({ [home]: [before], [other(home)]: [] });
      pair.reload(home, renamed).rounds(30);
      expect(pair.held).toEqual({ [home]: [after], [other(home)]: [] });
      expect(stopsOf(pair, home)).toEqual([]);
    });

    it.each([0, 1, 2, 3, 4])(
      'keeps running where it was if the peer gets the commit %i rounds after they reconnect',
      (rounds) => {
        const { pair, home, renamed } = split(before, after, reads);
        pair.rounds(rounds).reload(home, renamed).rounds(30);
        expect(pair.held).toEqual({ [home]: [after], [other(home)]: [] });
        expect(stopsOf(pair, home)).toEqual([]);
      },
    );
  });
});

it.each([
  ['zebra', 'ant'],
  ['ant', 'zebra'],
])('an identical resource keeps running while %s is renamed to %s on one node only', (before, after) => {
  const on = (name: string, node: Name) => `<rsc_location id="l-${name}" rsc="${name}" node="${node}" score="100"/>`;
  const pair = new Pair(cibOf(dummy(before) + beside, off, on(before, 'node1') + on('beside', 'node2')));
  expect(pair.held).toEqual({ node1: [before], node2: ['beside'] });
  for (const node of Object.values(pair.nodes)) node.forget();
  const renamed = cibOf(dummy(after) + beside, off, on(after, 'node1') + on('beside', 'node2'));
  pair.reload('node1', renamed).rounds(20).reload('node2', renamed).rounds(20);
  expect([...pair.nodes.node1.changes, ...pair.nodes.node2.changes]).toEqual([]);
});

it.each([
  ['former', 'present'],
  ['present', 'former'],
])('%s that is renamed to %s after its node was lost keeps running where it was taken over', (before, after) => {
  const pair = new Pair(cibOf(dummy(before), off));
  const home: Name = pair.held.node1.length > 0 ? 'node1' : 'node2';
  const left = pair.cutPower(home).rounds(20).nodes[other(home)];
  expect(pair.held[other(home)]).toEqual([before]);
  left.forget();
  pair.reload(other(home), cibOf(dummy(after), off)).rounds(20);
  expect(pair.held[other(home)]).toEqual([after]);
  expect(left.changes).toEqual([]);
});
