/**
 * Defines the setup of a simulated pair: its timing, links, resource groups and fencing, and the speed of its network,
 * agents and disks. A setup is drawn from the seed or written in a scenario, and `plainSetup` gives the defaults.
 */

import { nonEmpty } from '../../core/base/non-empty.ts';
import { groupKey, type LinkId, linkId, type NodeName, nodeName } from '../../core/base/types.ts';
import type { GroupConfiguration } from '../../core/config/configuration.ts';
import type { CrmResource } from '../../core/config/crm-configuration.ts';
import type { MonitoringOptions } from '../../core/config/resources/monitoring.ts';
import type { StopOrderTable } from '../../core/config/resources/stop-order.ts';
import type { NodeSettings } from '../../core/node/settings.ts';
import type { FenceSetup } from './fence-devices.ts';
import type { NodeMaintenance } from './maintenance.ts';
import type { Version } from './versions.ts';
import type { WitnessSetup } from './witness.ts';

export const nodeNames: readonly [NodeName, NodeName] = [nodeName('node1'), nodeName('node2')];

export interface Setup {
  readonly keepaliveMs: number;
  readonly deadtimeMs: number;
  readonly initdeadMs: number;
  readonly warntimeMs: number;
  readonly autoFailback: boolean;
  readonly links: readonly LinkId[];
  /**
   * Whether the nodes also have addresses on a service network, which carries the keepalives while all links are down
   * (the detour).
   */
  readonly serviceNetwork?: boolean;
  readonly groups: readonly GroupConfiguration[];
  /** The keys of the groups that move together, for each service. Only a pair that has this list gets complaints. */
  readonly services?: readonly (readonly string[])[];
  /**
   * Whether the pair runs in crm mode. Each group is then one CIB resource, and `WorldOptions.planner`, the stand-in
   * for the process that runs the scheduler, places it.
   */
  readonly crm?: boolean;
  /**
   * The settings that the real daemon of each node derives from a user's CIB, for `pairbeat prove`. They replace those
   * that the simulator would build from this setup, apart from the timing.
   */
  readonly daemonSettings?: readonly NodeSettings[];
  /** The digest of the CIB version that `groups` come from. Requests to the planner refer to it. */
  readonly crmDigest?: string;
  /** What else that CIB version says about each resource, such as the group that it belongs to. */
  readonly cibFacts?: Readonly<Record<string, Partial<CrmResource>>>;
  /** The stop order of that CIB version. Resources start in the reverse order. */
  readonly stopOrder?: StopOrderTable;
  /** The resources that this CIB version makes unmanaged, by node. */
  readonly maintenance?: Readonly<Record<string, NodeMaintenance>>;
  /** The CIB has `stonith-enabled=false`, even if there are fence devices. */
  readonly isFencingDisabled?: boolean;
  /** The order constraints, for the checkers: `then` starts only where `first` runs, and stops before it. */
  readonly orders?: readonly (readonly [first: string, then: string])[];
  readonly startTimeoutMs: number;
  readonly stopTimeoutMs: number;
  readonly stopRetryDelayMs: number;
  readonly stopRetryMax: number;
  /** The interval at which a running address is announced again by gratuitous ARP. 0 turns that off. */
  readonly announceIntervalMs: number;
  readonly monitoring: MonitoringOptions;
  /** The addresses of the ping nodes. They always answer unless a network fault intervenes. */
  readonly pingNodes: readonly string[];
  readonly deadpingMs: number;
  readonly ipfail: boolean;
  /** How long before the end of the deadtime the guardian acts, which stops the resources of a dead or hung daemon. */
  readonly guardianMarginMs: number;
  /** The fence devices. If there are none, a node takes over without fencing. */
  readonly fencing: FenceSetup | undefined;
  /** The witness and the watchdog, if the pair has a witness. */
  readonly witness?: WitnessSetup;
  /** Which machines are physical hosts. The others are guests, which can be paused. */
  readonly physical?: readonly [boolean, boolean];
  /** The release that each node runs at the start. */
  readonly versions: readonly [Version, Version];
  readonly messageFormat: 'classic' | 'netstring';
  /** The method of the key in authkeys. The default is md5. */
  readonly keyMethod?: 'sha256';
  /** The UUIDs of the nodes. Their order breaks some ties. */
  readonly uuids: readonly [string, string];
  /** The largest UDP payload that the network carries: it drops IP fragments. Absent: any size passes. */
  readonly payloadLimit?: number;
  readonly latencyUs: number;
  readonly latencyJitterUs: number;
  /** The largest random delay of a timer, as in a real event loop. */
  readonly timerJitterUs: number;
  /**
   * Whether every third operation result tells the daemon that another result follows at once, as in a batch. The
   * announced result need not come.
   */
  readonly answersTogether?: boolean;
  /** The range of the normal duration of a start or stop, for an address and for any other resource. */
  readonly addressActionUs: readonly [number, number];
  readonly serviceActionUs: readonly [number, number];
  /** The range of the normal time that the daemon needs to store a record, including the fsyncs. */
  readonly diskUs: readonly [number, number];
}

export const plainSetup: Setup = {
  keepaliveMs: 100,
  deadtimeMs: 300,
  initdeadMs: 2000,
  warntimeMs: 200,
  autoFailback: false,
  links: [linkId('ucast/eth0/peer')],
  groups: [makeGroup('vip', nodeNames[0], ['address'], 0)],
  startTimeoutMs: 2000,
  stopTimeoutMs: 2000,
  stopRetryDelayMs: 200,
  stopRetryMax: 3,
  announceIntervalMs: 0,
  monitoring: { intervalMs: 0, intervalsMs: {}, failuresMax: 3, failureWindowMs: 60_000 },
  pingNodes: [],
  deadpingMs: 300,
  ipfail: false,
  guardianMarginMs: 100,
  fencing: undefined,
  versions: ['present', 'present'],
  messageFormat: 'netstring',
  uuids: ['11111111111111111111111111111111', '22222222222222222222222222222222'],
  latencyUs: 200,
  latencyJitterUs: 0,
  timerJitterUs: 0,
  addressActionUs: [1000, 1000],
  serviceActionUs: [20_000, 20_000],
  diskUs: [2000, 2000],
};

export type ResourceKind = 'address' | 'service';

/**
 * Builds a haresources group with one made-up resource per entry of `kinds`. `written` is the resource as haresources
 * would spell it. `owner` is the preferred node, and `index` numbers the group and makes its addresses unique.
 */
export function makeGroup(
  key: string,
  owner: NodeName,
  kinds: readonly ResourceKind[],
  index: number,
): GroupConfiguration {
  const resources = kinds.map((kind, at) =>
    kind === 'address'
      ? { written: `10.0.${index}.${at}`, kind: 'script' as const, type: 'IPaddr', args: [`10.0.${index}.${at}`] }
      : { written: `service-${key}-${at}`, kind: 'script' as const, type: `service-${key}-${at}`, args: [] },
  );
  return { key: groupKey(key), index, owner, resources: nonEmpty(resources) };
}

/** Formats the deadtime and the groups for a trace. */
export function describeFiles({ deadtimeMs, groups }: Setup): string {
  const list = groups.map(
    ({ key, owner, resources }) => `${key}@${owner}(${resources.map(({ written }) => written).join(' ')})`,
  );
  return `deadtime ${deadtimeMs} ms, ${list.join(' ')}`;
}
