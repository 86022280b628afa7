/** Constraints with their sets, tags, patterns and rules worked out: rows about two resources, or one and the nodes. */

import { primitivesIn } from '../../cib/ignored-settings.ts';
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
import type {
  Colocation,
  Location,
  Node,
  Order,
  OrderedAction,
  Primitive,
  Resource,
  Rung,
  TicketDemand,
} from '../model.ts';
import { promoted } from '../model.ts';
import { handsOff } from '../resource-queries.ts';
import { cloneAround } from '../tables.ts';
import { rungs } from './operations.ts';
import { optional, type Reading } from './reading.ts';
import { type RuleContext, referred, ruleHolds } from './rules.ts';
import { append } from './sets.ts';

export interface Constraints {
  readonly locations: Location[];
  readonly colocations: Colocation[];
  readonly orders: Order[];
  readonly tickets: TicketDemand[];
}

export function readConstraints(
  reading: Reading,
  nodes: readonly Node[],
  resourceById: ReadonlyMap<string, Resource>,
): Constraints {
  const reader = new ConstraintReader(reading, nodes, resourceById);
  for (const constraint of reading.cib.configuration.constraints) reader.read(constraint);
  for (const resource of resourceById.values()) if (resource.kind === 'primitive') reader.contain(resource);
  return reader.rows;
}

type NamedSet = ResourceSet & { readonly resources: readonly Resource[] };

class ConstraintReader {
  readonly rows: Constraints = { locations: [], colocations: [], orders: [], tickets: [] };
  readonly #reading: Reading;
  readonly #nodes: readonly Node[];
  readonly #resourceById: ReadonlyMap<string, Resource>;
  readonly #tags: ReadonlyMap<string, readonly string[]>;

  constructor(reading: Reading, nodes: readonly Node[], resourceById: ReadonlyMap<string, Resource>) {
    this.#reading = reading;
    this.#nodes = nodes;
    this.#resourceById = resourceById;
    const { tags, resources } = reading.cib.configuration;
    const named = new Map(tags.map(({ id, references }) => [id, [...references]]));
    // A template stands for every primitive that is made from it.
    for (const { id, template } of resources.flatMap(primitivesIn))
      if (template !== undefined) append(named, template, id);
    this.#tags = named;
  }

  read(constraint: Constraint): void {
    const lifetime = 'lifetime' in constraint ? constraint.lifetime : undefined;
    if (lifetime?.some((rule) => ruleHolds(rule, this.#reading.context)) === false) return;
    if (constraint.kind === 'location') this.#location(constraint);
    else if (constraint.kind === 'colocation') this.#colocation(constraint);
    else if (constraint.kind === 'order') this.#order(constraint);
    else this.#ticket(constraint);
  }

  /** What runs inside a container is where the container is. */
  contain(resource: Primitive): void {
    const container = this.#find(resource.options.meta.get('container') ?? '');
    if (container === undefined || handsOff(resource) !== undefined) return;
    const about = { kind: 'colocation', id: `${resource.id}-container`, influence: 'true', sets: [] } as const;
    this.#together(about, resource, undefined, container, undefined, infinity);
  }

  /** The resources that a reference stands for: one, or those of a tag or template. */
  #named(reference: string | undefined): readonly Resource[] {
    if (reference === undefined) return [];
    const resource = this.#find(reference);
    if (resource !== undefined) return [resource];
    return (this.#tags.get(reference) ?? []).flatMap((id) => this.#find(id) ?? []);
  }

  /** What stands inside a clone is meant as the whole clone. */
  #find(id: string): Resource | undefined {
    const resource = this.#resourceById.get(id) ?? this.#resourceById.get(`${id}:0`);
    if (resource === undefined || resource.removed) return undefined;
    return cloneAround(resource) ?? resource;
  }

  #set(written: ResourceSet): NamedSet {
    const set = written.idRef === undefined ? written : (this.#reading.references.get<never>(written.idRef) ?? written);
    return { ...set, resources: set.members.flatMap((member) => this.#named(member)) };
  }

  // ---- Location

  #location(constraint: LocationConstraint): void {
    const { resource, resourcePattern, role, sets } = constraint;
    for (const each of [...this.#named(resource), ...this.#matching(resourcePattern)])
      this.#locate(constraint, each, role);
    for (const set of sets.map((each) => this.#set(each)))
      for (const each of set.resources) this.#locate(constraint, each, set.role ?? role);
  }

  #matching(pattern: string | undefined): Resource[] {
    if (pattern === undefined) return [];
    const inverted = pattern.startsWith('!');
    const expression = asPattern(inverted ? pattern.slice(1) : pattern);
    if (expression === undefined) return [];
    return [...this.#resourceById.values()].filter(
      ({ id, parent, removed }) => parent === undefined && !removed && expression.test(id) !== inverted,
    );
  }

  #locate(constraint: LocationConstraint, resource: Resource, role: string | undefined): void {
    const { id, node, score, rules, resourceDiscovery } = constraint;
    const discovery = resourceDiscovery === 'never' || resourceDiscovery === 'exclusive' ? resourceDiscovery : 'always';
    const add = (points: Map<Node, number>, rowRole: string | undefined): void => {
      const promotedOnly = parseRole(rowRole) === 'Promoted';
      if (points.size > 0 || discovery === 'exclusive')
        this.rows.locations.push({ id, resource, promotedOnly, points, discovery });
    };
    if (rules.length === 0) {
      const wanted = this.#nodes.filter(({ name }) => name.toLowerCase() === node?.toLowerCase());
      add(new Map(wanted.map((each) => [each, parseScore(score) ?? 0])), role);
      return;
    }
    const readParams = (): ReadonlyMap<string, string> => this.#params(resource);
    for (const rule of rules.map((written) => referred(written, this.#reading.context))) {
      // Instances with roles are promoted or unpromoted, never just started.
      if (rule.role === 'Started' && resource.kind === 'clone' && resource.promotable) continue;
      const points = new Map<Node, number>();
      for (const each of this.#nodes) {
        const about: RuleContext = {
          ...this.#reading.context,
          attributes: each.attributes,
          meta: resource.options.meta,
          // Hardly any rule asks for them.
          get params() {
            return readParams();
          },
        };
        if (ruleHolds(rule, about)) points.set(each, ruleScore(rule, about));
      }
      add(points, rule.role ?? role);
    }
  }

  #params({ name }: Resource): ReadonlyMap<string, string> {
    const written = this.#reading.cib.configuration.resources.flatMap(primitivesIn).find(({ id }) => id === name);
    return this.#reading.pairs(written?.params ?? []);
  }

  // ---- Colocation

  #colocation(constraint: ColocationConstraint): void {
    const points = parseScore(constraint.score) ?? 0;
    if (constraint.sets.length === 0) {
      const dependents = this.#named(constraint.dependent);
      const primaries = this.#named(constraint.primary);
      // Several with several would be everything with everything: for that there are sets.
      if (dependents.length > 1 && primaries.length > 1) return;
      for (const dependent of dependents)
        for (const primary of primaries)
          this.#together(constraint, dependent, constraint.dependentRole, primary, constraint.primaryRole, points);
      return;
    }
    const sets = constraint.sets.map((set) => this.#set(set));
    for (const set of sets) {
      const within = set.score === undefined ? points : (parseScore(set.score) ?? 0);
      if (set.sequential !== undefined && parseBoolean(set.sequential) === false) continue;
      for (const [index, resource] of set.resources.entries()) {
        const before = set.resources[index - 1];
        // The first of a set is the one that the others follow; what must not be together must not be in any pair.
        if (within < 0)
          for (const other of set.resources.slice(0, index))
            this.#together(constraint, resource, set.role, other, set.role, within);
        else if (before !== undefined) this.#together(constraint, resource, set.role, before, set.role, within);
      }
    }
    for (const [index, set] of sets.entries()) {
      const next = sets[index + 1];
      if (next === undefined) continue;
      // The later set is the one that must be there first.
      for (const dependent of ends(set, 'first'))
        for (const primary of ends(next, 'last'))
          this.#together(constraint, dependent, set.role, primary, next.role, points);
    }
  }

  #together(
    constraint: ColocationConstraint,
    dependent: Resource,
    dependentRole: string | undefined,
    primary: Resource,
    primaryRole: string | undefined,
    points: number,
  ): void {
    if (dependent === primary || points === 0) return;
    this.rows.colocations.push({
      id: constraint.id,
      dependent,
      primary,
      ...optional('dependentRung', limitOf(dependentRole)),
      ...optional('primaryRung', limitOf(primaryRole)),
      points,
      attribute: constraint.nodeAttribute ?? '#uname',
      influence: parseBoolean(constraint.influence) ?? dependent.options.critical,
    });
  }

  // ---- Order

  #order(constraint: OrderConstraint): void {
    const kind = kindOf(constraint);
    const symmetrical = parseBoolean(constraint.symmetrical) ?? kind !== 'serialize';
    const about = { id: constraint.id, kind, symmetrical, anyOne: false };
    if (constraint.sets.length === 0) {
      const firstAction = actionOf(constraint.firstAction) ?? 'start';
      const thenAction = actionOf(constraint.thenAction) ?? firstAction;
      for (const then of this.#named(constraint.then))
        for (const first of this.#named(constraint.first)) {
          const least = first.kind === 'clone' ? first.min : 0;
          const anyOne = least > 0 || (first.kind === 'clone' && parseBoolean(constraint.requireAll) === false);
          this.#sequence({ ...about, anyOne, least }, [first], firstAction, then, thenAction);
        }
      return;
    }
    const sets = constraint.sets.map((set) => this.#set(set));
    for (const [index, set] of sets.entries()) {
      const action = actionOf(set.action) ?? 'start';
      const isSequential = parseBoolean(set.sequential) ?? true;
      const within = { ...about, kind: set.kind === undefined ? kind : kindOf({ orderKind: set.kind }) };
      if (isSequential)
        for (const [place, then] of set.resources.entries())
          if (place > 0) this.#sequence(within, [set.resources[place - 1]!], action, then, action);
      const before = sets[index - 1];
      if (before === undefined) continue;
      const earlierAction = actionOf(before.action) ?? 'start';
      const anyOne = parseBoolean(before.requireAll) === false;
      const firsts = !anyOne && parseBoolean(before.sequential) ? before.resources.slice(-1) : before.resources;
      for (const then of !anyOne && parseBoolean(set.sequential) ? set.resources.slice(0, 1) : set.resources)
        for (const first of anyOne ? [firsts] : firsts.map((each) => [each]))
          this.#sequence({ ...about, anyOne }, first, earlierAction, then, action);
    }
  }

  #sequence(
    { symmetrical, ...about }: Pick<Order, 'id' | 'kind' | 'anyOne' | 'least'> & { readonly symmetrical: boolean },
    first: readonly Resource[],
    firstAction: OrderedAction,
    then: Resource,
    thenAction: OrderedAction,
  ): void {
    // Where so many are enough they must be there, whatever else the order says; only a group always is enough.
    const bound = first.some(isGroup) ? 'optional' : 'mandatory';
    const kind = about.anyOne && firstAction === 'start' ? bound : about.kind;
    this.rows.orders.push({ ...about, kind, first, firstAction, then, thenAction, reverse: false });
    if (!symmetrical) return;
    for (const each of first)
      this.rows.orders.push({
        id: about.id,
        first: [then],
        firstAction: opposite[thenAction],
        then: each,
        thenAction: opposite[firstAction],
        kind: about.anyOne && !about.least ? 'optional' : about.kind,
        anyOne: false,
        reverse: true,
      });
  }

  // ---- Tickets

  #ticket(constraint: TicketConstraint): void {
    const state = this.#reading.cib.status.tickets.find(({ id }) => id === constraint.ticket)?.attributes ?? {};
    const add = (resource: Resource, role: string | undefined): void => {
      const rung = role === undefined ? undefined : rungs[parseRole(role) ?? 'Started'];
      const policy = constraint.lossPolicy?.toLowerCase();
      const canFence = policy === 'fence' && this.#reading.options.fencing;
      const onLoss = canFence || policy === 'freeze' || policy === 'demote' ? policy : 'stop';
      this.rows.tickets.push({
        id: constraint.id,
        ticket: constraint.ticket,
        resource,
        ...(rung === undefined ? {} : { rung }),
        granted: parseBoolean(state['granted']) === true,
        standby: parseBoolean(state['standby']) === true,
        onLoss: policy === undefined && rung === promoted ? 'demote' : onLoss,
      });
    };
    for (const resource of this.#named(constraint.resource)) add(resource, constraint.role);
    for (const set of constraint.sets.map((each) => this.#set(each)))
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

function kindOf({ orderKind, score }: Pick<OrderConstraint, 'orderKind' | 'score'>): Order['kind'] {
  const word = orderKind?.toLowerCase();
  if (word === 'optional' || word === 'serialize') return word;
  return word === undefined && score !== undefined && (parseScore(score) ?? 0) <= 0 ? 'optional' : 'mandatory';
}

function ruleScore({ score, scoreAttribute }: Rule, about: RuleContext): number {
  if (scoreAttribute === undefined) return parseScore(score) ?? 0;
  const value = about.attributes?.get(about.params?.get(scoreAttribute) ?? scoreAttribute);
  return value === undefined ? -infinity : (parseScore(value) ?? 0);
}

/** Resources of a sequential set that touch the next one; of another set all do. */
function ends(set: NamedSet, end: 'first' | 'last'): readonly Resource[] {
  if (parseBoolean(set.sequential) === false) return set.resources;
  return end === 'first' ? set.resources.slice(0, 1) : set.resources.slice(-1);
}

const isGroup = (resource: Resource): boolean =>
  resource.kind === 'clone' ? resource.instances.some(isGroup) : resource.kind === 'group';

/** `Started` limits nothing. */
function limitOf(role: string | undefined): Rung | undefined {
  const known = parseRole(role);
  return known === undefined || known === 'Started' ? undefined : rungs[known];
}

function asPattern(text: string): RegExp | undefined {
  try {
    return new RegExp(text);
  } catch {
    return undefined;
  }
}
