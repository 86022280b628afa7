/** Builds a cluster state and a placement directly, without XML, for tests of actions and dependencies. */
import type {
  Assignment,
  Clone,
  ClusterState,
  Group,
  Node,
  Order,
  Placement,
  Presence,
  Primitive,
  Resource,
  ResourceOptions,
  Role,
} from '../../../../src/core/scheduler/model.ts';

export interface PrimitiveSpec {
  id: string;
  /** `one`, `one*` where it failed, `one+` promoted; several separated by spaces. */
  runs?: string;
  /** The assignment: `one`, or `one+` for promoted. Without it, the resource is to be stopped. */
  assignment?: string;
  options?: Partial<ResourceOptions>;
  /** Seconds between monitors. */
  monitor?: number;
  /** The nodes that have no history of the resource. */
  unknownOn?: string;
}

export interface Situation {
  facts: ClusterState;
  placement: Placement;
}

const noOptions: ResourceOptions = {
  priority: 0,
  critical: true,
  stickiness: 0,
  maintenance: false,
  requires: 'fencing',
  migrationThreshold: 1_000_000,
  failureTimeoutMs: 0,
  multipleActive: 'stop_start',
  allowMigrate: false,
  allowUnhealthy: false,
  meta: new Map(),
};

export class Scene {
  readonly nodes: Node[];
  readonly resources: Resource[] = [];
  readonly orders: Order[] = [];
  readonly seats = new Map<Primitive, Assignment>();

  constructor(...nodes: (string | Partial<Node>)[]) {
    this.nodes = nodes.map((node) => {
      const given = typeof node === 'string' ? { name: node } : node;
      const flags = {
        online: true,
        unclean: false,
        pending: false,
        standby: false,
        maintenance: false,
        leaving: false,
      };
      return {
        id: given.name,
        seen: true,
        attributes: new Map(),
        capacity: new Map(),
        health: 0,
        ...flags,
        ...given,
      } as Node;
    });
  }

  primitive(spec: PrimitiveSpec): Primitive {
    const primitive = this.#primitive(spec);
    this.resources.push(primitive);
    return primitive;
  }

  group(id: string, ...members: PrimitiveSpec[]): Group {
    const group = this.#group(id, members);
    this.resources.push(group);
    return group;
  }

  clone(id: string, more: Partial<Clone>, ...instances: (PrimitiveSpec | PrimitiveSpec[])[]): Clone {
    const made = instances.map((instance, index) =>
      Array.isArray(instance) ? this.#group(`${id}-group:${index}`, instance) : this.#primitive(instance),
    );
    const limits = { max: instances.length, nodeMax: 1, min: 0, promotedMax: 1, promotedNodeMax: 1 };
    const kinds = { unique: false, notify: false, ordered: false, interleave: false, promotable: false };
    const base = { kind: 'clone' as const, id, name: id, options: noOptions, removed: false };
    const clone: Clone = { ...base, ...limits, ...kinds, instances: made, ...more };
    for (const instance of made) Object.assign(instance, { parent: clone });
    this.resources.push(clone);
    return clone;
  }

  /** A symmetrical mandatory order becomes two orders, as in the cluster state. */
  order(
    id: string,
    first: Resource | Resource[],
    then: Resource,
    more: Partial<Order> & { symmetrical?: boolean } = {},
  ): void {
    const { symmetrical = true, ...rest } = more;
    const firsts = Array.isArray(first) ? first : [first];
    const row: Order = {
      id,
      first: firsts,
      anyOf: firsts.length > 1,
      then,
      firstAction: 'start',
      thenAction: 'start',
      kind: 'mandatory',
      reverse: false,
      ...rest,
    };
    this.orders.push(row);
    const opposite = { start: 'stop', stop: 'start', promote: 'demote', demote: 'promote' } as const;
    if (!symmetrical) return;
    for (const each of firsts)
      this.orders.push({
        ...row,
        anyOf: false,
        first: [then],
        then: each,
        firstAction: opposite[row.thenAction],
        thenAction: opposite[row.firstAction],
        reverse: true,
      });
  }

  end(more: Partial<ClusterState> = {}): Situation {
    const options = {
      startupProbes: true,
      fencing: true,
      fencingAction: 'reboot',
      cancelRemovedActions: true,
      noQuorumPolicy: 'stop',
    };
    const leaves = (resource: Resource): Primitive[] =>
      resource.kind === 'primitive'
        ? [resource]
        : resource.kind === 'group'
          ? [...resource.members]
          : resource.instances.flatMap(leaves);
    const primitives = this.resources.flatMap(leaves);
    const cluster = {
      environment: { nowS: 0, md5: (text: string) => text },
      options,
      quorum: true,
      canFence: true,
      nodes: this.nodes,
      resources: this.resources,
      primitives,
      resourceById: new Map(),
      locations: [],
      colocations: [],
      orders: this.orders,
      tickets: [],
      warnings: [],
      ...more,
    } as unknown as ClusterState;
    return {
      facts: cluster,
      placement: { assignments: this.seats, scoreEntries: [], scores: new Map(), promotionScores: new Map() },
    };
  }

  #node(name: string): Node {
    const found = this.nodes.find((node) => node.name === name);
    if (found === undefined) throw new Error(`no node ${name}`);
    return found;
  }

  #group(id: string, spec: readonly PrimitiveSpec[]): Group {
    const members = spec.map((member) => this.#primitive(member));
    const base = {
      kind: 'group' as const,
      id,
      name: id.replace(/:\d+$/, ''),
      options: noOptions,
      removed: false,
    };
    const group: Group = { ...base, members, ordered: true, collocated: true };
    for (const member of members) Object.assign(member, { parent: group });
    return group;
  }

  #primitive({ id, runs = '', assignment = '', options, monitor, unknownOn = '' }: PrimitiveSpec): Primitive {
    const active = runs
      .split(' ')
      .filter(Boolean)
      .map((value): Presence => {
        const node = this.#node(value.replace(/[*+]/g, ''));
        const failure = { node, operation: 'monitor', intervalMs: 10_000, code: 1, onFail: 'restart' as const };
        return {
          node,
          role: value.includes('+') ? 2 : 1,
          ...(value.includes('*') ? { failure } : {}),
        };
      });
    const operation = {
      name: 'monitor',
      intervalMs: (monitor ?? 0) * 1000,
      timeoutMs: 20_000,
      enabled: true,
      onFail: 'restart' as const,
    };
    const known = this.nodes.filter(({ name }) => !unknownOn.split(' ').includes(name));
    const recurring =
      monitor === undefined ? [] : [{ name: 'monitor', intervalMs: operation.intervalMs, stale: false }];
    const record = { definition: 'current' as const, obsolete: false, failCount: 0, expired: false };
    const primitive: Primitive = {
      kind: 'primitive',
      id,
      name: id.replace(/:\d+$/, ''),
      removed: false,
      class: 'ocf',
      provider: 'pacemaker',
      type: 'Dummy',
      fenceDevice: false,
      utilization: new Map(),
      operations: monitor === undefined ? [] : [operation],
      active,
      options: { ...noOptions, ...options },
      failures: new Map(),
      digestOf: () => '',
      parametersOn: () => new Map(),
      failureIgnored: false,
      probeFailures: new Map(),
      records: new Map(
        known.map((node) => [
          node,
          { ...record, recurring: active.some((each) => each.node === node) ? recurring : [] },
        ]),
      ),
    };
    const role: Role = assignment === '' ? 0 : assignment.endsWith('+') ? 2 : 1;
    this.seats.set(primitive, role === 0 ? { role } : { node: this.#node(assignment.replace('+', '')), role });
    return primitive;
  }
}
