/**
 * Converts a user's configuration into the simulator's description of a pair, for `pairbeat prove`. Timing, links,
 * groups, ping nodes and fencing come from the files. Values that no file gives, such as how long a service takes to
 * start or a fence device to act, are those of typical machines.
 */

import { mapNonEmpty } from '../core/base/non-empty.ts';
import type { NodeName } from '../core/base/types.ts';
import type { Configuration, GroupConfiguration } from '../core/config/configuration.ts';
import { guardianMarginMs } from '../core/config/runtime/guardian-margin.ts';
import { isAddressResource } from '../core/network/view.ts';
import type { FenceSetup } from '../simulator/world/fence-devices.ts';
import { nodeNames, plainSetup, type Setup } from '../simulator/world/setup.ts';
import type { WitnessSetup } from '../simulator/world/witness.ts';
import type { CrmModel } from './crm-model.ts';

/** One physical network, identified by its device. All its links fail together. */
export interface Network {
  readonly device: string;
  /** Indexes into `setup.links`. */
  readonly links: readonly number[];
  /** Whether service addresses are on this device. */
  readonly carriesClients: boolean;
}

export interface UserPair {
  /** The real names of the simulator's `node1` and `node2`. They are sorted, because name order decides some ties. */
  readonly names: readonly [NodeName, NodeName];
  readonly setup: Setup;
  /** What the simulation needs of the CIB. It is absent in haresources mode. */
  readonly crm?: CrmModel;
  /** The networks that carry heartbeats. */
  readonly networks: readonly Network[];
  /**
   * The settings in which the peer's copy of the files differs, and the `index` of that node in `names`. They are added
   * by `peer-copy.ts`.
   */
  readonly peerOverrides?: { readonly index: number; readonly files: Partial<Setup> };
}

/** @param views - the same files, as each of the two nodes reads them. */
export function userPair(views: readonly [Configuration, Configuration]): UserPair {
  const [first, second] = views;
  const names = [first.localNode, second.localNode] as const;
  const { timing, tuning, links, groups } = first;
  const clientDevices = new Set(groups.flatMap(devicesOf));
  const networks = [...new Set(links.map(({ device }) => device))].map((device) => ({
    device,
    links: links.flatMap((link, index) => (link.device === device ? [index] : [])),
    carriesClients: clientDevices.has(device),
  }));
  // This is true if some service address is on a device that carries no heartbeat link.
  const hasOtherNetwork = [...clientDevices].some((device) => networks.every((network) => network.device !== device));
  return {
    names,
    networks,
    setup: {
      // `plainSetup` has the simulator's defaults, and `tuning` the settings of pairbeat.conf.
      ...plainSetup,
      ...pick(timing, 'keepaliveMs', 'deadtimeMs', 'warntimeMs', 'initdeadMs', 'deadpingMs'),
      ...pick(tuning, 'startTimeoutMs', 'stopTimeoutMs', 'stopRetryDelayMs', 'stopRetryMax', 'announceIntervalMs'),
      monitoring: tuning.monitoring,
      // How long before the deadtime the resources of a dead daemon are released. 0 selects the default.
      guardianMarginMs: tuning.guardianMarginMs || guardianMarginMs(timing.deadtimeMs),
      autoFailback: first.autoFailback !== 'off',
      links: links.map(({ id }) => id),
      // If all links fail, the nodes can still reach each other over a client network: the detour
      // (docs/configure/links.md).
      serviceNetwork: tuning.detour && hasOtherNetwork,
      groups: groups.map((group) => simulatedGroup(group, names)),
      pingNodes: first.pingNodes.map(({ name }) => name),
      // ipfail hands the resources to the peer if that reaches more ping nodes.
      ipfail: first.builtInPrograms.some(({ kind }) => kind === 'ipfail'),
      messageFormat: first.messageFormat,
      fencing: fencingOf(views),
      ...(first.witness && { witness: witnessOf(first.witness.kind, first) }),
      ...typicalMachines,
    },
  };
}

/** Network and timer delays, and the ranges from which the durations of agent actions and disk operations are drawn. */
const typicalMachines = {
  latencyUs: 200,
  latencyJitterUs: 300,
  timerJitterUs: 1000,
  addressActionUs: [1000, 3000],
  serviceActionUs: [500_000, 4_000_000],
  diskUs: [1000, 10_000],
} as const;

/** A witness in the same building. */
export const typicalWitness = (kind: WitnessSetup['kind'], hasWatchdog: boolean): WitnessSetup => ({
  kind,
  hasWatchdog,
  latencyUs: [500, 10_000],
  bootUs: typicalFenceDevice.bootUs,
});

/** A watchdog on which the peer must not rely counts as missing. */
function witnessOf(kind: WitnessSetup['kind'], { watchdog, installedWatchdog }: Configuration): WitnessSetup {
  if (installedWatchdog === undefined) return typicalWitness(kind, watchdog !== undefined);
  if (installedWatchdog.doubt !== undefined) return typicalWitness(kind, false);
  return { ...typicalWitness(kind, true), watchdogDriver: installedWatchdog.driver };
}

/** The time that a typical BMC takes to act, and a server to boot. */
export const typicalFenceDevice = { latencyUs: [1_000_000, 3_000_000], bootUs: [40_000_000, 90_000_000] } as const;

function fencingOf([first, second]: readonly [Configuration, Configuration]): FenceSetup | undefined {
  if (first.fencing === undefined && second.fencing === undefined) return undefined;
  const { tuning } = first;
  const counts = [first, second].map(({ fencing }) => fencing?.devices.length ?? 0);
  // The index of the node that has fence devices while the other has none, or -1.
  const oneSided = counts.findIndex((count) => count > 0 && counts.includes(0));
  return {
    devices: Math.max(...counts),
    // Each node is assumed to have devices of its own, rather than one device for both.
    shared: false,
    action: tuning.fenceAction,
    timeoutMs: tuning.fenceTimeoutMs,
    delayMs: tuning.fenceDelayMs,
    fenceWaitMs: tuning.fenceWaitMs,
    // If set, a node that boots without hearing its peer waits for it instead of fencing it.
    waitForAll: tuning.waitForAll,
    probeIntervalMs: tuning.fenceProbeIntervalMs,
    ...(oneSided < 0 ? {} : { onlyOn: nodeNames[oneSided]! }),
    ...typicalFenceDevice,
  };
}

/**
 * Maps the owner to a simulator node, and every address resource to `IPaddr`, the only address type that the simulator
 * knows.
 */
export function simulatedGroup(group: GroupConfiguration, names: readonly NodeName[]): GroupConfiguration {
  return {
    ...group,
    owner: nodeNames[names.indexOf(group.owner)]!,
    resources: mapNonEmpty(group.resources, (resource) =>
      isAddress(resource) ? { ...resource, kind: 'script', type: 'IPaddr' } : resource,
    ),
  };
}

type Resource = GroupConfiguration['resources'][number];

const isAddress = (resource: Resource): boolean =>
  isAddressResource(resource) || (resource.kind === 'ocf' && /^IP(?:addr2?|v6addr)$/.test(resource.type));

/**
 * Returns the devices that a group's addresses name, such as `eth0` in `192.168.1.100/24/eth0`. An alias such as
 * `eth0:1` counts as `eth0`.
 */
function devicesOf({ resources }: GroupConfiguration): string[] {
  return resources.filter(isAddress).flatMap(({ args }) => {
    const parts = args.join('/').split('/').slice(1);
    const device = parts.find((part) => /^[A-Za-z][^=]*$/.test(part));
    return device === undefined ? [] : [device.replace(/:.*$/, '')];
  });
}

function pick<From, Name extends keyof From>(from: From, ...names: readonly Name[]): Pick<From, Name> {
  return Object.fromEntries(names.map((name) => [name, from[name]])) as Pick<From, Name>;
}
