/**
 * Converts a haresources configuration into an equivalent CIB. `pairbeat import` uses it to move a cluster to crm mode
 * or to Pacemaker.
 *
 * Each line of haresources becomes a primitive or a group, with a location preference for its node. `auto_failback off`
 * becomes a stickiness that outweighs the preference. Anything that cannot be converted, or behaves differently in crm
 * mode, yields a note for the administrator. `stonith-enabled` is left at its default, so takeover without fencing must
 * be enabled explicitly.
 */

import { completeIds, newId } from '../cib/ids.ts';
import type { Cib, LocationConstraint, Operation, Primitive, ResourceDefinition } from '../cib/model.ts';
import type { GroupConfiguration, ResourceConfiguration } from '../config/configuration.ts';
import { noProofReason } from '../config/fencing/no-proof.ts';
import type { FenceLine } from '../config/parse/fence-line.ts';
import { addressTypes } from '../config/resources/address-types.ts';
import { clusterAddressType } from '../config/resources/cluster-address.ts';
import type { Tuning } from '../config/tuning.ts';
import { intervalOf } from '../node/groups/monitor-state.ts';
import { emptyAttributeSets, toNvSets } from './attribute-sets.ts';
import { importFenceLines } from './fence-devices.ts';
import type { ImportNote } from './import-note.ts';
import { type Agent, type InstalledScripts, translateResource } from './resource.ts';

/** The parts of the configuration directory that the import needs. */
export interface HaresourcesCluster {
  readonly nodes: readonly string[];
  readonly groups: readonly GroupConfiguration[];
  readonly autoFailback: 'on' | 'off' | 'legacy';
  readonly tuning: Pick<Tuning, 'startTimeoutMs' | 'stopTimeoutMs' | 'statusTimeoutMs' | 'monitoring'>;
  readonly fenceLines: readonly FenceLine[];
  /** The names of the built-in programs in `respawn` lines, such as ipfail. */
  readonly helpers: readonly string[];
}

export interface ImportResult {
  readonly cib: Cib;
  readonly remarks: readonly ImportNote[];
  /** Whether ha.cf has a usable fence device. Its fence lines also apply in crm mode. */
  readonly canFence: boolean;
}

/**
 * The stickiness exceeds the preference, so that a running resource stays where it is. Both are finite, so that `crm
 * resource move` overrides them.
 */
const preference = 100;
const stickiness = 1000;

/** Builds the CIB. `installed` gives access to this machine's scripts, which determine the agent for each resource. */
export function importHaresources(cluster: HaresourcesCluster, installed: InstalledScripts): ImportResult {
  const notes: ImportNote[] = [];
  const taken = new Set<string>();
  const uniqueId = (base: string): string => {
    // `newId` only makes the text a valid ID here, because it would number duplicates from 0.
    const id = numbered(taken, newId(new Set(), base));
    taken.add(id);
    return id;
  };
  const resources: ResourceDefinition[] = [];
  const constraints: LocationConstraint[] = [];
  const clusterAddresses = new Set<string>();
  for (const group of cluster.groups) {
    const shared = group.resources.find(({ type }) => type === clusterAddressType);
    if (shared !== undefined) {
      // A CLUSTERIP address was split into several groups by the parser. They get one note, and are not converted.
      clusterAddresses.add(shared.args[0] ?? '');
      continue;
    }
    const members = group.resources.map((resource, index): Primitive => {
      // `remark` is the code of a note about this resource, for example that its parameters could not be read.
      const { agent, remark } = translateResource(resource, installed);
      const id = uniqueId(idBaseOf(resource, agent));
      if (remark !== undefined)
        notes.push({ code: remark, fields: { word: resource.written, resource: id, agent: agentText(agent) } });
      const { parameters, ...agentFields } = agent;
      return {
        ...emptyAttributeSets,
        kind: 'primitive',
        id,
        ...agentFields,
        params: toNvSets(parameters),
        operations: operationsOf(group, index, cluster.tuning, addressTypes.includes(resource.type)),
      };
    });
    const [first] = members;
    if (first === undefined) continue;
    const resource: ResourceDefinition =
      members.length === 1 ? first : { ...emptyAttributeSets, kind: 'group', id: uniqueId('group-1'), members };
    resources.push(resource);
    const placement = { resource: resource.id, node: group.owner, score: String(preference) };
    constraints.push({ kind: 'location', id: uniqueId(`home-${resource.id}`), ...placement, sets: [], rules: [] });
  }
  for (const address of clusterAddresses) notes.push({ code: 'import-cluster-address', fields: { address } });
  const fencing = importFenceLines(cluster.fenceLines, cluster.nodes, uniqueId);
  notes.push(...fencing.remarks, ...clusterNotes(cluster));
  // This is the number of monitor failures after which haresources mode gives a group up.
  const { failuresMax } = cluster.tuning.monitoring;
  const cib: Cib = {
    attributes: { admin_epoch: '0', epoch: '1', num_updates: '0', 'validate-with': 'pacemaker-3.0' },
    configuration: {
      // The surviving node keeps running resources, as it does in haresources mode.
      properties: toNvSets({ 'no-quorum-policy': 'ignore' }),
      nodes: cluster.nodes.map((uname, at) => ({ id: String(at + 1), uname, attributes: [], utilization: [] })),
      resources: [...resources, ...fencing.devices],
      templates: [],
      constraints: [...constraints, ...fencing.constraints],
      resourceDefaults: toNvSets({
        'resource-stickiness': String(cluster.autoFailback === 'off' ? stickiness : 0),
        'migration-threshold': String(failuresMax),
      }),
      operationDefaults: [],
      fencingTopology: [],
      tags: [],
    },
    status: { nodes: [], tickets: [] },
  };
  return {
    // `completeIds` generates the IDs that are still missing, such as those of operations and attributes.
    cib: completeIds(cib),
    remarks: notes,
    // `noProofReason` returns a reason for each device type whose success does not prove that the peer is off.
    canFence: cluster.fenceLines.some(({ type }) => noProofReason(type) === undefined),
  };
}

/** Returns the first unused ID of `web`, `web-2` and so on. Groups are always numbered: `group-1`, `group-2`. */
function numbered(taken: ReadonlySet<string>, id: string): string {
  const [, stem = id, from = '1'] = /^(group)-(\d+)$/.exec(id) ?? [];
  let number = Number(from);
  const spelled = (): string => (stem === id && number === 1 ? id : `${stem}-${number}`);
  while (taken.has(spelled())) number += 1;
  return spelled();
}

/** Returns a readable base for the resource's ID, such as `ip-192.0.2.10`. */
function idBaseOf({ kind, args, type }: ResourceConfiguration, agent: Agent): string {
  // The first argument of an OCF resource in haresources names its set of parameters.
  if (kind === 'ocf') return `${type}-${args[0]}`;
  if (addressTypes.includes(type)) return `ip-${agent.parameters['ip'] ?? ''}`;
  if (type === 'IPsrcaddr') return `source-${agent.parameters['ipaddress'] ?? ''}`;
  return agent.class === 'systemd' ? agent.type : type;
}

const agentText = ({ class: agentClass, provider, type }: Agent): string =>
  [agentClass, provider, type].filter((part) => part !== undefined).join(':');

/**
 * Returns the operations with the timeouts of haresources mode, so that a slow start that succeeded there does not time
 * out here.
 */
function operationsOf(
  group: GroupConfiguration,
  index: number,
  { startTimeoutMs, stopTimeoutMs, statusTimeoutMs, monitoring }: HaresourcesCluster['tuning'],
  isAddress: boolean,
): Operation[] {
  const operation = (name: string, intervalMs: number, timeoutMs: number): Operation => ({
    name,
    interval: intervalMs === 0 ? '0' : seconds(intervalMs),
    attributes: { timeout: seconds(timeoutMs) },
    meta: [],
    params: [],
  });
  // This is the monitor interval that haresources mode uses for the resource. It is 0 if it is not monitored.
  const intervalMs = intervalOf(monitoring, group, index);
  const monitor = intervalMs === 0 ? [] : [operation('monitor', intervalMs, statusTimeoutMs)];
  // An address needs no start and stop operations, because the default timeout of 20 s is enough.
  return isAddress ? monitor : [operation('start', 0, startTimeoutMs), operation('stop', 0, stopTimeoutMs), ...monitor];
}

const seconds = (milliseconds: number): string =>
  milliseconds % 1000 === 0 ? `${milliseconds / 1000}s` : `${milliseconds}ms`;

function clusterNotes({ helpers, tuning, groups }: HaresourcesCluster): ImportNote[] {
  const notes: ImportNote[] = [];
  if (groups.length === 0) notes.push({ code: 'import-nothing', fields: {} });
  if (helpers.includes('ipfail')) notes.push({ code: 'import-ipfail', fields: {} });
  if (helpers.includes('pingd')) notes.push({ code: 'import-pingd', fields: {} });
  if (groups.length > 0 && tuning.monitoring.failuresMax > 0)
    notes.push({ code: 'import-failures', fields: { count: tuning.monitoring.failuresMax } });
  return notes;
}
