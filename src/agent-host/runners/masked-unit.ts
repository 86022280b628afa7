/**
 * Detects an init script whose systemd unit is masked, and returns the unit's name. Debian's init scripts pass every
 * action on to systemctl, but exit with 0 and do nothing if the unit is masked. A stop would then seem to succeed while
 * the service keeps running, so `script-runner.ts` calls systemctl directly for such a script.
 */
import { readFileSync, readlinkSync } from 'node:fs';
import { basename, join } from 'node:path';

const unitDirectories = ['/etc/systemd/system', '/run/systemd/system'];

export function maskedUnitOf(script: string, directories: readonly string[] = unitDirectories): string | undefined {
  const unit = `${basename(script).replace(/\.sh$/, '')}.service`;
  if (!directories.some((directory) => isMask(join(directory, unit)))) return undefined;
  try {
    return readFileSync(script, 'latin1').includes('/lsb/init-functions') ? unit : undefined;
  } catch {
    return undefined;
  }
}

function isMask(path: string): boolean {
  try {
    return readlinkSync(path) === '/dev/null';
  } catch {
    return false;
  }
}
