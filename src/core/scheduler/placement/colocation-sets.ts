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

import { type Recursion, runRecursion } from '../../base/recursion.ts';
import { compareText } from '../../base/types.ts';
import { infinity } from '../../cib/values.ts';
import { append, sortedBy } from '../collections.ts';
import { type ClusterState, type Colocation, type Resource, started } from '../model.ts';
import { primitivesOf } from '../resource-queries.ts';
import { concatenated, keepsNodeEligible, type ScoreSeries, seriesOf, withSeries } from './score-series.ts';
import { addNodeScores, isEligible, type NodeScores, type ScoreTable } from './score-table.ts';

export class ColocationSets {
  /**
   * The scores that a resource passes on, where they differ from its own totals. While its primaries are being
   * assigned, these are its scores narrowed by their nodes. Once it is assigned, they are the scores that decided.
   */
  readonly #narrowedScores = new Map<Resource, NodeScores>();
  readonly #table: ScoreTable;
  readonly #byPrimary = new Map<Resource, Colocation[]>();
  readonly #byDependent = new Map<Resource, Colocation[]>();

  /** The results of `#seriesBehind`, for each resource by `variantOf`. */
  readonly #series = new Map<Resource, Map<string, ScoreSeries | undefined>>();
  /** For each resource, the resources whose entries in `#series` contain its scores directly. */
  readonly #readers = new Map<Resource, Resource[]>();

  constructor(cluster: ClusterState, table: ScoreTable) {
    this.#table = table;
    table.onChange = (resource) =>
      this.#forgetScoresOf(resource.kind === 'group' ? [resource, ...resource.members.slice(0, 1)] : [resource]);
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
    return this.#narrowedScores.get(resource) ?? this.ownScores(resource);
  }

  /** Sets the scores that `resource` passes on from now on. The caller must call this again if it changes them. */
  narrowScores(resource: Resource, scores: NodeScores): void {
    this.#narrowedScores.set(resource, scores);
    this.#forgetScoresOf([resource]);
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
      total = this.addColocated(colocation, total, resource);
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
      total = this.#table.withUnavailableBanned(this.addColocated(colocation, total, representative, 'primary'));
    return total;
  }

  /**
   * Returns `scores` plus the weighted scores of the resource at one end of `colocation`, and recursively of the
   * resources behind it in the same direction.
   *
   * @param receiver - the resource whose scores these are.
   * @param end - the end of the colocation whose scores are added.
   */
  addColocated(
    colocation: Colocation,
    scores: NodeScores,
    receiver: Resource,
    end: ColocationEnd = 'dependent',
  ): NodeScores {
    const walk = { end, sign: 1, isForClone: receiver.kind === 'clone' };
    return runRecursion(this.#addAlong(colocation, scores, walk, new Set()));
  }

  /** @param path - the resources on the way from the receiver. It ends the recursion in a cycle. */
  *#addAlong(colocation: Colocation, scores: NodeScores, walk: Walk, path: Set<Resource>): Recursion<NodeScores> {
    const source = colocation[walk.end];
    const counted = path.has(source) ? undefined : this.#countedScores(colocation, walk);
    if (counted === undefined) return scores;
    let total = addNodeScores(scores, counted);
    const available = this.#table.withUnavailableBanned(total);
    // A resource that would leave the receiver no node is ignored, together with the resources behind it.
    if (!available.some(isEligible)) return scores;
    const following = this.#colocationsBehind(source, walk);
    if (following.length === 0) return total;

    // If none of the resources behind the source would be ignored, their scores can be added in one step.
    const onward = walkBehind(colocation, walk);
    const series = runRecursion(this.#seriesBehind(source, onward));
    const atOnce = series !== undefined && keepsNodeEligible(available, series) ? withSeries(total, series) : undefined;
    if (atOnce !== undefined) return atOnce;

    path.add(source);
    for (const next of following) total = yield this.#addAlong(next, total, onward, path);
    path.delete(source);
    return total;
  }

  /** Returns the scores that `#addAlong` adds for the resources behind this one, or undefined if it meets a cycle. */
  *#seriesBehind(resource: Resource, walk: Walk): Recursion<ScoreSeries | undefined> {
    const known = this.#series.get(resource) ?? new Map<string, ScoreSeries | undefined>();
    const variant = variantOf(walk);
    if (known.has(variant)) return known.get(variant);
    // A cycle comes back to this entry before it has its value.
    this.#series.set(resource, known.set(variant, undefined));
    let series = seriesOf(this.#table.nodes.map(() => 0));
    for (const colocation of this.#colocationsBehind(resource, walk)) {
      const counted = this.#countedScores(colocation, walk);
      if (counted === undefined) continue;
      const source = colocation[walk.end];
      const behind = yield this.#seriesBehind(source, walkBehind(colocation, walk));
      if (behind === undefined) return undefined;
      append(this.#readers, source, resource);
      series = concatenated(concatenated(series, seriesOf(counted)), behind);
    }
    known.set(variant, series);
    return series;
  }

  /** Discards every series that contains the scores of these resources. */
  #forgetScoresOf(changed: Resource[]): void {
    for (const resource of changed) {
      for (const reader of this.#readers.get(resource) ?? []) if (this.#series.delete(reader)) changed.push(reader);
      this.#readers.delete(resource);
    }
  }

  #colocationsBehind(resource: Resource, { end }: Walk): readonly Colocation[] {
    return end === 'primary' ? this.primariesOf(resource) : this.dependentsOf(resource);
  }

  /** Returns the weighted scores of the resource at the far end of a colocation, or undefined if they do not count. */
  #countedScores(colocation: Colocation, { end, sign, isForClone }: Walk): NodeScores | undefined {
    if (end === 'dependent' && !hasInfluence(colocation)) return undefined;
    const weighted = this.weighted(
      { ...colocation, score: sign * colocation.score },
      this.currentScores(colocation[end]),
    );
    // A clone as a whole gives up no node for another resource. Each instance decides that for itself.
    return isForClone ? weighted.map((score) => Math.max(0, score)) : weighted;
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

/** The direction in which colocations are followed, and how the scores found there count. */
interface Walk {
  readonly end: ColocationEnd;
  /** It is -1 behind a negative colocation, where preferences count in reverse. */
  readonly sign: number;
  /** Whether the resource that receives the scores is a clone. */
  readonly isForClone: boolean;
}

const variantOf = ({ end, sign, isForClone }: Walk): string => `${end} ${sign} ${isForClone}`;

const walkBehind = ({ score }: Colocation, walk: Walk): Walk => (score < 0 ? { ...walk, sign: -walk.sign } : walk);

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
