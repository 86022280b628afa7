/** Where things are, as the status of a configuration says it. */
import type { Cib } from '../../../core/cib/model.ts';
import { type Facts, promoted } from '../../../core/scheduler/model.ts';
import { primitivesOf } from '../../../core/scheduler/resource-queries.ts';
import { outlookOn } from './outlook.ts';

export interface Place {
  readonly node: string;
  readonly isPromoted: boolean;
}

/** Of a group or clone: where its members are. Empty for what runs nowhere or is not there. */
export function placesOf({ resourceById, primitives }: Facts, id: string): readonly Place[] {
  const whole = resourceById.get(id);
  const leaves = whole === undefined ? primitives.filter(({ name }) => name === id) : primitivesOf(whole);
  const places = new Map<string, Place>();
  for (const { active } of leaves)
    for (const { node, rung } of active) {
      const isPromoted = rung === promoted || places.get(node.name)?.isPromoted === true;
      places.set(node.name, { node: node.name, isPromoted });
    }
  return [...places.values()];
}

export function runsOn(cib: Cib, id: string): readonly string[] {
  const outlook = outlookOn(cib);
  return outlook.ok ? placesOf(outlook.value.simulation.decision.facts, id).map(({ node }) => node) : [];
}

/** What a move is about: of a promotable clone the promoted role, as the others run on both nodes anyway. */
export interface Seat {
  readonly role: 'Started' | 'Promoted';
  readonly nodes: readonly string[];
}

export function seatOf(cib: Cib, id: string): Seat {
  const outlook = outlookOn(cib);
  if (!outlook.ok) return { role: 'Started', nodes: [] };
  const { facts } = outlook.value.simulation.decision;
  const resource = facts.resourceById.get(id);
  const isPromotable = resource?.kind === 'clone' && resource.promotable;
  const places = placesOf(facts, id).filter((place) => !isPromotable || place.isPromoted);
  return { role: isPromotable ? 'Promoted' : 'Started', nodes: places.map(({ node }) => node) };
}
