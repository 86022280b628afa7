/**
 * Debian's init scripts hand every action on to systemctl, and end with 0 without doing anything when the unit is masked:
 * a stop would count as done while the service runs on. For such a one the service manager is asked itself.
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
