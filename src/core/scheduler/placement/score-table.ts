/**
 * The score table of the placement stage. It records every contribution to a score with its reason, which `pairbeat
 * simulate
 * --why` prints, and keeps the total for each resource and node. A negative total makes the node ineligible for the resource.
 *
 * Throughout `placement/`, a node is identified by its index in `ClusterState.nodes`.
 */

import { addScores, infinity } from '../../cib/values.ts';
import { append } from '../collections.ts';
import type { Node, Reason, Resource, ScoreEntry } from '../model.ts';

/** One score for each node, in the order of `ClusterState.nodes`. */
export type NodeScores = number[];

export class ScoreTable {
  readonly nodes: readonly Node[];
  readonly nodeIndexes: ReadonlyMap<Node, number>;
  /** All contributions, in the order in which they were added. */
  readonly entries: ScoreEntry[] = [];
  /** It is called after the totals of a resource have changed. */
  onChange: ((resource: Resource) => void) | undefined;
  readonly #totals = new Map<Resource, NodeScores>();
  readonly #lastBans = new Map<Resource, Reason>();
  readonly #promotionEntries = new Map<Resource, ScoreEntry[]>();

  constructor(nodes: readonly Node[]) {
    this.nodes = nodes;
    this.nodeIndexes = new Map(nodes.map((node, nodeIndex) => [node, nodeIndex]));
  }

  add(resource: Resource, nodeIndex: number, score: number, why: Reason): void {
    if (score === 0) return;
    this.entries.push({ resource, node: this.nodes[nodeIndex]!, score, why });
    const totals = this.totalsOf(resource);
    totals[nodeIndex] = addScores(totals[nodeIndex]!, score);
    this.onChange?.(resource);
  }

  /** Adds -INFINITY, and remembers the reason in case the resource ends up without a node. */
  ban(resource: Resource, nodeIndex: number, why: Reason): void {
    this.add(resource, nodeIndex, -infinity, why);
    this.#lastBans.set(resource, why);
  }

  banEverywhere(resource: Resource, why: Reason): void {
    for (const nodeIndex of this.nodes.keys()) this.ban(resource, nodeIndex, why);
  }

  /**
   * Records a score that counts only for the promoted role. It is not part of the totals; `promotion.ts` adds it up.
   */
  addForPromotion(resource: Resource, nodeIndex: number, score: number, why: Reason): void {
    const entry: ScoreEntry = { resource, node: this.nodes[nodeIndex]!, score, promotedOnly: true, why };
    this.entries.push(entry);
    append(this.#promotionEntries, resource, entry);
  }

  promotionEntriesOf(resource: Resource): readonly ScoreEntry[] {
    return this.#promotionEntries.get(resource) ?? [];
  }

  /** Returns the reason for the most recent ban of `resource` from any node. */
  lastBan(resource: Resource): Reason | undefined {
    return this.#lastBans.get(resource);
  }

  /**
   * Returns a copy of `scores` with -INFINITY for each unavailable node (offline, standby ...). The totals leave those
   * bans out until a resource is assigned, so that until then they show its own preferences.
   */
  withUnavailableBanned(scores: NodeScores): NodeScores {
    return scores.map((score, nodeIndex) => (this.nodes[nodeIndex]!.unavailable === undefined ? score : -infinity));
  }

  /** Returns the live totals of `resource`, which later calls of `add` change. */
  totalsOf(resource: Resource): NodeScores {
    let totals = this.#totals.get(resource);
    if (totals === undefined) {
      totals = this.nodes.map(() => 0);
      this.#totals.set(resource, totals);
    }
    return totals;
  }
}

/** Returns whether a resource may run on a node where it has this score. */
export const isEligible = (score: number): boolean => score >= 0;

/** Adds two sets of scores node by node, with Pacemaker's rules for INFINITY. */
export function addNodeScores(left: NodeScores, right: readonly number[]): NodeScores {
  return left.map((score, nodeIndex) => addScores(score, right[nodeIndex]!));
}
