/** Tests that the planner gives the same results for the other ways in which a CIB can say the same thing. */
import { describe, expect, it } from 'vitest';
import { PlanService } from '../../../src/planner/plan-service.ts';
import { prepareConfiguration } from '../../../src/planner/prepare-configuration.ts';
import { ask, cibOf, dummy, environment, node, nowS } from './cluster.ts';

let lastId = 0;
const pairs = (set: string, values: Record<string, string>, attributes = `id="i${++lastId}"`): string =>
  `<${set} ${attributes}>${Object.entries(values)
    .map(([name, value]) => `<nvpair id="i${++lastId}" name="${name}" value="${value}"/>`)
    .join('')}</${set}>`;
const meta = (values: Record<string, string>): string => pairs('meta_attributes', values);
const params = (values: Record<string, string>, attributes?: string): string =>
  pairs('instance_attributes', values, attributes);
const prepared = (...cib: Parameters<typeof cibOf>) =>
  prepareConfiguration(cibOf(...cib), 'd', 'node1', { ...environment, nameCall: environment.md5 });
const parametersOf = (resources: string, id = 'a') =>
  Object.values(prepared(resources).calls).find(({ resource }) => resource === id)?.parameters;

describe('the parameters of a group or clone', () => {
  it('reach its members, and the nearest definition wins whatever its score', () => {
    const template = `<template id="t" class="ocf" provider="heartbeat" type="Dummy">${params({ p: 't', q: 't' })}</template>`;
    const member = `<primitive id="a" template="t">${params({ p: 'a' })}</primitive>`;
    const group = `<group id="g">${params({ p: 'g', q: 'g', r: 'g' }, 'id="high" score="10"')}${member}</group>`;
    const clone = `<clone id="c">${params({ r: 'c', s: 'c' }, 'id="higher" score="20"')}${group}</clone>`;
    expect(parametersOf(template + clone)).toEqual({ p: 'a', q: 't', r: 'g', s: 'c' });
  });

  it('keep their own order of scores, and may be references', () => {
    const other = dummy('b', params({ p: 'high' }, 'id="shared" score="5"'));
    const group = `<group id="g">${params({ p: 'low' })}<instance_attributes id-ref="shared"/>${dummy('a')}</group>`;
    expect(parametersOf(group + other)).toEqual({ p: 'high' });
  });

  it('change the definition of its members', () => {
    const callWith = (p: string) =>
      Object.keys(prepared(`<master id="m">${params({ p })}${dummy('a')}</master>`).calls);
    expect(callWith('1')).not.toEqual(callWith('2'));
  });

  it('do not restart a member that runs with them', () => {
    const cib = cibOf(`<group id="g">${params({ p: '1' })}${dummy('a')}</group>`);
    const question = ask(node('node1', { a: 'running' }), node('node2', { a: 'stopped' }));
    expect(new PlanService(cib, environment).answer(question, nowS).tasks).toEqual([]);
  });

  it('reach a fence device', () => {
    const device = '<primitive id="f" class="stonith" type="fence_apc"/>';
    const { devices } = prepared(`<clone id="c">${params({ ip: '10.0.0.9' })}${device}</clone>`).fencing;
    expect(devices[0]?.parameters).toEqual({ form: 'named', values: { ip: '10.0.0.9' } });
  });
});

describe('the priority in a fencing race', () => {
  const priority = meta({ priority: '10' });
  const members = dummy('a') + dummy('b');
  it.each([
    ['a group', `<group id="g">${priority}${members}</group>`, '', { a: 10, b: 10 }],
    ['a cloned group', `<clone id="c">${priority}<group id="g">${members}</group></clone>`, '', { a: 10, b: 10 }],
    ['a <master>', `<master id="m">${priority}${dummy('a')}</master>`, '', { a: 10, 'a#promoted': 1 }],
    ['rsc_defaults', members, `<rsc_defaults>${priority}</rsc_defaults>`, { a: 10, b: 10 }],
  ])('may come from %s', (_, resources, defaults, expected) => {
    const { configuration } = prepared(resources, { 'priority-fencing-delay': '15' }, '', defaults);
    expect(configuration.fencePriorities).toEqual(expected);
  });
});

describe('the check of a fence device', () => {
  const device = (operations: string): string =>
    `<primitive id="f" class="stonith" type="fence_apc">${operations}</primitive>`;
  const hourly = '<op id="hourly" name="monitor" interval="1h"/>';
  it.each([
    ['after a probe', device(`<operations><op id="p" name="monitor" interval="0"/>${hourly}</operations>`)],
    [
      'after a disabled one',
      device(`<operations><op id="p" name="monitor" interval="5s" enabled="false"/>${hourly}</operations>`),
    ],
    ['by reference', dummy('a', `<operations id="o">${hourly}</operations>`) + device('<operations id-ref="o"/>')],
  ])('has the interval of a monitor that is given %s', (_, resources) => {
    expect(prepared(resources).fencing.probeIntervalMs).toBe(3_600_000);
  });
});

describe('resource-discovery=never', () => {
  const never = 'id="l" resource-discovery="never"';
  const onNode1 = '<expression id="e" attribute="#uname" operation="eq" value="node1"/>';
  const set = '<resource_set id="s"><resource_ref id="c"/></resource_set>';
  it.each([
    ['a rule', `<rsc_location ${never} rsc="c"><rule id="r" score="-INFINITY">${onNode1}</rule></rsc_location>`],
    ['a pattern', `<rsc_location ${never} rsc-pattern="^[[:lower:]]$" node="node1" score="-INFINITY"/>`],
    ['a set', `<rsc_location ${never} node="node1" score="-INFINITY">${set}</rsc_location>`],
  ])('holds for the members of a cloned group with %s', (_, constraint) => {
    const clone = `<clone id="c"><group id="g">${dummy('web')}</group></clone>`;
    expect(prepared(clone, {}, constraint).configuration.resources[0]?.skipsProbe).toBe(true);
  });
});

it('op_defaults select by agent and action for a member of a <master> that has a template', () => {
  const rule = `<rule id="r" score="INFINITY"><rsc_expression id="x" class="ocf" type="Dummy"/>
    <op_expression id="y" name="promote"/></rule>`;
  const defaults = `<op_defaults><meta_attributes id="d">${rule}<nvpair id="n" name="timeout" value="2min"/></meta_attributes></op_defaults>`;
  const monitors = `<op id="m" name="monitor" interval="9s" role="Master"/><op id="s" name="monitor" interval="11s" role="Slave"/>`;
  const resources = `<template id="t" class="ocf" provider="heartbeat" type="Dummy"><operations>${monitors}</operations></template>
    <master id="ms"><primitive id="a" template="t"/></master>`;
  expect(prepared(resources, {}, '', defaults).configuration.resources).toMatchObject([
    { id: 'a', startTimeoutMs: 20_000, monitors: [{ intervalMs: 11_000 }] },
    { id: 'a#promoted', startTimeoutMs: 120_000, stopTimeoutMs: 20_000, monitors: [{ intervalMs: 9000 }] },
  ]);
});

it.each([
  ['a monitor replaces that of the same role', 'interval="30s"', [[30_000], [12_000]]],
  ['a monitor of the Promoted role replaces only that', 'interval="30s" role="Master"', [[10_000], [30_000]]],
  ['a probe replaces no recurring monitor', 'interval="0"', [[10_000], [12_000]]],
])('with a template, %s', (_, attributes, intervals) => {
  const resources = `<template id="t" class="ocf" provider="heartbeat" type="Dummy"><operations>
      <op id="m" name="monitor" interval="10s"/><op id="p" name="monitor" interval="12s" role="Promoted"/>
    </operations></template><master id="ms"><primitive id="a" template="t">
      <operations><op id="own" name="monitor" ${attributes}/></operations></primitive></master>`;
  const entries = prepared(resources).configuration.resources;
  expect(entries.map(({ monitors }) => monitors?.map(({ intervalMs }) => intervalMs))).toEqual(intervals);
});
