/**
 * Look-ups in a decision for the explanations. The planner explains every stopped resource of each plan, and each
 * explanation may follow a long chain of resources, so the tables are built once for each decision.
 */
import { append } from '../collections.ts';
import type { Colocation, Decision, Node, Primitive, Resource, ScoreEntry } from '../model.ts';
import { topLevelOf, withParents } from '../resource-queries.ts';
import { outcomeOf, type PrimitiveOutcome } from './outcome.ts';

const indexes = new WeakMap<Decision, DecisionIndex>();

export function indexOf(decision: Decision): DecisionIndex {
  const index = indexes.get(decision) ?? new DecisionIndex(decision);
  indexes.set(decision, index);
  return index;
}

export class DecisionIndex {
  readonly decision: Decision;
  readonly #entries = new Map<Resource, ScoreEntry[]>();
  readonly #byDependent = new Map<Resource, Colocation[]>();
  readonly #byPrimary = new Map<Resource, Colocation[]>();
  readonly #outcomes = new Map<Primitive, PrimitiveOutcome>();

  constructor(decision: Decision) {
    this.decision = decision;
    for (const entry of decision.placement.scoreEntries) append(this.#entries, entry.resource, entry);
    for (const colocation of decision.cluster.colocations) {
      append(this.#byDependent, topLevelOf(colocation.dependent), colocation);
      append(this.#byPrimary, topLevelOf(colocation.primary), colocation);
    }
  }

  /** Returns the scores of a primitive on a node, with those of its group and clone. */
  entriesOn(primitive: Primitive, node: Node): readonly ScoreEntry[] {
    return withParents(primitive)
      .flatMap((resource) => this.#entries.get(resource) ?? [])
      .filter((entry) => entry.node === node);
  }

  /** Returns the colocations whose dependent is in the same top-level resource as `resource`. */
  primariesOf(resource: Resource): readonly Colocation[] {
    return this.#byDependent.get(topLevelOf(resource)) ?? [];
  }

  /** Returns the colocations whose primary is in the same top-level resource as `resource`. */
  dependentsOf(resource: Resource): readonly Colocation[] {
    return this.#byPrimary.get(topLevelOf(resource)) ?? [];
  }

  /** Returns the node that placement chose. The start there may still be blocked. */
  nodeOf(primitive: Primitive): Node | undefined {
    return this.decision.placement.assignments.get(primitive)?.node;
  }

  outcomeOf(primitive: Primitive): PrimitiveOutcome {
    const outcome = this.#outcomes.get(primitive) ?? outcomeOf(this.decision, primitive);
    this.#outcomes.set(primitive, outcome);
    return outcome;
  }
}
