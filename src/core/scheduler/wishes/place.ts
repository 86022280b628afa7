/** Layer 2: who is to be where, and how high. */
import { addScores, infinity } from '../../cib/values.ts';
import { fitnessOf } from '../facts/fitness.ts';
import { ranked } from '../facts/sets.ts';
import type { Clone, Colocation, Facts, Group, Node, Placement, Primitive, Reason, Resource, Seat } from '../model.ts';
import { started, stopped } from '../model.ts';
import { homeOf, primitivesOf, topOf } from '../resource-queries.ts';
import { hasFailed } from '../tables.ts';
import { added, type Board, isUsable, type Points } from './board.ts';
import { Capacity, partyOf } from './capacity.ts';
import { ColocationSets, isAboutPromotion } from './colocation-sets.ts';
import { promote, promotionRank } from './promotion.ts';
import { collectWishes, forbidden, ruled, type TicketRulings, ticketRulings } from './wishes.ts';

/**
 * In a circle of mandatory colocations one dependent is assigned before its primary. If that primary then runs nowhere, the
 * assignment is repeated with the dependent banned. Each repetition bans at least one more resource, so this ends.
 */
export function place(facts: Facts, banned: readonly Dependency[] = []): Placement {
  const table = new Table(facts);
  for (const [dependent, colocation] of banned)
    for (const place of facts.nodes.keys()) table.board.ban(dependent, place, reasonOf(colocation));
  for (const resource of table.inTurn()) table.seat(resource);
  const unmet = table.unmetDependencies().filter(([dependent]) => !banned.some(([other]) => other === dependent));
  if (unmet.length > 0) return place(facts, [...banned, ...unmet]);
  const { seats, board, scores, promotionScores } = table;
  return { seats, wishes: board.wishes, scores, promotionScores };
}

/** The steps of the dependent already wait for the start of this primary (needs/colocations.ts). */
const holdsBackSteps = ({ primary }: Colocation): boolean =>
  topOf(primary).kind !== 'group' &&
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
  readonly facts: Facts;
  readonly board: Board;
  readonly parties: ColocationSets;
  readonly seats = new Map<Primitive, Seat>();
  readonly promotionScores = new Map<Primitive, number>();
  readonly tickets: TicketRulings;
  readonly scores = new Map<Resource, ReadonlyMap<Node, number>>();
  readonly #capacity: Capacity | undefined;
  /** How many have been seated on each node. */
  readonly #guests: number[];
  readonly #begun = new Set<Resource>();
  /** Mandatory colocations whose dependent was assigned before its primary. */
  readonly #assumed: Dependency[] = [];

  constructor(facts: Facts) {
    this.facts = facts;
    this.board = collectWishes(facts);
    this.parties = new ColocationSets(facts, this.board);
    this.tickets = ticketRulings(facts);
    for (const [resource, why] of this.tickets.stopped)
      for (const each of resource.kind === 'clone' ? resource.instances : [resource])
        for (const place of facts.nodes.keys()) this.board.ban(each, place, why);
    this.#capacity = facts.options.placementStrategy === 'default' ? undefined : new Capacity(facts);
    this.#guests = facts.nodes.map(() => 0);
  }

  /**
   * By priority, then as configured. Where capacities count, those come first that want most to stay where they run, then
   * those that want most to be on the first node, on the second and so on.
   */
  inTurn(): readonly Resource[] {
    const places = [...this.facts.nodes.keys()];
    if (this.facts.options.placementStrategy === 'balanced') places.sort(this.#capacity!.roomiestFirst);
    return ranked(this.facts.resources, (resource) => {
      const points = this.#capacity && this.parties.attachment(resource);
      const wants = points ? [this.#here(resource), ...places].map((place) => -(points[place] ?? -infinity)) : [];
      return [-resource.options.priority, ...wants];
    });
  }

  /** The place of what runs of a resource; -1 where nothing does. */
  #here(resource: Resource): number {
    const home = primitivesOf(resource).map(homeOf).find(Boolean);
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
    const isFelt = ({ points }: Colocation): boolean => clone.max < own.length || points < 0;
    const taken = this.facts.nodes.map(() => 0);
    const offer: Offer = {
      clone,
      // Where the clone is not wanted no instance is.
      shared: own.map((points, place) => (isUsable(wanted[place]!) ? points : -infinity)),
      ties: this.parties.leadersOf(clone).filter((colocation) => isFelt(colocation) || colocation.points >= infinity),
      followers: this.parties.dependentsOf(clone).filter(isFelt),
      isTaken: (place) => taken[place]! >= clone.nodeMax,
    };
    const sit = (instance: Primitive | Group, isTaken = offer.isTaken): boolean => {
      const place = this.#seatOne(instance, { ...offer, isTaken });
      if (place !== undefined) taken[place]! += 1;
      return place !== undefined;
    };
    // Who may not be where it runs is last; of the others the fittest for promotion is first, then who runs, and well.
    const open = this.facts.nodes.filter(({ closed }, place) => closed === undefined && isUsable(wanted[place]!));
    const queue = ranked(clone.instances.slice(0, clone.max), (instance) => {
      const here = this.#here(instance);
      if (here >= 0 && !isUsable(added(own, this.parties.own(instance))[here]!)) return [1, 0, 0, 0];
      const fit = Math.max(0, ...open.map((node) => fitnessOf(instance, node) ?? 0));
      return [-fit, here < 0, this.facts.nodes[here]?.closed !== undefined, hasFailed(instance)];
    });
    const share = Math.max(1, Math.floor(clone.max / Math.max(1, wanted.filter(isUsable).length)));
    // A place that is as good as any other is kept, up to the node's share: by what runs well, and by a group in any case.
    const later = queue.filter((instance) => {
      const here = this.#here(instance);
      const { points } = this.#view(primitivesOf(instance)[0]!, offer);
      const isBest = here >= 0 && isUsable(points[here]!) && points[here] === Math.max(...points);
      const stays = isBest && (instance.kind === 'group' || !hasFailed(instance)) && taken[here]! < share;
      return !stays || !sit(instance, (place) => offer.isTaken(place) || place !== here);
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
    const prospect = this.board.open(this.parties.own(resource));
    for (const colocation of this.parties.leadersOf(resource)) {
      this.seat(topOf(colocation.primary));
      // A clone may have an instance beside each of them.
      if (resource.kind === 'clone' || !this.#isSettled(colocation)) continue;
      this.#follow(colocation, prospect);
      this.parties.prospects.set(resource, prospect);
    }
  }

  /** Whether it is known what a colocation means for the place of its dependent; what one role dislikes, all do. */
  #isSettled(colocation: Colocation): boolean {
    const isDislike = colocation.points < 0 && colocation.points > -infinity;
    return (
      (isDislike || !isAboutPromotion(colocation)) && endsOf(colocation.primary).every((each) => this.seats.has(each))
    );
  }

  /** @returns its place; of a group that of the first member. */
  #seatOne(resource: Primitive | Group, offer?: Offer): number | undefined {
    if (resource.kind === 'group') this.#record(resource, offer?.shared ?? this.board.of(resource));
    // Members follow the first, but not to where their clone may not be: the first may just be left there.
    const rest = offer && {
      ...offer,
      shared: offer.shared.map((points) => (points > -infinity ? 0 : points)),
      ties: offer.ties.filter(({ points }) => points >= infinity),
      followers: [],
      isTaken: () => false,
    };
    return primitivesOf(resource).map((each, index) => this.#seatPrimitive(each, index === 0 ? offer : rest))[0];
  }

  #seatPrimitive(primitive: Primitive, offer?: Offer): number | undefined {
    for (const [place, { closed }] of this.facts.nodes.entries()) if (closed) this.board.ban(primitive, place, closed);
    this.#seatLeaders(primitive);
    for (const colocation of [...this.parties.leadersOf(primitive), ...(offer?.ties ?? [])])
      if (
        colocation.points >= infinity &&
        !isAboutPromotion(colocation) &&
        !this.#isSettled(colocation) &&
        !holdsBackSteps(colocation)
      )
        this.#assumed.push([primitive, colocation]);
    const { points, rows, first } = this.#view(primitive, offer);
    for (const { place, amount, why } of rows)
      if (amount <= -infinity) this.board.ban(primitive, place, why);
      else this.board.add(primitive, place, amount, why);
    this.#record(primitive, points);
    this.parties.prospects.set(primitive, points);
    const place = this.#settle(primitive, points, offer, first);
    if (place === undefined) return undefined;
    const isSurplus = offer?.clone.instances.slice(offer.clone.max).some((each) => primitivesOf(each)[0] === primitive);
    if (!isSurplus) this.#guests[place]! += 1;
    this.#capacity?.take(place, primitive.demand);
    return place;
  }

  /** How the places look to a resource that is about to sit down: where others are counts before what those want that follow it. */
  #view(primitive: Primitive, offer?: Offer): View {
    const own = this.board.open(this.parties.own(primitive));
    const points = (offer === undefined ? own : added(own, offer.shared)).map((each, place) =>
      offer?.isTaken(place) === true ? -infinity : each,
    );
    const ties = [...this.parties.leadersOf(primitive), ...(offer?.ties ?? [])].filter((colocation) =>
      this.#isSettled(colocation),
    );
    const { parent } = primitive;
    const behind = parent?.kind === 'group' ? parent.members.slice(parent.members.indexOf(primitive) + 1) : [];
    const rows = ties.flatMap((colocation) => this.#follow(colocation, points, behind));
    const wanted = this.parties.wanted(primitive, points, offer?.followers);
    const { full = [], first } = this.#capacity?.offer(partyOf(primitive, this.parties, this.seats), wanted) ?? {};
    for (const place of full)
      rows.push({ place, amount: -infinity, why: { rule: 'capacity', by: this.facts.nodes[place]!.name } });
    return { points: wanted.map((each, place) => (full.includes(place) ? -infinity : each)), rows, first };
  }

  /** Adds what the places of the primary mean for its dependent, instance by instance. */
  #follow(colocation: Colocation, points: Points, behind: readonly Primitive[] = []): View['rows'] {
    const why = reasonOf(colocation);
    const near = this.placesOf(colocation);
    const all = [...points.keys()];
    const apart = all.filter((place) => !near.some((places) => places.includes(place)));
    const pulls = colocation.points >= infinity ? [apart] : near.map((places) => (places.length === 0 ? all : places));
    const isRoomForAll = (wanted: Points): boolean =>
      all.some((place) => isUsable(wanted[place]!) && behind.every((each) => isUsable(this.board.of(each)[place]!)));
    return pulls.flatMap((places, index) => {
      const isAbsent = colocation.points >= infinity || near[index]!.length === 0;
      const amount = isAbsent ? Math.min(0, -colocation.points) : colocation.points;
      const changed = points.map((each, place) => (places.includes(place) ? addScores(each, amount) : each));
      // A mere preference never keeps anything from running, nor what is behind it in its group.
      const isLost = !changed.some(isUsable) || (isRoomForAll(points) && !isRoomForAll(changed));
      if (Math.abs(colocation.points) < infinity && isLost) return [];
      points.splice(0, points.length, ...changed);
      return places.map((place) => ({ place, amount, why }));
    });
  }

  #settle(primitive: Primitive, points: Points, offer: Offer | undefined, first?: number): number | undefined {
    const { options, blocked } = primitive;
    const present = homeOf(primitive);
    const untouched = options.unmanaged ?? blocked;
    if (untouched !== undefined) {
      const seat = { rung: present?.rung ?? stopped, why: untouched };
      this.seats.set(primitive, present === undefined ? seat : { ...seat, node: present.node });
      return present === undefined ? undefined : this.facts.nodes.indexOf(present.node);
    }
    const never = forbidden(primitive, this.facts) ?? ruled(this.tickets.stopped, primitive);
    const wasAsked = offer !== undefined && !hasFailed(primitive);
    const place = never === undefined ? this.#best(points, present?.node, wasAsked, first) : undefined;
    if (place === undefined) {
      const full = offer === undefined ? { rule: 'no-node' } : { rule: 'clone-node-max', by: offer.clone.id };
      this.seats.set(primitive, { rung: stopped, why: never ?? this.board.lastBan(primitive) ?? full });
      return undefined;
    }
    this.seats.set(primitive, { node: this.facts.nodes[place]!, rung: started });
    return place;
  }

  /**
   * The highest score; of equal ones where it runs, if anything speaks for that, else where fewer have been seated. Instances
   * that are well have been asked before whether they keep their node.
   */
  #best(points: Points, present: Node | undefined, wasAsked: boolean, first?: number): number | undefined {
    const best = Math.max(...points);
    if (!isUsable(best)) return undefined;
    const equal = [...points.keys()].filter((place) => points[place] === best);
    if (equal.includes(first ?? -1)) return first;
    const here = equal.find((place) => this.facts.nodes[place] === present);
    if (here !== undefined && best > 0 && !wasAsked) return here;
    const strategy = this.facts.options.placementStrategy;
    if (strategy === 'minimal') return equal[0];
    const byLoad = ranked(equal, (place) => [this.#guests[place]!, place !== here]);
    return (strategy === 'balanced' ? byLoad.sort(this.#capacity!.roomiestFirst) : byLoad)[0];
  }

  #record(resource: Resource, points: Points): void {
    this.scores.set(resource, new Map(this.facts.nodes.map((node, place) => [node, points[place]!])));
  }

  /** The places that count as that of the primary, for each of its instances: the best to be promoted first. */
  placesOf({ primary, primaryRung, attribute, points }: Colocation): number[][] {
    const ends = ranked(endsOf(primary), (each) => promotionRank(each, this.promotionScores.get(each)));
    return ends.map((primitive) => {
      // A clone has others to rely on than one that is blocked, or frozen without its ticket.
      const isStuck = primitive.blocked !== undefined || primitive.options.unmanaged?.rule === 'ticket';
      if (primary.kind === 'clone' && points >= infinity && isStuck) return [];
      const { node, rung } = this.seats.get(primitive) ?? {};
      if (node === undefined || (primaryRung !== undefined && rung !== primaryRung)) return [];
      const key =
        primary.kind === 'clone' && points >= infinity && !node.attributes.has(attribute) ? '#uname' : attribute;
      const isSame = (other: Node): boolean => other.attributes.get(key) === node.attributes.get(key);
      return [...this.facts.nodes.keys()].filter((place) => isSame(this.facts.nodes[place]!));
    });
  }
}

interface View {
  readonly points: Points;
  /** Its first choice among equals. */
  readonly first: number | undefined;
  /** What the places of others have to do with it. */
  readonly rows: { readonly place: number; readonly amount: number; readonly why: Reason }[];
}

/** What a clone has for its instances: what it wants itself, and the places that are still free. */
export interface Offer {
  readonly clone: Clone;
  readonly shared: Points;
  /** What it depends on. */
  readonly ties: readonly Colocation[];
  /** What depends on it. */
  readonly followers: readonly Colocation[];
  readonly isTaken: (place: number) => boolean;
}

/** What must run for the others to be beside it: of a cloned group the first member, and no instance beyond clone-max. */
function endsOf(resource: Resource): readonly Primitive[] {
  if (resource.kind === 'clone') return resource.instances.slice(0, resource.max).flatMap(endsOf);
  return primitivesOf(resource).slice(0, 1);
}
