/** A guest that only a witness protects is paused, and resumes after its peer has taken over. */
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import type { KernelHost } from '../../hosts/kernels/host.ts';
import type { Fault } from './faults.ts';
import { until } from './pair.ts';
import { folder } from './services.ts';

const watchMs: number = 20_000;

/** It borrows the open device with pidfd_getfd, and sends WDIOS_DISABLECARD. */
const stopWatchdog: string = `for (glob '/proc/[0-9]*/fd/*') { next unless readlink =~ m{^/dev/watchdog}; my ($pid, $fd) = /(\\d+)/g;
my $disable = pack('i', 1); exit(syscall(16, syscall(438, syscall(434, 0 + $pid, 0), 0 + $fd, 0), 0x80045704, $disable) != 0) } exit 1`;

/**
 * The clock of a real guest pauses with it, but that of these hosts does not. So the watchdog is turned off, and Pairbeat
 * notices the pause only some time after its end. Finally the host is switched off.
 */
async function pauseUntil(host: KernelHost, takeover: () => Promise<unknown>): Promise<void> {
  const { pid, hostPid } = (await host.status())!;
  const pids = [String(pid), String(hostPid)];
  await host.must(['sh', '-ec', 'kill -STOP "$@"; perl -e "$0"', stopWatchdog, ...pids]);
  await host.pausedDuring(takeover);
  await sleep(watchMs);
  await host.must(['kill', '-CONT', ...pids]);
  await sleep(watchMs);
  await host.powerOff();
}

/** Appends numbers to a file, and prints each one when its write has returned. */
const appender: string = `use IO::Handle; $| = 1; open(F, '>>', $ARGV[0]) or die $!;
for ($n = 1; syswrite(F, "$n\\n") && (!$ARGV[1] || F->sync); $n++) { print "$n\\n"; select(undef, undef, undef, 0.1) }`;

export const paused: Fault = async (pair, { primary, secondary }) => {
  const writers = ['', 'fsync'].map((mode) => {
    const file = `${folder}/.web/appended-${mode}`;
    return { file, ended: primary.run(['perl', '-e', appender, file, mode]) };
  });
  for (const { file } of writers)
    await until(`${file} grows`, async () => (await primary.read(file)).includes('\n5\n'));
  // The paused host still has the volume mounted.
  pair.mounts.holders.delete(primary);
  await pauseUntil(primary, () => pair.serves(secondary));
  for (const { file, ended } of writers) {
    const [acknowledged, stored] = [(await ended).stdout, await secondary.read(file)];
    assert(acknowledged !== '' && stored.startsWith(acknowledged), `${secondary.name} lacks lines of ${file}.`);
  }
};
