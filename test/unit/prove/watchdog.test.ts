/** Tests that `pairbeat prove` simulates the watchdog that this machine has. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { softdog, type WatchdogDriver } from '../../../src/core/config/runtime/watchdog-driver.ts';
import { listedDriver } from '../../../src/io/system/watchdog-facts.ts';
import type { ProveReport } from '../../../src/protocol/prove-report.ts';
import { proveDirectory } from '../../../src/prove/prove-directory.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';

vi.mock('../../../src/io/system/watchdog-facts.ts', { spy: true });

const files = {
  'ha.cf': 'keepalive 2\ndeadtime 20\ninitdead 60\nbcast eth0\nnode alpha beta\nwatchdog /dev/watchdog\n',
  'pairbeat.conf': 'witness etcd http://witness.example:2379 name=pair\n',
  haresources: 'alpha httpd\n',
  authkeys: 'auth 1\n1 sha1 a-secret-of-the-test\n',
};

async function reportWith(driver: WatchdogDriver, seeds: number): Promise<ProveReport> {
  vi.mocked(listedDriver).mockReturnValue(driver);
  const stateDir = temporaryDirectory();
  for (const [name, text] of Object.entries(files)) writeFileSync(join(stateDir, name), text);
  const { signal } = new AbortController();
  const answer = await proveDirectory(stateDir, { seeds, stateDir, signal, onProgress: () => {} });
  return answer.ok && 'kinds' in answer.value ? answer.value : expect.unreachable(JSON.stringify(answer));
}

it('finds longer outages with a driver that may have two stages', async () => {
  const outages = ({ kinds }: ProveReport): number => kinds.reduce((sum, kind) => sum + kind.longestOutageSeconds, 0);
  const slow = await reportWith({ identity: 'unknown', hasMagicClose: true }, 20);
  expect([slow.faults, slow.ranTwice]).toEqual([[], []]);
  expect(outages(slow)).toBeGreaterThan(outages(await reportWith(softdog, 20)) + 40);
});

it('does not count on a device that the daemon would not count on', async () => {
  expect((await reportWith({ ...softdog, hasMagicClose: false }, 1)).protection.state).toBe('UNPROTECTED');
});
