import { expect, it } from 'vitest';
import { type Name, TwoNodes } from '../two-nodes.ts';

const see = (pair: TwoNodes, name: Name, address: 'present' | 'missing') =>
  pair.sendEvent(name, {
    type: 'network',
    reachability: {
      groups: [{ key: 'vip', device: 'eth0', cable: 'connected', missing: address === 'missing' ? [0] : [] }],
      cutOff: [],
    },
  });

const alarms = (pair: TwoNodes, name: Name) =>
  [...pair.members[name].engine.node.alarms.values()].map(({ problem }) => problem.code);

const addedOn = (name: Name) => see(see(TwoNodes.settled(), name, 'missing'), name, 'present').run(100);

it('raises an alarm while the standby has an address that another program added, and stops nothing', () => {
  const pair = addedOn('node2');
  expect(alarms(pair, 'node2')).toEqual(['address-stray']);
  expect(pair.operations).toEqual([]);
  expect(alarms(see(pair, 'node2', 'missing'), 'node2')).toEqual([]);
});

it('raises no alarm where the group runs', () => {
  expect(alarms(addedOn('node1'), 'node1')).not.toContain('address-stray');
});

it('ends the alarm when the group moves to that node', () => {
  const pair = addedOn('node2').sendEvent('node1', { type: 'stopRequested' }).run(3000);
  expect(pair.states).toMatch(/running running$/);
  expect(alarms(pair, 'node2')).not.toContain('address-stray');
});
