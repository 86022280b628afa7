/**
 * Reads the CIB's constraints into the simple forms of `constraint-model.ts`, before the scheduler places anything.
 * Resource sets, tags, templates and patterns are expanded, and rules are evaluated. For example, an ordered set `a b
 * c` becomes the orders `a` then `b` and `b` then `c`, each followed by its reverse for stopping.
 */

import { compilePosixPattern } from '../../base/posix-pattern.ts';
import { primitivesIn } from '../../cib/ignored-settings.ts';
import { primitiveWithId } from '../../cib/lookup.ts';
import type {
  ColocationConstraint,
  Constraint,
  LocationConstraint,
  OrderConstraint,
  ResourceSet,
  Rule,
  TicketConstraint,
} from '../../cib/model.ts';
import { infinity, parseBoolean, parseRole, parseScore } from '../../cib/values.ts';
import { append } from '../collections.ts';
import {
  type Colocation,
  type Location,
  type Node,
  type Order,
  type OrderedAction,
  type Primitive,
  promoted,
  type Resource,
  type Role,
  type TicketDependency,
} from '../model.ts';
import { enclosingClone, untouchableReason } from '../resource-queries.ts';
import { type CibReader, optional } from './cib-reader.ts';
import { isPassiveDevice } from './nodes.ts';
import { rolesByName } from './operations.ts';
import { type RuleContext, resolveRule, ruleHolds } from './rules.ts';

export interface Constraints {
  readonly locations: Location[];
  readonly colocations: Colocation[];
  readonly orders: Order[];
  readonly tickets: TicketDependency[];
}

export function readConstraints(
  cibReader: CibReader,
  nodes: readonly Node[],
  resourceById: ReadonlyMap<string, Resource>,
): Constraints {
  const reader = new ConstraintReader(cibReader, nodes, resourceById);
  // A passive fence device keeps its location constraints, which say where it is shown. No other constraint sees it.
  const others = new Map([...resourceById].filter(([, resource]) => !isPassiveDevice(resource, nodes)));
  const otherReader = new ConstraintReader(cibReader, nodes, others);
  for (const constraint of cibReader.cib.configuration.constraints)
    (constraint.kind === 'location' ? reader : otherReader).read(constraint);
  for (const resource of resourceById.values())
    if (resource.kind === 'primitive') otherReader.colocateWithContainer(resource);
  return { ...otherReader.constraints, locations: reader.constraints.locations };
}

type ResolvedSet = ResourceSet & { readonly resources: readonly Resource[] };

class ConstraintReader {
  readonly constraints: Constraints = { locations: [], colocations: [], orders: [], tickets: [] };
  readonly #cibReader: CibReader;
  readonly #nodes: readonly Node[];
  readonly #resourceById: ReadonlyMap<string, Resource>;
  readonly #tags: ReadonlyMap<string, readonly string[]>;

  constructor(cibReader: CibReader, nodes: readonly Node[], resourceById: ReadonlyMap<string, Resource>) {
    this.#cibReader = cibReader;
    this.#nodes = nodes;
    this.#resourceById = resourceById;
    const { tags, resources } = cibReader.cib.configuration;
    const named = new Map(tags.map(({ id, references }) => [id, [...references]]));
    // A reference to a template stands for every primitive that uses it.
    for (const { id, template } of resources.flatMap(primitivesIn))
      if (template !== undefined) append(named, template, id);
    this.#tags = named;
  }

  read(constraint: Constraint): void {
    // A constraint with a `<lifetime>` applies only while at least one of its rules holds.
    const lifetime = 'lifetime' in constraint ? constraint.lifetime : undefined;
    if (lifetime?.some((rule) => ruleHolds(rule, this.#cibReader.context)) === false) return;
    if (constraint.kind === 'location') this.#readLocation(constraint);
    else if (constraint.kind === 'colocation') this.#readColocation(constraint);
    else if (constraint.kind === 'order') this.#readOrder(constraint);
    else this.#readTicket(constraint);
  }

  /**
   * Colocates a resource with the container that its meta attribute `container` names, unless the resource is unmanaged
   * or blocked.
   */
  colocateWithContainer(resource: Primitive): void {
    const container = this.#find(resource.options.meta.get('container') ?? '');
    if (container === undefined || untouchableReason(resource) !== undefined) return;
    const about = { kind: 'colocation', id: `${resource.id}-container`, influence: 'true', sets: [] } as const;
    this.#addColocation(about, resource, undefined, container, undefined, infinity);
  }

  /** Returns the resources that an ID refers to: one resource, or those of a tag or template. */
  #resolve(reference: string | undefined): readonly Resource[] {
    if (reference === undefined) return [];
    const resource = this.#find(reference);
    if (resource !== undefined) return [resource];
    return (this.#tags.get(reference) ?? []).flatMap((id) => this.#find(id) ?? []);
  }

  /** Returns the resource with this ID. A reference to a resource inside a clone means the whole clone. */
  #find(id: string): Resource | undefined {
    const resource = this.#resourceById.get(id) ?? this.#resourceById.get(`${id}:0`);
    if (resource === undefined || resource.removed) return undefined;
    return enclosingClone(resource) ?? resource;
  }

  /** Returns a set with its members as resources. A set with `id-ref` stands for the set that has that ID. */
  #set(written: ResourceSet): ResolvedSet {
    const set =
      written.idRef === undefined ? written : (this.#cibReader.references.get<never>(written.idRef) ?? written);
    return { ...set, resources: set.members.flatMap((member) => this.#resolve(member)) };
  }

  // ---- Location

  #readLocation(constraint: LocationConstraint): void {
    const { resource, resourcePattern, role: roleName, sets } = constraint;
    for (const member of [...this.#resolve(resource), ...this.#matching(resourcePattern)])
      this.#addLocation(constraint, member, roleName);
    for (const set of sets.map((written) => this.#set(written)))
      for (const member of set.resources) this.#addLocation(constraint, member, set.role ?? roleName);
  }

  /**
   * Returns the top-level resources that match `rsc-pattern`. A leading `!` inverts it, and an invalid one matches
   * none.
   */
  #matching(pattern: string | undefined): Resource[] {
    if (pattern === undefined) return [];
    const inverted = pattern.startsWith('!');
    const expression = compilePosixPattern(inverted ? pattern.slice(1) : pattern);
    if (expression === undefined) return [];
    return [...this.#resourceById.values()].filter(
      ({ id, parent, removed }) => parent === undefined && !removed && expression.test(id) !== inverted,
    );
  }

  #addLocation(constraint: LocationConstraint, resource: Resource, roleName: string | undefined): void {
    const { id, node, score, rules, resourceDiscovery } = constraint;
    const discovery = resourceDiscovery === 'never' || resourceDiscovery === 'exclusive' ? resourceDiscovery : 'always';
    const add = (scores: Map<Node, number>, locationRole: string | undefined): void => {
      const promotedOnly = parseRole(locationRole) === 'Promoted';
      // `resource-discovery=exclusive` restricts the resource to the named nodes, so it matters even if none matches.
      if (scores.size > 0 || discovery === 'exclusive')
        this.constraints.locations.push({ id, resource, promotedOnly, scores, discovery });
    };
    if (rules.length === 0) {
      const namedNodes = this.#nodes.filter(({ name }) => name.toLowerCase() === node?.toLowerCase());
      add(new Map(namedNodes.map((match) => [match, parseScore(score) ?? 0])), roleName);
      return;
    }
    const readParams = (): ReadonlyMap<string, string> => this.#params(resource);
    for (const rule of rules.map((written) => resolveRule(written, this.#cibReader.context))) {
      // Instances of a promotable clone are promoted or unpromoted, so a rule for the role Started never applies.
      if (rule.role === 'Started' && resource.kind === 'clone' && resource.promotable) continue;
      const scores = new Map<Node, number>();
      for (const candidate of this.#nodes) {
        const context: RuleContext = {
          ...this.#cibReader.context,
          attributes: candidate.attributes,
          meta: resource.options.meta,
          // Few rules use parameters, so they are read on demand.
          get params() {
            return readParams();
          },
        };
        if (ruleHolds(rule, context)) scores.set(candidate, ruleScore(rule, context));
      }
      add(scores, rule.role ?? roleName);
    }
  }

  #params({ name }: Resource): ReadonlyMap<string, string> {
    const written = primitiveWithId(this.#cibReader.cib, name);
    // `pairs` evaluates the attribute sets and their rules into one map of names and values.
    return this.#cibReader.pairs(written?.params ?? []);
  }

  // ---- Colocation

  #readColocation(constraint: ColocationConstraint): void {
    const score = parseScore(constraint.score) ?? 0;
    if (constraint.sets.length === 0) {
      const dependents = this.#resolve(constraint.dependent);
      const primaries = this.#resolve(constraint.primary);
      // A colocation between two tags or templates is ambiguous, and is ignored. Resource sets express that.
      if (dependents.length > 1 && primaries.length > 1) return;
      for (const dependent of dependents)
        for (const primary of primaries)
          this.#addColocation(constraint, dependent, constraint.dependentRole, primary, constraint.primaryRole, score);
      return;
    }
    const sets = constraint.sets.map((set) => this.#set(set));
    for (const set of sets) {
      const within = set.score === undefined ? score : (parseScore(set.score) ?? 0);
      if (set.sequential !== undefined && parseBoolean(set.sequential) === false) continue;
      for (const [index, resource] of set.resources.entries()) {
        const before = set.resources[index - 1];
        // Within a set, each resource depends on the previous one. A negative score applies to every pair.
        if (within < 0)
          for (const other of set.resources.slice(0, index))
            this.#addColocation(constraint, resource, set.role, other, set.role, within);
        else if (before !== undefined) this.#addColocation(constraint, resource, set.role, before, set.role, within);
      }
    }
    for (const [index, set] of sets.entries()) {
      const next = sets[index + 1];
      if (next === undefined) continue;
      // Between sets, the earlier set depends on the later one.
      for (const dependent of membersAtEnd(set, 'first'))
        for (const primary of membersAtEnd(next, 'last'))
          this.#addColocation(constraint, dependent, set.role, primary, next.role, score);
    }
  }

  #addColocation(
    constraint: ColocationConstraint,
    dependent: Resource,
    dependentRoleName: string | undefined,
    primary: Resource,
    primaryRoleName: string | undefined,
    score: number,
  ): void {
    if (dependent === primary || score === 0) return;
    this.constraints.colocations.push({
      id: constraint.id,
      dependent,
      primary,
      ...optional('dependentRole', roleLimitOf(dependentRoleName)),
      ...optional('primaryRole', roleLimitOf(primaryRoleName)),
      score,
      attribute: constraint.nodeAttribute ?? '#uname',
      // With `influence`, the dependent's preferences count when the primary is placed.
      influence: parseBoolean(constraint.influence) ?? dependent.options.critical,
    });
  }

  // ---- Order

  #readOrder(constraint: OrderConstraint): void {
    const kind = kindOf(constraint);
    const symmetrical = parseBoolean(constraint.symmetrical) ?? kind !== 'serialize';
    const about = { id: constraint.id, kind, symmetrical, anyOf: false };
    if (constraint.sets.length === 0) {
      const firstAction = actionOf(constraint.firstAction) ?? 'start';
      const thenAction = actionOf(constraint.thenAction) ?? firstAction;
      for (const then of this.#resolve(constraint.then))
        for (const first of this.#resolve(constraint.first)) {
          const cloneMin = first.kind === 'clone' ? first.min : 0;
          const anyOf = cloneMin > 0 || (first.kind === 'clone' && parseBoolean(constraint.requireAll) === false);
          this.#addOrder({ ...about, anyOf, cloneMin }, [first], firstAction, then, thenAction);
        }
      return;
    }
    const sets = constraint.sets.map((set) => this.#set(set));
    for (const [index, set] of sets.entries()) {
      const action = actionOf(set.action) ?? 'start';
      const isSequential = parseBoolean(set.sequential) ?? true;
      const within = { ...about, kind: set.kind === undefined ? kind : kindOf({ orderKind: set.kind }) };
      if (isSequential)
        for (const [position, then] of set.resources.entries())
          if (position > 0) this.#addOrder(within, [set.resources[position - 1]!], action, then, action);
      const before = sets[index - 1];
      if (before === undefined) continue;
      const earlierAction = actionOf(before.action) ?? 'start';
      const anyOf = parseBoolean(before.requireAll) === false;
      // With an explicit `sequential=true`, the order inside a set makes it enough to link its last member to the first
      // of the next set.
      const earlierMembers = !anyOf && parseBoolean(before.sequential) ? before.resources.slice(-1) : before.resources;
      const laterMembers = !anyOf && parseBoolean(set.sequential) ? set.resources.slice(0, 1) : set.resources;
      // With require-all=false, the earlier members are alternatives in one order. Otherwise each gets an order of its
      // own.
      const alternatives = anyOf ? [earlierMembers] : earlierMembers.map((member) => [member]);
      for (const then of laterMembers)
        for (const first of alternatives) this.#addOrder({ ...about, anyOf }, first, earlierAction, then, action);
    }
  }

  #addOrder(
    { symmetrical, ...about }: Pick<Order, 'id' | 'kind' | 'anyOf' | 'cloneMin'> & { readonly symmetrical: boolean },
    first: readonly Resource[],
    firstAction: OrderedAction,
    then: Resource,
    thenAction: OrderedAction,
  ): void {
    // With require-all=false or clone-min, the start is mandatory whatever `kind` says. If one of the alternatives is a
    // group, it always counts as enough, so the order is only optional.
    const anyOfKind = first.some(isGroup) ? 'optional' : 'mandatory';
    const kind = about.anyOf && firstAction === 'start' ? anyOfKind : about.kind;
    this.constraints.orders.push({ ...about, kind, first, firstAction, then, thenAction, reverse: false });
    if (!symmetrical) return;
    for (const member of first)
      this.constraints.orders.push({
        id: about.id,
        first: [then],
        firstAction: opposite[thenAction],
        then: member,
        thenAction: opposite[firstAction],
        // With require-all=false, another alternative may still be running, so stopping one must not force a stop.
        kind: about.anyOf && !about.cloneMin ? 'optional' : about.kind,
        anyOf: false,
        reverse: true,
      });
  }

  // ---- Tickets

  #readTicket(constraint: TicketConstraint): void {
    const state = this.#cibReader.cib.status.tickets.find(({ id }) => id === constraint.ticket)?.attributes ?? {};
    const add = (resource: Resource, roleName: string | undefined): void => {
      const role = roleName === undefined ? undefined : rolesByName[parseRole(roleName) ?? 'Started'];
      const policy = constraint.lossPolicy?.toLowerCase();
      // `loss-policy=fence` falls back to a stop if fencing is disabled, as does an unknown policy.
      const canFence = policy === 'fence' && this.#cibReader.options.fencing;
      const onLoss = canFence || policy === 'freeze' || policy === 'demote' ? policy : 'stop';
      this.constraints.tickets.push({
        id: constraint.id,
        ticket: constraint.ticket,
        resource,
        ...(role === undefined ? {} : { role }),
        granted: parseBoolean(state['granted']) === true,
        standby: parseBoolean(state['standby']) === true,
        onLoss: policy === undefined && role === promoted ? 'demote' : onLoss,
      });
    };
    for (const resource of this.#resolve(constraint.resource)) add(resource, constraint.role);
    for (const set of constraint.sets.map((written) => this.#set(written)))
      for (const resource of set.resources) add(resource, set.role);
  }
}

const opposite: Readonly<Record<OrderedAction, OrderedAction>> = {
  start: 'stop',
  stop: 'start',
  promote: 'demote',
  demote: 'promote',
};

function actionOf(text: string | undefined): OrderedAction | undefined {
  return text !== undefined && Object.hasOwn(opposite, text) ? (text as OrderedAction) : undefined;
}

/** Without `kind`, the legacy `score` decides: an order with a score of zero or less is optional. */
function kindOf({ orderKind, score }: Pick<OrderConstraint, 'orderKind' | 'score'>): Order['kind'] {
  const kind = orderKind?.toLowerCase();
  if (kind === 'optional' || kind === 'serialize') return kind;
  return kind === undefined && score !== undefined && (parseScore(score) ?? 0) <= 0 ? 'optional' : 'mandatory';
}

/**
 * Returns a rule's `score`, or the node's value of `score-attribute`. A resource parameter of that name gives the
 * attribute's real name. A node without the attribute is banned.
 */
function ruleScore({ score, scoreAttribute }: Rule, context: RuleContext): number {
  if (scoreAttribute === undefined) return parseScore(score) ?? 0;
  const value = context.attributes?.get(context.params?.get(scoreAttribute) ?? scoreAttribute);
  return value === undefined ? -infinity : (parseScore(value) ?? 0);
}

/**
 * Returns the members that connect a set to its neighbour: one end of a sequential set, or all members of any other.
 */
function membersAtEnd(set: ResolvedSet, end: 'first' | 'last'): readonly Resource[] {
  if (parseBoolean(set.sequential) === false) return set.resources;
  return end === 'first' ? set.resources.slice(0, 1) : set.resources.slice(-1);
}

const isGroup = (resource: Resource): boolean =>
  resource.kind === 'clone' ? resource.instances.some(isGroup) : resource.kind === 'group';

/** Returns the role to which a colocation is limited. `Started` means any role. */
function roleLimitOf(roleName: string | undefined): Role | undefined {
  const known = parseRole(roleName);
  return known === undefined || known === 'Started' ? undefined : rolesByName[known];
}
