/** A hold of the arbiter keeps `web` from failing back to node1, which it prefers. */
import { expect, it } from 'vitest';
import { type Preview, previewCluster, previewMove } from '../../../../src/admin/preview/preview.ts';
import type { Result } from '../../../../src/core/base/result.ts';
import { PlanService } from '../../../../src/planner/plan-service.ts';
import { ask, cibOf, dummy, environment, node, nowS } from '../../planner/cluster.ts';

const configured = cibOf(
  dummy('web'),
  { 'no-quorum-policy': 'ignore' },
  '<rsc_location id="l" rsc="web" node="node1" score="100"/>',
);
const placements = { web: { kind: 'hold', source: 'ledger', cause: 'faults have moved it' } } as const;
const question = ask(node('node1', { web: 'stopped' }, { placements }), node('node2', { web: 'running' }));
const cib = new PlanService(configured, environment).withStatus(configured, question, nowS);
const placeIn = (preview: Result<Preview>) =>
  preview.ok && [...preview.value.simulation.decision.placement.assignments.values()][0]?.node?.name;

it('predicts no failback, but a move and a takeover', () => {
  expect(placeIn(previewCluster(cib))).toBe('node2');
  expect(placeIn(previewMove(cib))).toBe('node1');
  expect(placeIn(previewCluster(cib, { injections: [{ kind: 'node', node: 'node2', state: 'failed' }] }))).toBe(
    'node1',
  );
});
