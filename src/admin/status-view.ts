/**
 * Converts the scheduler's view of a CIB into plain data about nodes and resources: their state, role, location and
 * flags. `crm_mon`, `crm_resource`, `crm_simulate` and the crm shell print it. An orphan is a resource that is still in
 * the status section, but no longer configured.
 */

import {
  type Clone,
  type ClusterState,
  type Group,
  type Node,
  type Primitive,
  promoted,
  type Resource,
  started,
} from '../core/scheduler/model.ts';
import { ocfExitText } from '../core/scheduler/ocf-exit-text.ts';
import { isLost, nodeHealth, showsStandby } from '../core/scheduler/report/state-tables.ts';
import { enclosingClone, historyName } from '../core/scheduler/resource-queries.ts';

export interface NodeView {
  readonly name: string;
  readonly id: string;
  readonly online: boolean;
  readonly standby: boolean;
  readonly standbyOnFail: boolean;
  readonly maintenance: boolean;
  readonly pending: boolean;
  readonly unclean: boolean;
  readonly health: 'green' | 'yellow' | 'red';
  /** Known only while the node is online. */
  readonly featureSet: string | undefined;
  readonly shutdown: boolean;
  readonly expectedUp: boolean;
  readonly isDc: boolean;
  /** The number of resources that are active on the node. */
  readonly running: number;
  /** The permanent and transient attributes, without internal ones such as fail counts. */
  readonly attributes: readonly (readonly [string, string])[];
}

interface Common {
  readonly id: string;
  readonly managed: boolean;
  readonly maintenance: boolean;
  readonly disabled: boolean;
  readonly targetRole: string | undefined;
}

export interface PrimitiveView extends Common {
  readonly kind: 'primitive';
  /** The name to show. An instance of an anonymous clone has no number in it. */
  readonly name: string;
  readonly agent: string;
  readonly role: string;
  /** True if the resource is promoted on any node. A failed resource is shown as "FAILED Promoted" only then. */
  readonly isPromoted: boolean;
  /** The node that the resource waits for under `shutdown-lock`. */
  readonly lockedTo: string | undefined;
  /** The operation that is in progress, such as `start`. */
  readonly pending: string | undefined;
  readonly active: boolean;
  readonly orphan: boolean;
  readonly blocked: boolean;
  readonly failed: boolean;
  readonly failureIgnored: boolean;
  readonly nodes: readonly NodeView[];
  /** The reason for each failed probe, by node name. */
  readonly probeFailures: Readonly<Record<string, string>>;
}

export interface GroupView extends Common {
  readonly kind: 'group';
  readonly orphan: boolean;
  /** The number of configured members. A filter may leave fewer in `members`. */
  readonly size: number;
  readonly members: readonly PrimitiveView[];
}

export interface CloneView extends Common {
  readonly kind: 'clone';
  /** The ID of the cloned primitive or group. */
  readonly child: string;
  readonly promotable: boolean;
  readonly unique: boolean;
  readonly failed: boolean;
  readonly failureIgnored: boolean;
  readonly instances: readonly (PrimitiveView | GroupView)[];
}

export type ResourceView = PrimitiveView | GroupView | CloneView;

export interface StatusView {
  readonly nodes: readonly NodeView[];
  readonly resources: readonly ResourceView[];
  readonly counts: { readonly instances: number; readonly disabled: number; readonly blocked: number };
}

export function statusView(cluster: ClusterState): StatusView {
  const nodes = new Map(cluster.nodes.map((node) => [node, nodeView(cluster, node)]));
  const all = byPriority(cluster.resources).map((resource) => resourceView(resource, nodes));
  const counted = all.flatMap(primitivesIn).filter(({ orphan, active }) => !orphan || active);
  return {
    nodes: [...nodes.values()],
    resources: all.filter(isShown),
    counts: {
      instances: counted.length,
      disabled: counted.filter(({ disabled }) => disabled).length,
      blocked: counted.filter(({ blocked }) => blocked).length,
    },
  };
}

/** Sorts by descending priority, the order in which Pacemaker lists resources. */
export function byPriority(resources: readonly Resource[]): Resource[] {
  return [...resources].sort((first, other) => other.options.priority - first.options.priority);
}

export function primitivesIn(view: ResourceView): readonly PrimitiveView[] {
  if (view.kind === 'primitive') return [view];
  return view.kind === 'group' ? view.members : view.instances.flatMap(primitivesIn);
}

/** An orphan is shown only while it is active. */
const isShown = (view: ResourceView): boolean => view.kind !== 'primitive' || !view.orphan || view.active;

function nodeView(cluster: ClusterState, node: Node): NodeView {
  const state = cluster.cib.status.nodes.find(({ id }) => id === node.id);
  return {
    name: node.name,
    id: node.id,
    online: node.online,
    // A pending node is also shown as in standby. A node without an entry in the status section (not `seen`) is shown
    // neither as in standby nor as in maintenance.
    standby: showsStandby(node),
    standbyOnFail: node.standbyOnFail === true,
    maintenance: node.maintenance && node.seen,
    pending: node.pending,
    // A node that is fenced only because of a lost ticket is not shown as unclean.
    unclean: isLost(node),
    health: nodeHealth(cluster, node),
    // Pacemaker has recorded `#feature-set` since 3.15.1, and shows this text for a node without it.
    featureSet: node.online ? (node.attributes.get('#feature-set') ?? '<3.15.1') : undefined,
    shutdown: node.leaving,
    expectedUp: state?.attributes['expected'] === 'member',
    isDc: cluster.cib.attributes['dc-uuid'] === node.id,
    running: cluster.primitives.filter(({ active }) => active.some((activity) => activity.node === node)).length,
    attributes: [...node.attributes]
      .filter(([name]) => isShownAttribute(name))
      .sort(([first], [other]) => (first < other ? -1 : 1)),
  };
}

const isShownAttribute = (name: string): boolean =>
  !name.startsWith('#') && !/^(fail-count|last-failure)-|^(shutdown|terminate|standby|maintenance)$/.test(name);

type Nodes = ReadonlyMap<Node, NodeView>;

function resourceView(resource: Resource, nodes: Nodes): ResourceView {
  if (resource.kind === 'primitive') return primitiveView(resource, nodes);
  return resource.kind === 'group' ? groupView(resource, nodes) : cloneView(resource, nodes);
}

function common(resource: Resource): Common {
  const { id, options } = resource;
  const { targetRole, unmanaged, meta } = options;
  const isPromotable = resource.kind === 'clone' ? resource.promotable : enclosingClone(resource)?.promotable === true;
  // Roles are numbers in ascending order, and 0 is Stopped. A promotable clone that may not be promoted also counts.
  const disabled =
    targetRole === 0 ||
    (targetRole === started && isPromotable && /^(slave|unpromoted)$/i.test(meta.get('target-role') ?? ''));
  return {
    id,
    maintenance: options.maintenance,
    managed: unmanaged === undefined,
    disabled,
    targetRole: meta.get('target-role'),
  };
}

function primitiveView(resource: Primitive, nodes: Nodes): PrimitiveView {
  const { class: standard, provider, type, active, blocked } = resource;
  // Roles are numbers in ascending order: 0 (stopped), `started` and `promoted`.
  const highestRole = Math.max(0, ...active.map((activity) => activity.role));
  return {
    ...common(resource),
    // A resource that is blocked by a failure is shown as unmanaged.
    managed: resource.options.unmanaged === undefined && blocked === undefined,
    maintenance: resource.options.maintenance || active.some(({ node }) => node.maintenance),
    lockedTo: resource.lockedTo?.name,
    kind: 'primitive',
    name: historyName(resource),
    agent: [standard, provider, type].filter((part) => part !== undefined && part !== '').join(':'),
    role: highestRole === promoted ? 'Promoted' : highestRole === 0 ? 'Stopped' : roleOfStarted(resource),
    isPromoted: highestRole === promoted,
    pending: resource.pending,
    active: active.length > 0,
    orphan: resource.removed,
    blocked: blocked !== undefined,
    failed: active.some(({ failure }) => failure !== undefined),
    failureIgnored: resource.failureIgnored,
    nodes: active.flatMap(({ node }) => nodes.get(node) ?? []),
    probeFailures: Object.fromEntries(
      [...resource.probeFailures].map(([node, code]) => [node.name, ocfExitText(code)]),
    ),
  };
}

const roleOfStarted = (resource: Primitive): string =>
  enclosingClone(resource)?.promotable === true ? 'Unpromoted' : 'Started';

function groupView(resource: Group, nodes: Nodes): GroupView {
  const members = resource.members.map((child) => primitiveView(child, nodes));
  return {
    ...common(resource),
    kind: 'group',
    orphan: members.every(({ orphan }) => orphan),
    size: members.length,
    members,
  };
}

function cloneView(resource: Clone, nodes: Nodes): CloneView {
  const instances = resource.instances.map((child) =>
    child.kind === 'group' ? groupView(child, nodes) : primitiveView(child, nodes),
  );
  return {
    ...common(resource),
    kind: 'clone',
    child: resource.instances[0]?.name ?? '',
    promotable: resource.promotable,
    unique: resource.unique,
    // These two are never set for a clone as a whole. Its primitives carry their own flags.
    failed: false,
    failureIgnored: false,
    instances,
  };
}
