/**
 * Tests which nodes are probed, and which actions wait for a probe. Each expectation was checked against crm_simulate.
 */
import { expect, test } from 'vitest';
import { assignResources } from '../../../../../src/core/scheduler/placement/assign.ts';
import { buildTransition } from '../../../../../src/core/scheduler/transition/build-transition.ts';
import { actionsOf, type Cluster, clusterStateOf, dummy, order } from '../cluster.ts';

const probesOf = (cluster: Cluster): string[] => {
  const facts = clusterStateOf(cluster);
  return buildTransition(facts, assignResources(facts)).transition.flatMap(({ task, key }) =>
    task === 'monitor' ? key : [],
  );
};

test('nodes are probed in maintenance too, so that the state is known when maintenance ends', () => {
  const both = ['a_monitor_0 one', 'a_monitor_0 two'];
  expect(probesOf({ resources: dummy('a'), options: { 'maintenance-mode': 'true' } })).toEqual(both);
  expect(probesOf({ resources: dummy('a'), one: { attributes: { maintenance: 'true' } } })).toEqual(both);
});

test('a pending node blocks resources that might run there, also in maintenance', () => {
  const options = { 'stonith-enabled': 'true' };
  const resources = `<primitive id="f" class="stonith" type="fence_dummy"/>${dummy('a')}`;
  const two = { is: 'in_ccm="true" crmd="online" join="down" expected="member"', attributes: { maintenance: 'true' } };
  expect(actionsOf({ resources, options, two })).toBe('start f one blocked, start a one blocked');
});

test('a resource on a pending node cannot be depended on yet', () => {
  const actions = (join: string): string =>
    actionsOf({
      resources: `<primitive id="f" class="stonith" type="fence_dummy"/>${dummy('a')}${dummy('b')}`,
      constraints: order('a', 'b'),
      options: { 'stonith-enabled': 'true' },
      one: { did: { f: 'monitor=7', a: 'monitor=7', b: 'start=0' } },
      two: {
        did: { f: 'monitor=7', a: 'start=0', b: 'monitor=7' },
        is: `in_ccm="true" crmd="online" join="${join}" expected="member"`,
        attributes: { maintenance: 'true' },
      },
    });
  expect(actions('member')).toBe('start f one');
  expect(actions('down')).toBe('start f one, stop b one');
});
