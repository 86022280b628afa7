/** Tests that plans follow `on-fail`, both for a new failure and for one that has been recovered. */
import { describe, expect, it } from 'vitest';
import type { CrmFailure, CrmPresence } from '../../../src/core/node/crm-plan.ts';
import { PlanService } from '../../../src/planner/plan-service.ts';
import { ask, cibOf, dummy, environment, node, nowS } from './cluster.ts';

/** Returns the plan for `web`, which prefers node1 and has had this failure there. */
function planFor(onFail: string, presence: CrmPresence, failure: Partial<CrmFailure>, options = {}) {
  const operation = failure.task ?? 'monitor';
  const interval = operation === 'monitor' ? '10s' : '0';
  const operations = `<operations><op id="o" name="${operation}" interval="${interval}" on-fail="${onFail}"/></operations>`;
  const prefers = '<rsc_location id="l" rsc="web" node="node1" score="100"/>';
  const cib = cibOf(dummy('web', operations), { 'start-failure-is-fatal': 'false', ...options }, prefers);
  const completeFailure = {
    resource: 'web',
    task: operation,
    intervalMs: operation === 'monitor' ? 10_000 : 0,
    exitCode: 1,
    count: 1,
    ageMs: 0,
    ...failure,
  };
  const question = ask(
    node('node1', { web: presence }, { failures: [completeFailure as CrmFailure] }),
    node('node2', { web: 'stopped' }),
  );
  const { tasks, fence } = new PlanService(cib, environment).answer({ ...question, canFence: true }, nowS);
  return [...(fence ?? []).map((name) => `fence ${name}`), ...tasks.map(({ task, node: at }) => `${task} ${at}`)];
}

describe('a monitor that fails, with on-fail', () => {
  const present = { isPresent: true, exitCode: 7 } as const;
  const fenced = { 'stonith-enabled': 'true' };
  it.each<[string, string[], object]>([
    ['restart', ['stop node1', 'start node1'], {}],
    ['ignore', [], {}],
    ['block', [], {}],
    ['stop', ['stop node1'], {}],
    ['standby', ['stop node1', 'start node2'], {}],
    ['fence', ['fence node1', 'start node2'], fenced],
  ])('%s', (onFailValue, wanted, options) => {
    expect(planFor(onFailValue, 'running', present, options)).toEqual(wanted);
  });
});

it.each(['fence', 'standby', 'stop', 'restart'])(
  'a manually set fail count has no effect by itself, with on-fail=%s',
  (onFailValue) => {
    expect(planFor(onFailValue, 'running', { exitCode: 0, count: 1 }, { 'stonith-enabled': 'true' })).toEqual([]);
  },
);

describe('a start that failed', () => {
  it.each<[string, number, string[]]>([
    ['is tried again after a generic error', 1, ['start node1']],
    ['is tried elsewhere where the agent has wrong arguments', 2, ['start node2']],
    ['is tried elsewhere where the agent cannot do it', 3, ['start node2']],
    ['is tried elsewhere where the agent may not', 4, ['start node2']],
    ['is tried elsewhere where the program is not installed', 5, ['start node2']],
    ['is tried nowhere where the configuration is wrong', 6, []],
  ])('%s', (_, exitCode, wanted) => {
    expect(planFor('restart', 'start-failed', { task: 'start', exitCode })).toEqual(wanted);
  });

  it('with on-fail=standby keeps its node in standby until a cleanup', () => {
    expect(planFor('standby', 'start-failed', { task: 'start' })).toEqual(['start node2']);
  });
});

it('an abandoned stop inside a container neither restarts the container repeatedly nor blocks it', () => {
  const inside = '<meta_attributes id="m"><nvpair id="c" name="container" value="box"/></meta_attributes>';
  const planService = new PlanService(cibOf(dummy('box') + dummy('web', inside)), environment);
  const tasksWith = (attributes: Record<string, string>): string[] => {
    const question = ask(
      node('node1', { box: 'running', web: 'stop-failed' }, { attributes }),
      node('node2', { box: 'stopped', web: 'stopped' }),
    );
    return planService.answer(question, nowS).tasks.map(({ task, resource, node: at }) => `${task} ${resource} ${at}`);
  };
  expect(tasksWith({})).toEqual([]);
  expect(tasksWith({ standby: 'on' })).toEqual(['stop box node1', 'start box node2']);
});
