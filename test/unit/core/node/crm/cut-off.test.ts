/** A node in crm mode that had no carrier when its peer fell silent. */
import { expect, it } from 'vitest';
import { cibOf, dummy } from '../../../planner/cluster.ts';
import { Pair } from './pair.ts';

it('reports why it takes nothing over, and takes over once the peer has had initdead to appear', () => {
  const pair = new Pair(cibOf(dummy('web'), {}, '<rsc_location id="l" rsc="web" node="node1" score="9"/>'));
  const { node2 } = pair.nodes;
  node2.dispatch({ type: 'network', reachability: { groups: [], cutOff: ['eth0'] } });
  pair.cutPower('node1').rounds(10);
  expect(node2.alarms).toContain('no-carrier');
  node2.dispatch({ type: 'network', reachability: { groups: [], cutOff: [] } });
  expect(node2.alarms).not.toContain('no-carrier');
  expect(node2.pass(node2.state.options.initdeadMs - 1).states).toBe('stopped');
  expect(node2.pass(1).states).toBe('running');
});
