/**
 * Reads the machine's load average for the `ld` field, which the daemon puts into its packets as Heartbeat does. The
 * value is informative, and no decision depends on it.
 */
import { readFileSync } from 'node:fs';

const unknownLoad = '0.00 0.00 0.00 0/0 0';

/** Returns the first line of /proc/loadavg. The synchronous read is safe, because procfs never waits for a disk. */
export function readLoadAverage(file = '/proc/loadavg'): string {
  try {
    const line = readFileSync(file, 'latin1').split('\n', 1)[0]!.trim();
    return /^[0-9./ ]{1,100}$/.test(line) ? line : unknownLoad;
  } catch {
    return unknownLoad;
  }
}
