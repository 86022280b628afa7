/** What to do if the other node were gone is known before it is. */
import { beforeEach, expect, it } from 'vitest';
import type { CrmPlan, CrmQuestion } from '../../../src/core/node/crm-plan.ts';
import { FailoverPlanCache } from '../../../src/daemon/crm/failover-plan-cache.ts';
import { ask, node } from '../../planner/cluster.ts';

let situation: CrmQuestion | undefined;
let asked: CrmQuestion[];
let nowMs: number;
let foresight: FailoverPlanCache;
const plan: CrmPlan = { id: 0, tasks: [{ task: 'start', resource: 'web', node: 'node2', after: [] }], idle: [] };
const own = node('node2', { web: 'stopped' });
/** As the core asks when the other one has fallen silent. */
const silence: CrmQuestion = { ...ask(own, node('node1', {}, { state: 'gone' })), id: 7 };

beforeEach(() => {
  situation = ask(own, node('node1', { web: 'running' }));
  asked = [];
  nowMs = 0;
  foresight = new FailoverPlanCache({
    situation: () => situation,
    ask: (question) => void asked.push(question),
    isTwoNode: () => true,
    nowMs: () => nowMs,
  });
});

it('answers at once, by the number of the question that the core asks', () => {
  foresight.refresh();
  foresight.refresh();
  expect(asked).toHaveLength(1);
  expect(foresight.acceptPlan(plan)).toBe(true);
  expect(foresight.cachedPlanFor(silence)).toEqual({ ...plan, id: 7 });
});

it('has no answer to another situation', () => {
  foresight.refresh();
  foresight.acceptPlan(plan);
  const failed = { ...silence, nodes: [node('node2', { web: 'stop-failed' }), silence.nodes[1]!] };
  expect(foresight.cachedPlanFor(failed)).toBeUndefined();
});

it('asks nothing while something is under way, or the core waits for its own answer', () => {
  situation = ask(own, node('node1', { web: 'changing' }));
  foresight.refresh();
  situation = ask(own, node('node1', { web: 'running' }));
  foresight.cachedPlanFor(silence);
  foresight.refresh();
  expect(asked).toEqual([]);
  expect(foresight.acceptPlan({ ...plan, id: 7 })).toBe(false);
  foresight.refresh();
  expect(asked).toHaveLength(1);
});

it('asks anew when time alone has changed the answer', () => {
  foresight.refresh();
  foresight.acceptPlan({ ...plan, recheckInMs: 5000 });
  nowMs = 5000;
  expect(foresight.cachedPlanFor(silence)).toBeUndefined();
  foresight.acceptPlan({ ...plan, id: 7 });
  foresight.refresh();
  expect(asked).toHaveLength(2);
});

it('does not take the answer to an earlier question for that to the last one', () => {
  foresight.refresh();
  situation = ask(node('node2', { web: 'stop-failed' }), node('node1', { web: 'running' }));
  foresight.refresh();
  const [before, after] = asked;
  expect(foresight.acceptPlan({ ...plan, id: before!.id })).toBe(true);
  const later = { ...silence, nodes: [node('node2', { web: 'stop-failed' }), silence.nodes[1]!] };
  expect(foresight.cachedPlanFor(later)).toBeUndefined();
  foresight.acceptPlan({ ...plan, id: after!.id });
  expect(foresight.cachedPlanFor(later)).toEqual({ ...plan, id: 7 });
});

it('asks a new planner anew', () => {
  foresight.refresh();
  foresight.clear();
  foresight.refresh();
  expect(asked).toHaveLength(2);
});
