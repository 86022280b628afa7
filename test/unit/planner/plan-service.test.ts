import { describe, expect, it } from 'vitest';
import { parseCib } from '../../../src/core/cib/xml.ts';
import type { CrmPlan } from '../../../src/core/node/crm-plan.ts';
import { PlanService } from '../../../src/planner/plan-service.ts';
import { ask, cibOf, dummy, environment, node, nowS } from './cluster.ts';

const group = `<group id="web">${dummy('vip')}${dummy('www')}</group>`;
const summaryOf = ({ tasks }: CrmPlan): string[] =>
  tasks.map(
    ({ task, resource, node: at, after, afterFencing }) =>
      `${task} ${resource} ${at}${after.length === 0 ? '' : ` after ${after.join(',')}`}${afterFencing ? ' fenced' : ''}`,
  );
const stopped = { vip: 'stopped', www: 'stopped' } as const;

describe('a plan', () => {
  it('starts a group in its order, on one node', () => {
    const plan = new PlanService(cibOf(group), environment).answer(
      ask(node('node1', stopped), node('node2', stopped)),
      nowS,
    );
    expect(summaryOf(plan)).toEqual(['start vip node1', 'start www node1 after 0']);
  });

  it('is empty when everything is as it should be', () => {
    const running = node('node1', { vip: 'running', www: 'running' });
    const plan = new PlanService(cibOf(group), environment).answer(ask(running, node('node2', stopped)), nowS);
    expect(plan).toMatchObject({ tasks: [], idle: [] });
  });

  it('stops an orphan, but not while it is unmanaged', () => {
    const planFor = (more = {}): string[] => {
      const nodes = [
        node('node1', { vip: 'running', old: 'running' }, more),
        node('node2', { vip: 'stopped' }),
      ] as const;
      return summaryOf(new PlanService(cibOf(dummy('vip')), environment).answer(ask(...nodes), nowS));
    };
    expect(planFor()).toEqual(['stop old node1']);
    expect(planFor({ unmanaged: ['old'] })).toEqual([]);
  });

  it('restarts nothing where the configuration does not name the nodes yet', () => {
    const { configuration, ...cib } = cibOf(group);
    const unnamed = { ...cib, configuration: { ...configuration, nodes: [] } };
    const running = node('node1', { vip: 'running', www: 'running' });
    const planService = new PlanService(unnamed, environment, ['node1', 'node2']);
    expect(planService.answer(ask(running, node('node2', stopped)), nowS).tasks).toEqual([]);
  });

  it('keeps a resource off a node where its agent is not installed', () => {
    const missing = { resource: 'web', task: 'monitor', intervalMs: 0, exitCode: 5, count: 0, ageMs: 0 } as const;
    const without = (name: string) => node(name, { web: 'stopped' }, { failures: [missing] });
    const planService = new PlanService(cibOf(dummy('web')), environment);
    const plan = planService.answer(ask(without('node1'), node('node2', { web: 'stopped' })), nowS);
    expect(summaryOf(plan)).toEqual(['start web node2']);
    const nowhere = planService.answer(ask(without('node1'), without('node2')), nowS);
    expect(nowhere.tasks).toEqual([]);
    expect(nowhere.idle).toMatchObject([{ resource: 'web', why: expect.stringContaining('not installed') }]);
    const { text } = { text: JSON.stringify(planService.withStatus(cibOf(dummy('web')), ask(without('node1')), nowS)) };
    expect(text).not.toContain('fail-count');
  });

  it('moves what ran on a node in standby, and stops it first', () => {
    const here = node('node1', { vip: 'running', www: 'running' }, { attributes: { standby: 'on' } });
    const plan = new PlanService(cibOf(group), environment).answer(ask(here, node('node2', stopped)), nowS);
    expect(summaryOf(plan)).toEqual([
      'stop www node1',
      'stop vip node1 after 0',
      'start vip node2 after 1',
      'start www node2 after 2',
    ]);
  });

  it('takes over from a node that is gone', () => {
    const gone = node('node1', {}, { state: 'gone' });
    const plan = new PlanService(cibOf(group), environment).answer(ask(gone, node('node2', stopped)), nowS);
    expect(summaryOf(plan)).toEqual(['start vip node2', 'start www node2 after 0']);
  });

  it('waits for the fencing of a lost node where the configuration requires it', () => {
    const lost = node('node1', { vip: 'running', www: 'running' }, { state: 'lost' });
    const planService = new PlanService(cibOf(group, { 'stonith-enabled': 'true' }), environment);
    const plan = planService.answer({ ...ask(lost, node('node2', stopped)), canFence: true }, nowS);
    expect(summaryOf(plan)).toEqual(['start vip node2 fenced', 'start www node2 after 0 fenced']);
  });

  it('starts nothing without a required fence device, and gives the reason', () => {
    const planService = new PlanService(cibOf(group, { 'stonith-enabled': 'true' }), environment);
    const plan = planService.answer(ask(node('node1', stopped), node('node2', stopped)), nowS);
    expect(plan.tasks).toEqual([]);
    expect(plan.idle[0]?.why).toContain('no fence device');
  });

  it('restarts a resource whose monitor has failed, and its dependents', () => {
    const failure = { resource: 'vip', task: 'monitor', intervalMs: 10_000, exitCode: 7, count: 1, ageMs: 0 } as const;
    const here = node('node1', { vip: 'running', www: 'running' }, { failures: [{ ...failure, isPresent: true }] });
    const plan = new PlanService(cibOf(group), environment).answer(ask(here, node('node2', stopped)), nowS);
    expect(summaryOf(plan).slice(0, 2)).toEqual(['stop www node1', 'stop vip node1 after 0']);
    expect(summaryOf(plan)).toContainEqual(expect.stringMatching(/^start vip node1/));
  });

  it('moves a resource to the peer after a failed start', () => {
    const failure = { resource: 'vip', task: 'start', intervalMs: 0, exitCode: 1, count: 1_000_000, ageMs: 0 } as const;
    const here = node('node1', { vip: 'start-failed', www: 'stopped' }, { failures: [failure] });
    const plan = new PlanService(cibOf(group), environment).answer(ask(here, node('node2', stopped)), nowS);
    expect(summaryOf(plan)).toEqual(['start vip node2', 'start www node2 after 0']);
  });
});

it('plans no further stop after a failed one with on-fail=fence while fencing is off', () => {
  const cib = cibOf(dummy('a', '<operations><op id="s" name="stop" interval="0" on-fail="fence"/></operations>'));
  const question = ask(node('node1', { a: 'stop-failed' }), node('node2', { a: 'stopped' }));
  expect(new PlanService(cib, environment).answer(question, nowS).tasks).toEqual([]);
});

it('starts nothing on the strength of a ticket that was stored as granted', () => {
  const { configuration } = cibOf(dummy('a'), {}, '<rsc_ticket id="t" rsc="a" ticket="site"/>');
  const saved = parseCib(
    '<cib><configuration/><status><tickets><ticket_state id="site" granted="true"/></tickets></status></cib>',
  );
  if (!saved.ok) throw new Error(saved.problem.code);
  expect(saved.value.cib.status.tickets).toHaveLength(1);
  const question = ask(node('node1', { a: 'stopped' }), node('node2', { a: 'stopped' }));
  const plan = new PlanService({ ...saved.value.cib, configuration }, environment).answer(question, nowS);
  expect(plan).toMatchObject({ tasks: [], idle: [{ resource: 'a', why: expect.stringContaining('ticket') }] });
});
