/** All wishes as rows, and their sums by resource and node. */
import { addScores, infinity } from '../../cib/values.ts';
import { append } from '../facts/sets.ts';
import type { Node, Reason, Resource, Wish } from '../model.ts';

/** One score for each node, in the order of `facts.nodes`. */
export type Points = number[];

export class Board {
  readonly nodes: readonly Node[];
  readonly places: ReadonlyMap<Node, number>;
  readonly wishes: Wish[] = [];
  readonly #sums = new Map<Resource, Points>();
  readonly #bans = new Map<Resource, Reason>();
  readonly #notes = new Map<Resource, Wish[]>();

  constructor(nodes: readonly Node[]) {
    this.nodes = nodes;
    this.places = new Map(nodes.map((node, place) => [node, place]));
  }

  add(who: Resource, place: number, points: number, why: Reason): void {
    if (points === 0) return;
    const where = this.nodes[place]!;
    this.wishes.push({ who, where, points, why });
    const sums = this.of(who);
    sums[place] = addScores(sums[place]!, points);
  }

  ban(who: Resource, place: number, why: Reason): void {
    this.add(who, place, -infinity, why);
    this.#bans.set(who, why);
  }

  /** What counts for promotion only is summed up when somebody is promoted. */
  note(who: Resource, place: number, points: number, why: Reason): void {
    const wish: Wish = { who, where: this.nodes[place]!, points, promotedOnly: true, why };
    this.wishes.push(wish);
    append(this.#notes, who, wish);
  }

  notesOf(who: Resource): readonly Wish[] {
    return this.#notes.get(who) ?? [];
  }

  /** What last forbade it a node. */
  lastBan(who: Resource): Reason | undefined {
    return this.#bans.get(who);
  }

  /** Closed nodes are taken away only when seats are chosen: until then the sums say what a resource would like. */
  open(points: Points): Points {
    return points.map((each, place) => (this.nodes[place]!.closed === undefined ? each : -infinity));
  }

  of(who: Resource): Points {
    let sums = this.#sums.get(who);
    if (sums === undefined) {
      sums = this.nodes.map(() => 0);
      this.#sums.set(who, sums);
    }
    return sums;
  }
}

export const isUsable = (points: number): boolean => points >= 0;

export function added(left: Points, right: readonly number[]): Points {
  return left.map((points, place) => addScores(points, right[place]!));
}
