/** What a CIB means for the two programs that carry it out: names and times for the daemon, parameters for the agent host. */
import { compareText } from '../core/base/types.ts';
import type { Cib, Clone, Group, NvSet, Primitive } from '../core/cib/model.ts';
import { parseBoolean, parseDurationMs } from '../core/cib/values.ts';
import type { CrmConfiguration, CrmResource } from '../core/config/crm-configuration.ts';
import { addressTypes } from '../core/config/parse/resource.ts';
import { CibReader } from '../core/scheduler/cluster-state/cib-reader.ts';
import { readClusterState } from '../core/scheduler/cluster-state/read-cluster-state.ts';
import type { ClusterState, Environment } from '../core/scheduler/model.ts';
import type { AgentCall, ConfiguredFencing } from '../ports/planner.ts';
import { type AgentName, agentOf, templateOf } from './agent-of.ts';
import { clonedAddress } from './cloned-address.ts';
import { type PreparedFencing, prepareFencing } from './fence-devices.ts';
import { prepareOperations } from './operations.ts';
import { type CloneInstance, cloneInstancesOf, isUnsupportedClone, primitiveFor, roleKey } from './resource-keys.ts';
import { localPrerequisites, stopPrerequisites } from './stop-order.ts';

export interface PreparedConfiguration {
  readonly configuration: CrmConfiguration;
  /** By the names that `CrmResource.call` has. */
  readonly calls: Readonly<Record<string, AgentCall>>;
  readonly fencing: ConfiguredFencing;
  /** Configured, and not run here. */
  readonly leftOut: readonly (
    | PreparedFencing['leftOut'][number]
    | { readonly resource: string; readonly why: 'clone' | 'bundle' }
  )[];
}

export interface PreparationEnvironment extends Environment {
  /** Names a call: equal on both nodes, and nothing can be guessed from it. */
  readonly nameCall: (definition: string) => string;
}

export function prepareConfiguration(
  cib: Cib,
  digest: string,
  node: string,
  environment: PreparationEnvironment,
): PreparedConfiguration {
  const cibReader = new CibReader(cib, environment);
  const { options } = cibReader;
  const definition = cib.configuration.nodes.find(({ uname }) => uname === node);
  const attributes = cibReader.pairs(definition?.attributes ?? [], {}, new Map([['#uname', node]]));
  const cluster = readClusterState({ ...cib, status: { nodes: [], tickets: [] } }, environment);
  const place = Math.max(0, cluster.nodes.map(({ name }) => name).indexOf(node));
  const onNode = { on_node: node, on_node_uuid: definition?.id ?? node };
  const resources: CrmResource[] = [];
  const calls: Record<string, AgentCall> = {};
  const { fencing, leftOut: withoutProof } = prepareFencing(cibReader, node);
  const leftOut: PreparedConfiguration['leftOut'][number][] = [...withoutProof];

  const maintained = nodesInMaintenance(cluster);
  const isInMaintenance = options.maintenance || maintained.includes(node);
  const managed: string[] = [];
  const holders = holdersOf(cib);
  const withinOf = (primitive: string, id: string): readonly string[] => [
    ...(id === primitive ? [] : [primitive]),
    ...(holders.get(primitive) ?? []),
  ];

  const add = (primitive: Primitive, inherited: readonly NvSet[] = [], copy?: CloneInstance): void => {
    const id = copy?.key(primitive.id) ?? primitive.id;
    const template = templateOf(cib, primitive);
    const agent = agentOf(primitive, template);
    if (agent.class === 'stonith') return;
    const sets = [...primitive.params, ...(template?.params ?? [])];
    // Equal before the dot: the same thing, whatever it is called.
    const kind = environment.nameCall(JSON.stringify([agent, parametersOn(cibReader, sets)]));
    const call = `${kind}.${environment.nameCall(JSON.stringify(id)).slice(0, 8)}`;
    const parameters = Object.fromEntries(cibReader.pairs(sets, { attributes }));
    const { address = addressIn(agent, parameters), clusterAddress } =
      clonedAddress(agent, parameters, copy?.told) ?? {};
    const { resourceDefaults } = cib.configuration;
    const meta = cibReader.pairs([...primitive.meta, ...(template?.meta ?? []), ...inherited, ...resourceDefaults]);
    const isWatched = !options.maintenance && parseBoolean(meta.get('maintenance')) !== true;
    const { times, promotedTimes, operations } = prepareOperations(primitive, template, cibReader, isWatched);
    calls[call] = { resource: id, ...agent, parameters, told: { ...onNode, ...copy?.told }, operations };
    const isManaged = isWatched && parseBoolean(meta.get('is-managed')) !== false && !isUnmanagedByRule(cluster, id);
    if (isManaged) managed.push(id, ...(copy?.role === undefined ? [] : [roleKey(id)]));
    const isUnmanaged = !isManaged || isInMaintenance;
    const targetRole = meta.get('target-role')?.toLowerCase() ?? '';
    const failureTimeoutMs = parseDurationMs(meta.get('failure-timeout')) || undefined;
    const within = withinOf(primitive.id, id);
    const common = {
      agent: nameOf(agent),
      call,
      ...(within.length === 0 ? {} : { within }),
      ...(failureTimeoutMs === undefined ? {} : { failureTimeoutMs }),
      ...(isUnmanaged ? { isUnmanaged: true as const } : {}),
    };
    resources.push({
      id,
      ...common,
      ...(targetRole === 'stopped' ? { isSwitchedOff: true } : {}),
      ...(address === undefined || copy?.isShared === true ? {} : { address }),
      ...(clusterAddress === undefined ? {} : { clusterAddress }),
      ...((address ?? clusterAddress) !== undefined || copy?.isShared === true
        ? {}
        : watchedAddress(agent, parameters)),
      ...(copy?.isShared === true ? { isShared: true } : {}),
      ...times,
    });
    // Behind the instance: what comes last is let go of first.
    if (copy?.role !== undefined)
      resources.push({
        id: roleKey(id),
        roleOf: id,
        ...common,
        ...(['stopped', 'slave', 'unpromoted'].includes(targetRole) ? { isSwitchedOff: true } : {}),
        ...(copy.role.isShared ? { isShared: true } : {}),
        ...(copy.role.rivals === undefined ? {} : { rivals: copy.role.rivals(primitive.id) }),
        ...promotedTimes,
      });
  };

  const addClone = (written: Clone): void => {
    const clone = cluster.resourceById.get(written.id);
    if (clone?.kind !== 'clone') return;
    if (isUnsupportedClone(clone)) {
      leftOut.push({ resource: written.id, why: 'clone' });
      return;
    }
    const { child } = written;
    const members = child.kind === 'group' ? child.members : [child];
    const inherited = child.kind === 'group' ? [...child.meta, ...written.meta] : written.meta;
    for (const copy of cloneInstancesOf(clone, place)) for (const member of members) add(member, inherited, copy);
  };

  for (const resource of cib.configuration.resources) {
    if (resource.kind === 'primitive') add(resource);
    else if (resource.kind === 'group') for (const member of resource.members) add(member, resource.meta);
    else if (resource.kind === 'clone') addClone(resource);
    else leftOut.push({ resource: resource.id, why: resource.kind });
  }
  const known = new Set(resources.map(({ id }) => id));
  const sooner = stopPrerequisites(cluster, known);
  const grounds = localPrerequisites(cluster, known);
  const lettingGo = Object.fromEntries(
    resources.map(({ id, stopTimeoutMs: timeoutMs, isUnmanaged }) => {
      const restsOn = grounds.get(id);
      const more = { ...(restsOn === undefined ? {} : { restsOn }), ...(isUnmanaged ? { isUnmanaged } : {}) };
      return [id, { after: sooner.get(id) ?? [], timeoutMs, ...more }];
    }),
  );
  const isClusterWide = options.maintenance || (resources.length > 0 && managed.length === 0);
  const maintenance = { isClusterWide, nodes: maintained, ...(isInMaintenance ? { onlyHere: managed } : {}) };
  const isStartFailureFatal = isTrue(cibReader, 'start-failure-is-fatal');
  return {
    configuration: {
      digest,
      resources,
      requiresFencing: options.fencing,
      isStartFailureFatal,
      lettingGo,
      noQuorumPolicy: options.noQuorumPolicy,
      ...(options.stopRemovedResources && !isInMaintenance ? {} : { keepsRemoved: true }),
      ...(isClusterWide || maintained.length > 0 ? { maintenance } : {}),
      ...(options.shutdownLock ? { locksOnShutdown: true } : {}),
    },
    calls,
    fencing,
    leftOut,
  };
}

/**
 * Parameters as they are on every node: ids and order say nothing about them, and tools make new ids with a new name. Where rules
 * choose between values, the rules count as well.
 */
function parametersOn(cibReader: CibReader, sets: readonly NvSet[]): unknown {
  const found = sets.flatMap((set) =>
    set.idRef === undefined ? [set] : (cibReader.references.get<NvSet>(set.idRef) ?? []),
  );
  const withoutIds = (name: string, value: unknown): unknown => (name === 'id' ? undefined : value);
  if (found.some(({ rule }) => rule !== undefined)) return JSON.parse(JSON.stringify(found, withoutIds));
  const pairs = [...cibReader.pairs(found)].map(([name, value]) => ({ name, value }));
  return pairs.sort((one, other) => compareText(one.name, other.name));
}

const nodesInMaintenance = ({ nodes, options }: ClusterState): string[] =>
  nodes.flatMap(({ name, maintenance }) => (maintenance || options.maintenance ? [name] : []));

/** The scheduler also evaluates defaults that a rule selects by agent. */
const isUnmanagedByRule = (cluster: ClusterState, id: string): boolean =>
  ['maintenance', 'is-managed'].includes(primitiveFor(cluster, id)?.options.unmanaged?.rule ?? '');

/** Groups and clones by what is in them. */
function holdersOf({ configuration }: Cib): ReadonlyMap<string, readonly string[]> {
  const holders = new Map<string, readonly string[]>();
  const note = (resource: Primitive | Group, around: readonly string[]): void => {
    if (resource.kind === 'primitive') holders.set(resource.id, around);
    else for (const { id } of resource.members) holders.set(id, [resource.id, ...around]);
  };
  for (const resource of configuration.resources) {
    if (resource.kind === 'clone') note(resource.child, [resource.id]);
    else if (resource.kind === 'group') note(resource, []);
  }
  return holders;
}

/** Whatever else is wanted of an address is for the stock agent. */
function addressIn(agent: AgentName, parameters: Readonly<Record<string, string>>): string | undefined {
  const { ip, cidr_netmask = '', nic = '', ...others } = parameters;
  const isAddress = nameOf(agent) === 'ocf:heartbeat:IPaddr2' || nameOf(agent) === 'ocf:heartbeat:IPaddr';
  if (!isAddress || ip === undefined || Object.keys(others).length > 0) return undefined;
  return [ip, cidr_netmask, nic].join('/').replace(/\/+$/, '');
}

/** An address in another network namespace is on a device that the daemon does not see. */
function watchedAddress(
  { class: standard, type }: AgentName,
  parameters: Readonly<Record<string, string>>,
): Pick<CrmResource, 'watchedAddress'> {
  const { ipv6addr, ip = ipv6addr, cidr_netmask = '', nic = '', network_namespace = '' } = parameters;
  if (standard !== 'ocf' || !addressTypes.includes(type ?? '') || ip === undefined || network_namespace !== '')
    return {};
  return { watchedAddress: [ip, cidr_netmask, nic].join('/').replace(/\/+$/, '') };
}

/** Of the cluster options; on unless it is switched off. */
function isTrue(cibReader: CibReader, option: string): boolean {
  return parseBoolean(cibReader.pairs(cibReader.cib.configuration.properties).get(option)) ?? true;
}

function nameOf({ class: standard, provider, type }: AgentName): string {
  return [standard, provider, type].filter((part) => part !== undefined).join(':');
}
