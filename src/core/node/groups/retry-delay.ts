/** The pauses before a group of haresources mode is tried again although it has failed wherever it could run. */
import type { BackOff } from '../../base/back-off.ts';
import { usPerSecond } from '../../base/types.ts';

export const failedGroupDelays: BackOff = { firstUs: 5 * usPerSecond, longestUs: 30 * usPerSecond, doublesEvery: 1 };
