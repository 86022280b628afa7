/** Tests that plans leave the unfencing to the daemons, and avoid a node on which it has failed. */
import { expect, it } from 'vitest';
import { decide } from '../../../src/core/scheduler/simulate.ts';
import { PlanService } from '../../../src/planner/plan-service.ts';
import { ask, cibOf, dummy, environment, node, nowS } from './cluster.ts';

function cibWith(requires: string, isFenced = true) {
  const meta = `<meta_attributes id="m"><nvpair id="r" name="requires" value="${requires}"/></meta_attributes>`;
  const device = '<primitive id="pdu" class="stonith" type="fence_apc"/>';
  return cibOf(device + dummy('disk', meta) + dummy('web'), { 'stonith-enabled': String(isFenced) });
}

const idle = { disk: 'stopped', web: 'stopped' } as const;
const busy = { disk: 'running', web: 'running' } as const;

it.each([
  ['nothing runs', true, node('node2', idle)],
  ['everything runs on one node', true, node('node2', busy)],
  ['that node is lost', true, node('node2', busy, { state: 'lost' })],
  ['that node is gone, without fencing', false, node('node2', {}, { state: 'gone' })],
])('plans as for requires=fencing when %s', (_, canFence, peer) => {
  const question = { ...ask(node('node1', idle), peer), canFence };
  const planFor = (requires: string) =>
    new PlanService(cibWith(requires, canFence), environment).answer(question, nowS);
  expect(planFor('fencing').tasks).not.toEqual([]);
  expect(planFor('unfencing')).toEqual(planFor('fencing'));
});

it('shows the tools no unfencing to wait for', () => {
  const cib = cibWith('unfencing');
  const question = { ...ask(node('node1', idle), node('node2', idle)), canFence: true };
  const shown = new PlanService(cib, environment).withStatus(cib, question, nowS);
  expect(decide(shown, environment).transition.map(({ task }) => task)).not.toContain('fence');
});

it('starts nothing on a node whose unfencing has failed', () => {
  const question = {
    ...ask(node('node1', idle, { notUnfencedFor: ['disk', 'web'] }), node('node2', idle)),
    canFence: true,
  };
  const { tasks } = new PlanService(cibWith('unfencing'), environment).answer(question, nowS);
  expect(tasks.map(({ task, node: at }) => `${task} ${at}`)).toEqual(['start node2', 'start node2']);
});
