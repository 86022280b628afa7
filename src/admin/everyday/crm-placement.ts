/** Asks the scheduler where units would run after a change, and builds the constraints of a move. */
import { removeById } from '../../core/cib/edit.ts';
import type { Cib } from '../../core/cib/model.ts';
import { moveConstraintId, type PlacementRequest, withPreference } from '../placement.ts';
import { previewMove } from '../preview/preview.ts';
import { clusterStateOf, locationsOf } from '../resource-locations.ts';
import { withMembers } from '../resource-options.ts';
import { withoutInstanceNumber } from '../resources.ts';
import type { Unit } from './units.ts';

/** Returns the units that would not serve as they do now: on `node`, or without one, anywhere. */
export function wouldBeAbsent(cib: Cib, units: readonly Unit[], node?: string): readonly Unit[] {
  const preview = previewMove(cib);
  const after = preview.ok ? clusterStateOf(preview.value.simulation.applied.cib) : undefined;
  if (after === undefined) return units;
  return units.filter((unit) =>
    unit.members.some(({ id, servingOn, shouldRun }) => {
      const places = locationsOf(after, withoutInstanceNumber(id)).filter(
        (place) => place.isPromoted || !isPromoted(unit),
      );
      return shouldRun && servingOn.length > 0 && !places.some((place) => node === undefined || place.node === node);
    }),
  );
}

const isPromoted = ({ members }: Unit): boolean =>
  members.some(({ on }) => Object.values(on).some(({ role }) => role === 'promoted'));

export const requestFor = (unit: Unit, node: string): PlacementRequest => ({
  resource: unit.name,
  node,
  role: isPromoted(unit) ? 'Promoted' : 'Started',
});

/** Returns the IDs that earlier moves of the units, or of their members, may have left. */
export const moveConstraintIds = (cib: Cib, units: readonly Unit[]): string[] =>
  withMembers(
    cib,
    units.map(({ name }) => name),
  ).map(moveConstraintId);

export function preferring(cib: Cib, units: readonly Unit[], node: string, score = 'INFINITY'): Cib {
  const cleared = moveConstraintIds(cib, units).reduce((rest, id) => removeById(rest, id), cib);
  return units.reduce((changed, unit) => withPreference(changed, requestFor(unit, node), score), cleared);
}

const infinity = 1_000_000;

/**
 * Keeps the units that would move straight back on the node, with the lowest score that suffices. An infinite one would
 * outweigh the rules that move a resource away from a node with poor connectivity.
 */
export function holding(
  cib: Cib,
  units: readonly Unit[],
  node: string,
): { readonly cib: Cib; readonly held: readonly Unit[] } {
  const held = wouldBeAbsent(cib, units, node);
  if (held.length === 0) return { cib, held };
  const suffices = (score: number): boolean =>
    wouldBeAbsent(preferring(cib, held, node, String(score)), units, node).length === 0;
  let [tooLow, enough] = [0, infinity];
  while (enough - tooLow > 1) {
    const score = Math.floor((tooLow + enough) / 2);
    if (suffices(score)) enough = score;
    else tooLow = score;
  }
  return { cib: preferring(cib, held, node, String(enough)), held };
}
