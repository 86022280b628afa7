/**
 * The runtime drop-in that turns off `Restart=` of a managed service, so that the cluster sees each failure and decides
 * what follows. It stays while the unit is configured, because each change costs a reload of systemd.
 */
import { existsSync, mkdirSync, readdirSync, rmdirSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { readStart } from '../files/file-start.ts';
import { replacePlainFile } from '../files/plain-file.ts';

/** This directory exists only on a machine that was booted with systemd. */
export const runtimeUnitDirectory = '/run/systemd/system';

/** A daemon with a private run directory, as in a test, finds no systemd there and leaves the machine's units alone. */
export const systemdDirectory = (runDir: string): string => join(dirname(runDir), 'systemd');

export const hasSystemd = (runDir: string): boolean => existsSync(join(systemdDirectory(runDir), 'system'));

/** Drop-ins apply in the order of their names, and this one must follow the `override.conf` of `systemctl edit`. */
export const restartDropIn: string = 'zz-pairbeat-restart.conf';
/** An agent host of release 1.1 or earlier gives this drop-in to a running unit. */
export const formerDropIn: string = 'zz-pairbeat.conf';

export const dropInPath = (directory: string, unit: string, name: string): string => join(directory, `${unit}.d`, name);

/** The unit that starts each engine's containers at a boot. Its `containerDropIn` lists the managed units with such containers. */
export const engineStarters: ReadonlyMap<string, string> = new Map([
  ['docker', 'docker.service'],
  ['podman', 'podman-restart.service'],
]);
export const containerDropIn: string = 'zz-pairbeat-containers.conf';

/** Returns the start markers of each listed unit. */
export function containerUnits(runDir: string, engine: string, unitDir = '/etc/systemd/system'): Map<string, string[]> {
  const path = dropInPath(unitDir, engineStarters.get(engine) ?? '', containerDropIn);
  const text = hasSystemd(runDir) ? readStart(path, 1 << 16) : '';
  return new Map([...text.matchAll(/^X-Unit=(\S+) (.+)/gm)].map(([, unit, markers]) => [unit!, markers!.split(' ')]));
}

export function unitsWithDropIn(directory: string, name: string): string[] {
  if (!existsSync(directory)) return [];
  return readdirSync(directory)
    .filter((folder) => folder.endsWith('.d') && existsSync(join(directory, folder, name)))
    .map((folder) => folder.slice(0, -'.d'.length));
}

export function writeRestartDropIn(directory: string, unit: string): void {
  const path = dropInPath(directory, unit, restartDropIn);
  mkdirSync(dirname(path), { recursive: true, mode: 0o755 });
  replacePlainFile(path, '# Written by Pairbeat, which restarts this unit itself.\n[Service]\nRestart=no\n', 0o644);
}

export function removeRuntimeDropIn(directory: string, unit: string, name: string): void {
  const path = dropInPath(directory, unit, name);
  rmSync(path, { force: true });
  try {
    rmdirSync(dirname(path));
  } catch {
    // The directory has other drop-ins, which stay.
  }
}
