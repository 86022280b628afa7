/** Somebody wants a resource to run, or not to: what stands against it, so that the answer does not promise what will not happen. */
import type { Cib } from '../../../core/cib/model.ts';
import { outlookOn } from './outlook.ts';
import { placesOf } from './places.ts';
import { whyOf } from './why.ts';

export type Wanted = 'running' | 'stopped' | 'promoted' | 'not promoted';

/** Empty where it comes as it is wanted. */
export function obstacleTo(cib: Cib, id: string, wanted: Wanted): string {
  const outlook = outlookOn(cib);
  if (!outlook.ok) return '';
  const places = placesOf(outlook.value.simulation.after, id);
  const isSo: Readonly<Record<Wanted, boolean>> = {
    running: places.length > 0,
    stopped: places.length === 0,
    promoted: places.some(({ isPromoted }) => isPromoted),
    'not promoted': places.every(({ isPromoted }) => !isPromoted),
  };
  const why = isSo[wanted] ? undefined : whyOf(outlook.value, id);
  if (why === undefined) return '';
  return `But for now ${why.sentence.replace(/^With /, 'with ')}\n${why.advice === undefined ? '' : `-> ${why.advice}\n`}`;
}
