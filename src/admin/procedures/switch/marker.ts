/**
 * The marker of an unfinished switch. Both nodes have it from step 2 on, and it names the node that has the record
 * (switch-state.ts). It only explains why a cluster manager is not running, so a leftover marker prevents nothing.
 */
import { readFileSync } from 'node:fs';
import { defaultDirectories } from '../../../protocol/directories.ts';

export const markerPathIn = (stateDir: string = defaultDirectories.stateDir): string => `${stateDir}/switch-begun-on`;

/** Returns the node on which an unfinished switch began. */
export function switchBegunOn(stateDir?: string): string | undefined {
  try {
    return readFileSync(markerPathIn(stateDir), 'utf8').trim() || undefined;
  } catch {
    return undefined;
  }
}
