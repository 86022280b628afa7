import { expect, test } from 'vitest';
import { clusterWarnings } from '../../../../../src/core/scheduler/explain/warnings.ts';
import { assignResources } from '../../../../../src/core/scheduler/placement/assign.ts';
import { buildTransition } from '../../../../../src/core/scheduler/transition/build-transition.ts';
import { clone, clusterStateOf, dummy } from '../cluster.ts';

function codes(resources: string): string[] {
  const cluster = clusterStateOf({ resources });
  return clusterWarnings(buildTransition(cluster, assignResources(cluster))).map(({ code }) => code);
}

const failing = (operation: string, value: string): string =>
  dummy('a', `<operations><op id="o" name="${operation}" interval="0" on-fail="${value}"/></operations>`);

test('warns about an on-fail that the operation cannot have, once for a clone', () => {
  for (const [operation, value] of [
    ['start', 'demote'],
    ['stop', 'standby'],
    ['stop', 'stop'],
  ] as const)
    expect(codes(clone('c', failing(operation, value)))).toEqual(['on-fail-not-for-operation']);
  expect(codes(failing('start', 'standby') + clone('c', dummy('b')))).toEqual([]);
  expect(codes(failing('promote', 'demote'))).toEqual([]);
  expect(codes(failing('start', 'fence'))).toEqual(['on-fail-fence-without-fencing']);
  expect(codes(failing('start', 'nonsense'))).toEqual(['on-fail-not-understood']);
});

test('warns about clone limits that have no effect', () => {
  const script = '<primitive id="s" class="lsb" type="tool"/>';
  expect(codes(clone('c', script, { 'globally-unique': 'true' }))).toEqual(['clone-cannot-be-unique']);
  expect(codes(clone('c', script, { 'clone-node-max': '2' }))).toEqual(['clone-node-max-ignored']);
  expect(codes(clone('c', dummy('a'), { 'globally-unique': 'true', 'clone-node-max': '2' }))).toEqual([]);
});
