/**
 * Tests the timeouts and monitors that the daemon gets from configured operations, and the parameters that agents get.
 */
import { expect, it } from 'vitest';
import { prepareConfiguration } from '../../src/planner/prepare-configuration.ts';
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
