/**
 * Writes and removes the runtime drop-in of a systemd unit that the cluster runs, for `unit-runner.ts`. The drop-in
 * orders the unit before heartbeat.service, so that at a shutdown systemd waits until the cluster has stopped the unit
 * in its turn. It also turns off `Restart=`, so that the cluster sees each failure and decides what follows.
 *
 * The file lies below /run, so a reboot removes it. systemd reads it at the next `systemctl daemon-reload`.
 */
import { existsSync, mkdirSync, readFileSync, rmdirSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { replacePlainFile } from '../files/plain-file.ts';

/** This directory exists only on a machine that was booted with systemd. */
export const runtimeUnitDirectory = '/run/systemd/system';

/** Drop-ins apply in the order of their names, and this one must follow the `override.conf` of `systemctl edit`. */
const fileName = 'zz-pairbeat.conf';

/** The units that start after heartbeat.service. A unit that follows one of them cannot also precede heartbeat. */
const notBeforeHeartbeat = ['heartbeat.service', 'multi-user.target', 'graphical.target'];

export interface UnitDropIn {
  exists(): boolean;
  /** Returns whether the file has the text that `write` would give it. */
  isCurrent(after: readonly string[]): boolean;
  /** `after` lists the units that this unit is ordered after. Throws the errors of the file system. */
  write(after: readonly string[]): void;
  /** Throws the errors of the file system. */
  remove(): void;
}

/** `unit` is the full name, with its suffix. Returns undefined if `directory` does not exist. */
export function unitDropIn(directory: string, unit: string): UnitDropIn | undefined {
  if (!existsSync(directory)) return undefined;
  const path = join(directory, `${unit}.d`, fileName);
  return {
    exists: () => existsSync(path),
    isCurrent(after) {
      try {
        return readFileSync(path, 'utf8') === dropInText(unit, after);
      } catch {
        return false;
      }
    },
    write(after) {
      mkdirSync(dirname(path), { recursive: true, mode: 0o755 });
      replacePlainFile(path, dropInText(unit, after), 0o644);
    },
    remove() {
      rmSync(path, { force: true });
      try {
        rmdirSync(dirname(path));
      } catch {
        // The directory has other drop-ins, which stay.
      }
    },
  };
}

function dropInText(unit: string, after: readonly string[]): string {
  const lines = ['# Written by Pairbeat while the cluster runs this unit, and removed when it stops the unit.'];
  // systemd breaks an ordering cycle by dropping one of its jobs, which could be the stop of heartbeat itself.
  const wouldFormCycle = after.some((name) => notBeforeHeartbeat.includes(name));
  if (!wouldFormCycle) lines.push('[Unit]', 'Before=heartbeat.service');
  if (unit.endsWith('.service')) lines.push('[Service]', 'Restart=no');
  return `${lines.join('\n')}\n`;
}
