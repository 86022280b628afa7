/** Clones and promotable clones, from the CIB to the tasks of a plan. */
import { describe, expect, it } from 'vitest';
import type { CrmNode, CrmPlan } from '../../../src/core/node/crm-plan.ts';
import { CallNames } from '../../../src/planner/call-name.ts';
import { PlanService } from '../../../src/planner/plan-service.ts';
import { prepareConfiguration } from '../../../src/planner/prepare-configuration.ts';
import { ask, cibOf, dummy, environment, node, nowS } from './cluster.ts';

const meta = (values: Record<string, string>): string =>
  `<meta_attributes id="m">${Object.entries(values)
    .map(([name, value]) => `<nvpair id="m-${name}" name="${name}" value="${value}"/>`)
    .join('')}</meta_attributes>`;
const clone = (child: string, values: Record<string, string> = {}): string =>
  `<clone id="all">${meta(values)}${child}</clone>`;
const promotable = (values: Record<string, string> = {}): string =>
  clone(
    dummy(
      'db',
      `<operations><op id="o1" name="monitor" interval="10s"/><op id="o2" name="monitor" interval="5s" role="Master"/>
       <op id="o3" name="promote" interval="0" timeout="90s"/></operations>`,
    ),
    { promotable: 'true', ...values },
  );

const names = new CallNames();
const prepared = (resources: string, at = 'node1') =>
  prepareConfiguration(cibOf(resources), 'digest', at, { ...environment, nameCall: (text) => names.name(text) });
const summaryOf = ({ tasks }: CrmPlan): string[] =>
  tasks.map(({ task, resource, node: at }) => `${task} ${resource} ${at}`);
const answer = (resources: string, ...nodes: readonly CrmNode[]): string[] =>
  summaryOf(new PlanService(cibOf(resources), environment).answer(ask(...nodes), nowS));

it.each<[string, string[]]>([
  ['Started', []],
  ['Stopped', ['db', 'db#promoted']],
  ['slave', ['db#promoted']],
])('marks the resources that target-role %s keeps stopped', (role, off) => {
  const { resources } = prepared(promotable({ 'target-role': role })).configuration;
  expect(resources.flatMap(({ id, isDisabled }) => (isDisabled === true ? [id] : []))).toEqual(off);
});

describe('the resources that the daemon gets for a clone', () => {
  const sharesOf = (resources: string) => {
    const { configuration, leftOut } = prepared(resources);
    expect(leftOut).toEqual([]);
    return configuration.resources.map(({ id, isShared }) => `${id}${isShared === true ? ' shared' : ''}`);
  };

  it.each<[string, string, string[]]>([
    ['one instance on each node', clone(dummy('web')), ['web shared']],
    ['of a group', clone(`<group id="g">${dummy('a')}${dummy('b')}</group>`), ['a shared', 'b shared']],
    ['a single instance', clone(dummy('web'), { 'clone-max': '1' }), ['web']],
    ['none', clone(dummy('web'), { 'clone-max': '0' }), []],
    ['instances that differ', clone(dummy('web'), { 'globally-unique': 'true' }), ['web:0', 'web:1']],
    ['a role that there is once', promotable(), ['db shared', 'db#promoted']],
    ['two with the role', promotable({ 'master-max': '2' }), ['db shared', 'db#promoted shared']],
    [
      'one role for instances that differ',
      promotable({ 'globally-unique': 'true' }),
      ['db:0', 'db:0#promoted', 'db:1', 'db:1#promoted'],
    ],
    ['a single instance with a role', promotable({ 'clone-max': '1' }), ['db', 'db#promoted']],
  ])('%s', (_, resources, expected) => {
    expect(sharesOf(resources)).toEqual(expected);
  });

  it('gives the role the times of promote and demote, and the monitor that is meant for it', () => {
    const [instance, role] = prepared(promotable()).configuration.resources;
    expect(instance).toMatchObject({ startTimeoutMs: 20_000, monitors: [{ intervalMs: 10_000 }] });
    expect(role).toMatchObject({ roleOf: 'db', startTimeoutMs: 90_000, monitors: [{ intervalMs: 5000 }] });
    expect(role?.call).toBe(instance?.call);
  });

  it('gives the call the same name on both nodes, and each agent its instance number', () => {
    const here = prepared(promotable());
    const there = prepared(promotable(), 'node2');
    expect(Object.keys(here.calls)).toEqual(Object.keys(there.calls));
    expect(Object.values(here.calls)[0]?.metaAttributes).toMatchObject({ clone: '0', clone_max: '2', master_max: '1' });
    expect(Object.values(there.calls)[0]?.metaAttributes).toMatchObject({ clone: '1', notify: 'false' });
  });
});

describe('a plan', () => {
  const score = (value: string): Partial<CrmNode> => ({ attributes: { 'master-db': value } });

  it('starts an instance on each node', () => {
    const stopped = { web: 'stopped' } as const;
    expect(answer(clone(dummy('web')), node('node1', stopped), node('node2', stopped)).sort()).toEqual([
      'start web node1',
      'start web node2',
    ]);
  });

  it('is empty once both run', () => {
    const running = { web: 'running' } as const;
    expect(answer(clone(dummy('web')), node('node1', running), node('node2', running))).toEqual([]);
  });

  it('promotes where the agent has set a promotion score, once the instance runs', () => {
    const running = { db: 'running', 'db#promoted': 'stopped' } as const;
    expect(answer(promotable(), node('node1', running), node('node2', running))).toEqual([]);
    const nodes = [node('node1', running, score('5')), node('node2', running, score('10'))] as const;
    expect(answer(promotable(), ...nodes)).toEqual(['start db#promoted node2']);
  });

  it('demotes before it stops, and before it promotes another one', () => {
    const here = { db: 'running', 'db#promoted': 'running' } as const;
    const there = { db: 'running', 'db#promoted': 'stopped' } as const;
    const [one, two] = [score('5'), score('10')];
    expect(answer(promotable(), node('node1', here, one), node('node2', there, one))).toEqual([]);
    expect(answer(promotable(), node('node1', here, one), node('node2', there, two))).toEqual([
      'stop db#promoted node1',
      'start db#promoted node2',
    ]);
    const standby = { attributes: { 'master-db': '5', standby: 'on' } };
    expect(answer(promotable(), node('node1', here, standby), node('node2', there, one))).toEqual([
      'stop db#promoted node1',
      'stop db node1',
      'start db#promoted node2',
    ]);
  });

  it('restarts an instance that has lost its role, or whose promotion or demotion failed', () => {
    const failure = { resource: 'db#promoted', intervalMs: 5000, count: 1, ageMs: 0 } as const;
    const there = node('node2', { db: 'running', 'db#promoted': 'stopped' });
    const lost = { failures: [{ ...failure, task: 'monitor', exitCode: 0, isPresent: true }], ...score('5') } as const;
    const running = { db: 'running', 'db#promoted': 'running' } as const;
    expect(answer(promotable(), node('node1', running, lost), there)).toEqual([
      'stop db#promoted node1',
      'stop db node1',
      'start db node1',
      'start db#promoted node1',
    ]);
  });
});
