/** Tests that the status shows a fence device as running, although the daemon never starts it. */
import { expect, it } from 'vitest';
import { simulate } from '../../../src/core/scheduler/simulate.ts';
import { PlanService } from '../../../src/planner/plan-service.ts';
import { ask, cibOf, dummy, environment, node, nowS } from './cluster.ts';

const device = (id: string, more = ''): string =>
  `<primitive id="${id}" class="stonith" type="fence_ipmilan">${more}</primitive>`;
const stopped = '<meta_attributes id="m"><nvpair id="t" name="target-role" value="Stopped"/></meta_attributes>';

it('runs on the node that the scheduler assigns, so that no action is pending', () => {
  const away = '<rsc_location id="l" rsc="f1" node="node1" score="-INFINITY"/>';
  const cib = cibOf(dummy('web') + device('f1') + device('f2', stopped), { 'stonith-enabled': 'true' }, away);
  const question = ask(node('node1', { web: 'running' }), node('node2', { web: 'stopped' }));
  const { report: answer } = simulate(new PlanService(cib, environment).withStatus(cib, question, nowS), environment);
  expect(answer.actions).toEqual([]);
  expect(answer.current.resources['f1']).toEqual({ node2: 'Started' });
  expect(answer.current.resources['f2']).toEqual({});
});

it.each([
  ['its load', ''],
  ['a colocation', '<rsc_colocation id="c" rsc="a" with-rsc="f1" score="-INFINITY"/>'],
  ['an order', '<rsc_order id="o" first="off" then="a"/>'],
])('does not make the tools expect an action that the planner will not take, through %s', (_, constraints) => {
  const resources = device('f1') + device('off', stopped) + dummy('a') + dummy('b');
  const cib = cibOf(resources, { 'stonith-enabled': 'true' }, constraints);
  const nodes = [node('node1', { a: 'running', b: 'stopped' }), node('node2', { a: 'stopped', b: 'running' })];
  const question = { ...ask(...nodes), canFence: true };
  const planService = new PlanService(cib, environment);
  expect(planService.answer(question, nowS).tasks).toEqual([]);
  expect(simulate(planService.withStatus(cib, question, nowS), environment).report.actions).toEqual([]);
});
