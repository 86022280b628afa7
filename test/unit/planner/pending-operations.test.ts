/** Tests that the status shows pending operations, while the scheduler uses the previous state. */
import { expect, it } from 'vitest';
import { type PrimitiveView, primitivesIn, statusView } from '../../../src/admin/status-view.ts';
import type { CrmNode, CrmPresence } from '../../../src/core/node/crm-plan.ts';
import { readClusterState } from '../../../src/core/scheduler/cluster-state/read-cluster-state.ts';
import { PlanService } from '../../../src/planner/plan-service.ts';
import { ask, cibOf, dummy, environment, node, nowS } from './cluster.ts';

const stateful = `<clone id="c"><meta_attributes id="m"><nvpair id="p" name="promotable" value="true"/></meta_attributes>
  <primitive id="db" class="ocf" provider="pacemaker" type="Stateful"/></clone>`;

function viewsOf(resources: string, states: Record<string, CrmPresence>, underWay: CrmNode['underWay'] = {}) {
  const cib = cibOf(resources);
  const planService = new PlanService(cib, environment);
  const withStatus = planService.withStatus(cib, ask(node('node1', states, { underWay }), node('node2', {})), nowS);
  return statusView(readClusterState(withStatus, environment)).resources.flatMap(primitivesIn);
}

const shown = (...question: Parameters<typeof viewsOf>) =>
  viewsOf(...question)
    .filter(({ active }) => active)
    .map(({ name, role, pending, nodes }: PrimitiveView) => [name, role, pending, nodes[0]?.name]);

it('is starting until it runs, and stopping until it does not', () => {
  const web = dummy('web');
  expect(shown(web, { web: 'changing' }, { web: 'start' })).toEqual([['web', 'Started', 'start', 'node1']]);
  expect(shown(web, { web: 'running' })).toEqual([['web', 'Started', undefined, 'node1']]);
  expect(shown(web, { web: 'changing' }, { web: 'stop' })).toEqual([['web', 'Started', 'stop', 'node1']]);
  expect(shown(web, { web: 'stopped' })).toEqual([]);
});

it('is being promoted while its instance runs', () => {
  const states = { db: 'running', 'db#promoted': 'changing' } as const;
  expect(shown(stateful, states, { 'db#promoted': 'start' })).toEqual([['db', 'Promoted', 'promote', 'node1']]);
  expect(shown(stateful, states, { 'db#promoted': 'stop' })).toEqual([['db', 'Promoted', 'demote', 'node1']]);
});

it('is not shown as running during its first probe', () => {
  const views = viewsOf(dummy('web'), { web: 'changing' }, { web: 'probe' });
  expect(views).toMatchObject([{ name: 'web', active: false, role: 'Stopped', pending: 'monitor' }]);
});
