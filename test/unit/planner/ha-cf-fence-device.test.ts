/** A pair whose fence devices are only in ha.cf. The tools run the scheduler on the CIB, which does not list them. */
import { expect, it } from 'vitest';
import { decide } from '../../../src/core/scheduler/simulate.ts';
import { PlanService } from '../../../src/planner/plan-service.ts';
import { ask, cibOf, dummy, environment, node, nowS } from './cluster.ts';

const cib = cibOf(dummy('vip'), { 'stonith-enabled': 'true' });
const question = ask(node('node1', { vip: 'running' }), node('node2', { vip: 'stopped' }));

function unmanagedForTools(canFence: boolean): string | undefined {
  const shown = new PlanService(cib, environment).withStatus(cib, { ...question, canFence }, nowS);
  return decide(shown, environment).cluster.primitives[0]!.options.unmanaged?.rule;
}

it('has managed resources for the tools, so that they can predict a move', () => {
  expect(unmanagedForTools(true)).toBeUndefined();
});

it('differs from a pair without any device', () => {
  expect(unmanagedForTools(false)).toBe('no-fence-device');
});
