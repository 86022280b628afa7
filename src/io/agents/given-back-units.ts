/**
 * The file with which `pairbeat remove` gives running units back to systemd: the cluster's stop leaves them running.
 * The command first bans them from the peer. The file expires, so that a killed command cannot disarm a later stop.
 */
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { replacePlainFile } from '../files/plain-file.ts';

const lifetimeMs = 15_000;
const pathIn = (runDir: string): string => join(runDir, 'given-back.units');

export function setGivenBack(runDir: string, units: readonly string[]): void {
  replacePlainFile(pathIn(runDir), units.join('\n'), 0o600);
}

export function isGivenBack(runDir: string, unit: string): boolean {
  try {
    const ageMs = Math.abs(Date.now() - statSync(pathIn(runDir)).mtimeMs);
    return ageMs < lifetimeMs && readFileSync(pathIn(runDir), 'utf8').split('\n').includes(unit);
  } catch {
    return false;
  }
}
