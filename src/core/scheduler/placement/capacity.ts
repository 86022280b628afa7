/**
 * Tracks the free capacity of each node during placement, when `placement-strategy` is not `default`. Nodes and
 * resources declare amounts, such as `cpu=4`, as utilization attributes. A node without enough left for a resource is
 * ineligible for it. Nodes are identified by their index in `ClusterState.nodes`.
 *
 * Capacity can be reserved for a resource on the node where it runs, until that resource is assigned. A reservation
 * keeps out resources that do not run on that node yet, unless they have a higher priority.
 */
import { infinity } from '../../cib/values.ts';
import type { ClusterState, Placement, Primitive } from '../model.ts';
import { isActiveOn, primitivesOf, topLevelOf } from '../resource-queries.ts';
import type { ColocationSets } from './colocation-sets.ts';
import { isEligible, type NodeScores } from './score-table.ts';

type Amounts = ReadonlyMap<string, number>;

const priorityOf = (primitive: Primitive): number => topLevelOf(primitive).options.priority;

export class Capacity {
  readonly #free: readonly Map<string, number>[];
  readonly #nodes: ClusterState['nodes'];
  readonly #reserved = new Set<Primitive>();

  constructor({ nodes }: ClusterState) {
    this.#nodes = nodes;
    this.#free = nodes.map(({ capacity }) => new Map(capacity));
  }

  consume(nodeIndex: number, utilization: Amounts): void {
    const free = this.#free[nodeIndex]!;
    for (const [name, amount] of free) free.set(name, amount - (utilization.get(name) ?? 0));
  }

  reserve(primitive: Primitive): void {
    this.#reserved.add(primitive);
  }

  release(primitive: Primitive): void {
    this.#reserved.delete(primitive);
  }

  /** Returns whether `colocated` fits on the node, next to the reservations that it has to respect. */
  #fits(nodeIndex: number, colocated: readonly Primitive[]): boolean {
    const node = this.#nodes[nodeIndex];
    const newcomers = colocated.filter((member) => !isActiveOn(member, node) && member.utilization.size > 0);
    if (this.#reserved.size === 0 || newcomers.length === 0) return this.#hasRoom(nodeIndex, colocated);
    const priority = Math.max(...colocated.map(priorityOf));
    const staying: Primitive[] = [];
    for (const resident of this.#reserved) {
      if (!isActiveOn(resident, node) || priorityOf(resident) < priority || colocated.includes(resident)) continue;
      // A reservation is void if a resource of higher priority has already taken the room.
      if (this.#hasRoom(nodeIndex, [...staying, resident])) staying.push(resident);
    }
    return this.#hasRoom(nodeIndex, [...staying, ...colocated]);
  }

  #hasRoom(nodeIndex: number, colocated: readonly Primitive[]): boolean {
    const utilization = new Map<string, number>();
    for (const member of colocated)
      for (const [name, amount] of member.utilization) utilization.set(name, (utilization.get(name) ?? 0) + amount);
    return [...utilization].every(([name, amount]) => amount <= (this.#free[nodeIndex]!.get(name) ?? 0));
  }

  /**
   * Returns in `full` the eligible nodes that lack the capacity for `colocated`, which is a resource followed by its
   * mandatory dependents. If no node can take them all, only the resource itself must fit, and `first` is the node with
   * the most free capacity.
   */
  check(colocated: readonly Primitive[], scores: NodeScores): { full: readonly number[]; first?: number | undefined } {
    const nodeIndexes = [...scores.keys()].filter((nodeIndex) => isEligible(scores[nodeIndex]!));
    const full = nodeIndexes.filter((nodeIndex) => !this.#fits(nodeIndex, colocated));
    if (full.length < nodeIndexes.length) return { full };
    const [first] = [...nodeIndexes].sort(this.mostFreeFirst);
    return { full: nodeIndexes.filter((nodeIndex) => !this.#fits(nodeIndex, colocated.slice(0, 1))), first };
  }

  /** Compares two nodes for sorting. The node that has more left of more kinds of capacity comes first. */
  readonly mostFreeFirst = (one: number, other: number): number => {
    const [left, right] = [this.#free[one]!, this.#free[other]!];
    const kinds = [...new Set([...left.keys(), ...right.keys()])];
    return kinds.reduce((balance, name) => balance + Math.sign((right.get(name) ?? 0) - (left.get(name) ?? 0)), 0);
  };
}

/** Returns `primary` and its direct and indirect mandatory dependents that have no assignment yet. */
export function colocatedUnassigned(
  primary: Primitive,
  colocations: ColocationSets,
  assignments: Placement['assignments'],
): Primitive[] {
  const colocated = new Set<Primitive>([primary]);
  for (const member of colocated)
    for (const { dependent, score, dependentRole, attribute } of colocations.dependentsOf(member)) {
      const isMandatory = score >= infinity && dependentRole === undefined && attribute === '#uname';
      // A clone or group counts with its first primitive.
      const [first] = primitivesOf(dependent);
      if (first !== undefined && isMandatory && !assignments.has(first)) colocated.add(first);
    }
  return [...colocated];
}
