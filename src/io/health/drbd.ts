/** Reads the kernel's state of DRBD. */
import { type DrbdState, parseDrbdState, procDrbd } from '../../core/volume/drbd-state.ts';
import { textAt } from './kernel-files.ts';

export const readDrbdState = (minor: number): DrbdState | undefined => parseDrbdState(textAt(procDrbd), minor);
