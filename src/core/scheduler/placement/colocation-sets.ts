/**
 * Indexes the colocations by resource, and passes scores from dependents to their primaries. A primary is assigned
 * before its dependents, so it must take their preferences into account. They count in proportion to the colocation's
 * score. For example:
 *
 *     colocation web-with-ip inf: web ip
 *     location web-on-node2 web 100: node2
 *
 * Here `ip` also gets 100 on node2. With a colocation score of 500000 (half of INFINITY), it would get 50.
 *
 * Groups are expanded here: each member is colocated with the previous one, and a colocation of a group refers to one
 * member.
 */

import { compareText } from '../../base/types.ts';
import { infinity } from '../../cib/values.ts';
import { append, sortedBy } from '../collections.ts';
import { type ClusterState, type Colocation, type Resource, started } from '../model.ts';
import { primitivesOf } from '../resource-queries.ts';
import { addNodeScores, isEligible, type NodeScores, type ScoreTable } from './score-table.ts';

export class ColocationSets {
  /**
   * The scores that a resource passes on, where they differ from its own totals. While its primaries are being
   * assigned, these are its scores narrowed by their nodes. Once it is assigned, they are the scores that decided.
   */
  readonly narrowedScores = new Map<Resource, NodeScores>();
  readonly #table: ScoreTable;
  readonly #byPrimary = new Map<Resource, Colocation[]>();
  readonly #byDependent = new Map<Resource, Colocation[]>();

  constructor(cluster: ClusterState, table: ScoreTable) {
    this.#table = table;
    for (const resource of cluster.resources) this.#addGroupColocations(resource);
    for (const colocation of inProcessingOrder(cluster.colocations, 'dependent'))
      append(this.#byPrimary, colocation.primary, colocation);
    for (const colocation of inProcessingOrder(cluster.colocations, 'primary'))
      append(this.#byDependent, colocation.dependent, colocation);
    // A mandatory colocation of a group binds every member, because an unmanaged first member stays where it is.
    for (const colocation of cluster.colocations)
      if (colocation.dependent.kind === 'group' && colocation.score >= infinity)
        for (const member of colocation.dependent.members.slice(1))
          append(this.#byDependent, member, withGroupsResolved(colocation));
  }

  /** Colocates each member of a group with the previous member. These colocations come before the configured ones. */
  #addGroupColocations(resource: Resource): void {
    if (resource.kind === 'clone') for (const instance of resource.instances) this.#addGroupColocations(instance);
    // The deprecated option `collocated=false` lets the members of a group run on different nodes.
    if (resource.kind !== 'group' || !resource.collocated) return;
    for (const [index, dependent] of resource.members.slice(1).entries()) {
      const primary = resource.members[index]!;
      // A member with `critical=false` cannot make the members before it move.
      const influence = dependent.options.critical;
      const colocation = { id: resource.id, dependent, primary, score: infinity, attribute: '#uname', influence };
      this.#byPrimary.set(primary, [colocation]);
      this.#byDependent.set(dependent, [colocation]);
    }
  }

  /** Returns the colocations in which `resource` is the primary. */
  dependentsOf(resource: Resource): readonly Colocation[] {
    return this.#byPrimary.get(resource) ?? noColocations;
  }

  /** Returns the colocations in which `resource` is the dependent. */
  primariesOf(resource: Resource): readonly Colocation[] {
    return this.#byDependent.get(resource) ?? noColocations;
  }

  /** Returns the scores that `resource` passes on to the resources colocated with it. */
  currentScores(resource: Resource): NodeScores {
    return this.narrowedScores.get(resource) ?? this.ownScores(resource);
  }

  /** Returns the scores of `resource` without those of other resources. A group's scores count for its first member. */
  ownScores(resource: Resource): NodeScores {
    const { parent } = resource;
    const totals = this.#table.totalsOf(resource);
    const isFirstMember = parent?.kind === 'group' && parent.members[0] === resource;
    return isFirstMember ? addNodeScores(this.#table.totalsOf(parent), totals) : totals;
  }

  /** Returns `scores` plus the weighted scores of all direct and indirect dependents of `resource`. */
  withDependents(resource: Resource, scores = this.ownScores(resource), extraDependents = noColocations): NodeScores {
    let total = scores;
    for (const colocation of [...this.dependentsOf(resource), ...extraDependents])
      total = this.addColocated(colocation, total, [resource]);
    return total;
  }

  /**
   * Returns the scores of `resource` together with its dependents and its primaries. A group is represented by its last
   * member. Placement by utilization uses them to decide which resource is assigned first.
   */
  withAllColocated(resource: Resource): NodeScores {
    const representative = (resource.kind === 'group' ? resource.members.at(-1) : undefined) ?? resource;
    let total = this.withDependents(representative);
    for (const colocation of this.primariesOf(representative))
      total = this.#table.withUnavailableBanned(this.addColocated(colocation, total, [representative], 1, 'primary'));
    return total;
  }

  /**
   * Returns `scores` plus the weighted scores of the resource at one end of `colocation`, and recursively of the
   * resources behind it in the same direction.
   *
   * @param path - the resource whose scores these are, then the resources visited since. It ends the recursion in a cycle.
   * @param sign - -1 behind a negative colocation, where preferences count in reverse.
   * @param end - the end of the colocation whose scores are added.
   */
  addColocated(
    colocation: Colocation,
    scores: NodeScores,
    path: readonly Resource[],
    sign = 1,
    end: ColocationEnd = 'dependent',
  ): NodeScores {
    const [receiver] = path as [Resource];
    const source = colocation[end];
    if (path.includes(source, 1)) return scores;
    if (end === 'dependent' && !hasInfluence(colocation)) return scores;

    const signedScore = sign * colocation.score;
    const weighted = this.weighted({ ...colocation, score: signedScore }, this.currentScores(source));
    // A clone as a whole gives up no node for another resource. Each instance decides that for itself.
    const counted = receiver.kind === 'clone' ? weighted.map((score) => Math.max(0, score)) : weighted;
    let total = addNodeScores(scores, counted);
    // A resource that would leave the receiver no node is ignored, together with the resources behind it.
    if (!this.#table.withUnavailableBanned(total).some(isEligible)) return scores;

    const longerPath = [...path, source];
    for (const next of end === 'primary' ? this.primariesOf(source) : this.dependentsOf(source))
      total = this.addColocated(next, total, longerPath, Math.sign(signedScore), end);
    return total;
  }

  /** Returns `scores` multiplied by the colocation's score as a fraction of INFINITY. */
  weighted({ score: weight, attribute }: Colocation, scores: NodeScores): NodeScores {
    const byLocation = attribute === '#uname' ? scores : this.#bestPerAttributeValue(attribute, scores);
    return byLocation.map((score) => {
      // With a negative colocation, a node that the dependent dislikes is no more attractive to the primary.
      if (score === 0 || (weight < 0 && score < 0)) return 0;
      const share = (score * weight) / infinity;
      const rounded = Math.sign(share) * Math.round(Math.abs(share));
      // A share that rounds to 0 still counts as 1, with the sign of the colocation.
      return rounded || Math.sign(weight);
    });
  }

  /** Gives each node the best score among the nodes that have the same value of `attribute` (`node-attribute`). */
  #bestPerAttributeValue(attribute: string, scores: NodeScores): NodeScores {
    const values = this.#table.nodes.map(({ attributes }) => attributes.get(attribute));
    return values.map((value) => Math.max(...scores.filter((_, nodeIndex) => values[nodeIndex] === value)));
  }
}

type ColocationEnd = 'primary' | 'dependent';

const noColocations: readonly Colocation[] = [];

/**
 * Sorts colocations by the resource at `end`: highest priority first, then promotable clones, other clones, groups and
 * primitives, then by ID, and of equal ones the last configured first. Primaries are assigned, and dependents counted,
 * in this order.
 */
function inProcessingOrder(colocations: readonly Colocation[], end: ColocationEnd): Colocation[] {
  const byId = [...colocations].reverse().sort((left, right) => compareText(left[end].id, right[end].id));
  return sortedBy(byId, ({ [end]: resource }) => [
    -resource.options.priority,
    !(resource.kind === 'clone' && resource.promotable),
    ['clone', 'group', 'primitive'].indexOf(resource.kind),
  ]).map(withGroupsResolved);
}

/**
 * Returns whether a colocation decides which instance of a promotable clone is promoted, rather than where instances
 * run. The exception is a colocation that excludes nodes for the unpromoted role: every instance needs that role, so it
 * limits placement.
 */
export function isAboutPromotion({ dependent, dependentRole, primary, score }: Colocation): boolean {
  if (dependentRole === undefined || dependent.kind !== 'clone' || !dependent.promotable) return false;
  const excludesNodes = score <= -infinity || (score >= infinity && primary.kind === 'clone');
  // For a promotable clone, the role `started` means unpromoted.
  return !(dependentRole === started && excludesNodes);
}

/**
 * With `influence=false`, a dependent's scores count only while the primary is stopped, so they never move the primary.
 */
const hasInfluence = ({ influence, primary }: Colocation): boolean =>
  influence || primitivesOf(primary).every(({ active }) => active.length === 0);

/**
 * Replaces a group at either end by one of its members: the first, except that a mandatory dependent needs the whole
 * primary group, and so is colocated with the last.
 */
function withGroupsResolved(colocation: Colocation): Colocation {
  const { dependent, primary, score } = colocation;
  const memberOf = (resource: Resource, index: number): Resource =>
    resource.kind === 'group' ? (resource.members.at(index) ?? resource) : resource;
  return { ...colocation, dependent: memberOf(dependent, 0), primary: memberOf(primary, score >= infinity ? -1 : 0) };
}
