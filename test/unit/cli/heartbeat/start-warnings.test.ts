import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { DaemonRequests } from '../../../../src/cli/heartbeat/daemon/heartbeat-command.ts';
import { heartbeatServices } from '../../../../src/cli/heartbeat/daemon/heartbeat-services.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

it('warns at a start of what concerns Pairbeat, but not of what only Heartbeat would misread', async () => {
  const haDir = temporaryDirectory();
  const files = {
    'ha.cf': 'keepalive 1\ndeadtime 10\nucast lo 127.0.0.2\nauto_failback off\nnode node1 node2\n',
    haresources: 'node1 CLUSTERIP::192.0.2.100/24/lo\n',
    authkeys: 'auth 1\n1 crc\n',
    nodeinfo: 'node1\n',
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(haDir, name), text, { mode: 0o600 });
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  onTestFinished(() => write.mockRestore());
  const services = heartbeatServices('heartbeat', {} as DaemonRequests);
  const { exitCode } = await services.load({ haDir, stateDir: haDir, runDir: haDir, logDir: haDir }, 'start');
  const printed = write.mock.calls.join('');
  expect(exitCode, printed).toBe(0);
  expect(printed).toMatch(/authkeys.*warning/);
  expect(printed).not.toContain('Heartbeat does not support');
});
