/** Reads the settings of this machine's `sbd` daemon from the file in which its distribution keeps them. */
import { readFileSync } from 'node:fs';
import { parseSbdSettings, type SbdSettings } from '../../core/config/fencing/sbd.ts';

const files = ['/etc/default/sbd', '/etc/sysconfig/sbd'];

/** As in `pairbeat-sbd.service`, the second file overrides the first. Without either, there are no disks. */
export function readSbdSettings(): SbdSettings {
  return parseSbdSettings(files.map(textOf).join('\n'));
}

function textOf(file: string): string {
  try {
    return readFileSync(file, 'utf8');
  } catch {
    return '';
  }
}
