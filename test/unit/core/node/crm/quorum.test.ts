/** The effect of each value of `no-quorum-policy` on a node that loses quorum. */
import { expect, it } from 'vitest';
import { cibOf, dummy } from '../../../planner/cluster.ts';
import { Pair } from './pair.ts';

/** `here` runs on node1, `there` on node2, and node2 leaves. */
function aloneWithout(policy: string): Pair {
  const constraints = `<rsc_location id="l1" rsc="here" node="node1" score="100"/><rsc_location id="l2" rsc="there" node="node2" score="100"/>`;
  const pair = new Pair(
    cibOf(dummy('here') + dummy('there'), { 'no-quorum-policy': policy }, constraints),
    'node1',
    false,
    { isTwoNode: false },
  );
  expect(pair.held).toEqual({ node1: ['here'], node2: ['there'] });
  return pair.cutPower('node2').rounds(30);
}

it.each([
  ['stop', []],
  ['freeze', ['here']],
  ['ignore', ['here', 'there']],
  ['demote', []],
  ['suicide', []],
])('%s', (policy, wanted) => {
  expect(aloneWithout(policy).held.node1).toEqual(wanted);
});
