/** All wishes as rows, and their sums by resource and node. */
import { addScores, infinity } from '../../cib/values.ts';
import { append } from '../cluster-state/attribute-sets.ts';
import type { Node, Reason, Resource, ScoreEntry } from '../model.ts';

/** One score for each node, in the order of `facts.nodes`. */
export type NodeScores = number[];

export class ScoreTable {
  readonly nodes: readonly Node[];
  readonly nodeIndexes: ReadonlyMap<Node, number>;
  readonly entries: ScoreEntry[] = [];
  readonly #totals = new Map<Resource, NodeScores>();
  readonly #lastBans = new Map<Resource, Reason>();
  readonly #promotionEntries = new Map<Resource, ScoreEntry[]>();

  constructor(nodes: readonly Node[]) {
    this.nodes = nodes;
    this.nodeIndexes = new Map(nodes.map((node, nodeIndex) => [node, nodeIndex]));
  }

  add(resource: Resource, nodeIndex: number, points: number, why: Reason): void {
    if (points === 0) return;
    const node = this.nodes[nodeIndex]!;
    this.entries.push({ resource, node, score: points, why });
    const totals = this.totalsOf(resource);
    totals[nodeIndex] = addScores(totals[nodeIndex]!, points);
  }

  ban(resource: Resource, nodeIndex: number, why: Reason): void {
    this.add(resource, nodeIndex, -infinity, why);
    this.#lastBans.set(resource, why);
  }

  /** What counts for promotion only is summed up when somebody is promoted. */
  addForPromotion(resource: Resource, nodeIndex: number, points: number, why: Reason): void {
    const entry: ScoreEntry = { resource, node: this.nodes[nodeIndex]!, score: points, promotedOnly: true, why };
    this.entries.push(entry);
    append(this.#promotionEntries, resource, entry);
  }

  promotionEntriesOf(resource: Resource): readonly ScoreEntry[] {
    return this.#promotionEntries.get(resource) ?? [];
  }

  /** What last forbade it a node. */
  lastBan(resource: Resource): Reason | undefined {
    return this.#lastBans.get(resource);
  }

  /** Closed nodes are taken away only when seats are chosen: until then the sums say what a resource would like. */
  withUnavailableBanned(points: NodeScores): NodeScores {
    return points.map((each, nodeIndex) => (this.nodes[nodeIndex]!.unavailable === undefined ? each : -infinity));
  }

  totalsOf(resource: Resource): NodeScores {
    let totals = this.#totals.get(resource);
    if (totals === undefined) {
      totals = this.nodes.map(() => 0);
      this.#totals.set(resource, totals);
    }
    return totals;
  }
}

export const isEligible = (points: number): boolean => points >= 0;

export function addNodeScores(left: NodeScores, right: readonly number[]): NodeScores {
  return left.map((points, nodeIndex) => addScores(points, right[nodeIndex]!));
}
