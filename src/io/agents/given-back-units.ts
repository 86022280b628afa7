/**
 * The file with which `pairbeat remove` gives running units back to systemd. Only the stop of a deleted resource leaves
 * such a unit running, because no node starts that resource afterwards.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { replacePlainFile } from '../files/plain-file.ts';

const pathIn = (runDir: string): string => join(runDir, 'given-back.units');

export function setGivenBack(runDir: string, units: readonly string[]): void {
  replacePlainFile(pathIn(runDir), units.join('\n'), 0o600);
}

export function isGivenBack(runDir: string, unit: string): boolean {
  try {
    return readFileSync(pathIn(runDir), 'utf8').split('\n').includes(unit);
  } catch {
    return false;
  }
}
