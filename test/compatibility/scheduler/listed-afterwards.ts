/**
 * Recognizes one difference in which Pairbeat is right. If a transition stops a resource and then cancels its monitor,
 * `crm_simulate` 2.1 takes the cancelled monitor as a success, and lists the resource as running on that node.
 */

import { compare } from './compare.ts';
import type { SimulationReport } from './report-types.ts';

/** Returns whether the reports would agree without the locations that are listed only for that reason. */
export function differOnlyInListing(expected: SimulationReport, actual: SimulationReport): boolean {
  const resources = Object.entries(expected.revised.resources).map(([id, places]) => {
    const real = Object.entries(places).filter(([node, role]) => {
      const isOurs = actual.revised.resources[id]?.[node] !== undefined;
      return isOurs || role === 'Promoted' || !endsInCancel(expected, id, node);
    });
    return [id, Object.fromEntries(real)];
  });
  const corrected = { ...expected, revised: { ...expected.revised, resources: Object.fromEntries(resources) } };
  return !compare(expected, actual).agrees && compare(corrected, actual).agrees;
}

/** Returns whether the resource was stopped on the node, and only a monitor was cancelled afterwards. */
function endsInCancel({ transition }: SimulationReport, resource: string, node: string): boolean {
  const done = transition.flatMap((entry) =>
    'op' in entry && entry.resource === resource && entry.node === node ? [entry.op] : [],
  );
  const stop = done.lastIndexOf('stop');
  const since = stop < 0 ? [] : done.slice(stop + 1);
  return since.includes('cancel') && since.every((op) => changesNothing.includes(op));
}

const changesNothing = ['cancel', 'notify', 'clear_failcount'];
