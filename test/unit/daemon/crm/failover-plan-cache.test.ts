/** Tests the cache of the precomputed plan for a failure of the peer. */
import { beforeEach, expect, it } from 'vitest';
import type { CrmPlan, CrmQuestion } from '../../../../src/core/node/crm-plan.ts';
import { FailoverPlanCache } from '../../../../src/daemon/crm/failover-plan-cache.ts';
import { ask as askWithoutCib, node } from '../../planner/cluster.ts';

const ask: typeof askWithoutCib = (...nodes) => ({ ...askWithoutCib(...nodes), configuration: 'digest' });
let situation: CrmQuestion | undefined;
let asked: CrmQuestion[];
let nowMs: number;
let cache: FailoverPlanCache;
const plan: CrmPlan = { id: 0, tasks: [{ task: 'start', resource: 'web', node: 'node2', after: [] }], idle: [] };
const own = node('node2', { web: 'stopped' });
/** The request that the core makes when the peer has fallen silent. */
const silence: CrmQuestion = { ...ask(own, node('node1', {}, { state: 'gone' })), id: 7 };

beforeEach(() => {
  situation = ask(own, node('node1', { web: 'running' }));
  asked = [];
  nowMs = 0;
  cache = new FailoverPlanCache({
    situation: () => situation,
    ask: (question) => void asked.push(question),
    isTwoNode: () => true,
    nowMs: () => nowMs,
  });
});

it("returns the cached plan with the ID of the core's request", () => {
  cache.refresh();
  cache.refresh();
  expect(asked).toHaveLength(1);
  expect(cache.acceptPlan(plan)).toBe(true);
  expect(cache.cachedPlanFor(silence)).toEqual({ ...plan, id: 7 });
});

it('requests nothing before there is a CIB, because the planner would not answer and be killed for it', () => {
  situation = { ...situation!, configuration: '' };
  cache.refresh();
  expect(asked).toEqual([]);
});

it('has no plan for a different situation', () => {
  cache.refresh();
  cache.acceptPlan(plan);
  const failed = { ...silence, nodes: [node('node2', { web: 'stop-failed' }), silence.nodes[1]!] };
  expect(cache.cachedPlanFor(failed)).toBeUndefined();
});

it('requests nothing while an operation is in progress or the core waits for a plan', () => {
  situation = ask(own, node('node1', { web: 'changing' }));
  cache.refresh();
  situation = ask(own, node('node1', { web: 'running' }));
  cache.cachedPlanFor(silence);
  cache.refresh();
  expect(asked).toEqual([]);
  expect(cache.acceptPlan({ ...plan, id: 7 })).toBe(false);
  cache.refresh();
  expect(asked).toHaveLength(1);
});

it('requests a new plan when the cached one has expired', () => {
  cache.refresh();
  cache.acceptPlan({ ...plan, recheckInMs: 5000 });
  nowMs = 5000;
  expect(cache.cachedPlanFor(silence)).toBeUndefined();
  cache.acceptPlan({ ...plan, id: 7 });
  cache.refresh();
  expect(asked).toHaveLength(2);
});

it('ignores the answer to an outdated request', () => {
  cache.refresh();
  situation = ask(node('node2', { web: 'stop-failed' }), node('node1', { web: 'running' }));
  cache.refresh();
  const [before, after] = asked;
  expect(cache.acceptPlan({ ...plan, id: before!.id })).toBe(true);
  const later = { ...silence, nodes: [node('node2', { web: 'stop-failed' }), silence.nodes[1]!] };
  expect(cache.cachedPlanFor(later)).toBeUndefined();
  cache.acceptPlan({ ...plan, id: after!.id });
  expect(cache.cachedPlanFor(later)).toEqual({ ...plan, id: 7 });
});

it('repeats its request to a new planner', () => {
  cache.refresh();
  cache.clear();
  cache.refresh();
  expect(asked).toHaveLength(2);
});
