/** No decision may depend on the wall clock (S22). libfaketime changes that of a daemon, and leaves its monotonic clocks real. */
import { existsSync, renameSync } from 'node:fs';
import { machine } from 'node:os';
import { join } from 'node:path';
import { eventually, expectEqual, expectTrue } from '../../../src/demo/lab/expect.ts';
import type { Host } from '../../../src/demo/lab/host.ts';
import { sleep } from '../../../src/demo/lab/machine.ts';
import { program } from '../../../src/demo/lab/pair.ts';
import { type LabTest, labTest } from './runner.ts';
import { openScene, quickTimers } from './scene.ts';

const library: string = `/usr/lib/${machine()}-linux-gnu/faketime/libfaketimeMT.so.1`;
const year: number = 365 * 86_400;

/** The file is replaced atomically, because the daemon may read it at any moment. */
function setClock(host: Host, offsetS: number): void {
  host.writeFile('clock.new', `${offsetS < 0 ? '' : '+'}${offsetS}\n`);
  const file = join(host.configurationDirectory, 'clock');
  renameSync(`${file}.new`, file);
}

/** The library leaves shared memory behind when a process is killed, so each gets its own /dev/shm. */
const withClock = (argv: readonly string[]): string[] => [
  ...['unshare', '--mount', 'sh', '-c', 'mount -t tmpfs pairbeat-lab /dev/shm && exec env "$@"', 'sh'],
  ...[`LD_PRELOAD=${library}`, 'FAKETIME_TIMESTAMP_FILE=/etc/ha.d/clock', 'FAKETIME_NO_CACHE=1'],
  ...['FAKETIME_DONT_FAKE_MONOTONIC=1', 'NO_FAKE_STAT=1', ...argv],
];

export const clockTests: readonly LabTest[] = [
  labTest('wall clocks that jump by years move nothing, and delay no takeover', async (context) => {
    if (!existsSync(library)) context.skip('the package libfaketime is not installed');
    const { pair, node1, node2, probe, doubleOwnerMs } = await openScene(context, { start: false });
    for (const host of [node1, node2]) {
      setClock(host, 0);
      await host.spawn(withClock(program('heartbeat', '-f')));
    }
    await probe.steady({ owner: 'node1' });
    await eventually('the web server runs', () => pair.httpdRuns(node1), Boolean);
    for (const offsetS of [60, -3600, 15 * year, -15 * year]) {
      setClock(node1, offsetS);
      setClock(node2, -offsetS);
      await sleep(1.5 * quickTimers.deadtimeMs);
    }
    const { stdout } = await node2.exec(withClock([process.execPath, '--print', 'String(Date.now())']));
    expectTrue(Number(stdout) > Date.now() + 14_000 * year, 'the clock of node2 has jumped', stdout);
    const starts = (host: Host): number => pair.httpdActions(host).filter(({ action }) => action === 'start').length;
    expectEqual([starts(node1), starts(node2)], [1, 0], 'starts of the web server');
    node1.crash();
    setClock(node2, -15 * year);
    await probe.steady({ owner: 'node2' });
    expectEqual(await doubleOwnerMs(), 0, 'milliseconds with two owners of the address');
  }),
];
