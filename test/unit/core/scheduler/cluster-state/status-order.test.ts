import { expect, test } from 'vitest';
import { type Cluster, clone, clusterStateOf, dummy, primitiveOf, reportOf, type State } from '../cluster.ts';

const histories = ['monitor=7', 'start=0', 'start=7', 'start=0 monitor/10000=7', 'start=0 stop=1', 'stop=5'];
const states = histories.flatMap((a): State[] => [{ did: { a } }, { did: { a }, attributes: { maintenance: 'true' } }]);
const pairs = states.flatMap((one) => states.map((two) => ({ one, two })));
const turned = (cluster: Cluster): Cluster => ({ ...cluster, nodes: ['two', 'one'] });

// The order of the node states may decide between equal assignments, but must not change the cluster state.
test.each([
  ['a primitive', dummy('a')],
  ['a clone', clone('c', dummy('a'))],
])('the state of %s does not depend on the order of nodes in the status', (_, resources) => {
  const whatIs = (cluster: Cluster) => {
    const { current, nodesBefore } = reportOf(cluster);
    return { current, nodesBefore };
  };
  for (const pair of pairs) {
    const cluster = { resources, ...pair };
    expect(whatIs(turned(cluster)), JSON.stringify(pair)).toEqual(whatIs(cluster));
  }
});

test('why it is not managed does not depend on the order of nodes in the status', () => {
  const why = (cluster: Cluster) => primitiveOf(clusterStateOf(cluster), 'a').options.unmanaged;
  for (const pair of pairs) {
    const cluster = { resources: dummy('a'), ...pair };
    expect(why(turned(cluster)), JSON.stringify(pair)).toEqual(why(cluster));
  }
});
