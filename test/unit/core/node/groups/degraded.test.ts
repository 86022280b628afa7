/** In OCF API 1.1, the exit codes 190 and 191 mean that a resource runs but is degraded. */
import { expect, it } from 'vitest';
import { conditionProblems } from '../../../../../src/core/node/status/condition.ts';
import { cibOf, dummy } from '../../../planner/cluster.ts';
import { Pair } from '../crm/pair.ts';
import { LoneNode } from '../lone-node.ts';

const monitoring = { intervalMs: 1000, intervalsMs: {}, failuresMax: 3, failureWindowMs: 600_000 };
const say = (node: LoneNode): string[] => conditionProblems(node.state).map(({ problem }) => problem.code);

/** Answers the next status check of `apache` with this exit code. */
function answerWith(node: LoneNode, exitCode: number): void {
  const more = { exitCode, ...(exitCode === 190 ? { reason: 'one disk of two' } : {}) };
  for (let waited = 0; waited < 30 && node.held.length === 0; waited += 1) node.pass(100);
  for (const operation of node.held) node.result(operation, 'running', more);
}

it('a degraded resource keeps running, is shown with its reason, and recovers when its agent reports that', () => {
  const node = new LoneNode({ monitoring });
  node.answer = ({ action, index }) => {
    if (action !== 'status') return 'done';
    return node.states === 'stopped stopped' ? 'not-running' : index === 1 ? 'hold' : 'running';
  };
  node.boot().heard().peerReports({ web: 'running' }).peerReports();
  answerWith(node, 0);
  expect(say(node)).toEqual([]);
  node.forget();
  for (let time = 0; time < 4; time += 1) answerWith(node, 190);
  expect(conditionProblems(node.state)).toEqual([
    {
      state: 'degraded',
      problem: {
        code: 'condition-resource-degraded',
        fields: { group: 'vip', node: 'node1', resource: 'apache', reason: 'one disk of two' },
      },
    },
  ]);
  expect(node.logged).toEqual(['resource-degraded']);
  expect(node.changes).toEqual([]);
  answerWith(node, 0);
  expect(say(node)).toEqual([]);
  expect(node.logged).toEqual(['resource-degraded', 'resource-well-again']);
});

it('crm mode reports it to the peer, and makes no new plan', () => {
  const monitor = '<operations><op id="m" name="monitor" interval="1s"/></operations>';
  const pair = new Pair(cibOf(dummy('web', monitor)));
  const home = pair.held.node1.length > 0 ? 'node1' : 'node2';
  const node = pair.nodes[home];
  node.answer = ({ action }) => (action === 'status' ? 'hold' : 'done');
  for (let round = 0; round < 300; round += 1) {
    pair.rounds(1);
    for (const operation of node.held) node.result(operation, 'running', { exitCode: 190 });
  }
  const other = pair.nodes[home === 'node1' ? 'node2' : 'node1'];
  const told = other.state.peer.report?.crm?.failures;
  expect(told).toMatchObject([{ resource: 'web', task: 'monitor', intervalMs: 1000, exitCode: 190, count: 0 }]);
  expect(node.changes.filter((change) => change !== 'start web#0')).toEqual([]);
  expect(pair.held[home]).toEqual(['web']);
});
