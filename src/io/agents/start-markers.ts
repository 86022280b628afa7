/**
 * The files in the run directory that let systemd start a guarded unit on this node. A boot removes them, and neither
 * creating nor removing one needs a reload of systemd.
 */
import { closeSync, existsSync, mkdirSync, openSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { ResourceConfiguration } from '../../core/config/configuration.ts';
import { unitOfResource } from '../../core/config/resources/units.ts';
import { appendingFlags } from '../files/plain-file.ts';

/** `systemctl status` quotes this path as the reason for a refused start. */
export const markerDirectory = (runDir: string): string => join(runDir, 'started-on-this-node-by-pairbeat');

/** A backslash would need different escapes in unit files, patterns and shells. No unit name has a plus sign. */
export const markerOfUnit = (unit: string): string => unit.replaceAll('\\', '+');

/**
 * Returns the name of the marker if the resource may be a unit, or an init script that starts one. It reads no file,
 * because the daemon must not wait for the disk.
 */
export function markerOf(resource: Omit<ResourceConfiguration, 'written'>): string | undefined {
  const unit = unitOfResource(resource);
  return unit && markerOfUnit(unit);
}

/** This further marker exists while the resource of a Compose project is unmanaged. */
export const unmanagedMarker = (marker: string): string => `${marker}.unmanaged`;

export const hasMarker = (runDir: string, marker: string): boolean => existsSync(join(markerDirectory(runDir), marker));

export function setMarker(runDir: string, marker: string, mayStart: boolean): void {
  const path = join(markerDirectory(runDir), marker);
  try {
    if (mayStart) {
      mkdirSync(markerDirectory(runDir), { recursive: true, mode: 0o755 });
      closeSync(openSync(path, appendingFlags, 0o644));
    } else rmSync(path, { force: true });
  } catch {
    // The operation must go on. A guarded unit then fails its start, and the daemon repeats the change later.
  }
}
