/** What nodes have room for, where the placement strategy asks for that. */
import { infinity } from '../../cib/values.ts';
import type { Facts, Placement, Primitive } from '../model.ts';
import { primitivesOf } from '../resource-queries.ts';
import { isUsable, type Points } from './board.ts';
import type { ColocationSets } from './colocation-sets.ts';

type Amounts = ReadonlyMap<string, number>;

export class Capacity {
  readonly #free: readonly Map<string, number>[];

  constructor({ nodes }: Facts) {
    this.#free = nodes.map(({ capacity }) => new Map(capacity));
  }

  take(place: number, demand: Amounts): void {
    const free = this.#free[place]!;
    for (const [what, amount] of free) free.set(what, amount - (demand.get(what) ?? 0));
  }

  #fits(place: number, party: readonly Primitive[]): boolean {
    const demand = new Map<string, number>();
    for (const member of party)
      for (const [what, amount] of member.demand) demand.set(what, (demand.get(what) ?? 0) + amount);
    return [...demand].every(([what, amount]) => amount <= (this.#free[place]!.get(what) ?? 0));
  }

  /**
   * The places without room for a resource and all that must be with it. Where none has room for all, those without room for
   * itself, and the place with the most capacity is its first choice.
   */
  offer(party: readonly Primitive[], points: Points): { full: readonly number[]; first?: number | undefined } {
    const places = [...points.keys()].filter((place) => isUsable(points[place]!));
    const full = places.filter((place) => !this.#fits(place, party));
    if (full.length < places.length) return { full };
    const [first] = [...places].sort(this.roomiestFirst);
    return { full: places.filter((place) => !this.#fits(place, party.slice(0, 1))), first };
  }

  /** For sorting places: first the one that has more left of more kinds. */
  readonly roomiestFirst = (one: number, other: number): number => {
    const [left, right] = [this.#free[one]!, this.#free[other]!];
    const kinds = [...new Set([...left.keys(), ...right.keys()])];
    return kinds.reduce((balance, what) => balance + Math.sign((right.get(what) ?? 0) - (left.get(what) ?? 0)), 0);
  };
}

/** A resource and those that must be where it is and have no seat yet. */
export function partyOf(leader: Primitive, parties: ColocationSets, seats: Placement['seats']): Primitive[] {
  const party = new Set<Primitive>([leader]);
  for (const member of party)
    for (const { dependent, points, dependentRung, attribute } of parties.dependentsOf(member)) {
      const isBeside = points >= infinity && dependentRung === undefined && attribute === '#uname';
      // Of a clone one instance comes along.
      const [first] = primitivesOf(dependent);
      if (first !== undefined && isBeside && !seats.has(first)) party.add(first);
    }
  return [...party];
}
