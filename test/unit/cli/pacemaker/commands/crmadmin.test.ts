/** `crmadmin -S` for the peer, on which DRBD's fence handler relies to tell a reachable peer from one that is cut off. */
import { expect, it } from 'vitest';
import { runCrmCommand } from '../../../../../src/cli/common/pacemaker/command.ts';
import { crmadmin } from '../../../../../src/cli/pacemaker/commands/crmadmin.ts';
import { success } from '../../../../../src/core/base/result.ts';
import { startFakeDaemon } from '../../fake-daemon.ts';
import { healthy } from '../../fixtures.ts';
import { run } from '../../run-command.ts';

/** Runs the command against a daemon whose peer is a member, and was last heard that long ago. */
async function query(node: string, lastHeardMs: () => number) {
  const configuration = { ...healthy.configuration, keepaliveMs: 50 };
  const nodes = () => healthy.nodes.map((each) => (each.self ? each : { ...each, lastHeardMs: lastHeardMs() }));
  const daemon = await startFakeDaemon({ status: async () => success({ ...healthy, configuration, nodes: nodes() }) });
  const ended = await run((terminal) => runCrmCommand('crmadmin', crmadmin, ['-t', '200ms', '-S', node], terminal), {
    environment: { PAIRBEAT_RUN_DIR: daemon.runDir, PAIRBEAT_STATE_DIR: daemon.runDir },
  });
  await daemon.end();
  return ended;
}

it('reports a peer that still sends keepalives as ok', async () => {
  expect(await query('node2', () => 10)).toMatchObject({ code: 0, out: 'Status of crmd@node2: S_NOT_DC (ok)\n' });
});

it('times out for a peer that has just fallen silent, although it is still a member', async () => {
  const startMs = performance.now();
  expect(await query('node2', () => performance.now() - startMs)).toMatchObject({ code: 124, out: '' });
});

it('answers for this node whatever the peer does', async () => {
  expect((await query('node1', () => 20_000)).code).toBe(0);
});
