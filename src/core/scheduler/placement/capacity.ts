/** What nodes have room for, where the placement strategy asks for that. */
import { infinity } from '../../cib/values.ts';
import type { ClusterState, Placement, Primitive } from '../model.ts';
import { primitivesOf } from '../resource-queries.ts';
import type { ColocationSets } from './colocation-sets.ts';
import { isEligible, type NodeScores } from './score-table.ts';

type Amounts = ReadonlyMap<string, number>;

export class Capacity {
  readonly #free: readonly Map<string, number>[];

  constructor({ nodes }: ClusterState) {
    this.#free = nodes.map(({ capacity }) => new Map(capacity));
  }

  consume(nodeIndex: number, utilization: Amounts): void {
    const free = this.#free[nodeIndex]!;
    for (const [name, amount] of free) free.set(name, amount - (utilization.get(name) ?? 0));
  }

  #fits(nodeIndex: number, colocated: readonly Primitive[]): boolean {
    const utilization = new Map<string, number>();
    for (const member of colocated)
      for (const [name, amount] of member.utilization) utilization.set(name, (utilization.get(name) ?? 0) + amount);
    return [...utilization].every(([name, amount]) => amount <= (this.#free[nodeIndex]!.get(name) ?? 0));
  }

  /**
   * The places without room for a resource and all that must be with it. Where none has room for all, those without room for
   * itself, and the place with the most capacity is its first choice.
   */
  check(colocated: readonly Primitive[], scores: NodeScores): { full: readonly number[]; first?: number | undefined } {
    const nodeIndexes = [...scores.keys()].filter((nodeIndex) => isEligible(scores[nodeIndex]!));
    const full = nodeIndexes.filter((nodeIndex) => !this.#fits(nodeIndex, colocated));
    if (full.length < nodeIndexes.length) return { full };
    const [first] = [...nodeIndexes].sort(this.mostFreeFirst);
    return { full: nodeIndexes.filter((nodeIndex) => !this.#fits(nodeIndex, colocated.slice(0, 1))), first };
  }

  /** For sorting places: first the one that has more left of more kinds. */
  readonly mostFreeFirst = (one: number, other: number): number => {
    const [left, right] = [this.#free[one]!, this.#free[other]!];
    const kinds = [...new Set([...left.keys(), ...right.keys()])];
    return kinds.reduce((balance, name) => balance + Math.sign((right.get(name) ?? 0) - (left.get(name) ?? 0)), 0);
  };
}

/** A resource and those that must be where it is and have no seat yet. */
export function colocatedUnassigned(
  primary: Primitive,
  colocations: ColocationSets,
  assignments: Placement['assignments'],
): Primitive[] {
  const colocated = new Set<Primitive>([primary]);
  for (const member of colocated)
    for (const { dependent, score: scores, dependentRole, attribute } of colocations.dependentsOf(member)) {
      const isMandatory = scores >= infinity && dependentRole === undefined && attribute === '#uname';
      // Of a clone one instance comes along.
      const [first] = primitivesOf(dependent);
      if (first !== undefined && isMandatory && !assignments.has(first)) colocated.add(first);
    }
  return [...colocated];
}
