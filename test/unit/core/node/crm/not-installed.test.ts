/** A probe reports that the resource's software is not installed on this node. */

import { expect, it } from 'vitest';
import { nonEmpty } from '../../../../../src/core/base/non-empty.ts';
import { groupKey } from '../../../../../src/core/base/types.ts';
import type { CrmConfiguration } from '../../../../../src/core/config/crm-configuration.ts';
import { situationNow } from '../../../../../src/core/node/crm/question.ts';
import type { CrmFailure } from '../../../../../src/core/node/crm-plan.ts';
import { LoneNode, node1 } from '../lone-node.ts';

const crmOf = (call: string): CrmConfiguration => ({
  digest: '0123456789abcdef',
  resources: [{ id: 'db', agent: '', call, startTimeoutMs: 1000, stopTimeoutMs: 1000 }],
  requiresFencing: false,
  isStartFailureFatal: true,
});
const db = {
  key: groupKey('db'),
  index: 0,
  owner: node1,
  resources: nonEmpty([{ written: 'db', kind: 'call' as const, type: '', args: ['db'] }]),
};

const probed = (exitCode: number): LoneNode => {
  const node = new LoneNode({ crm: crmOf('db'), groups: [db] });
  node.boot().heard().peerReports();
  node.answer = () => 'hold';
  node.command({ verb: 'cleanup', reprobe: true });
  answerWith(node, exitCode);
  return node;
};
function answerWith(node: LoneNode, exitCode: number): void {
  const [question] = node.held;
  expect(question).toMatchObject({ action: 'status' });
  node.result(question!, exitCode === 7 ? 'not-running' : 'failed', { exitCode });
}
const failuresOf = ({ state }: LoneNode): readonly CrmFailure[] => situationNow(state)!.nodes[0]!.failures;

it('is passed to the planner, and does not count as a failure', () => {
  expect(failuresOf(probed(7))).toEqual([]);
  expect(failuresOf(probed(5))).toEqual([
    { resource: 'db', task: 'monitor', intervalMs: 0, exitCode: 5, count: 0, ageMs: 0 },
  ]);
});

it('applies until the definition of the resource changes', () => {
  const node = probed(5);
  node.state.options = { ...node.state.options, crm: crmOf('other') };
  node.peerReports();
  expect(failuresOf(node)).toEqual([]);
});

it('is probed again after a cleanup', () => {
  const node = probed(5);
  node.command({ verb: 'cleanup', group: 'db' });
  answerWith(node, 7);
  expect(failuresOf(node)).toEqual([]);
});
