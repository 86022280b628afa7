/**
 * Results that arrive together are applied before the rules run, so one may concern a group that the previous one has
 * changed.
 */
import { expect, it } from 'vitest';
import { LoneNode, nodeOptions, wordsOf } from '../lone-node.ts';

it.each([
  ['restarted', 3],
  ['given up', 1],
])('a monitor result is dropped if the previous result caused the group to be %s', (_, failuresMax) => {
  const monitoring = { ...nodeOptions('node1').monitoring, intervalMs: 50, failuresMax };
  const node = LoneNode.settled({ monitoring });
  node.answer = ({ action }) => (action === 'status' ? 'running' : 'hold');
  node.pass(200).answer = () => 'hold';
  const checks = node.pass(60).forget().held;
  expect(checks.map(wordsOf).sort()).toEqual(['status vip#0', 'status vip#1']);
  for (const { id } of checks.toSorted((left, right) => left.index - right.index)) {
    const result = { id, outcome: 'not-running', startedUs: node.nowUs, finishedUs: node.nowUs } as const;
    node.dispatch({ type: 'operationResult', result, isFollowed: true });
  }
  expect(node.pass(1).changes).toEqual(['stop vip#1']);
  expect(node.logged.filter((code) => code === 'resource-failed')).toHaveLength(1);
});
