/**
 * Gives each daemon a wall clock that can be changed while it runs, without touching the machine's.
 *
 * libfaketime overrides CLOCK_REALTIME, and the monotonic clocks and timers stay real. The library leaves shared memory
 * behind when a process is killed, so each daemon gets its own /dev/shm. The agent host starts with an empty
 * environment and keeps the real clock, which it uses only for its log.
 */
import { existsSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import type { Host } from '../../../src/demo/lab/host.ts';

const libraries = ['x86_64-linux-gnu/', 'aarch64-linux-gnu/', '']
  .map((architecture) => `/usr/lib/${architecture}faketime/libfaketimeMT.so.1`)
  .concat('/usr/lib64/faketime/libfaketimeMT.so.1');

/** The path of libfaketime. If it is not installed, the daemons use the machine's clock. */
const library = libraries.find((file) => existsSync(file));

const clockFile = 'chaos/clock';

export function clockProblem(): string | undefined {
  return library === undefined ? 'libfaketime is not installed' : undefined;
}

/** Sets the offset of this host's daemons from the real wall clock. */
export function setClock(host: Host, seconds: number): void {
  // Replace the file atomically, because the daemon may read it at any moment.
  host.writeFile(`${clockFile}.new`, `${seconds < 0 ? '' : '+'}${seconds}\n`);
  const file = join(host.configurationDirectory, clockFile);
  renameSync(`${file}.new`, file);
}

/** Wraps a command so that it uses the adjustable clock. The process ID stays the same. */
export function withClock(argv: readonly string[]): string[] {
  if (library === undefined) return [...argv];
  const variables = [
    `LD_PRELOAD=${library}`,
    `FAKETIME_TIMESTAMP_FILE=/etc/ha.d/${clockFile}`,
    'FAKETIME_NO_CACHE=1',
    'FAKETIME_DONT_FAKE_MONOTONIC=1',
    'NO_FAKE_STAT=1',
  ];
  const script = 'mount -t tmpfs pairbeat-lab /dev/shm && exec env "$@"';
  return ['unshare', '--mount', 'sh', '-c', script, 'sh', ...variables, ...argv];
}
