/** A node that the CIB still has and ha.cf no longer names. */
import { expect, it } from 'vitest';
import { decide } from '../../../src/core/scheduler/simulate.ts';
import { withNodes } from '../../../src/planner/cib-nodes.ts';
import { PlanService } from '../../../src/planner/plan-service.ts';
import { ask, cibOf, dummy, environment, node, nowS } from './cluster.ts';

const members = ['node1', 'web2'];
const cib = cibOf(`${dummy('vip')}<clone id="c">${dummy('ping')}</clone>`, { 'stonith-enabled': 'true' });
const stopped = { vip: 'stopped', ping: 'stopped' } as const;
const question = { ...ask(node('node1', stopped), node('web2', stopped)), canFence: true };

it('is not fenced, and no start waits for it', () => {
  const plan = new PlanService(cib, environment, members).answer(question, nowS);
  expect(plan.fence).toBeUndefined();
  expect(plan.tasks.filter(({ afterFencing }) => afterFencing)).toEqual([]);
  expect(plan.tasks.map(({ resource }) => resource).sort()).toEqual(['ping', 'ping', 'vip']);
  expect(plan.idle).toEqual([]);
});

it('is offline and not unclean for the tools', () => {
  const messages = new PlanService(cib, environment, members).withStatus(withNodes(cib, members), question, nowS);
  const former = decide(messages, environment).cluster.nodes.find(({ name }) => name === 'node2');
  expect(former).toMatchObject({ online: false, unclean: false });
});
