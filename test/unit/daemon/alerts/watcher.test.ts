import { afterEach, beforeEach, expect, it } from 'vitest';
import { AlertWatcher } from '../../../../src/daemon/alerts/watcher.ts';
import type { Alert } from '../../../../src/protocol/alerts.ts';
import {
  address,
  bootPair,
  type FakeDaemon,
  type FakeDaemonOptions,
  pass,
  restoreTime,
  stopTime,
} from '../fake-daemon.ts';

const started: FakeDaemon[] = [];
let watcher: AlertWatcher | undefined;
beforeEach(stopTime);
afterEach(() => {
  for (const daemon of started.splice(0)) daemon.kill();
  restoreTime();
});

/** Creates a pair in which node2's alerts are collected. */
async function watchedPair() {
  const alerts: Alert[] = [];
  const ports: FakeDaemonOptions['ports'] = ({ journal }, engine) => {
    watcher = new AlertWatcher(engine, (alert) => void alerts.push(alert));
    return { journal: watcher.wrapJournal(journal) };
  };
  const nodes = await bootPair({ node2: { ports } });
  started.push(...nodes);
  const lines = () => alerts.splice(0).map(({ kind, text }) => `${kind}: ${text}`);
  return { nodes, alerts, lines };
}

it('reports a takeover in order: the node is lost, its resources start, the group runs', async () => {
  const { nodes, lines } = await watchedPair();
  expect(lines()).toContain('node: node1 has joined');
  nodes[0].kill();
  await pass(10_000);
  expect(lines().filter((line) => !line.startsWith('alarm'))).toEqual([
    'node: node1 is dead or has left',
    `resource: ${address} on node2: start done`,
    'resource: web on node2: start done',
    `group: ${address} runs on node2`,
  ]);
});

it('reports a failed resource when the core does, and ignores an unreliable status', async () => {
  const { nodes, alerts } = await watchedPair();
  nodes[1].agents.behave('web', 'start-lies');
  nodes[0].kill();
  await pass(60_000);
  expect(nodes[1].logged.map(({ code }) => code)).toContain('status-unreliable');
  const monitors = () => alerts.filter((alert) => alert.kind === 'resource' && alert.task === 'monitor');
  expect(monitors()).toEqual([]);
  const message = { code: 'resource-failed', fields: { group: address, resource: 'web', said: 'not-running' } };
  watcher!.wrapJournal(nodes[1].recorder).effect(0, { type: 'log', level: 'error', message });
  expect(monitors()).toMatchObject([{ resource: 'web', exitCode: 7 }]);
});

it('calls a copy of a promotable resource an instance, so that its return does not read like a failback', async () => {
  const { nodes, lines } = await watchedPair();
  lines();
  const { groups } = nodes[1].engine.node;
  (groups as unknown[]).push({ ...groups[0], configuration: { key: 'db#promoted' } });
  for (const group of ['db', 'db#promoted']) {
    const message = { code: 'group-running', fields: { group } };
    watcher!.wrapJournal(nodes[1].recorder).effect(0, { type: 'log', level: 'notice', message });
  }
  expect(lines()).toEqual(['group: an instance of db runs on node2', 'group: db is promoted on node2']);
});

it('does not take a dead ping node for the peer', async () => {
  const { nodes, alerts } = await watchedPair();
  alerts.length = 0;
  const event = { fields: { t: 'status', st: 'dead', info: 'ping', src: '10.0.1.254' } };
  watcher!.wrapJournal(nodes[1].recorder).effect(0, { type: 'clusterEvent', event } as never);
  expect(alerts).toEqual([]);
});

it('reports only the beginning and the end of an alarm', async () => {
  const { nodes, alerts } = await watchedPair();
  alerts.length = 0;
  const [, { engine }] = nodes;
  const problem = { code: 'no-such-group', fields: { group: 'web' } };
  engine.node.alarms.set('test', { problem, sinceUs: 0 });
  await pass(2000);
  engine.node.alarms.delete('test');
  await pass(2000);
  expect(alerts).toMatchObject([
    { kind: 'alarm', code: 'no-such-group', isOver: false },
    { kind: 'alarm', code: 'no-such-group', isOver: true },
  ]);
});

it('reports a peer that does not hear this node only if that outlasts the first deadtime', async () => {
  const { nodes, alerts } = await watchedPair();
  const [, { engine, recorder }] = nodes;
  const { startedUs } = engine.transport;
  const code = 'peer-does-not-hear-us';
  alerts.length = 0;
  engine.node.alarms.set(code, { problem: { code, fields: { node: 'node1' } }, sinceUs: startedUs });
  const endUs = startedUs + engine.node.options.deadtimeMs * 1000;
  watcher!.wrapJournal(recorder).settled(endUs - 1);
  expect(alerts).toEqual([]);
  watcher!.wrapJournal(recorder).settled(endUs);
  expect(alerts).toMatchObject([{ kind: 'alarm', code, isOver: false }]);
});
