/** A node that is back from a backup, and is invited to a newer generation. */
import { expect, it } from 'vitest';
import { LoneNode, node2 } from '../lone-node.ts';

const invite = (node: LoneNode): LoneNode => {
  node.give({ type: 'refusedHere', node: node2, twin: false, invited: 200 });
  return node;
};

it('waits with it while something starts', () => {
  const node = LoneNode.settled();
  node.answer = () => 'hold';
  expect(invite(node.says({ web: 'o' })).ofType('rejoin')).toEqual([]);
  node.result(node.held[0]!, 'done');
  expect(invite(node).ofType('rejoin')).toEqual([{ type: 'rejoin', atLeast: 200 }]);
});

it('does not wait for a decision about what it has found running, which needs the other node', () => {
  const node = new LoneNode();
  node.answer = ({ action }) => (action === 'status' ? 'running' : 'done');
  node.boot({}, { firstStart: true, peerNeverHeard: true }).heard().pass(60_000);
  expect(node.letters).toBe('u-');
  expect(invite(node).ofType('rejoin')).toEqual([{ type: 'rejoin', atLeast: 200 }]);
  node.forget().give({ type: 'rejoined', generation: 200 });
  expect(node.heard().says().says().letters).toBe('r-');
  expect(node.changes.filter((change) => change.startsWith('stop'))).toEqual([]);
});
