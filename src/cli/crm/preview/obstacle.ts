/** Somebody wants a resource to run, or not to: what stands against it, so that the answer does not promise what will not happen. */

import { previewCluster } from '../../../admin/preview/preview.ts';
import { locationsOf } from '../../../admin/resource-locations.ts';
import type { Cib } from '../../../core/cib/model.ts';
import { explainPlacement } from './explanation.ts';

export type TargetState = 'running' | 'stopped' | 'promoted' | 'not promoted';

/** Empty where it comes as it is wanted. */
export function obstacleText(cib: Cib, id: string, wanted: TargetState): string {
  const preview = previewCluster(cib);
  if (!preview.ok) return '';
  const places = locationsOf(preview.value.simulation.after, id);
  const isSo: Readonly<Record<TargetState, boolean>> = {
    running: places.length > 0,
    stopped: places.length === 0,
    promoted: places.some(({ isPromoted }) => isPromoted),
    'not promoted': places.every(({ isPromoted }) => !isPromoted),
  };
  const why = isSo[wanted] ? undefined : explainPlacement(preview.value, id);
  if (why === undefined) return '';
  return `But for now ${why.sentence.replace(/^With /, 'with ')}\n${why.advice === undefined ? '' : `-> ${why.advice}\n`}`;
}
