/**
 * Reads the cluster nodes from the CIB, for the scheduler: whether each is online, pending or unclean, and its
 * attributes, capacity, health and fail counts. An unclean node has disappeared unexpectedly and may still run
 * resources, so it must be fenced. Remote nodes are left out.
 */
import type { Cib, NodeDefinition, NodeState } from '../../cib/model.ts';
import { addScores, compareVersions, infinity, parseBoolean, parseInteger, parseScore } from '../../cib/values.ts';
import type { ClusterOptions, Node, Reason, Resource } from '../model.ts';
import { type CibReader, type Mutable, reason } from './cib-reader.ts';

/**
 * A node while the cluster state is being read. A resource's failure can still put it in standby, or mark it for
 * fencing.
 */
export type NodeDraft = Mutable<Node> & {
  readonly state?: NodeState;
  /** The failure counters, by resource name. */
  readonly failures: ReadonlyMap<string, readonly FailureCounter[]>;
};

/** The fail count of one operation, and the time of its last failure. */
export interface FailureCounter {
  readonly operation: string;
  readonly intervalMs: number;
  count: number;
  lastS: number;
}

/** Marks a node of the CIB that ha.cf does not name. It can never join, so clones get no instance for it. */
export const formerNodeAttribute = '#former-node';

/**
 * Marks a status that the planner has written. The daemon uses fence devices without running them, so they must not
 * influence other resources. Otherwise the tools, which show them as started, would expect moves that never come.
 */
export const passiveDevicesAttribute = '#passive-fence-devices';

/** Returns whether the resource is a fence device that adds no load to its node and has no colocations or orders. */
export const isPassiveDevice = (resource: Resource, nodes: readonly Node[]): boolean =>
  resource.kind === 'primitive' &&
  resource.fenceDevice &&
  resource.parent === undefined &&
  nodes.some(({ attributes }) => attributes.has(passiveDevicesAttribute));

export function readNodes(cibReader: CibReader): NodeDraft[] {
  const { nodes: defined } = cibReader.cib.configuration;
  const states = cibReader.cib.status.nodes.filter((state) => !isRemote(state));
  const known = new Set(defined.flatMap(({ id, uname }) => [id, uname]));
  // A node can appear in the status section before it is added to the configuration.
  const unconfigured = states
    .filter(({ id, uname }) => !known.has(id) && !known.has(uname ?? id))
    .map(({ id, uname }): NodeDefinition => ({ id, uname: uname ?? id, attributes: [], utilization: [] }));
  return [...defined, ...unconfigured]
    .filter(({ type }) => type !== 'remote')
    .sort((left, right) => (left.uname < right.uname ? -1 : Number(left.uname > right.uname)))
    .map((definition) => {
      const state = states.find(({ id, uname }) => id === definition.id || uname === definition.uname);
      return readNode(definition, state, cibReader);
    });
}

export function isRemote({ attributes }: Pick<NodeState, 'attributes'>): boolean {
  return parseBoolean(attributes['remote_node']) === true;
}

function readNode(definition: NodeDefinition, state: NodeState | undefined, cibReader: CibReader): NodeDraft {
  const { options } = cibReader;
  const builtIn = new Map([
    ['#uname', definition.uname],
    ['#id', definition.id],
    ['#kind', 'cluster'],
  ]);
  const name = cibReader.cib.configuration.properties
    .flatMap(({ pairs }) => pairs)
    .find((pair) => pair.name === 'cluster-name');
  if (name?.value !== undefined) builtIn.set('#cluster-name', name.value);
  // `pairs` evaluates sets into its last argument, where the first value of a name wins. So built-in attributes
  // override transient ones, and those override the configured ones.
  const transient = cibReader.pairs(state?.transientAttributes ?? [], { attributes: builtIn }, new Map(builtIn));
  const attributes = cibReader.pairs(definition.attributes, { attributes: builtIn }, transient);
  const capacity = cibReader.pairs(
    definition.utilization,
    { attributes },
    cibReader.pairs(state?.transientUtilization ?? []),
  );
  // `shutdown` holds the time at which the node asked to shut down, or 0.
  const leaving = isSet(attributes.get('shutdown'));
  const membership = membershipOf(state, leaving, options);
  const terminate = isSet(attributes.get('terminate')) || parseBoolean(attributes.get('terminate')) === true;
  const maintenance = parseBoolean(attributes.get('maintenance')) === true;
  const lost =
    membership.lost ??
    (terminate && membership.online && !leaving && options.fencing ? reason('terminate', definition.uname) : undefined);
  return {
    id: definition.id,
    name: definition.uname,
    online: membership.online,
    unclean: lost !== undefined,
    pending: membership.pending === true && lost === undefined,
    standby: parseBoolean(attributes.get('standby')) === true,
    maintenance,
    leaving,
    seen: state !== undefined,
    attributes,
    capacity: new Map([...capacity].map(([kind, amount]) => [kind, parseInteger(amount) ?? 0])),
    health: healthOf(attributes, cibReader),
    failures: failureCountersOf(
      attributes,
      compareVersions(cibReader.cib.attributes['crm_feature_set'] ?? '0', '3.0.13') < 0,
    ),
    ...(lost === undefined || !options.fencing ? {} : { fence: lost }),
    ...(state === undefined ? {} : { state }),
  };
}

interface Membership {
  readonly online: boolean;
  readonly pending?: true;
  /** Why the node is unclean. Its resources must be assumed to be still running. */
  readonly lost?: Reason;
}

const offline: Membership = { online: false };

/**
 * Derives a node's membership from `in_ccm`, `crmd`, `join` and `expected` in its `<node_state>`. With fencing, a node
 * is lost if it is expected to be a member and is not, or was never seen. A node that has only partly joined is
 * pending.
 */
function membershipOf(
  state: NodeState | undefined,
  leaving: boolean,
  { fencing, startupFencing }: ClusterOptions,
): Membership {
  const { in_ccm, crmd, join, expected } = state?.attributes ?? {};
  const member = in_ccm === undefined ? undefined : isTrueOrTime(in_ccm);
  // `crmd` tells whether the node's cluster manager runs, and `in_ccm` whether the node is a cluster member.
  const controller = crmd === 'online' || (crmd !== undefined && isSet(crmd));
  const isExpectedUp = expected === 'member';
  const lostBecause = (rule: string): Membership => ({ online: false, lost: reason(rule) });
  if (!fencing) {
    if (member === true && controller && join === 'member') return { online: true };
    return member === true && !controller && isExpectedUp && !leaving ? lostBecause('controller-lost') : offline;
  }
  if (leaving) return controller ? { online: true } : offline;
  if (member === undefined) return startupFencing ? lostBecause('never-seen') : offline;
  if (!member) {
    if (isExpectedUp) return lostBecause('membership-lost');
    return controller ? { online: false, pending: true } : offline;
  }
  if (!controller)
    return isExpectedUp ? { online: true, lost: reason('controller-lost') } : { online: true, pending: true };
  if (!isExpectedUp || (join !== 'member' && join !== undefined)) return { online: true, pending: true };
  return join === 'member' ? { online: true } : { online: true, lost: reason('unknown-state') };
}

/** Newer versions of Pacemaker record a timestamp instead of a boolean. */
function isTrueOrTime(text: string): boolean {
  return parseBoolean(text) ?? isSet(text);
}

function isSet(text: string | undefined): boolean {
  return (parseInteger(text) ?? 0) > 0;
}

/**
 * Parses attributes such as `fail-count-web#monitor_10000` and `last-failure-...`. Only an old CIB (`isOld`, with a
 * feature set before 3.0.13) may omit the operation.
 */
function failureCountersOf(attributes: ReadonlyMap<string, string>, isOld: boolean): Map<string, FailureCounter[]> {
  const counters = new Map<string, FailureCounter[]>();
  for (const [name, value] of attributes) {
    const [, kind, resource = '', operation = '', interval] =
      /^(fail-count|last-failure)-([^#]+)(?:#(.+)_(\d+))?$/.exec(name) ?? [];
    if (kind === undefined || (interval === undefined && !isOld)) continue;
    // A counter with an instance number also counts for an anonymous clone.
    for (const resourceName of new Set([resource, resource.replace(/:\d+$/, '')])) {
      const known = counters.get(resourceName) ?? [];
      counters.set(resourceName, known);
      const intervalMs = Number(interval ?? 0);
      const found = known.find((candidate) => candidate.operation === operation && candidate.intervalMs === intervalMs);
      const counter = found ?? { operation, intervalMs, count: 0, lastS: 0 };
      if (found === undefined) known.push(counter);
      if (kind === 'fail-count') counter.count = addScores(counter.count, parseScore(value) ?? 0);
      else counter.lastS = Math.max(counter.lastS, parseInteger(value) ?? 0);
    }
  }
  return counters;
}

const colours = ['green', 'yellow', 'red'];

/** Returns the sum of the `#health...` attributes, each a colour or a score, according to `node-health-strategy`. */
function healthOf(
  attributes: ReadonlyMap<string, string>,
  { clusterOptionReader, options: { healthStrategy } }: CibReader,
): number {
  if (healthStrategy === 'none') return 0;
  const values = [...attributes].filter(([name]) => name.startsWith('#health')).map(([, value]) => value.toLowerCase());
  const scores = values.map((value) => {
    if (!colours.includes(value)) return parseScore(value) ?? 0;
    if (healthStrategy === 'migrate-on-red') return value === 'red' ? -infinity : 0;
    if (healthStrategy === 'only-green') return value === 'green' ? 0 : -infinity;
    return clusterOptionReader.score(`node-health-${value}`);
  });
  return scores.reduce(addScores, healthStrategy === 'progressive' ? clusterOptionReader.score('node-health-base') : 0);
}

/** Returns why no resource can be assigned to a node, or undefined if the node is available. */
export function unavailableReason(node: Node): Reason | undefined {
  if (node.unclean) return reason('unclean', node.name);
  if (!node.online) return reason('offline', node.name);
  if (node.pending) return reason('pending', node.name);
  if (node.standby) return reason('standby', node.name);
  if (node.leaving) return reason('leaving', node.name);
  return node.maintenance ? reason('node-maintenance', node.name) : undefined;
}

/** Marks a node as unclean and to be fenced. The first reason is the one that is reported. */
export function markForFencing(node: NodeDraft, why: Reason): void {
  node.fence ??= why;
  node.unclean = true;
}

/** The transient attribute by which a running pair shows that it has a witness, which replaces a fence device. */
export const witnessAttribute = '#has-witness';

/** The transient attribute by which a running pair shows that its only fence devices are those of ha.cf. */
export const haCfDeviceAttribute = '#has-fence-device';

const anyNodeHas = ({ status }: Cib, attribute: string): boolean =>
  status.nodes.some(({ transientAttributes }) =>
    transientAttributes.some(({ pairs }) => pairs.some(({ name }) => name === attribute)),
  );

export const hasWitness = (cib: Cib): boolean => anyNodeHas(cib, witnessAttribute);

/** Returns whether the pair needs no fence device in the CIB, because it has a witness or a device in ha.cf. */
export const canFenceWithoutCibDevice = (cib: Cib): boolean => hasWitness(cib) || anyNodeHas(cib, haCfDeviceAttribute);
