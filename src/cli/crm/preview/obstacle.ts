/**
 * Checks whether the scheduler would give a resource the role that `crm resource start`, `stop`, `promote` or `demote`
 * has just requested. If not, the command adds the reason to its answer, so that it does not promise something that
 * will not happen.
 */
import { previewCluster } from '../../../admin/preview/preview.ts';
import { locationsOf } from '../../../admin/resource-locations.ts';
import type { Cib } from '../../../core/cib/model.ts';
import type { Role } from '../../../core/cib/values.ts';
import { explainPlacement } from './explanation.ts';

/** Returns an empty text if the resource would reach the role. */
export function obstacleText(cib: Cib, id: string, role: Role): string {
  // This runs the scheduler without changing anything. `simulation.after` is the state after its planned actions.
  const preview = previewCluster(cib);
  if (!preview.ok) return '';
  const locations = locationsOf(preview.value.simulation.after, id);
  const isPromoted = locations.some((location) => location.isPromoted);
  const isReached: Readonly<Record<Role, boolean>> = {
    Started: locations.length > 0,
    Stopped: locations.length === 0,
    Promoted: isPromoted,
    Unpromoted: !isPromoted,
  };
  const explanation = isReached[role] ? undefined : explainPlacement(preview.value, id);
  if (explanation === undefined) return '';
  const advice = explanation.advice === undefined ? '' : `-> ${explanation.advice}\n`;
  // For a CIB without status, the sentence begins "With both nodes up", which must continue in lower case here.
  return `But for now ${explanation.sentence.replace(/^With /, 'with ')}\n${advice}`;
}
