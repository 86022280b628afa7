/** Finds out whether a write to a path of `pairbeat add files` may have failed on this host. */
import { statfsSync } from 'node:fs';
import { readHostHealth, type Sickness } from '../../core/health/report.ts';
import type { Mark } from '../../core/kept-files/direction.ts';
import { orElse, textAt } from '../../io/health/kernel-files.ts';
import { setMark } from '../../io/kept-files/marks.ts';
import type { Folders } from '../../io/kept-files/records.ts';
import { nearestExisting } from '../units/settings.ts';
import { spaceTrouble } from './file-systems.ts';

export const sicknessStage = ({ runDir }: Folders): Sickness['stage'] | undefined =>
  readHostHealth(runDir, textAt).own?.stage;

export function presentCondition(folders: Folders, paths: readonly string[]): Mark | undefined {
  const isFull = (path: string): boolean =>
    orElse(false, () => spaceTrouble(statfsSync(nearestExisting(path))) !== undefined);
  if ([folders.stateDir, ...paths].some(isFull)) return 'full';
  return (sicknessStage(folders) ?? 'suspect') === 'suspect' ? undefined : 'sick';
}

/** A disk that refuses even the mark is judged again by the next check. */
export function markCondition(folders: Folders, paths: readonly string[]): Mark | undefined {
  const condition = presentCondition(folders, paths);
  if (condition !== undefined) orElse(undefined, () => setMark(folders, condition));
  return condition;
}
