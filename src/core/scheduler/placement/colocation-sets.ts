/**
 * Who must be, would rather be, or must not be together. A resource sits down with its party: what the others of it want
 * counts as if it wanted that itself, as far as the constraint between them is strong.
 */
import { compareText } from '../../base/types.ts';
import { infinity } from '../../cib/values.ts';
import { append, sortedBy } from '../cluster-state/attribute-sets.ts';
import { type ClusterState, type Colocation, type Group, type Resource, started } from '../model.ts';
import { primitivesOf } from '../resource-queries.ts';
import { addNodeScores, isEligible, type NodeScores, type ScoreTable } from './score-table.ts';

/** Ties are colocations between what is really seated: members instead of their group. */
export class ColocationSets {
  readonly #board: ScoreTable;
  readonly #followers = new Map<Resource, Colocation[]>();
  readonly #leaders = new Map<Resource, Colocation[]>();

  constructor(cluster: ClusterState, board: ScoreTable) {
    this.#board = board;
    for (const resource of cluster.resources) this.#addGroupColocations(resource);
    for (const colocation of inTurn(cluster.colocations, 'dependent'))
      append(this.#followers, colocation.primary, colocation);
    for (const colocation of inTurn(cluster.colocations, 'primary'))
      append(this.#leaders, colocation.dependent, colocation);
    // What a group must be with, each member must: the first may be left where it is whatever its scores.
    for (const colocation of cluster.colocations)
      if (colocation.dependent.kind === 'group' && colocation.score >= infinity)
        for (const member of colocation.dependent.members.slice(1)) append(this.#leaders, member, ends(colocation));
  }

  /** A group is a row of resources, each of which must be where the one before it is. These ties come first. */
  #addGroupColocations(resource: Resource): void {
    if (resource.kind === 'clone') for (const instance of resource.instances) this.#addGroupColocations(instance);
    if (resource.kind !== 'group' || !resource.collocated) return;
    for (const [index, dependent] of resource.members.slice(1).entries()) {
      const primary = resource.members[index]!;
      const influence = dependent.options.critical;
      const colocation = { id: resource.id, dependent, primary, score: infinity, attribute: '#uname', influence };
      this.#followers.set(primary, [colocation]);
      this.#leaders.set(dependent, [colocation]);
    }
  }

  /** Those whose place depends on where this one is. */
  dependentsOf(resource: Resource): readonly Colocation[] {
    return this.#followers.get(resource) ?? none;
  }

  /** Those on whose place this one depends. */
  leadersOf(resource: Resource): readonly Colocation[] {
    return this.#leaders.get(resource) ?? none;
  }

  /** While the leaders of a resource sit down: what is left to it by those that have a seat. Then the sums that decided. */
  readonly prospects = new Map<Resource, NodeScores>();

  /** What it tells others that it wants. */
  prospect(resource: Resource): NodeScores {
    return this.prospects.get(resource) ?? this.own(resource);
  }

  /** What speaks for and against a resource itself. What is said of a group is said of its first member. */
  own(resource: Resource): NodeScores {
    const { parent } = resource;
    const isFirst = parent?.kind === 'group' && parent.members[0] === resource;
    return isFirst
      ? addNodeScores(this.#board.totalsOf(parent), this.#board.totalsOf(resource))
      : this.#board.totalsOf(resource);
  }

  /** What the resource and all that follow it want, for each node, beginning with what is known of it itself. */
  wanted(resource: Resource, own: NodeScores = this.own(resource), more = none): NodeScores {
    return [...this.dependentsOf(resource), ...more].reduce(
      (sum, colocation) => this.heard(colocation, sum, [resource]),
      own,
    );
  }

  /** What it wants together with those that follow it and those that it follows; a group begins with its last member. */
  attachment(resource: Resource): NodeScores {
    const end = (resource.kind === 'group' ? resource.members.at(-1) : undefined) ?? resource;
    const ties = this.leadersOf(end);
    return ties.reduce(
      (sum, colocation) => this.#board.withUnavailableBanned(this.heard(colocation, sum, [end], 1, true)),
      this.wanted(end),
    );
  }

  /**
   * Adds what one follower wants, and those that follow it in turn: each in proportion to the score of its own constraint.
   * Of two that avoid each other one wants the opposite of what speaks for the other.
   */
  heard(colocation: Colocation, sum: NodeScores, asked: readonly Resource[], sign = 1, isUp = false): NodeScores {
    const [listener] = asked as [Resource];
    const speaker = isUp ? colocation.primary : colocation.dependent;
    if (asked.includes(speaker, 1) || !(isUp || hasSay(colocation))) return sum;
    const points = sign * colocation.score;
    const wishes = this.handedUp({ ...colocation, score: points }, this.prospect(speaker));
    // A clone gives up no node for the sake of others: that is for each instance to decide.
    const counted = listener.kind === 'clone' ? wishes.map((wish) => Math.max(0, wish)) : wishes;
    const changed = addNodeScores(sum, counted);
    // Whoever leaves the others no place is not heard, nor are those behind it.
    if (!this.#board.withUnavailableBanned(changed).some(isEligible)) return sum;
    const further = [...asked, speaker];
    return (isUp ? this.leadersOf(speaker) : this.dependentsOf(speaker)).reduce(
      (so, next) => this.heard(next, so, further, Math.sign(points), isUp),
      changed,
    );
  }

  /** Wishes of the dependent as they count for the primary. */
  handedUp({ score: points, attribute }: Colocation, wishes: NodeScores): NodeScores {
    const shared = attribute === '#uname' ? wishes : this.#bestOfPlace(attribute, wishes);
    return shared.map((wish) => {
      // Where one cannot be it is no better for the other that avoids it.
      if (wish === 0 || (points < 0 && wish < 0)) return 0;
      const share = (wish * points) / infinity;
      // Less than one point is one point of the constraint.
      return Math.sign(share) * Math.round(Math.abs(share)) || Math.sign(points);
    });
  }

  /** Nodes with the same value of the attribute are one place. */
  #bestOfPlace(attribute: string, wishes: NodeScores): NodeScores {
    const values = this.#board.nodes.map(({ attributes }) => attributes.get(attribute));
    return wishes.map((_, place) => Math.max(...wishes.filter((_, other) => values[other] === values[place])));
  }
}

const none: readonly Colocation[] = [];

/** In this order sit down those that a resource depends on, and in this order those are heard that depend on it. */
function inTurn(colocations: readonly Colocation[], end: 'primary' | 'dependent'): Colocation[] {
  const byName = [...colocations].reverse().sort(({ [end]: one }, { [end]: other }) => compareText(one.id, other.id));
  return sortedBy(byName, ({ [end]: each }) => [
    -each.options.priority,
    !(each.kind === 'clone' && each.promotable),
    ['clone', 'group', 'primitive'].indexOf(each.kind),
  ]).map(ends);
}

/** It says which instance is to be promoted, not where instances are; but who may not even be unpromoted there is not there. */
export function isAboutPromotion({ dependent, dependentRole, primary, score: points }: Colocation): boolean {
  const isBan = dependentRole === started && (points <= -infinity || (points >= infinity && primary.kind === 'clone'));
  return dependentRole !== undefined && !isBan && dependent.kind === 'clone' && dependent.promotable;
}

/** A dependent without influence is heard only as long as the other does not run: it stops rather than move that one. */
const hasSay = ({ influence, primary }: Colocation): boolean =>
  influence || primitivesOf(primary).every(({ active }) => active.length === 0);

/** What depends on a group is with its last member; a group that depends on something begins there. */
function ends(colocation: Colocation): Colocation {
  const { dependent, primary, score: points } = colocation;
  const last = (group: Group): Resource => group.members.at(points >= infinity ? -1 : 0) ?? group;
  return {
    ...colocation,
    dependent: dependent.kind === 'group' ? (dependent.members[0] ?? dependent) : dependent,
    primary: primary.kind === 'group' ? last(primary) : primary,
  };
}
