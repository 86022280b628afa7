import { expect, test } from 'vitest';
import { simulate } from '../../../../../src/core/scheduler/simulate.ts';
import { actionsOf, clusterStateOf, dummy, md5, meta, nowS, order } from '../cluster.ts';

const resources = dummy('box') + dummy('a', meta('a', { container: 'box' }));
const failedStop = { resources, nodes: ['one'], one: { did: { box: 'start=0', a: 'start=0 stop=1' } } } as const;

test('a resource that failed to stop ends with its container, and starts again', () => {
  expect(actionsOf(failedStop)).toBe('restart box one, start a one');
});

test.each(['', order('box', 'a')])(
  'a stop that keeps failing does not keep the container from restarting %s',
  (constraints) => {
    const failure = { resource: 'a', task: 'stop', intervalMs: 0, node: 'one', rc: 1 };
    const { applied, report: answer } = simulate(clusterStateOf({ ...failedStop, constraints }).cib, { nowS, md5 }, [
      failure,
    ]);
    const done = answer.transition.flatMap((each) => ('op' in each ? [`${each.op} ${each.resource}`] : []));
    expect(done).toEqual(['stop box', 'start box', 'stop a']);
    expect(applied.skipped.map(({ key }) => key)).toEqual(['a_start_0 one']);
  },
);

test('a container with a failed resource is not listed as starting if it may only stop', () => {
  expect(actionsOf({ ...failedStop, one: { did: { box: 'monitor=7', a: 'start=1' } }, quorum: false })).toBe(
    'stop a one',
  );
});

test.each([
  ['', 'start f one, restart box two, start a two'],
  ['on-fail="fence"', 'fence two, start f one, move box two one, recover a two one'],
  ['on-fail="block"', 'start f one'],
])('a failed stop restarts the container unless on-fail says otherwise: %s', (onFail, actions) => {
  const stop = `<operations><op id="stop" name="stop" interval="0" ${onFail}/></operations>`;
  const fencer = '<primitive id="f" class="stonith" type="fence_dummy"/>';
  const cluster = {
    resources: fencer + dummy('box') + dummy('a', meta('a', { container: 'box' }) + stop),
    options: { 'stonith-enabled': 'true' },
    two: { did: { box: 'start=0', a: 'start=0 stop=1' } },
  };
  expect(actionsOf(cluster)).toBe(actions);
});
