import { expect, test } from 'vitest';
import { remarksOn } from '../../../../src/core/scheduler/explain/remarks.ts';
import { plan } from '../../../../src/core/scheduler/needs/plan.ts';
import { place } from '../../../../src/core/scheduler/wishes/place.ts';
import { clone, dummy, factsOf } from '../cluster.ts';

function codes(resources: string): string[] {
  const facts = factsOf({ resources });
  return remarksOn(plan(facts, place(facts))).map(({ code }) => code);
}

const failing = (operation: string, value: string): string =>
  dummy('a', `<operations><op id="o" name="${operation}" interval="0" on-fail="${value}"/></operations>`);

test('an on-fail that the operation cannot have is remarked on, once for a clone', () => {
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

test('limits of a clone that have no effect are remarked on', () => {
  const script = '<primitive id="s" class="lsb" type="tool"/>';
  expect(codes(clone('c', script, { 'globally-unique': 'true' }))).toEqual(['clone-cannot-be-unique']);
  expect(codes(clone('c', script, { 'clone-node-max': '2' }))).toEqual(['clone-node-max-ignored']);
  expect(codes(clone('c', dummy('a'), { 'globally-unique': 'true', 'clone-node-max': '2' }))).toEqual([]);
});
