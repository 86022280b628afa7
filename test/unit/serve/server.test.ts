/** Tests the pages for monitoring and load balancers, with and without a responding daemon. */
import { afterEach, describe, expect, it } from 'vitest';
import { success } from '../../../src/core/base/result.ts';
import type { StatusReport } from '../../../src/protocol/status.ts';
import { type RunningServer, serve } from '../../../src/serve/server.ts';
import { type FakeDaemon, startFakeDaemon } from '../cli/fake-daemon.ts';
import { healthy } from '../cli/fixtures.ts';

let daemon: FakeDaemon;
let server: RunningServer;
afterEach(async () => {
  await server.close();
  await daemon.end();
});

async function get(path: string, status: StatusReport | undefined, method = 'GET') {
  daemon = await startFakeDaemon({ status: success(status) });
  const runDir = status === undefined ? `${daemon.runDir}/nobody` : daemon.runDir;
  const started = await serve({ runDir, address: '127.0.0.1', port: 0 });
  if (!started.ok) throw new Error(started.problem.code);
  server = started.value;
  const answer = await fetch(`http://127.0.0.1:${server.port}${path}`, { method });
  return { code: answer.status, text: await answer.text() };
}

const [group] = healthy.groups;
const elsewhere: StatusReport = {
  ...healthy,
  groups: [{ ...group!, holdings: { node1: 'stopped', node2: 'running' } }],
};
const nowhere: StatusReport = {
  ...healthy,
  groups: [{ ...group!, holdings: { node1: 'stop-failed', node2: 'stopped' } }],
};

describe('metrics', () => {
  it('have the names and labels that dashboards for ha_cluster_exporter ask for', async () => {
    const { code, text } = await get('/metrics', healthy);
    expect(code).toBe(200);
    for (const line of [
      'ha_cluster_pacemaker_nodes{node="node1",type="member",status="online"} 1',
      'ha_cluster_pacemaker_nodes{node="node1",type="member",status="dc"} 1',
      'ha_cluster_pacemaker_nodes{node="node2",type="member",status="unclean"} 0',
      'ha_cluster_corosync_quorate 1',
      'ha_cluster_corosync_quorum_votes{type="total_votes"} 2',
      'ha_cluster_corosync_ring_errors 0',
      'pairbeat_up 1',
    ])
      expect(text.split('\n')).toContain(line);
    expect(text).toMatch(/ha_cluster_pacemaker_resources\{.*node="node1".*role="started",status="active"\} 1/);
  });

  it('escape text that comes from the user', async () => {
    const name = 'a"b\\c\nha_cluster_corosync_quorate 0';
    const { text } = await get('/metrics', { ...healthy, groups: [{ ...group!, key: name }] });
    expect(text).toContain('group="a\\"b\\\\c\\nha_cluster_corosync_quorate 0"');
    expect(text.split('\n')).toContain('ha_cluster_corosync_quorate 1');
  });

  it('show that the daemon does not respond, instead of being missing', async () => {
    const { code, text } = await get('/metrics', undefined);
    expect([code, text.split('\n').includes('pairbeat_up 0')]).toEqual([200, true]);
  });
});

describe('health', () => {
  it.each([
    ['/health', healthy, 200],
    ['/health', nowhere, 503],
    ['/health', undefined, 503],
    ['/primary', healthy, 200],
    ['/primary', elsewhere, 503],
    ['/primary?group=nosuch', healthy, 503],
    ['/primary?instance=some', healthy, 400],
    ['/nosuch', healthy, 404],
  ])('%s', async (path, status, code) => {
    expect((await get(path, status)).code).toBe(code);
  });

  it('accepts no requests that change anything', async () => {
    expect((await get('/health', healthy, 'POST')).code).toBe(405);
  });
});
