/** Reads the kernel's state of DRBD. */
import { readlinkSync } from 'node:fs';
import { type DrbdState, parseDrbdState, procDrbd } from '../../core/volume/drbd-state.ts';
import { namesIn, orElse, textAt } from './kernel-files.ts';

export const readDrbdState = (minor: number): DrbdState | undefined => parseDrbdState(textAt(procDrbd), minor);

/** Returns the devices of a DRBD resource by the links of udev, so that no program has to run. */
export function minorsOf(resource: string): number[] {
  const path = `/dev/drbd/by-res/${resource}`;
  return [path, ...namesIn(path).map((volume) => `${path}/${volume}`)].flatMap((link) => {
    const digits = /drbd(\d+)$/.exec(orElse('', () => readlinkSync(link)))?.[1];
    return digits === undefined ? [] : Number(digits);
  });
}
