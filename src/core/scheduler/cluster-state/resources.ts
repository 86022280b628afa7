/**
 * Builds the tree of resources while the scheduler reads the CIB: primitives, groups with their members, and clones
 * with their instances (`web:0`, `web:1`). Each primitive gets its options and its status. A resource that has a
 * history but is no longer configured, an orphan, is added at the end so that it can be stopped.
 *
 * `CibReader.pairs` evaluates attribute sets and their rules into a map. If it is given a map, it adds only the names
 * that are still missing. `optional(key, value)` yields that field only if the value is defined.
 */

import { cloneInstancesMax } from '../../cib/limits/resource-demand.ts';
import type {
  Clone as CloneDefinition,
  Group as GroupDefinition,
  Primitive as PrimitiveDefinition,
  Template,
} from '../../cib/model.ts';
import { parseBoolean, parseInteger, parseRole, parseScore } from '../../cib/values.ts';
import type {
  Clone,
  ClusterOptions,
  ClusterState,
  Group,
  Primitive,
  Reason,
  Resource,
  ResourceOptions,
} from '../model.ts';
import { type CibReader, type Mutable, OptionReader, optional, reason } from './cib-reader.ts';
import type { HistoryRecord } from './history.ts';
import { historyRecordsByResource, mayBeRunning, resourcesOnRemoteNodes } from './history-records.ts';
import type { PrimitiveConfiguration } from './history-rules.ts';
import type { NodeDraft } from './nodes.ts';
import { formerNodeAttribute } from './nodes.ts';
import { mergedOperations, operationsOf, readOperations, rolesByName } from './operations.ts';
import { readPrimitiveStatus } from './primitive-status.ts';

/** Identifies the clone instance that is being built. */
interface InstanceSlot {
  readonly number: number;
  readonly unique: boolean;
  /** The node on which an anonymous instance runs, whose record it takes. Undefined if the instance is stopped. */
  readonly node?: NodeDraft;
  /** The position among several instances on that node, from 0. */
  readonly nth?: number;
}

/** The context that a group or clone passes to the resources inside it. */
interface Enclosing {
  readonly meta: ReadonlyMap<string, string>;
  readonly parent?: Group | Clone;
  readonly instance?: InstanceSlot;
  /** The resource is an orphan. */
  readonly removed?: boolean;
}

export class ResourceTreeReader {
  readonly #cibReader: CibReader;
  readonly #nodes: readonly NodeDraft[];
  readonly #nodesInStatusOrder: readonly NodeDraft[];
  readonly #records: Map<string, HistoryRecord[]>;
  /** The names of remote nodes, by the ID of a resource that runs there. */
  readonly #onRemoteNode: ReadonlyMap<string, string>;
  readonly #templates: ReadonlyMap<string, Template>;
  readonly #primitives: Primitive[] = [];
  readonly #byId = new Map<string, Resource>();
  readonly #usedRecords = new Set<HistoryRecord>();

  constructor(cibReader: CibReader, nodes: readonly NodeDraft[]) {
    this.#cibReader = cibReader;
    this.#nodes = nodes;
    const states = cibReader.cib.status.nodes;
    this.#nodesInStatusOrder = states.flatMap((state) => nodes.find((node) => node.state === state) ?? []);
    this.#records = historyRecordsByResource(this.#nodesInStatusOrder);
    this.#onRemoteNode = resourcesOnRemoteNodes(cibReader);
    this.#templates = new Map(cibReader.cib.configuration.templates.map((template) => [template.id, template]));
  }

  read(): Pick<ClusterState, 'resources' | 'primitives' | 'resourceById'> {
    const resources: Resource[] = [];
    const bundleIds = new Set<string>();
    const outside: Enclosing = { meta: new Map() };
    for (const definition of this.#cibReader.cib.configuration.resources) {
      if (definition.kind === 'primitive') resources.push(this.#primitive(definition, outside));
      else if (definition.kind === 'group') resources.push(this.#group(definition, outside));
      else if (definition.kind === 'clone') resources.push(this.#clone(definition));
      else {
        bundleIds.add(definition.id);
        this.#cibReader.warnings.push({ code: 'bundle-not-run', fields: { resource: definition.id } });
      }
    }
    for (const [name, records] of this.#records) {
      // The containers and addresses of a bundle are named after it, and are not orphans.
      if ([...bundleIds].some((bundle) => name === bundle || name.startsWith(`${bundle}-`))) continue;
      resources.push(...this.#orphans(name, records));
    }
    return { resources, primitives: this.#primitives, resourceById: this.#byId };
  }

  #base(id: string, name: string, { removed = false, parent }: Enclosing, options: ResourceOptions) {
    return { id, name, options, removed, ...optional('parent', parent) };
  }

  #register<Kind extends Resource>(resource: Kind): Kind {
    if (!this.#byId.has(resource.id)) this.#byId.set(resource.id, resource);
    return resource;
  }

  #primitive(written: PrimitiveDefinition, enclosing: Enclosing): Primitive {
    const template = this.#templates.get(written.template ?? '');
    const agent = {
      class: written.class ?? template?.class ?? '',
      ...optional('provider', written.provider ?? template?.provider),
      type: written.type ?? template?.type ?? '',
    };
    const meta = this.#cibReader.pairs(written.meta);
    if (template !== undefined) this.#cibReader.pairs(template.meta, {}, meta);
    const options = this.#options(inherit(meta, enclosing.meta), agent, enclosing);
    const id = enclosing.instance === undefined ? written.id : `${written.id}:${enclosing.instance.number}`;
    const own = mergedOperations(
      operationsOf(written, this.#cibReader),
      template === undefined ? [] : operationsOf(template, this.#cibReader),
    );
    const utilization = [...written.utilization, ...(template?.utilization ?? [])];
    const configuration: PrimitiveConfiguration = {
      name: written.id,
      id,
      agent,
      options,
      operations: readOperations(own, this.#cibReader, agent),
      params: [...written.params, ...(template?.params ?? [])],
      removed: enclosing.removed === true,
      isCloned: enclosing.instance !== undefined,
      isUnique: enclosing.instance?.unique === true,
    };
    const status = readPrimitiveStatus(
      configuration,
      this.#takeRecords(written.id, enclosing.instance),
      this.#nodes,
      this.#cibReader,
    );
    // The scheduler does not control Pacemaker Remote nodes, so it leaves a resource that runs on one unmanaged.
    const remoteNode = this.#onRemoteNode.get(written.id);
    const effectiveOptions =
      remoteNode === undefined ? options : { ...options, unmanaged: reason('remote-node', remoteNode) };
    // The literal must not begin with a spread: V8 would give each primitive its own hidden class, which slows every
    // later access.
    const primitive: Mutable<Primitive> = {
      kind: 'primitive',
      ...this.#base(id, written.id, enclosing, effectiveOptions),
      ...agent,
      fenceDevice: agent.class === 'stonith',
      utilization: utilization.length === 0 ? noUtilization : parseAmounts(this.#cibReader.pairs(utilization)),
      operations: configuration.operations,
      ...status,
    };
    this.#primitives.push(primitive);
    return this.#register(primitive);
  }

  #group(written: GroupDefinition, enclosing: Enclosing): Group {
    const own = this.#cibReader.pairs(written.meta);
    const reader = new OptionReader('group', own);
    const meta = inherit(own, enclosing.meta);
    const id = enclosing.instance === undefined ? written.id : `${written.id}:${enclosing.instance.number}`;
    const members: Primitive[] = [];
    const group: Group = {
      kind: 'group',
      ...this.#base(id, written.id, enclosing, this.#options(meta, undefined, enclosing)),
      members,
      ordered: parseBoolean(reader.raw('ordered')) ?? true,
      collocated: parseBoolean(reader.raw('collocated')) ?? true,
    };
    this.#register(group);
    const inside = { ...enclosing, meta, parent: group };
    for (const member of written.members) members.push(this.#primitive(member, inside));
    return group;
  }

  #clone(written: CloneDefinition): Clone {
    const meta = this.#cibReader.pairs(written.meta);
    const child = written.child;
    const options = this.#options(meta, undefined, { meta, instance: anyInstance });
    const reader = new OptionReader('clone', options.meta);
    const nodeMax = Math.max(0, reader.count('clone-node-max'));
    // Only agents that take parameters can distinguish several instances on one node.
    const canBeUnique = (child.kind === 'group' ? child.members : [child]).every(
      (member) => !withoutParameters.includes(member.class ?? this.#templates.get(member.template ?? '')?.class ?? ''),
    );
    const unique = canBeUnique && (parseBoolean(reader.raw('globally-unique')) ?? nodeMax > 1);
    // `clone-max` defaults to the number of nodes, without the former nodes that ha.cf no longer names.
    const members = this.#nodes.filter(({ attributes }) => !attributes.has(formerNodeAttribute)).length;
    const max = this.#boundedCloneMax(written.id, parseInteger(reader.raw('clone-max')) ?? Math.max(1, members));
    // `legacyMaster` is the old `<master>` element.
    const promotable = written.legacyMaster || reader.flag('promotable');
    const instances: (Primitive | Group)[] = [];
    const clone: Clone = {
      kind: 'clone',
      ...this.#base(written.id, written.id, { meta }, options),
      instances,
      max,
      nodeMax: unique ? nodeMax : Math.min(1, nodeMax),
      min: reader.count('clone-min'),
      unique,
      notify: reader.flag('notify'),
      ordered: reader.flag('ordered'),
      interleave: reader.flag('interleave'),
      promotable,
      promotedMax: promotable ? reader.count('promoted-max') : 0,
      promotedNodeMax: promotable ? reader.count('promoted-node-max') : 0,
    };
    this.#register(clone);
    for (const instance of this.#instanceSlots(child, max, unique)) {
      const enclosing = { meta, parent: clone, instance };
      instances.push(child.kind === 'group' ? this.#group(child, enclosing) : this.#primitive(child, enclosing));
    }
    return clone;
  }

  #boundedCloneMax(clone: string, wanted: number): number {
    if (wanted > cloneInstancesMax)
      this.#cibReader.warnings.push({ code: 'clone-max-too-large', fields: { clone, limit: cloneInstancesMax } });
    return Math.max(0, Math.min(wanted, cloneInstancesMax));
  }

  /**
   * Returns the instances of a clone: first the running ones, in the order of their nodes in the status section, then
   * stopped ones up to `clone-max`. Instance numbers in an anonymous clone's history mean nothing. A second instance on
   * one node comes last, as surplus.
   */
  #instanceSlots(child: PrimitiveDefinition | GroupDefinition, max: number, unique: boolean): InstanceSlot[] {
    const members = child.kind === 'group' ? child.members : [child];
    const running = unique ? [] : members.map(({ id }) => (this.#records.get(id) ?? []).filter(mayBeRunning));
    const slots = this.#nodesInStatusOrder.flatMap((node) => {
      const length = Math.max(0, ...running.map((records) => records.filter((record) => record.node === node).length));
      return Array.from({ length }, (_, nth) => ({ node, nth }));
    });
    const first = slots.filter(({ nth }) => nth === 0);
    const regular = Array.from({ length: Math.max(1, max, first.length) }, (_, number) => first[number]);
    return [...regular, ...slots.filter(({ nth }) => nth > 0)].map((slot, number) => ({ number, unique, ...slot }));
  }

  /**
   * Returns the history records of a resource or instance, and marks them as used. Records that stay unused belong to
   * orphans.
   */
  #takeRecords(name: string, instance: InstanceSlot | undefined): readonly HistoryRecord[] {
    const all = this.#records.get(name) ?? [];
    const records = instance?.unique ? all.filter(({ number }) => (number ?? 0) === instance.number) : all;
    for (const record of records) this.#usedRecords.add(record);
    if (instance === undefined || instance.unique) return records;
    // An anonymous instance owns at most one record, on its own node. It gets the others marked `ofOtherInstance`,
    // because they still show which nodes have been probed.
    const onNode = records.filter(({ node }) => node === instance.node);
    const own = onNode.filter(mayBeRunning)[instance.nth ?? 0] ?? onNode.find((record) => !mayBeRunning(record));
    return records.map((record) => (record === own ? record : { ...record, ofOtherInstance: true }));
  }

  /** Builds a primitive for each unused record, with the agent from the record and no other configuration. */
  #orphans(name: string, all: readonly HistoryRecord[]): Primitive[] {
    const records = all.filter((record) => !this.#usedRecords.has(record));
    const emptyDefinition = { meta: [], params: [], utilization: [], operations: [] };
    return [...new Set(records.map(({ number }) => number))].map((number) => {
      const { class: agentClass, provider, type } = records.find((record) => record.number === number)!.history;
      const agent = { ...optional('class', agentClass), ...optional('provider', provider), ...optional('type', type) };
      const instance = number === undefined ? undefined : { number, unique: true };
      const enclosing: Enclosing = { meta: new Map(), removed: true, ...optional('instance', instance) };
      return this.#primitive({ kind: 'primitive', id: name, ...agent, ...emptyDefinition }, enclosing);
    });
  }

  #options(
    meta: ReadonlyMap<string, string>,
    agent: PrimitiveConfiguration['agent'] | undefined,
    enclosing: Enclosing,
  ): ResourceOptions {
    const defaults = this.#cibReader.cib.configuration.resourceDefaults;
    // `rsc_defaults` can select by agent. A group or clone has none.
    const all = this.#cibReader.pairs(defaults, { agent: agent ?? {} }, new Map(meta));
    const reader = new OptionReader('resource', all);
    const clusterOptions = this.#cibReader.options;
    const roleName = parseRole(reader.raw('target-role'));
    const maintenance = clusterOptions.maintenance || reader.flag('maintenance');
    // An orphan is left running, as unmanaged, if the cluster is configured not to stop removed resources.
    const isKept = enclosing.removed === true && !clusterOptions.stopRemovedResources;
    const unmanaged = isKept ? reason('removed') : unmanagedReason(clusterOptions, reader);
    const requires = reader.raw('requires') as ResourceOptions['requires'] | undefined;
    const defaultRequires = clusterOptions.fencing && agent?.class !== 'stonith' ? 'fencing' : 'quorum';
    return {
      priority: reader.score('priority'),
      critical: reader.flag('critical'),
      ...(roleName === undefined || roleName === 'Started' ? {} : { targetRole: rolesByName[roleName] }),
      // As in Pacemaker, a clone instance has a default stickiness of 1.
      stickiness: parseScore(reader.raw('resource-stickiness')) ?? (enclosing.instance === undefined ? 0 : 1),
      ...(unmanaged === undefined ? {} : { unmanaged }),
      maintenance,
      requires: requires === 'fencing' && !clusterOptions.fencing ? 'quorum' : (requires ?? defaultRequires),
      migrationThreshold: reader.score('migration-threshold'),
      failureTimeoutMs: reader.durationMs('failure-timeout'),
      multipleActive: reader.choice('multiple-active'),
      allowMigrate: reader.flag('allow-migrate'),
      allowUnhealthy: reader.flag('allow-unhealthy-nodes'),
      meta: all,
    };
  }
}

const noUtilization: ReadonlyMap<string, number> = new Map();
const withoutParameters: readonly string[] = ['lsb', 'systemd', 'upstart', 'service'];
/** A placeholder that gives a clone's own options the defaults of its instances. */
const anyInstance: InstanceSlot = { number: 0, unique: false };

function unmanagedReason(clusterOptions: ClusterOptions, reader: OptionReader): Reason | undefined {
  if (clusterOptions.maintenance) return reason('maintenance-mode');
  if (reader.flag('maintenance')) return reason('maintenance');
  return reader.flag('is-managed') ? undefined : reason('is-managed');
}

/** Adds the enclosing resource's meta attributes to `own`, which takes precedence. */
function inherit(own: Map<string, string>, outer: ReadonlyMap<string, string>): ReadonlyMap<string, string> {
  if (own.size === 0) return outer;
  for (const [name, value] of outer) if (!own.has(name)) own.set(name, value);
  return own;
}

function parseAmounts(values: ReadonlyMap<string, string>): ReadonlyMap<string, number> {
  return new Map([...values].map(([name, value]) => [name, parseInteger(value) ?? 0]));
}
