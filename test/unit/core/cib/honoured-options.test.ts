/**
 * Proves an effect for every option that is marked as honoured. Each case observes the same situation without the option
 * and with it: in a plan, in what the planner prepares for the daemon, or in the calls of agents.
 */
import { describe, expect, it } from 'vitest';
import { cloneOptions, groupOptions } from '../../../../src/core/cib/options/resource-options.ts';
import { optionsByScope } from '../../../../src/core/cib/options.ts';
import type { CrmFailure, CrmNode, CrmPlan, CrmQuestion } from '../../../../src/core/node/crm-plan.ts';
import { createFenceAgent } from '../../../../src/io/fencing/fence-agent.ts';
import type { FenceRun } from '../../../../src/io/fencing/fence-run.ts';
import { PlanService } from '../../../../src/planner/plan-service.ts';
import { prepareConfiguration } from '../../../../src/planner/prepare-configuration.ts';
import { ask, cibOf, dummy, environment, node, nowS } from '../../planner/cluster.ts';
import { drain, migrates, sixResources, startAll } from '../node/crm/parallel-actions.ts';

type Values = Record<string, string>;
type Cib = ReturnType<typeof cibOf>;
/** `observe` gets `{}` for the result `unset`, and `{ NAME: value }` for the result `set`. */
type Case = readonly [value: string, observe: (option: Values) => unknown, unset: unknown, set: unknown];

let lastId = 0;
const pairs = (set: string, values: Values): string =>
  `<${set} id="i${++lastId}">${Object.entries(values)
    .map(([name, value]) => `<nvpair id="i${++lastId}" name="${name}" value="${value}"/>`)
    .join('')}</${set}>`;
const meta = (values: Values): string => pairs('meta_attributes', values);
const operation = (values: Values): string =>
  `<operations><op id="op" ${Object.entries({ name: 'monitor', ...values })
    .map(([name, value]) => `${name}="${value}"`)
    .join(' ')}/></operations>`;
const monitored = operation({ interval: '10s' });
const clone = (values: Values, id = 'a'): string => `<clone id="all-${id}">${meta(values)}${dummy(id)}</clone>`;
const group = (values: Values, members = dummy('a') + dummy('b')): string =>
  `<group id="g">${meta(values)}${members}</group>`;
const prefer = (id: string, at: string, score = '10'): string =>
  `<rsc_location id="${id}-${at}" rsc="${id}" node="${at}" score="${score}"/>`;
const onlyOn = (id: string, at: string): string => prefer(id, at === 'node1' ? 'node2' : 'node1', '-INFINITY');

/** Returns a node on which the listed resources run, and the others are known to be stopped. */
function running(name: string, ids: readonly string[] = [], more: Partial<CrmNode> = {}): CrmNode {
  const stopped = ['a', 'b', 'a:0', 'a:1', 'a#promoted', 'a:0#promoted', 'a:1#promoted'].map((id) => [id, 'stopped']);
  return node(name, Object.fromEntries([...stopped, ...ids.map((id) => [id, 'running'])]), more);
}
const failed = (id: string, more: Partial<CrmFailure> = {}): Partial<CrmNode> => ({
  failures: [{ resource: id, task: 'monitor', intervalMs: 10_000, exitCode: 7, count: 1, ageMs: 60_000, ...more }],
});
const away = (state: CrmNode['state'], more: Partial<CrmNode> = {}): CrmNode => node('node2', {}, { state, ...more });
const idle = ask(running('node1'), running('node2'));
const onNode1 = (ids: readonly string[], more: Partial<CrmNode> = {}): CrmQuestion =>
  ask(running('node1', ids, more), running('node2'));
const withPeer = (peer: CrmNode): CrmQuestion => ({ ...ask(running('node1'), peer), canFence: true });
const fenced = { 'stonith-enabled': 'true' };

const planOf = (cib: Cib, question = idle): CrmPlan => new PlanService(cib, environment).answer(question, nowS);
const tasks = (cib: Cib, question = idle): string =>
  planOf(cib, question)
    .tasks.map(({ task, resource, node: at }) => `${task} ${resource} ${at}`)
    .sort()
    .join(', ');
const countOf = (pattern: RegExp, cib: Cib, question = idle): number =>
  planOf(cib, question).tasks.filter(({ task, resource }) => pattern.test(`${task} ${resource}`)).length;
/** Returns the number of direct predecessors of each task. */
const waits = (cib: Cib): number[] => planOf(cib).tasks.map(({ after }) => after.length);
const prepared = (cib: Cib) => prepareConfiguration(cib, '', 'node1', { ...environment, nameCall: () => 'call' });
const firstResource = (resources: string) => prepared(cibOf(resources)).configuration.resources[0]!;

const [startsHere, startsThere] = ['start a node1', 'start a node2'];
const moves = 'start a node2, stop a node1';
const startOf = (option: Values): string => tasks(cibOf(dummy('a'), option));
const healthOf = (colour: string, strategy: Values) => (option: Values) =>
  tasks(cibOf(dummy('a'), { ...strategy, ...option }), onNode1([], { attributes: { '#health-disk': colour } }));
const progressive = { 'node-health-strategy': 'progressive' };
const lockedFor = (locks: Values) => (option: Values) =>
  tasks(cibOf(dummy('a'), { ...locks, ...option }), withPeer(away('gone', { awaited: { a: 60_000 } })));

const device = (values: Values): string =>
  `<primitive id="f" class="stonith" type="fence_test">${pairs('instance_attributes', values)}</primitive>`;
const fencingOf = (parameters: Values, properties: Values = {}) =>
  prepared(cibOf(device(parameters), properties)).fencing;

/** Probes a device and resets the peer with it. Returns the values that the agent got for one of its parameters. */
async function sentToAgent(parameters: Values, name: string): Promise<string> {
  const actions = ['on', 'off', 'reboot', 'status', 'list', 'monitor'].map((action) => `<action name="${action}"/>`);
  const sent: string[] = [];
  const run: FenceRun = {
    async call({ input = '' }) {
      const isMetadata = input === 'action=metadata\n';
      if (!isMetadata) sent.push(new RegExp(`^${name}=(.*)$`, 'm').exec(input)?.[1] ?? '-');
      const output = isMetadata ? `<parameter name="plug"/>${actions.join('')}` : '';
      // For `status`, 2 means that the power is off.
      return { kind: 'exited', exitCode: /^action=.*status$/m.test(input) ? 2 : 0, output, errorOutput: '' };
    },
    remainingMs: () => 60_000,
    isEnded: () => false,
    end() {},
  };
  const agent = createFenceAgent(fencingOf(parameters).devices[0]!, 'fence_test');
  await agent.probe(run, 'node2');
  await (await agent.fence(run, 'reset', 'node2')).restorePower?.(run);
  return sent.join(' ');
}
const actionsSent = (option: Values): Promise<string> => sentToAgent(option, 'action');
const usualActions = 'monitor list off status on';
const renamed = (action: string): Case => [
  `my-${action}`,
  actionsSent,
  usualActions,
  usualActions.replace(new RegExp(`\\b${action}\\b`), `my-${action}`),
];

const clusterCases: Record<string, Case> = {
  'no-quorum-policy': [
    'ignore',
    (option) => tasks(cibOf(dummy('a'), option), { ...withPeer(away('gone')), quorum: false }),
    '',
    startsHere,
  ],
  'symmetric-cluster': ['false', startOf, startsHere, ''],
  'maintenance-mode': ['true', startOf, startsHere, ''],
  'start-failure-is-fatal': [
    'false',
    (option) => prepared(cibOf('', option)).configuration.isStartFailureFatal,
    true,
    false,
  ],
  // The fixture disables fencing, and there is no device.
  'stonith-enabled': ['true', startOf, startsHere, ''],
  'stonith-action': ['off', (option) => fencingOf({}, option).action, undefined, 'off'],
  'stonith-timeout': ['90s', (option) => fencingOf({}, option).timeoutMs, undefined, 90_000],
  'stonith-watchdog-timeout': [
    '90s',
    (option) => prepared(cibOf('', option)).configuration.minimumWaitMs,
    undefined,
    90_000,
  ],
  'have-watchdog': ['true', (option) => startOf({ ...fenced, ...option }), '', startsHere],
  'startup-fencing': [
    'false',
    (option) => planOf(cibOf(dummy('a'), { ...fenced, ...option }), withPeer(away('never'))).fence,
    ['node2'],
    undefined,
  ],
  'priority-fencing-delay': ['15s', (option) => fencingOf({}, option).delayMs, undefined, 15_000],
  'batch-limit': ['2', (option) => startAll(cibOf(sixResources(), option)).total, 6, 2],
  'node-action-limit': ['1', (option) => startAll(cibOf(sixResources(), option)).perNode, 3, 1],
  'migration-limit': ['1', (option) => drain(cibOf(sixResources(migrates), option), 'node2', /^migrate/).total, 3, 1],
  'stop-all-resources': ['true', (option) => tasks(cibOf(dummy('a'), option), onNode1(['a'])), '', 'stop a node1'],
  'stop-orphan-resources': [
    'false',
    (option) => tasks(cibOf('', option), ask(node('node1', { a: 'running' }), node('node2', {}))),
    'stop a node1',
    '',
  ],
  'shutdown-lock': ['true', lockedFor({}), startsHere, ''],
  'shutdown-lock-limit': ['30s', lockedFor({ 'shutdown-lock': 'true' }), '', startsHere],
  'placement-strategy': [
    'utilization',
    (option) => tasks(cibOf(dummy('a', pairs('utilization', { cpu: '1' })), option)),
    startsHere,
    '',
  ],
  'node-health-strategy': ['migrate-on-red', healthOf('red', {}), startsHere, startsThere],
  'node-health-base': ['-1', healthOf('green', progressive), startsHere, ''],
  'node-health-green': ['-1', healthOf('green', progressive), startsHere, startsThere],
  'node-health-yellow': ['-1', healthOf('yellow', progressive), startsHere, startsThere],
  'node-health-red': ['0', healthOf('red', progressive), startsThere, startsHere],
  'cluster-recheck-interval': [
    '1min',
    (option) => {
      const test = '<date_expression id="e" operation="gt" start="2030-01-01"/>';
      const ban = `<rsc_location id="l" rsc="a"><rule id="r" score="-INFINITY">${test}</rule></rsc_location>`;
      return planOf(cibOf(dummy('a'), option, ban)).recheckInMs;
    },
    900_000,
    60_000,
  ],
  'cluster-name': [
    'north',
    (option) => {
      const test = '<expression id="e" attribute="#cluster-name" operation="eq" value="north"/>';
      const ban = `<rsc_location id="l" rsc="a"><rule id="r" score="-INFINITY">${test}</rule></rsc_location>`;
      return tasks(cibOf(dummy('a'), option, ban));
    },
    startsHere,
    '',
  ],
};

const withMeta =
  (question: CrmQuestion, constraints = '', properties: Values = {}) =>
  (option: Values) =>
    tasks(cibOf(dummy('a', meta(option) + monitored), properties, constraints), question);

const resourceCases: Record<string, Case> = {
  priority: [
    '5',
    (option) => tasks(cibOf(dummy('a') + dummy('b', meta(option)))),
    'start a node1, start b node2',
    'start a node2, start b node1',
  ],
  critical: [
    'false',
    (option) => {
      const members = dummy('a') + dummy('b', meta({ 'migration-threshold': '1', ...option }) + monitored);
      return tasks(cibOf(group({}, members)), onNode1(['a'], failed('b')));
    },
    'start a node2, start b node2, stop a node1',
    '',
  ],
  'target-role': ['Stopped', withMeta(idle), startsHere, ''],
  'is-managed': ['false', withMeta(idle), startsHere, ''],
  maintenance: ['true', (option) => firstResource(dummy('a', meta(option) + monitored)).monitors?.length, 1, undefined],
  'resource-stickiness': ['100', withMeta(onNode1(['a']), prefer('a', 'node2')), moves, ''],
  requires: ['nothing', withMeta({ ...withPeer(away('gone')), quorum: false }), '', startsHere],
  provides: [
    'unfencing',
    (option) =>
      prepared(cibOf(`<primitive id="f" class="stonith" type="fence_apc">${meta(option)}</primitive>`)).fencing
        .ownDevices?.[0]?.providesUnfencing,
    undefined,
    true,
  ],
  'skip-silent-devices': [
    'true',
    (option) =>
      prepared(cibOf(`<primitive id="f" class="stonith" type="fence_apc">${meta(option)}</primitive>`)).fencing
        .devices[0]?.skipsSilentDevices,
    undefined,
    true,
  ],
  unidentified: [
    'true',
    (option) =>
      prepared(cibOf(`<primitive id="f" class="stonith" type="fence_apc">${meta(option)}</primitive>`)).fencing
        .devices[0]?.isUnidentified,
    undefined,
    true,
  ],
  'migration-threshold': ['1', withMeta(onNode1(['a'], failed('a'))), '', moves],
  'failure-timeout': ['30s', (option) => firstResource(dummy('a', meta(option))).failureTimeoutMs, undefined, 30_000],
  'multiple-active': [
    'stop_only',
    withMeta(ask(running('node1', ['a']), running('node2', ['a']))),
    'start a node1, stop a node1, stop a node2',
    'stop a node1, stop a node2',
  ],
  'allow-migrate': [
    'true',
    withMeta(onNode1(['a']), prefer('a', 'node2')),
    moves,
    'arrive a node2, migrate a node1, stop a node1',
  ],
  'allow-unhealthy-nodes': [
    'true',
    withMeta(onNode1([], { attributes: { '#health-disk': 'red' } }), '', { 'node-health-strategy': 'migrate-on-red' }),
    startsThere,
    startsHere,
  ],
  container: [
    'b',
    (option) => tasks(cibOf(dummy('a', meta(option)) + dummy('b'), {}, onlyOn('b', 'node2'))),
    'start a node1, start b node2',
    'start a node2, start b node2',
  ],
};

const groupCases: Record<string, Case> = {
  ordered: ['false', (option) => waits(cibOf(group(option))), [0, 1], [0, 0]],
  collocated: [
    'false',
    (option) => countOf(/^start/, cibOf(group(option), {}, onlyOn('a', 'node1') + onlyOn('b', 'node2'))),
    1,
    2,
  ],
};

const unique = { 'globally-unique': 'true' };
const promotable = { promotable: 'true' };
const scored = { attributes: { 'master-a': '10', 'master-a:0': '10', 'master-a:1': '10' } };
const promotions =
  (values: Values, constraints = '') =>
  (option: Values) =>
    countOf(
      /#promoted/,
      cibOf(clone({ ...values, ...option }), {}, constraints),
      ask(running('node1', [], scored), running('node2', [], scored)),
    );
const order = (then: string): string => `<rsc_order id="o" first="all-a" then="${then}"/>`;

const cloneCases: Record<string, Case> = {
  'clone-max': ['1', (option) => countOf(/^start/, cibOf(clone(option))), 2, 1],
  'clone-min': [
    '2',
    (option) => countOf(/^start b/, cibOf(clone(option) + dummy('b'), {}, order('b') + onlyOn('all-a', 'node1'))),
    1,
    0,
  ],
  'clone-node-max': [
    '2',
    (option) => countOf(/^start/, cibOf(clone({ ...unique, ...option }), {}, onlyOn('all-a', 'node1'))),
    1,
    2,
  ],
  'globally-unique': [
    'true',
    (option) => tasks(cibOf(clone(option))),
    'start a node1, start a node2',
    'start a:0 node1, start a:1 node2',
  ],
  notify: ['true', (option) => countOf(/^notify/, cibOf(clone(option))), 0, 2],
  ordered: ['true', (option) => waits(cibOf(clone(option))), [0, 0], [0, 1]],
  interleave: [
    'true',
    (option) =>
      countOf(/^start b/, cibOf(clone({}) + clone(option, 'b'), {}, order('all-b') + onlyOn('all-a', 'node1'))),
    2,
    1,
  ],
  promotable: ['true', promotions({}), 0, 1],
  'promoted-max': ['2', promotions(promotable), 1, 2],
  'promoted-node-max': [
    '2',
    promotions({ ...promotable, ...unique, 'clone-node-max': '2', 'promoted-max': '2' }, onlyOn('all-a', 'node1')),
    1,
    2,
  ],
};

const monitorWith = (option: Values) =>
  firstResource(dummy('a', operation({ interval: '10s', ...option }))).monitors?.[0];

const operationCases: Record<string, Case> = {
  interval: ['5s', (option) => monitorWith({ interval: '0', ...option })?.intervalMs, undefined, 5000],
  timeout: ['45s', (option) => monitorWith(option)?.timeoutMs, 20_000, 45_000],
  'on-fail': [
    'stop',
    (option) =>
      countOf(
        /^start/,
        cibOf(dummy('a', operation({ interval: '10s', ...option }))),
        onNode1(['a'], failed('a', { isPresent: true, exitCode: 1 })),
      ),
    1,
    0,
  ],
  role: [
    'Promoted',
    (option) => {
      const primitive = dummy('a', operation({ interval: '10s', ...option }));
      const { resources } = prepared(cibOf(`<clone id="all">${meta(promotable)}${primitive}</clone>`)).configuration;
      return resources.find(({ monitors }) => monitors !== undefined)?.id;
    },
    'a',
    'a#promoted',
  ],
  enabled: ['false', (option) => monitorWith(option)?.intervalMs, 10_000, undefined],
  'start-delay': ['30s', (option) => monitorWith(option)?.startDelayMs, undefined, 30_000],
};

const fencingCases: Record<string, Case> = {
  pcmk_host_list: ['node1', (option) => fencingOf(option).devices.length, 1, 0],
  pcmk_host_map: ['node2:7', async (option) => (await sentToAgent(option, 'plug')).split(' ').at(-1), 'node2', '7'],
  pcmk_host_check: ['none', actionsSent, usualActions, 'monitor off status on'],
  pcmk_host_argument: ['vm', async (option) => (await sentToAgent(option, 'vm')).split(' ').at(-1), '-', 'node2'],
  pcmk_delay_base: ['node2:5s', (option) => fencingOf(option).fixedDelayMs, undefined, 5000],
  pcmk_delay_max: ['8s', (option) => fencingOf(option).delayMs, undefined, 8000],
  pcmk_reboot_action: ['off', actionsSent, usualActions, 'monitor list off status'],
  pcmk_reboot_timeout: ['99s', (option) => fencingOf(option).devices[0]?.timeoutMs, undefined, 99_000],
  pcmk_off_action: renamed('off'),
  pcmk_off_timeout: [
    '99s',
    (option) => fencingOf(option, { 'stonith-action': 'off' }).devices[0]?.timeoutMs,
    undefined,
    99_000,
  ],
  pcmk_on_action: renamed('on'),
  pcmk_list_action: renamed('list'),
  pcmk_monitor_action: renamed('monitor'),
  pcmk_status_action: renamed('status'),
};

describe.each([
  ['cluster properties', optionsByScope.cluster, clusterCases],
  ['meta attributes', optionsByScope.resource, resourceCases],
  ['meta attributes of groups', groupOptions, groupCases],
  ['meta attributes of clones', cloneOptions, cloneCases],
  ['operation attributes', optionsByScope.operation, operationCases],
  ['fencing attributes', optionsByScope.fencing, fencingCases],
])('the honoured %s', (_, options, cases) => {
  it('are exactly those that have a case', () => {
    const honoured = options.filter(({ mark }) => mark.kind === 'honoured').map(({ name }) => name);
    expect(Object.keys(cases).sort()).toEqual(honoured.sort());
  });

  it.each(Object.entries(cases))('%s has its effect', async (name, [value, observe, unset, set]) => {
    expect(set).not.toEqual(unset);
    expect({ unset: await observe({}), set: await observe({ [name]: value }) }).toEqual({ unset, set });
  });
});
