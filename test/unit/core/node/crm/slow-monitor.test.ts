/** A monitor takes longer than its interval, and then fails. */
import { expect, it } from 'vitest';
import { cibOf, dummy } from '../../../planner/cluster.ts';
import { Pair } from './pair.ts';

it('recovers the resource, although the next monitor would succeed', () => {
  const monitor = '<operations><op id="m" name="monitor" interval="1s" timeout="3s"/></operations>';
  const pair = new Pair(cibOf(dummy('web', monitor), {}, '<rsc_location id="l" rsc="web" node="node1" score="100"/>'));
  const { node1 } = pair.nodes;
  const healthy: typeof node1.answer = ({ action }) => (action === 'status' ? 'running' : 'done');
  node1.answer = healthy;
  pair.rounds(200);
  node1.forget().answer = () => 'hold';
  pair.rounds(300);
  node1.answer = healthy;
  node1.result(node1.held[0]!, 'timeout');
  pair.rounds(20);
  expect(node1.changes).toEqual(['stop web#0', 'start web#0']);
});
