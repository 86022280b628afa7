/** The tree of resources: groups with their members, clones with their instances, and what runs without being configured. */

import { primitivesIn } from '../../cib/ignored-settings.ts';
import type {
  Clone as CloneDefinition,
  Group as GroupDefinition,
  Operation,
  Primitive as PrimitiveDefinition,
  Template,
} from '../../cib/model.ts';
import { parseBoolean, parseInteger, parseRole, parseScore } from '../../cib/values.ts';
import type { Clone, ClusterOptions, Facts, Group, Primitive, Reason, Resource, ResourceOptions } from '../model.ts';
import { activitiesOf } from './activity.ts';
import type { Subject } from './expectations.ts';
import type { Trace } from './history.ts';
import type { NodeDraft } from './nodes.ts';
import { formerNodeAttribute } from './nodes.ts';
import { mergedOperations, readOperations, rungs } from './operations.ts';
import { type Draft, OptionReader, optional, type Reading, reason } from './reading.ts';
import { mayRun, onRemoteNodes, tracesByName } from './traces.ts';

/** What an instance of a clone adds to the names inside it. */
interface Copy {
  readonly number: number;
  readonly unique: boolean;
  /** An anonymous instance is whatever runs on this node; undefined: it runs nowhere. */
  readonly node?: NodeDraft;
  /** Which of several that run there, from 0. */
  readonly nth?: number;
}

/** Values and options as they apply to what stands inside an element. */
interface Around {
  readonly meta: ReadonlyMap<string, string>;
  readonly parent?: Group | Clone;
  readonly copy?: Copy;
  /** Nothing of it is configured any more. */
  readonly removed?: boolean;
}

export class TreeReader {
  readonly #reading: Reading;
  readonly #nodes: readonly NodeDraft[];
  readonly #byReport: readonly NodeDraft[];
  readonly #traces: Map<string, Trace[]>;
  /** What runs on nodes that are no cluster nodes. */
  readonly #elsewhere: ReadonlyMap<string, string>;
  readonly #templates: ReadonlyMap<string, Template>;
  readonly #primitives: Primitive[] = [];
  readonly #byId = new Map<string, Resource>();
  readonly #taken = new Set<Trace>();

  constructor(reading: Reading, nodes: readonly NodeDraft[]) {
    this.#reading = reading;
    this.#nodes = nodes;
    const states = reading.cib.status.nodes;
    this.#byReport = states.flatMap((state) => nodes.find((node) => node.state === state) ?? []);
    this.#traces = tracesByName(this.#byReport);
    this.#elsewhere = onRemoteNodes(reading);
    this.#templates = new Map(reading.cib.configuration.templates.map((template) => [template.id, template]));
  }

  read(): Pick<Facts, 'resources' | 'primitives' | 'resourceById'> {
    const resources: Resource[] = [];
    const notRun = new Set<string>();
    const outside: Around = { meta: new Map() };
    for (const definition of this.#reading.cib.configuration.resources) {
      if (definition.kind === 'primitive') resources.push(this.#primitive(definition, outside));
      else if (definition.kind === 'group') resources.push(this.#group(definition, outside));
      else if (definition.kind === 'clone') resources.push(this.#clone(definition));
      else {
        notRun.add(definition.id);
        this.#reading.warnings.push({ code: 'bundle-not-run', fields: { resource: definition.id } });
      }
    }
    for (const [name, traces] of this.#traces) {
      // Containers and addresses of a bundle are called after it.
      if ([...notRun].some((bundle) => name === bundle || name.startsWith(`${bundle}-`))) continue;
      resources.push(...this.#unconfigured(name, traces));
    }
    return { resources, primitives: this.#primitives, resourceById: this.#byId };
  }

  #base(id: string, name: string, { removed = false, parent }: Around, options: ResourceOptions) {
    return { id, name, options, removed, ...optional('parent', parent) };
  }

  #known<Kind extends Resource>(resource: Kind): Kind {
    if (!this.#byId.has(resource.id)) this.#byId.set(resource.id, resource);
    return resource;
  }

  #primitive(written: PrimitiveDefinition, around: Around): Primitive {
    const template = this.#templates.get(written.template ?? '');
    const agent = {
      class: written.class ?? template?.class ?? '',
      ...optional('provider', written.provider ?? template?.provider),
      type: written.type ?? template?.type ?? '',
    };
    const meta = this.#reading.pairs(written.meta);
    if (template !== undefined) this.#reading.pairs(template.meta, {}, meta);
    const options = this.#options(inherit(meta, around.meta), agent, around);
    const id = around.copy === undefined ? written.id : `${written.id}:${around.copy.number}`;
    const own = mergedOperations(
      this.#operationsOf(written),
      template === undefined ? [] : this.#operationsOf(template),
    );
    const utilization = [...written.utilization, ...(template?.utilization ?? [])];
    const subject: Subject = {
      name: written.id,
      id,
      agent,
      options,
      operations: readOperations(own, this.#reading),
      params: [...written.params, ...(template?.params ?? [])],
      removed: around.removed === true,
      isCloned: around.copy !== undefined,
      isUnique: around.copy?.unique === true,
    };
    const activities = activitiesOf(subject, this.#take(written.id, around.copy), this.#nodes, this.#reading);
    const elsewhere = this.#elsewhere.get(written.id);
    const held = elsewhere === undefined ? options : { ...options, unmanaged: reason('remote-node', elsewhere) };
    // Not the spread first: V8 would give each resource a shape of its own, and every later look at one would be slow.
    const primitive: Draft<Primitive> = {
      kind: 'primitive',
      ...this.#base(id, written.id, around, held),
      ...agent,
      fenceDevice: agent.class === 'stonith',
      demand: utilization.length === 0 ? none : numbers(this.#reading.pairs(utilization)),
      operations: subject.operations,
      ...activities,
    };
    this.#primitives.push(primitive);
    return this.#known(primitive);
  }

  #operationsOf({ operations, operationsIdRef }: PrimitiveDefinition | Template): readonly Operation[] {
    if (operationsIdRef === undefined) return operations;
    const { resources, templates } = this.#reading.cib.configuration;
    const primitives = resources.flatMap(primitivesIn);
    const same = [...primitives, ...templates].find(({ operationsId }) => operationsId === operationsIdRef);
    return same?.operations ?? operations;
  }

  #group(written: GroupDefinition, around: Around): Group {
    const own = this.#reading.pairs(written.meta);
    const given = new OptionReader('group', own);
    const meta = inherit(own, around.meta);
    const id = around.copy === undefined ? written.id : `${written.id}:${around.copy.number}`;
    const members: Primitive[] = [];
    const group: Group = {
      kind: 'group',
      ...this.#base(id, written.id, around, this.#options(meta, undefined, around)),
      members,
      ordered: parseBoolean(given.given('ordered')) ?? true,
      collocated: parseBoolean(given.given('collocated')) ?? true,
    };
    this.#known(group);
    const inside = { ...around, meta, parent: group };
    for (const member of written.members) members.push(this.#primitive(member, inside));
    return group;
  }

  #clone(written: CloneDefinition): Clone {
    const meta = this.#reading.pairs(written.meta);
    const child = written.child;
    const options = this.#options(meta, undefined, { meta, copy: noCopy });
    const given = new OptionReader('clone', options.meta);
    const nodeMax = Math.max(0, given.count('clone-node-max'));
    // Only agents with parameters can tell one instance on a node from another.
    const canBeUnique = (child.kind === 'group' ? child.members : [child]).every(
      (each) => !withoutParameters.includes(each.class ?? this.#templates.get(each.template ?? '')?.class ?? ''),
    );
    const unique = canBeUnique && (parseBoolean(given.given('globally-unique')) ?? nodeMax > 1);
    const members = this.#nodes.filter(({ attributes }) => !attributes.has(formerNodeAttribute)).length;
    const max = this.#bounded(written.id, parseInteger(given.given('clone-max')) ?? Math.max(1, members));
    const promotable = written.legacyMaster || given.flag('promotable');
    const instances: (Primitive | Group)[] = [];
    const clone: Clone = {
      kind: 'clone',
      ...this.#base(written.id, written.id, { meta }, options),
      instances,
      max,
      nodeMax: unique ? nodeMax : Math.min(1, nodeMax),
      min: given.count('clone-min'),
      unique,
      notify: given.flag('notify'),
      ordered: given.flag('ordered'),
      interleave: given.flag('interleave'),
      promotable,
      promotedMax: promotable ? given.count('promoted-max') : 0,
      promotedNodeMax: promotable ? given.count('promoted-node-max') : 0,
    };
    this.#known(clone);
    for (const copy of this.#copies(child, max, unique)) {
      const around = { meta, parent: clone, copy };
      instances.push(child.kind === 'group' ? this.#group(child, around) : this.#primitive(child, around));
    }
    return clone;
  }

  #bounded(clone: string, wanted: number): number {
    if (wanted > instancesMax)
      this.#reading.warnings.push({ code: 'clone-max-too-large', fields: { clone, limit: instancesMax } });
    return Math.max(0, Math.min(wanted, instancesMax));
  }

  /**
   * The instances of a clone: first those that run, in the order in which their nodes have reported, then as many more as there
   * may be. Numbers in old records of anonymous ones mean nothing: a second one on a node is one too many.
   */
  #copies(child: PrimitiveDefinition | GroupDefinition, max: number, unique: boolean): Copy[] {
    const members = child.kind === 'group' ? child.members : [child];
    const running = unique ? [] : members.map(({ id }) => (this.#traces.get(id) ?? []).filter(mayRun));
    const places = this.#byReport.flatMap((node) => {
      const length = Math.max(0, ...running.map((traces) => traces.filter((each) => each.node === node).length));
      return Array.from({ length }, (_, nth) => ({ node, nth }));
    });
    const first = places.filter(({ nth }) => nth === 0);
    const regular = Array.from({ length: Math.max(1, max, first.length) }, (_, number) => first[number]);
    return [...regular, ...places.filter(({ nth }) => nth > 0)].map((place, number) => ({ number, unique, ...place }));
  }

  /** The records of a resource; what nobody has taken at the end belongs to nothing that is configured. */
  #take(name: string, copy: Copy | undefined): readonly Trace[] {
    const all = this.#traces.get(name) ?? [];
    const traces = copy?.unique ? all.filter(({ number }) => (number ?? 0) === copy.number) : all;
    for (const trace of traces) this.#taken.add(trace);
    if (copy === undefined || copy.unique) return traces;
    const there = traces.filter(({ node }) => node === copy.node);
    const own = there.filter(mayRun)[copy.nth ?? 0] ?? there.find((each) => !mayRun(each));
    return traces.map((trace) => (trace === own ? trace : { ...trace, bystander: true }));
  }

  /** What is recorded without being configured is read as if it were, with nothing but its agent. */
  #unconfigured(name: string, all: readonly Trace[]): Primitive[] {
    const traces = all.filter((trace) => !this.#taken.has(trace));
    const nothing = { meta: [], params: [], utilization: [], operations: [] };
    return [...new Set(traces.map(({ number }) => number))].map((number) => {
      const { class: agentClass, provider, type } = traces.find((trace) => trace.number === number)!.history;
      const agent = { ...optional('class', agentClass), ...optional('provider', provider), ...optional('type', type) };
      const copy = number === undefined ? undefined : { number, unique: true };
      const around: Around = { meta: new Map(), removed: true, ...optional('copy', copy) };
      return this.#primitive({ kind: 'primitive', id: name, ...agent, ...nothing }, around);
    });
  }

  #options(meta: ReadonlyMap<string, string>, agent: Subject['agent'] | undefined, around: Around): ResourceOptions {
    const defaults = this.#reading.cib.configuration.resourceDefaults;
    // A group or clone has no agent; what holds for it holds inside it, after what is said of the agent there.
    const agents = agent === undefined ? [{}] : around.parent === undefined ? [agent] : [agent, {}];
    const all = new Map(meta);
    for (const each of agents) this.#reading.pairs(defaults, { agent: each }, all);
    const given = new OptionReader('resource', all);
    const cluster = this.#reading.options;
    const role = parseRole(given.given('target-role'));
    const maintenance = cluster.maintenance || given.flag('maintenance');
    const isKept = around.removed === true && !cluster.stopRemovedResources;
    const unmanaged = isKept ? reason('removed') : unmanagedBecause(cluster, given);
    const requires = given.given('requires') as ResourceOptions['requires'] | undefined;
    const usual = cluster.fencing && agent?.class !== 'stonith' ? 'fencing' : 'quorum';
    return {
      priority: given.score('priority'),
      critical: given.flag('critical'),
      ...(role === undefined || role === 'Started' ? {} : { targetRole: rungs[role] }),
      stickiness: parseScore(given.given('resource-stickiness')) ?? (around.copy === undefined ? 0 : 1),
      ...(unmanaged === undefined ? {} : { unmanaged }),
      maintenance,
      requires: requires === 'fencing' && !cluster.fencing ? 'quorum' : (requires ?? usual),
      migrationThreshold: given.score('migration-threshold'),
      failureTimeoutMs: given.durationMs('failure-timeout'),
      multipleActive: given.word('multiple-active'),
      allowMigrate: given.flag('allow-migrate'),
      allowUnhealthy: given.flag('allow-unhealthy-nodes'),
      meta: all,
    };
  }
}

const none: ReadonlyMap<string, number> = new Map();
const withoutParameters: readonly string[] = ['lsb', 'systemd', 'upstart', 'service'];
/** More than anybody runs on a few nodes; each costs time and memory. */
const instancesMax = 1000;
const noCopy: Copy = { number: 0, unique: false };

function unmanagedBecause(cluster: ClusterOptions, given: OptionReader): Reason | undefined {
  if (cluster.maintenance) return reason('maintenance-mode');
  if (given.flag('maintenance')) return reason('maintenance');
  return given.flag('is-managed') ? undefined : reason('is-managed');
}

/** Options of the element itself before those of what is around it. */
function inherit(own: Map<string, string>, outer: ReadonlyMap<string, string>): ReadonlyMap<string, string> {
  if (own.size === 0) return outer;
  for (const [name, value] of outer) if (!own.has(name)) own.set(name, value);
  return own;
}

function numbers(values: ReadonlyMap<string, string>): ReadonlyMap<string, number> {
  return new Map([...values].map(([name, value]) => [name, parseInteger(value) ?? 0]));
}
