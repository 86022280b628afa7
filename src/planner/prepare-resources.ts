/**
 * Flattens the resources of a CIB into the list that the daemon manages on one node, for `prepare-configuration.ts`.
 * The daemon knows no groups or clones. It gets one entry for each primitive or clone instance, and one more for each
 * promoted role (`resource-keys.ts`). The entries have no parameters, because those can contain passwords. Each names
 * an `AgentCall` instead, which only the agent host needs.
 *
 * An `AgentCall` is an agent with its parameters, and the agent host is the process that runs agents. A key is the ID
 * of an entry: `web`, `web:1` for a unique instance, and the same with a suffix for the promoted role. `isShared` marks
 * an entry that may run on both nodes.
 */

import { writesSharedData } from '../core/agent-kit/traits.ts';
import { compareText } from '../core/base/types.ts';
import { isForScheduler } from '../core/cib/limits/expanded-size.ts';
import type { Clone, Constraint, Group, NvSet, Primitive } from '../core/cib/model.ts';
import { isPreference } from '../core/cib/preferences.ts';
import { parseDurationMs } from '../core/cib/values.ts';
import type { CrmResource } from '../core/config/crm-configuration.ts';
import type { CibReader } from '../core/scheduler/cluster-state/cib-reader.ts';
import type { ClusterState, Environment } from '../core/scheduler/model.ts';
import { withParents } from '../core/scheduler/resource-queries.ts';
import type { AgentCall } from '../ports/planner.ts';
import { type AgentName, agentOf, agentText, templateOf } from './agent-of.ts';
import { metaForAgent, prepareOperations } from './operations.ts';
import { addressFieldsOf } from './resource-addresses.ts';
import { type CloneInstance, cloneInstancesOf, isUnsupportedClone, primitiveFor, roleKey } from './resource-keys.ts';

export interface PreparationEnvironment extends Environment {
  /** Returns a digest of `definition` that is equal on both nodes, and reveals no secret. */
  readonly nameCall: (definition: string) => string;
}

export interface PreparedResources {
  readonly resources: CrmResource[];
  /** The agent calls, by the name in `CrmResource.call`. */
  readonly calls: Record<string, AgentCall>;
  /** The keys of the resources that are managed, unless their node is in maintenance. */
  readonly managedKeys: string[];
  /** Resources that Pairbeat cannot run. */
  readonly leftOut: { readonly resource: string; readonly why: 'clone' | 'bundle' }[];
}

export interface LocalNode {
  readonly name: string;
  readonly isInMaintenance: boolean;
  readonly awaitsFencing: boolean;
}

interface Context {
  readonly cibReader: CibReader;
  readonly cluster: ClusterState;
  readonly environment: PreparationEnvironment;
  readonly node: LocalNode;
  readonly nodeId: string;
  /** The local node's attributes, for parameters that rules select. */
  readonly nodeAttributes: ReadonlyMap<string, string>;
  readonly preferences: ReadonlyMap<string, readonly string[]>;
}

/** A primitive, with the group or clone around it. */
interface Member {
  readonly primitive: Primitive;
  /** The IDs of the enclosing group and clone, innermost first. */
  readonly parents: readonly string[];
  readonly instance?: CloneInstance;
}

export function prepareResources(
  cibReader: CibReader,
  cluster: ClusterState,
  node: LocalNode,
  environment: PreparationEnvironment,
): PreparedResources {
  const { configuration } = cibReader.cib;
  const definition = configuration.nodes.find(({ uname }) => uname === node.name);
  const nodeAttributes = attributesOf(cibReader, node.name);
  const context: Context = {
    cibReader,
    cluster,
    environment,
    node,
    nodeId: definition?.id ?? node.name,
    nodeAttributes,
    preferences: preferencesIn(cluster, configuration.constraints),
  };
  // The node's position gives the number of its instance of an anonymous clone.
  const nodeIndex = Math.max(
    0,
    cluster.nodes.findIndex(({ name }) => name === node.name),
  );

  const prepared: PreparedResources = { resources: [], calls: {}, managedKeys: [], leftOut: [] };
  for (const resource of configuration.resources) {
    if (resource.kind === 'bundle') prepared.leftOut.push({ resource: resource.id, why: 'bundle' });
    else if (resource.kind !== 'clone') for (const member of membersOf(resource)) addMember(prepared, member, context);
    else {
      const clone = cluster.resourceById.get(resource.id);
      if (clone?.kind !== 'clone') continue;
      // The daemon cannot enforce that several, but not all, instances of a unique clone are promoted.
      if (isUnsupportedClone(clone)) prepared.leftOut.push({ resource: resource.id, why: 'clone' });
      else
        for (const instance of cloneInstancesOf(clone, nodeIndex))
          for (const member of membersOf(resource.child, resource))
            addMember(prepared, { ...member, instance }, context);
    }
  }
  return prepared;
}

/** `pairs` merges attribute sets, and the first value for a name wins. The built-in `#uname` is added for rules. */
function attributesOf(cibReader: CibReader, name: string): ReadonlyMap<string, string> {
  const definition = cibReader.cib.configuration.nodes.find(({ uname }) => uname === name);
  return cibReader.pairs(definition?.attributes ?? [], {}, new Map([['#uname', name]]));
}

function membersOf(resource: Primitive | Group, clone?: Clone): Member[] {
  const parents = clone === undefined ? [] : [clone.id];
  if (resource.kind === 'primitive') return [{ primitive: resource, parents }];
  return resource.members.map((primitive) => ({
    primitive,
    parents: [resource.id, ...parents],
  }));
}

/** Adds the agent call and the daemon's entries for one primitive or clone instance. */
function addMember(prepared: PreparedResources, { primitive, parents, instance }: Member, context: Context): void {
  const { cibReader, cluster, node } = context;
  const { cib } = cibReader;
  const id = instance?.key(primitive.id) ?? primitive.id;
  const template = templateOf(cib, primitive);
  const agent = agentOf(primitive, template);
  // Fence devices are not run as resources. `fence-devices.ts` prepares them.
  if (agent.class === 'stonith') return;

  // The scheduler has merged the meta attributes with those of template, group and clone, and with the `rsc_defaults`
  // whose rules select this agent.
  const options = primitiveFor(cluster, id)?.options;
  const meta = options?.meta ?? new Map<string, string>();
  const isMonitored = !cibReader.options.maintenance && options?.maintenance !== true;
  const isManaged = isMonitored && options?.unmanaged?.rule !== 'is-managed';
  if (isManaged) prepared.managedKeys.push(id, ...(instance?.role === undefined ? [] : [roleKey(id)]));

  const parameterSets = [...primitive.params, ...(template?.params ?? [])];
  const parameters = Object.fromEntries(cibReader.pairs(parameterSets, { attributes: context.nodeAttributes }));
  // `times` has the timeouts and monitor intervals for the daemon, and `promotedTimes` those of the promoted role,
  // whose start is a promote and whose stop is a demote.
  const { times, promotedTimes, stoppedMonitor, perOperation } = prepareOperations(
    primitive,
    template,
    cibReader,
    isMonitored,
  );
  const call = callName(id, agent, parameterSets, context);
  // The agent receives these as `OCF_RESKEY_CRM_meta_*`. As in Pacemaker, it does not get the options that are meant
  // for the scheduler, such as `target-role`.
  const customMeta = new Map([...meta].filter(([name]) => !isForScheduler(name)));
  const agentMeta = {
    ...metaForAgent(customMeta),
    on_node: node.name,
    on_node_uuid: context.nodeId,
    ...instance?.agentMeta,
  };
  prepared.calls[call] = { resource: id, ...agent, parameters, metaAttributes: agentMeta, ...perOperation };

  // The other IDs that refer to this entry: its group and clone, and for a unique instance the cloned primitive.
  const within = id === primitive.id ? parents : [primitive.id, ...parents];
  const failureTimeoutMs = parseDurationMs(meta.get('failure-timeout')) || undefined;
  const skipsProbe = forbidsDiscovery(cluster, id, node.name);
  const preferences = [id, ...within].flatMap((name) => context.preferences.get(name) ?? []);
  const common = {
    ...(preferences.length === 0 ? {} : { preferences }),
    agent: agentText(agent),
    call,
    ...(within.length === 0 ? {} : { within }),
    ...(failureTimeoutMs === undefined ? {} : { failureTimeoutMs }),
    ...(skipsProbe ? { skipsProbe } : {}),
    ...(/^(nothing|quorum|fencing)$/i.test(meta.get('requires') ?? '') ? { skipsUnfencing: true as const } : {}),
    ...(!isManaged || node.isInMaintenance ? { isUnmanaged: true as const } : {}),
    ...(options?.unmanaged?.rule === 'maintenance' ? { isInMaintenance: true as const } : {}),
  };
  const targetRole = meta.get('target-role')?.toLowerCase() ?? '';
  prepared.resources.push({
    id,
    ...common,
    ...(targetRole === 'stopped' ? { isDisabled: true } : {}),
    ...(node.awaitsFencing && !instance && writesSharedData(agent, parameters, false) && { awaitsProtection: true }),
    // If the resource is an IP address, these fields describe it to the daemon, which does not see the parameters.
    ...addressFieldsOf(agent, parameters, instance),
    ...(instance?.isShared === true ? { isShared: true } : {}),
    ...times,
    ...(meta.get('multiple-active')?.toLowerCase() === 'stop_start' ? { stopsBothCopies: true as const } : {}),
    ...(stoppedMonitor === undefined || skipsProbe ? {} : { stoppedMonitor }),
  });

  // The role comes after its instance, because the daemon stops resources in reverse order.
  const role = instance?.role;
  if (role === undefined) return;
  prepared.resources.push({
    id: roleKey(id),
    roleOf: id,
    ...common,
    ...(['stopped', 'slave', 'unpromoted'].includes(targetRole) ? { isDisabled: true } : {}),
    ...(role.isShared ? { isShared: true } : {}),
    // The promoted roles of the other instances, if only one of them may be active at a time.
    ...(role.exclusiveWith === undefined ? {} : { exclusiveWith: role.exclusiveWith(primitive.id) }),
    ...promotedTimes,
  });
}

function preferencesIn({ locations }: ClusterState, constraints: readonly Constraint[]): Context['preferences'] {
  const fixed = new Set(constraints.filter(isPreference).map(({ id }) => id));
  const found = new Map<string, string[]>();
  for (const { id, resource, scores } of locations)
    for (const [node, score] of scores)
      if (fixed.has(id) && score !== 0)
        found.set(resource.id, [...(found.get(resource.id) ?? []), `${id} ${node.name} ${score}`]);
  return found;
}

/**
 * Returns whether a location of the resource, its group or its clone forbids probes on the node: one with
 * `resource-discovery=never` names the node, or there are some with `exclusive` and none of them does.
 */
function forbidsDiscovery(cluster: ClusterState, id: string, nodeName: string): boolean {
  const primitive = primitiveFor(cluster, id);
  const restricting = cluster.locations.filter(({ discovery }) => discovery === 'never' || discovery === 'exclusive');
  if (primitive === undefined || restricting.length === 0) return false;
  return withParents(primitive).some((resource) => {
    const own = restricting.filter((location) => location.resource === resource);
    const here = own.filter(({ scores }) => [...scores.keys()].some(({ name }) => name === nodeName));
    if (here.some(({ discovery }) => discovery === 'never')) return true;
    // As in placement, `exclusive` is ignored on a member of a group.
    return (
      resource.parent?.kind !== 'group' && here.length === 0 && own.some(({ discovery }) => discovery === 'exclusive')
    );
  });
}

/**
 * Returns `DEFINITION.ID` as digests. The first part covers agent and parameters, so the daemon can recognize a renamed
 * resource.
 */
function callName(
  id: string,
  agent: AgentName,
  parameterSets: readonly NvSet[],
  { cibReader, cluster, environment }: Context,
): string {
  const definition = [
    agent,
    canonicalParameters(cibReader, parameterSets),
    ...chosenByDate(cibReader, cluster, parameterSets),
  ];
  const definitionDigest = environment.nameCall(JSON.stringify(definition));
  return `${definitionDigest}.${environment.nameCall(JSON.stringify(id)).slice(0, 8)}`;
}

/**
 * Returns the parameters in a form that is the same on both nodes. IDs and order are left out, because tools generate
 * new IDs when they rename a resource. If rules choose between values, the rules are included.
 */
function canonicalParameters(cibReader: CibReader, sets: readonly NvSet[]): unknown {
  const resolved = sets.flatMap((set) =>
    set.idRef === undefined ? [set] : (cibReader.references.get<NvSet>(set.idRef) ?? []),
  );
  if (resolved.some(({ rule }) => rule !== undefined)) return withoutIds(resolved);
  return sortedPairs(cibReader.pairs(resolved));
}

/**
 * Returns the parameters of every node if date rules have changed them, so that the name of the call changes at that
 * date. They are compared with those of 1970, which leaves the name of a resource without date rules as it always was.
 */
function chosenByDate(cibReader: CibReader, { nodes }: ClusterState, sets: readonly NvSet[]): unknown[] {
  if (sets.every(({ rule, idRef }) => rule === undefined && idRef === undefined)) return [];
  const names = nodes.map(({ name }) => name).sort(compareText);
  const valuesAt = (nowS: number): unknown[] =>
    names.map((name) => sortedPairs(cibReader.pairs(sets, { attributes: attributesOf(cibReader, name), nowS })));
  const current = valuesAt(cibReader.environment.nowS);
  return JSON.stringify(current) === JSON.stringify(valuesAt(0)) ? [] : current;
}

const sortedPairs = (values: ReadonlyMap<string, string>): unknown[] =>
  [...values].map(([name, value]) => ({ name, value })).sort((left, right) => compareText(left.name, right.name));

/** Returns a deep copy of plain data without the properties called `id`. */
function withoutIds(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutIds);
  if (typeof value !== 'object' || value === null) return value;
  const entries = Object.entries(value).filter(([name]) => name !== 'id');
  return Object.fromEntries(entries.map(([name, part]) => [name, withoutIds(part)]));
}
