import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { defaultWeightAndSite } from '../../../../src/daemon/state/host-cache.ts';
import { buildStatus } from '../../../../src/daemon/status/status-report.ts';
import { describe as describeMessage } from '../../../../src/messages/catalogue.ts';
import type { NodeReport, StatusReport } from '../../../../src/protocol/status.ts';
import { expectGolden } from '../../../support/golden.ts';
import { address, bootPair, createFakeDaemon, type FakeDaemon, pass, restoreTime, stopTime } from '../fake-daemon.ts';

const started: FakeDaemon[] = [];

beforeEach(stopTime);
afterEach(() => {
  for (const daemon of started.splice(0)) daemon.kill();
  restoreTime();
});

async function pair(): Promise<readonly [FakeDaemon, FakeDaemon]> {
  const nodes = await bootPair();
  started.push(...nodes);
  return nodes;
}

function statusOf({ engine, configuration, clock, recorder }: FakeDaemon, failedLinks: readonly string[] = []) {
  const nowUs = clock.nowUs();
  return buildStatus({
    ...{ engine, configuration, nowUs, version: '0.1.0', pid: 4711, hostPid: 4712 },
    failedLinks: new Set(failedLinks),
    lastFailover: recorder.lastFailover(nowUs),
    counters: { controlClients: 3 },
    weightAndSiteOf: () => defaultWeightAndSite,
  });
}

/** Compares a status with its golden file, without packet counters and with times rounded to a tenth of a second. */
function golden(name: string, status: StatusReport): void {
  const { counters: _counters, ...rest } = status;
  const rounded = JSON.stringify(
    rest,
    (key, value: unknown) => (typeof value === 'number' && key.endsWith('Ms') ? Math.round(value / 100) * 100 : value),
    2,
  )
    .replace(rest.configuration.digest, 'DIGEST')
    .replace(/Split brain: during a partition of [\d.]+ m?s/, 'Split brain: during a partition of SOME ms');
  const prefix = rest.configuration.digest.slice(0, 16);
  expectGolden(
    join(import.meta.dirname, 'golden', `status-${name}.txt`),
    `${rounded.replaceAll(prefix, 'DIGEST PREFIX')}\n`,
  );
  expect(JSON.parse(JSON.stringify(status))).toEqual(status);
}

const peerOf = (status: StatusReport): NodeReport => status.nodes.find(({ self }) => !self)!;
const theirs = (status: StatusReport): string[] => status.groups.map(({ holdings }) => holdings['node2'] ?? '(none)');

describe('status', () => {
  it('passes status_exit_code on to the command', async () => {
    const nodes = await bootPair({ node2: { texts: { pairbeatConf: 'status_exit_code zero\n' } } });
    started.push(...nodes);
    expect(nodes.map((node) => statusOf(node).configuration.statusExitCode)).toEqual([undefined, 'zero']);
  });

  it('shows on both nodes why they cannot form a cluster, as the log does', async () => {
    const other = { texts: { authkeys: 'auth 1\n1 sha256 another-key-on-this-node-77aa\n' } };
    const nodes = await bootPair({ node2: other });
    started.push(...nodes);
    await pass(3000);
    for (const node of nodes) {
      const { condition } = statusOf(node);
      expect(condition?.state).not.toBe('healthy');
      const refused = condition?.troubles.find(({ code }) => code === 'packet-refused');
      expect(refused?.text).toContain('bad-mac');
      expect(refused?.advice).toContain('the authkeys files of the nodes differ');
    }
  });

  it('of a pair in which each node runs its own groups', async () => {
    const [node1] = await pair();
    const status = statusOf(node1);
    golden('joint', status);
    expect(theirs(status)).toEqual(['stopped', 'running']);
    expect(status.counters).toMatchObject({ controlClients: 3 });
  });

  it('before the peer has been seen, which claims nothing about the peer', async () => {
    const daemon = createFakeDaemon('node1');
    started.push(daemon);
    await daemon.boot();
    await pass(1000);
    const status = statusOf(daemon);
    golden('never-heard', status);
    expect(theirs(status)).toEqual(['unknown', 'unknown']);
    expect(peerOf(status)).toMatchObject({ status: 'init', product: 'unknown' });
    expect(peerOf(status)).not.toHaveProperty('lastHeardMs');
    expect(status.groups[0]).not.toHaveProperty('peerStatementMs');
    await pass(2000);
    expect(peerOf(statusOf(daemon)).status).toBe('dead');
  });

  it("after a takeover without fencing, in which the dead peer's last report no longer counts", async () => {
    const [node1, node2] = await pair();
    node2.kill();
    await pass(2000);
    const status = statusOf(node1);
    golden('peer-silent', status);
    // S20 (honest status)
    expect(theirs(status)).toEqual(['unknown', 'unknown']);
    expect(status.protection.state).toBe('UNPROTECTED');
    expect(status.lastFailover).toMatchObject({ kind: 'crash', from: 'node2' });
  });

  it('of a node whose peer has left cleanly', async () => {
    const [node1, node2] = await pair();
    node2.driver.requestStop();
    await pass(500);
    node2.kill();
    const status = statusOf(node1);
    golden('peer-left', status);
    expect(theirs(status)).toEqual(['stopped', 'stopped']);
    expect(status.protection.state).toBe('CANNOT FAIL OVER');
  });

  it('of a node that could not stop a group', async () => {
    const [node1, node2] = await pair();
    node1.agents.behave('web', 'stop-fails');
    void node1.driver.command({ verb: 'standby', scope: 'all' }, 'root');
    await pass(60_000);
    golden('stop-failed', statusOf(node1));
    expect(statusOf(node2).groups[0]?.holdings).toEqual({ node1: 'stop-failed', node2: 'stopped' });
  });

  it('of a node that could not start a group: the peer runs it', async () => {
    const [node1, node2] = await pair();
    void node1.driver.command({ verb: 'standby', scope: 'all' }, 'root');
    await pass(500);
    node1.agents.behave('web', 'start-fails');
    void node2.driver.command({ verb: 'standby', scope: 'foreign' }, 'root');
    await pass(2000);
    const status = statusOf(node1);
    golden('start-failed', status);
    expect(status.groups[0]?.holdings).toEqual({ node1: 'start-failed', node2: 'running' });
  });

  it('of a node whose peer does not receive its packets', async () => {
    const [node1] = await pair();
    for (const { id } of node1.configuration.links) node1.station.failSending(id, 'ENETDOWN');
    await pass(2500);
    const status = statusOf(node1);
    golden('peer-deaf', status);
    expect(status.protection.state).toBe('CANNOT FAIL OVER');
  });

  it('of a node whose peer has asked for a longer deadtime, as for a restart, and stays silent', async () => {
    const timing = 'keepalive 100ms\ndeadtime 30000ms\nwarntime 500ms\ninitdead 60000ms';
    const [node1, node2] = await bootPair({ node2: { texts: { timing } } });
    started.push(node1);
    const codes = () => statusOf(node1).condition!.troubles.map(({ code }) => code);
    await pass(2000);
    expect(codes()).not.toContain('condition-peer-late');
    node2.kill();
    await pass(2000);
    expect(codes()).toContain('condition-peer-late');
    expect(statusOf(node1).protection.state).toBe('CANNOT FAIL OVER');
  });

  it('of a node with a failed local link', async () => {
    const [node1] = await pair();
    const status = statusOf(node1, ['bcast/eth0']);
    golden('own-link-failed', status);
    const [own, other] = status.nodes.map(({ links }) => links.map(({ up }) => up));
    expect(own).toEqual([false, true]);
    expect(other).toEqual([true, true]);
  });

  it("after a stall, in which the peer's earlier reports no longer count", async () => {
    const [node1] = await pair();
    node1.driver.feed({ to: 'node', event: { type: 'guardianActed', nowUs: node1.clock.nowUs(), inventory: [] } });
    const status = statusOf(node1);
    expect(theirs(status)).toEqual(['unknown', 'unknown']);
    expect(status.resourceStatus).toBe('transition');
    expect(status.alarms.map(({ code }) => code)).toEqual(['guardian-acted']);
    expect(describeMessage({ ...status.alarms[0]!, fields: {} }).advice).toContain('"pairbeat cleanup"');
    expect(status.protection.state).toBe('CANNOT FAIL OVER');
  });

  it('describes every group in terms that an administrator can act on', async () => {
    const [node1] = await pair();
    const [own] = statusOf(node1).groups;
    expect(own).toMatchObject({ key: address, owner: 'node1', resources: [address, 'web'] });
    expect(own?.because).toBe('node2 reported that it does not run it.');
  });
});
