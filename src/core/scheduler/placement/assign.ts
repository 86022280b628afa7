/** Layer 2: who is to be where, and how high. */
import { addScores, infinity } from '../../cib/values.ts';
import { sortedBy } from '../cluster-state/attribute-sets.ts';
import { agentPromotionScore } from '../cluster-state/promotion-score.ts';
import type {
  Assignment,
  Clone,
  ClusterState,
  Colocation,
  Group,
  Node,
  Placement,
  Primitive,
  Reason,
  Resource,
} from '../model.ts';
import { started, stopped } from '../model.ts';
import { hasFailed } from '../report/state-tables.ts';
import { currentPresence, primitivesOf, topLevelOf } from '../resource-queries.ts';
import { collectBaseScores, forbidden, ruled, type TicketRulings, ticketRulings } from './base-scores.ts';
import { Capacity, colocatedUnassigned } from './capacity.ts';
import { ColocationSets, isAboutPromotion } from './colocation-sets.ts';
import { promote, promotionRank } from './promotion.ts';
import { addNodeScores, isEligible, type NodeScores, type ScoreTable } from './score-table.ts';

/**
 * In a circle of mandatory colocations one dependent is assigned before its primary. If that primary then runs nowhere, the
 * assignment is repeated with the dependent banned. Each repetition bans at least one more resource, so this ends.
 */
export function assignResources(cluster: ClusterState, banned: readonly Dependency[] = []): Placement {
  const table = new Table(cluster);
  for (const [dependent, colocation] of banned)
    for (const nodeIndex of cluster.nodes.keys()) table.board.ban(dependent, nodeIndex, reasonOf(colocation));
  for (const resource of table.inTurn()) table.seat(resource);
  const unmet = table.unmetDependencies().filter(([dependent]) => !banned.some(([other]) => other === dependent));
  if (unmet.length > 0) return assignResources(cluster, [...banned, ...unmet]);
  const { seats: assignments, board, scores, promotionScores } = table;
  return { assignments, scoreEntries: board.entries, scores, promotionScores };
}

/** The steps of the dependent already wait for the start of this primary (core/scheduler/transition/colocations.ts). */
const holdsBackSteps = ({ primary }: Colocation): boolean =>
  topLevelOf(primary).kind !== 'group' &&
  endsOf(primary).every(({ options, blocked }) => (options.unmanaged ?? blocked) === undefined);

type Dependency = readonly [dependent: Primitive, tie: Colocation];

const reasonOf = ({ id, primary }: Colocation): Reason => ({
  rule: 'colocation',
  by: id,
  fields: { with: primary.id },
});

/**
 * Resources are seated one after the other, the most important first, of equals in the order of the configuration; whoever
 * depends on where another one is sits down after it.
 */
export class Table {
  readonly facts: ClusterState;
  readonly board: ScoreTable;
  readonly parties: ColocationSets;
  readonly seats = new Map<Primitive, Assignment>();
  readonly promotionScores = new Map<Primitive, number>();
  readonly tickets: TicketRulings;
  readonly scores = new Map<Resource, ReadonlyMap<Node, number>>();
  readonly #capacity: Capacity | undefined;
  /** How many have been seated on each node. */
  readonly #guests: number[];
  readonly #begun = new Set<Resource>();
  /** Mandatory colocations whose dependent was assigned before its primary. */
  readonly #assumed: Dependency[] = [];

  constructor(cluster: ClusterState) {
    this.facts = cluster;
    this.board = collectBaseScores(cluster);
    this.parties = new ColocationSets(cluster, this.board);
    this.tickets = ticketRulings(cluster);
    for (const [resource, why] of this.tickets.stopped)
      for (const each of resource.kind === 'clone' ? resource.instances : [resource])
        for (const nodeIndex of cluster.nodes.keys()) this.board.ban(each, nodeIndex, why);
    this.#capacity = cluster.options.placementStrategy === 'default' ? undefined : new Capacity(cluster);
    this.#guests = cluster.nodes.map(() => 0);
  }

  /**
   * By priority, then as configured. Where capacities count, those come first that want most to stay where they run, then
   * those that want most to be on the first node, on the second and so on.
   */
  inTurn(): readonly Resource[] {
    const places = [...this.facts.nodes.keys()];
    if (this.facts.options.placementStrategy === 'balanced') places.sort(this.#capacity!.mostFreeFirst);
    return sortedBy(this.facts.resources, (resource) => {
      const points = this.#capacity && this.parties.attachment(resource);
      const wants = points
        ? [this.#here(resource), ...places].map((nodeIndex) => -(points[nodeIndex] ?? -infinity))
        : [];
      return [-resource.options.priority, ...wants];
    });
  }

  /** The place of what runs of a resource; -1 where nothing does. */
  #here(resource: Resource): number {
    const home = primitivesOf(resource).map(currentPresence).find(Boolean);
    return home === undefined ? -1 : this.facts.nodes.indexOf(home.node);
  }

  seat(resource: Resource): void {
    if (this.#begun.has(resource)) return;
    this.#begun.add(resource);
    if (resource.kind === 'clone') this.#seatClone(resource);
    else this.#seatOne(resource);
  }

  /** Dependents that were given a node in the hope that their primary would get one, which it has not. */
  unmetDependencies(): readonly Dependency[] {
    return this.#assumed.filter(([dependent, colocation]) => {
      const { node, why } = this.seats.get(dependent) ?? {};
      // A seat with a reason belongs to a resource that must not be touched.
      return (
        node !== undefined && why === undefined && this.placesOf(colocation).every((places) => places.length === 0)
      );
    });
  }

  #seatClone(clone: Clone): void {
    this.#seatLeaders(clone);
    const wanted = this.parties.wanted(clone);
    this.#record(clone, wanted);
    const own = this.parties.own(clone);
    // With one for every node, what draws the clone and others together moves nobody.
    const isFelt = ({ score: points }: Colocation): boolean => clone.max < own.length || points < 0;
    const taken = this.facts.nodes.map(() => 0);
    const offer: Offer = {
      clone,
      // Where the clone is not wanted no instance is.
      shared: own.map((points, nodeIndex) => (isEligible(wanted[nodeIndex]!) ? points : -infinity)),
      ties: this.parties.leadersOf(clone).filter((colocation) => isFelt(colocation) || colocation.score >= infinity),
      followers: this.parties.dependentsOf(clone).filter(isFelt),
      isTaken: (nodeIndex) => taken[nodeIndex]! >= clone.nodeMax,
    };
    const sit = (instance: Primitive | Group, isTaken = offer.isTaken): boolean => {
      const nodeIndex = this.#seatOne(instance, { ...offer, isTaken });
      if (nodeIndex !== undefined) taken[nodeIndex]! += 1;
      return nodeIndex !== undefined;
    };
    // Who may not be where it runs is last; of the others the fittest for promotion is first, then who runs, and well.
    const open = this.facts.nodes.filter(
      ({ unavailable: closed }, nodeIndex) => closed === undefined && isEligible(wanted[nodeIndex]!),
    );
    const queue = sortedBy(clone.instances.slice(0, clone.max), (instance) => {
      const here = this.#here(instance);
      if (here >= 0 && !isEligible(addNodeScores(own, this.parties.own(instance))[here]!)) return [1, 0, 0, 0];
      const fit = Math.max(0, ...open.map((node) => agentPromotionScore(instance, node) ?? 0));
      return [-fit, here < 0, this.facts.nodes[here]?.unavailable !== undefined, hasFailed(instance)];
    });
    const share = Math.max(1, Math.floor(clone.max / Math.max(1, wanted.filter(isEligible).length)));
    // A place that is as good as any other is kept, up to the node's share: by what runs well, and by a group in any case.
    const later = queue.filter((instance) => {
      const here = this.#here(instance);
      const { points } = this.#view(primitivesOf(instance)[0]!, offer);
      const isBest = here >= 0 && isEligible(points[here]!) && points[here] === Math.max(...points);
      const stays = isBest && (instance.kind === 'group' || !hasFailed(instance)) && taken[here]! < share;
      return !stays || !sit(instance, (nodeIndex) => offer.isTaken(nodeIndex) || nodeIndex !== here);
    });
    for (const instance of later) sit(instance);
    for (const instance of clone.instances.slice(clone.max)) sit(instance, () => true);
    if (clone.promotable) promote(offer, wanted, this);
  }

  /**
   * Whoever depends on where others are sits down after them, and they hear one after the other what those before them have
   * left to it: so that they meet where it can be with all of them.
   */
  #seatLeaders(resource: Resource): void {
    const prospect = this.board.withUnavailableBanned(this.parties.own(resource));
    for (const colocation of this.parties.leadersOf(resource)) {
      this.seat(topLevelOf(colocation.primary));
      // A clone may have an instance beside each of them.
      if (resource.kind === 'clone' || !this.#isSettled(colocation)) continue;
      this.#follow(colocation, prospect);
      this.parties.prospects.set(resource, prospect);
    }
  }

  /** Whether it is known what a colocation means for the place of its dependent; what one role dislikes, all do. */
  #isSettled(colocation: Colocation): boolean {
    const isDislike = colocation.score < 0 && colocation.score > -infinity;
    return (
      (isDislike || !isAboutPromotion(colocation)) && endsOf(colocation.primary).every((each) => this.seats.has(each))
    );
  }

  /** @returns its place; of a group that of the first member. */
  #seatOne(resource: Primitive | Group, offer?: Offer): number | undefined {
    if (resource.kind === 'group') this.#record(resource, offer?.shared ?? this.board.totalsOf(resource));
    // Members follow the first, but not to where their clone may not be: the first may just be left there.
    const rest = offer && {
      ...offer,
      shared: offer.shared.map((points) => (points > -infinity ? 0 : points)),
      ties: offer.ties.filter(({ score: points }) => points >= infinity),
      followers: [],
      isTaken: () => false,
    };
    return primitivesOf(resource).map((each, index) => this.#seatPrimitive(each, index === 0 ? offer : rest))[0];
  }

  #seatPrimitive(primitive: Primitive, offer?: Offer): number | undefined {
    for (const [nodeIndex, { unavailable: closed }] of this.facts.nodes.entries())
      if (closed) this.board.ban(primitive, nodeIndex, closed);
    this.#seatLeaders(primitive);
    for (const colocation of [...this.parties.leadersOf(primitive), ...(offer?.ties ?? [])])
      if (
        colocation.score >= infinity &&
        !isAboutPromotion(colocation) &&
        !this.#isSettled(colocation) &&
        !holdsBackSteps(colocation)
      )
        this.#assumed.push([primitive, colocation]);
    const { points, rows, first } = this.#view(primitive, offer);
    for (const { place: nodeIndex, amount, why } of rows)
      if (amount <= -infinity) this.board.ban(primitive, nodeIndex, why);
      else this.board.add(primitive, nodeIndex, amount, why);
    this.#record(primitive, points);
    this.parties.prospects.set(primitive, points);
    const nodeIndex = this.#settle(primitive, points, offer, first);
    if (nodeIndex === undefined) return undefined;
    const isSurplus = offer?.clone.instances.slice(offer.clone.max).some((each) => primitivesOf(each)[0] === primitive);
    if (!isSurplus) this.#guests[nodeIndex]! += 1;
    this.#capacity?.consume(nodeIndex, primitive.utilization);
    return nodeIndex;
  }

  /** How the places look to a resource that is about to sit down: where others are counts before what those want that follow it. */
  #view(primitive: Primitive, offer?: Offer): View {
    const own = this.board.withUnavailableBanned(this.parties.own(primitive));
    const points = (offer === undefined ? own : addNodeScores(own, offer.shared)).map((each, nodeIndex) =>
      offer?.isTaken(nodeIndex) === true ? -infinity : each,
    );
    const ties = [...this.parties.leadersOf(primitive), ...(offer?.ties ?? [])].filter((colocation) =>
      this.#isSettled(colocation),
    );
    const { parent } = primitive;
    const behind = parent?.kind === 'group' ? parent.members.slice(parent.members.indexOf(primitive) + 1) : [];
    const rows = ties.flatMap((colocation) => this.#follow(colocation, points, behind));
    const wanted = this.parties.wanted(primitive, points, offer?.followers);
    const { full = [], first } =
      this.#capacity?.check(colocatedUnassigned(primitive, this.parties, this.seats), wanted) ?? {};
    for (const nodeIndex of full)
      rows.push({
        place: nodeIndex,
        amount: -infinity,
        why: { rule: 'capacity', by: this.facts.nodes[nodeIndex]!.name },
      });
    return { points: wanted.map((each, nodeIndex) => (full.includes(nodeIndex) ? -infinity : each)), rows, first };
  }

  /** Adds what the places of the primary mean for its dependent, instance by instance. */
  #follow(colocation: Colocation, points: NodeScores, behind: readonly Primitive[] = []): View['rows'] {
    const why = reasonOf(colocation);
    const near = this.placesOf(colocation);
    const all = [...points.keys()];
    const apart = all.filter((nodeIndex) => !near.some((places) => places.includes(nodeIndex)));
    const pulls = colocation.score >= infinity ? [apart] : near.map((places) => (places.length === 0 ? all : places));
    const isRoomForAll = (wanted: NodeScores): boolean =>
      all.some(
        (nodeIndex) =>
          isEligible(wanted[nodeIndex]!) && behind.every((each) => isEligible(this.board.totalsOf(each)[nodeIndex]!)),
      );
    return pulls.flatMap((places, index) => {
      const isAbsent = colocation.score >= infinity || near[index]!.length === 0;
      const amount = isAbsent ? Math.min(0, -colocation.score) : colocation.score;
      const changed = points.map((each, nodeIndex) => (places.includes(nodeIndex) ? addScores(each, amount) : each));
      // A mere preference never keeps anything from running, nor what is behind it in its group.
      const isLost = !changed.some(isEligible) || (isRoomForAll(points) && !isRoomForAll(changed));
      if (Math.abs(colocation.score) < infinity && isLost) return [];
      points.splice(0, points.length, ...changed);
      return places.map((nodeIndex) => ({ place: nodeIndex, amount, why }));
    });
  }

  #settle(primitive: Primitive, points: NodeScores, offer: Offer | undefined, first?: number): number | undefined {
    const { options, blocked } = primitive;
    const present = currentPresence(primitive);
    const untouched = options.unmanaged ?? blocked;
    if (untouched !== undefined) {
      const assignment = { role: present?.role ?? stopped, why: untouched };
      this.seats.set(primitive, present === undefined ? assignment : { ...assignment, node: present.node });
      return present === undefined ? undefined : this.facts.nodes.indexOf(present.node);
    }
    const never = forbidden(primitive, this.facts) ?? ruled(this.tickets.stopped, primitive);
    const wasAsked = offer !== undefined && !hasFailed(primitive);
    const nodeIndex = never === undefined ? this.#best(points, present?.node, wasAsked, first) : undefined;
    if (nodeIndex === undefined) {
      const full = offer === undefined ? { rule: 'no-node' } : { rule: 'clone-node-max', by: offer.clone.id };
      this.seats.set(primitive, { role: stopped, why: never ?? this.board.lastBan(primitive) ?? full });
      return undefined;
    }
    this.seats.set(primitive, { node: this.facts.nodes[nodeIndex]!, role: started });
    return nodeIndex;
  }

  /**
   * The highest score; of equal ones where it runs, if anything speaks for that, else where fewer have been seated. Instances
   * that are well have been asked before whether they keep their node.
   */
  #best(points: NodeScores, present: Node | undefined, wasAsked: boolean, first?: number): number | undefined {
    const best = Math.max(...points);
    if (!isEligible(best)) return undefined;
    const equal = [...points.keys()].filter((nodeIndex) => points[nodeIndex] === best);
    if (equal.includes(first ?? -1)) return first;
    const here = equal.find((nodeIndex) => this.facts.nodes[nodeIndex] === present);
    if (here !== undefined && best > 0 && !wasAsked) return here;
    const strategy = this.facts.options.placementStrategy;
    if (strategy === 'minimal') return equal[0];
    const byLoad = sortedBy(equal, (nodeIndex) => [this.#guests[nodeIndex]!, nodeIndex !== here]);
    return (strategy === 'balanced' ? byLoad.sort(this.#capacity!.mostFreeFirst) : byLoad)[0];
  }

  #record(resource: Resource, points: NodeScores): void {
    this.scores.set(resource, new Map(this.facts.nodes.map((node, nodeIndex) => [node, points[nodeIndex]!])));
  }

  /** The places that count as that of the primary, for each of its instances: the best to be promoted first. */
  placesOf({ primary, primaryRole, attribute, score: points }: Colocation): number[][] {
    const ends = sortedBy(endsOf(primary), (each) => promotionRank(each, this.promotionScores.get(each)));
    return ends.map((primitive) => {
      // A clone has others to rely on than one that is blocked, or frozen without its ticket.
      const isStuck = primitive.blocked !== undefined || primitive.options.unmanaged?.rule === 'ticket';
      if (primary.kind === 'clone' && points >= infinity && isStuck) return [];
      const { node, role } = this.seats.get(primitive) ?? {};
      if (node === undefined || (primaryRole !== undefined && role !== primaryRole)) return [];
      const key =
        primary.kind === 'clone' && points >= infinity && !node.attributes.has(attribute) ? '#uname' : attribute;
      const isSame = (other: Node): boolean => other.attributes.get(key) === node.attributes.get(key);
      return [...this.facts.nodes.keys()].filter((nodeIndex) => isSame(this.facts.nodes[nodeIndex]!));
    });
  }
}

interface View {
  readonly points: NodeScores;
  /** Its first choice among equals. */
  readonly first: number | undefined;
  /** What the places of others have to do with it. */
  readonly rows: { readonly place: number; readonly amount: number; readonly why: Reason }[];
}

/** What a clone has for its instances: what it wants itself, and the places that are still free. */
export interface Offer {
  readonly clone: Clone;
  readonly shared: NodeScores;
  /** What it depends on. */
  readonly ties: readonly Colocation[];
  /** What depends on it. */
  readonly followers: readonly Colocation[];
  readonly isTaken: (assignResources: number) => boolean;
}

/** What must run for the others to be beside it: of a cloned group the first member, and no instance beyond clone-max. */
function endsOf(resource: Resource): readonly Primitive[] {
  if (resource.kind === 'clone') return resource.instances.slice(0, resource.max).flatMap(endsOf);
  return primitivesOf(resource).slice(0, 1);
}
