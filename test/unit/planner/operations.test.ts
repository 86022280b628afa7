/**
 * Tests the timeouts and monitors that the daemon gets from configured operations, and the parameters that agents get.
 */
import { expect, it } from 'vitest';
import { ocfEnvironment } from '../../../src/io/agents/agent-environment.ts';
import type { HostSettings } from '../../../src/io/agents/host-settings.ts';
import { prepareConfiguration } from '../../../src/planner/prepare-configuration.ts';
import type { Operation } from '../../../src/ports/agents.ts';
import { cibOf, dummy, environment } from './cluster.ts';

const planning = { ...environment, nameCall: environment.md5 };
const prepared = (operations: string, options: Record<string, string> = {}) =>
  prepareConfiguration(cibOf(dummy('web', `<operations>${operations}</operations>`), options), 'd', 'node1', planning);
const resourceOf = (operations: string, options?: Record<string, string>) =>
  prepared(operations, options).configuration.resources[0]!;

it("have their configured timeouts, or else Pacemaker's default", () => {
  const { startTimeoutMs, stopTimeoutMs } = resourceOf('<op id="s" name="start" interval="0" timeout="90s"/>');
  expect({ startTimeoutMs, stopTimeoutMs }).toEqual({ startTimeoutMs: 90_000, stopTimeoutMs: 20_000 });
});

it('include every enabled monitor, the most frequent first', () => {
  const { monitors } = resourceOf(`
    <op id="a" name="monitor" interval="1min" timeout="40s"/><op id="b" name="monitor" interval="10s" start-delay="5s"/>
    <op id="c" name="monitor" interval="5s" enabled="false"/><op id="d" name="monitor" interval="7s" role="Stopped"/>`);
  expect(monitors).toEqual([
    { intervalMs: 10_000, timeoutMs: 20_000, startDelayMs: 5000 },
    { intervalMs: 60_000, timeoutMs: 40_000 },
  ]);
});

it('include no monitors in maintenance', () => {
  const monitor = '<op id="a" name="monitor" interval="10s"/>';
  expect(resourceOf(monitor).monitors).toHaveLength(1);
  expect(resourceOf(monitor, { 'maintenance-mode': 'true' }).monitors).toBeUndefined();
});

it('pass their own parameters to the agent', () => {
  const level = '<instance_attributes id="i"><nvpair id="l" name="OCF_CHECK_LEVEL" value="20"/></instance_attributes>';
  const { calls } = prepared(
    `<op id="a" name="monitor" interval="10s"/><op id="b" name="monitor" interval="60s">${level}</op>`,
  );
  const [call] = Object.values(calls);
  expect(call?.operations).toEqual({ 'monitor 60000': { OCF_CHECK_LEVEL: '20' } });
  expect(call?.metaAttributes).toEqual({ on_node: 'node1', on_node_uuid: '1' });
});

const pairs = (id: string, values: Record<string, string>, rule = ''): string =>
  `<meta_attributes id="${id}">${rule}${Object.entries(values)
    .map(([name, value]) => `<nvpair id="${id}-${name}" name="${name}" value="${value}"/>`)
    .join('')}</meta_attributes>`;
const withDefaults = (resources: string, defaults: string) =>
  prepareConfiguration(cibOf(resources, {}, '', defaults), 'd', 'node1', planning);

it('have their own timeouts for migrations, notifications, reloads and probes', () => {
  const operations = Object.entries({ migrate_to: 600, migrate_from: 300, notify: 90, reload: 45, monitor: 77 }).map(
    ([name, seconds]) => `<op id="${name}" name="${name}" interval="0" timeout="${seconds}s"/>`,
  );
  expect(resourceOf(`<op id="m" name="monitor" interval="5s" timeout="9s"/>${operations.join('')}`).timeoutsMs).toEqual(
    { migrate_to: 600_000, migrate_from: 300_000, notify: 90_000, 'reload-agent': 45_000, status: 77_000 },
  );
  expect(resourceOf('').timeoutsMs).toBeUndefined();
  expect(prepared('').configuration.defaultTimeoutMs).toBe(20_000);
});

it('give a probe the timeout of the most frequent monitor', () => {
  const monitors =
    '<op id="a" name="monitor" interval="60s" timeout="99s"/><op id="b" name="monitor" interval="5s" timeout="40s"/>';
  expect(resourceOf(monitors).timeoutsMs).toEqual({ status: 40_000 });
});

it('take the defaults that rules select by agent and operation', () => {
  const agent = '<rsc_expression id="e" class="ocf" provider="heartbeat" type="Dummy"/>';
  const stop = `<rule id="r">${agent}<op_expression id="o" name="stop"/></rule>`;
  const resourceDefaults = pairs(
    'rd',
    { 'failure-timeout': '7s' },
    `<rule id="s">${agent.replace('"e"', '"f"')}</rule>`,
  );
  const { resources } = withDefaults(
    `${dummy('web')}<primitive id="other" class="ocf" provider="heartbeat" type="Delay"/>`,
    `<rsc_defaults>${resourceDefaults}</rsc_defaults><op_defaults>${pairs('od', { timeout: '123s' }, stop)}</op_defaults>`,
  ).configuration;
  expect(resources.map((found) => [found.startTimeoutMs, found.stopTimeoutMs, found.failureTimeoutMs])).toEqual([
    [20_000, 123_000, 7000],
    [20_000, 20_000, undefined],
  ]);
});

it('pass meta attributes to the agent, without changing the name of the call', () => {
  const operations = `<operations><op id="a" name="monitor" interval="9s" role="Promoted"/>
    <op id="b" name="promote" interval="0" timeout="1h">${pairs('p', { 'own-option': 'x' })}</op></operations>`;
  const { calls } = withDefaults(
    dummy('web', pairs('m', { 'my-site': 'north', 'target-role': 'Started', timeout: '1' }) + operations),
    '',
  );
  expect(Object.keys(calls)).toEqual(Object.keys(prepared('').calls));
  const variables = (operation: Partial<Operation>) => {
    const resource = { kind: 'call', written: 'web#promoted', type: 'Dummy', args: ['name', 'promoted'] };
    const settings = { haDir: '/etc/ha.d' } as HostSettings;
    return ocfEnvironment(settings, 't', { resource, ...operation } as Operation, {}, Object.values(calls)[0]);
  };
  expect(variables({ action: 'status', intervalMs: 9000, timeoutMs: 20_000 })).toMatchObject({
    OCF_RESKEY_CRM_meta_my_site: 'north',
    OCF_RESKEY_CRM_meta_role: 'Promoted',
    OCF_RESKEY_CRM_meta_timeout: '20000',
  });
  expect(variables({ action: 'start', timeoutMs: 3_600_000 })).toMatchObject({
    OCF_RESKEY_CRM_meta_own_option: 'x',
    OCF_RESKEY_CRM_meta_timeout: '3600000',
    OCF_RESKEY_CRM_meta_name: 'promote',
  });
  // No action gets the scheduler's options. Name and interval are always set, as in release 0373321f.
  const names = Object.keys(variables({ action: 'stop', timeoutMs: 20_000 })).flatMap((name) =>
    name.split('_meta_').slice(1),
  );
  expect(names.sort()).toEqual(['interval', 'my_site', 'name', 'on_node', 'on_node_uuid', 'timeout']);
});

it('include the monitor of the Stopped role apart from the others', () => {
  const { monitors, stoppedMonitor } = resourceOf('<op id="d" name="monitor" interval="7s" role="Stopped"/>');
  expect({ monitors, stoppedMonitor }).toEqual({ stoppedMonitor: { intervalMs: 7000, timeoutMs: 20_000 } });
});

it.each([
  ['never', 'node1', true],
  ['never', 'node2', undefined],
  ['exclusive', 'node1', undefined],
  ['exclusive', 'node2', true],
  ['always', 'node1', undefined],
])('with resource-discovery=%s of their group on %s, skip the probe on node1: %s', (discovery, node, skipsProbe) => {
  const location = `<rsc_location id="l" rsc="g" node="${node}" score="0" resource-discovery="${discovery}"/>`;
  const cib = cibOf(`<group id="g">${dummy('web')}</group>`, {}, location);
  expect(prepareConfiguration(cib, 'd', 'node1', planning).configuration.resources[0]!.skipsProbe).toBe(skipsProbe);
});
