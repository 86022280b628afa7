/** Failures under former parameters do not count against new ones, on two nodes with the real planner. */
import { expect, it } from 'vitest';
import { cibOf, dummy } from '../../../planner/cluster.ts';
import { Pair } from './pair.ts';

const webWith = (file: string, options: Record<string, string> = {}) =>
  cibOf(
    dummy(
      'web',
      `<instance_attributes id="p"><nvpair id="p-f" name="file" value="${file}"/></instance_attributes>
       <operations><op id="m" name="monitor" interval="10s"/></operations>`,
    ),
    options,
  );
const commit = (pair: Pair, cib: ReturnType<typeof cibOf>): Pair =>
  pair.reload('node1', cib).reload('node2', cib).rounds(20);
const running = ({ held }: Pair): string[] => [...held.node1, ...held.node2];
const failedTasks = ({ nodes }: Pair): string[] =>
  Object.values(nodes).flatMap(({ state }) => state.crm!.failures.map(({ task }) => task));

/** Makes `failing` fail on both nodes. Returns a function that restores the usual answers. */
function fail(pair: Pair, failing: string, outcome: 'failed' | 'hold' = 'failed'): () => void {
  let isBroken = true;
  for (const node of Object.values(pair.nodes)) {
    const usual = node.answer;
    node.answer = (operation) => (isBroken && operation.action === failing ? outcome : usual(operation));
  }
  return () => {
    isBroken = false;
  };
}

function failedOnBothNodes(): Pair {
  const pair = new Pair(webWith('good'));
  const repair = fail(pair, 'start');
  commit(pair, webWith('typo'));
  expect([running(pair), failedTasks(pair)]).toEqual([[], ['start', 'start']]);
  repair();
  return pair;
}

it('a resource that failed to start on both nodes starts once its parameters are corrected', () => {
  const pair = commit(failedOnBothNodes(), webWith('good'));
  expect([running(pair), failedTasks(pair)]).toEqual([['web'], []]);
});

it('a commit that leaves the parameters alone clears nothing', () => {
  const pair = commit(failedOnBothNodes(), webWith('typo', { 'cluster-name': 'other' }));
  expect([running(pair), failedTasks(pair)]).toEqual([[], ['start', 'start']]);
});

it('a start that fails after its parameters were corrected does not count', () => {
  const pair = new Pair(webWith('good'));
  const repair = fail(pair, 'start', 'hold');
  commit(pair, webWith('typo'));
  commit(pair, webWith('good'));
  repair();
  const { node1 } = pair.nodes;
  expect(node1.held).toMatchObject([{ action: 'start' }]);
  node1.result(node1.held[0]!, 'failed', { exitCode: 1 });
  pair.rounds(20);
  expect([running(pair), failedTasks(pair)]).toEqual([['web'], []]);
});

it('a failed stop stays, because the resource may still run', () => {
  const pair = new Pair(webWith('good'));
  fail(pair, 'stop');
  commit(pair, webWith('other'));
  commit(pair, webWith('third'));
  expect([pair.held, failedTasks(pair)]).toEqual([{ node1: ['web'], node2: [] }, ['stop']]);
});
