/**
 * The one difference in which Pairbeat tells the truth: when a resource is stopped and a monitor of it cancelled after that
 * in one transition, `crm_simulate` 2.1 takes the end of the monitor for a sign of life and lists the resource as running there.
 */

import { compare } from './compare.ts';
import type { SimulationReport } from './report-types.ts';

/** Whether the answers would agree without the places that are listed for that reason and no other. */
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

/** It was stopped there, and after that nothing but a monitor came to its end. */
function endsInCancel({ transition }: SimulationReport, resource: string, node: string): boolean {
  const done = transition.flatMap((entry) =>
    'op' in entry && entry.resource === resource && entry.node === node ? [entry.op] : [],
  );
  const stop = done.lastIndexOf('stop');
  const since = stop < 0 ? [] : done.slice(stop + 1);
  return since.includes('cancel') && since.every((op) => changesNothing.includes(op));
}

const changesNothing = ['cancel', 'notify', 'clear_failcount'];
