/**
 * The pair that the files of a configuration directory make, as the simulator knows pairs. What no file says (how long a
 * service takes to start, a fence device to act) is as on ordinary machines.
 */

import { mapNonEmpty } from '../core/base/non-empty.ts';
import type { NodeName } from '../core/base/types.ts';
import type { Configuration, GroupConfiguration } from '../core/config/configuration.ts';
import { guardianMarginMs } from '../core/config/runtime/guardian-margin.ts';
import { isAddressResource } from '../core/network/view.ts';
import type { FenceSetup } from '../simulator/world/fence-devices.ts';
import { nodeNames, plainSetup, type Setup } from '../simulator/world/setup.ts';

/** A cable and its switch, with what goes through it. */
export interface Network {
  readonly device: string;
  /** Places in `setup.links`. */
  readonly links: readonly number[];
  /** Addresses of the groups are on this device. */
  readonly carriesClients: boolean;
}

export interface UserPair {
  /** What the files call `node1` and `node2` of the simulator. In order of their names, which decides some ties. */
  readonly names: readonly [NodeName, NodeName];
  readonly setup: Setup;
  /** Those that heartbeats go through. */
  readonly networks: readonly Network[];
  /** What one of them reads otherwise in its own copy of the files. */
  readonly peerOverrides?: { readonly index: number; readonly files: Partial<Setup> };
}

/** `views`: the same files as each of the two nodes reads them. */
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
  const hasOtherNetwork = [...clientDevices].some((device) => networks.every((network) => network.device !== device));
  return {
    names,
    networks,
    setup: {
      ...plainSetup,
      ...pick(timing, 'keepaliveMs', 'deadtimeMs', 'warntimeMs', 'initdeadMs', 'deadpingMs'),
      ...pick(tuning, 'startTimeoutMs', 'stopTimeoutMs', 'stopRetryDelayMs', 'stopRetryMax', 'announceIntervalMs'),
      monitoring: tuning.monitoring,
      guardianMarginMs: tuning.guardianMarginMs || guardianMarginMs(timing.deadtimeMs),
      autoFailback: first.autoFailback !== 'off',
      links: links.map(({ id }) => id),
      // Where no heartbeat goes, the nodes still find each other when all links are silent (docs/configure/links.md).
      serviceNetwork: tuning.detour && hasOtherNetwork,
      groups: groups.map((group) => simulatedGroup(group, names)),
      pingNodes: first.pingNodes.map(({ name }) => name),
      ipfail: first.builtInPrograms.some(({ kind }) => kind === 'ipfail'),
      messageFormat: first.messageFormat,
      fencing: fencingOf(views),
      ...typicalMachines,
    },
  };
}

const typicalMachines = {
  latencyUs: 200,
  latencyJitterUs: 300,
  timerJitterUs: 1000,
  addressActionUs: [1000, 3000],
  serviceActionUs: [500_000, 4_000_000],
  diskUs: [1000, 10_000],
} as const;

/** As long as a management board takes, and a server to boot. */
export const typicalFenceDevice = { latencyUs: [1_000_000, 3_000_000], bootUs: [40_000_000, 90_000_000] } as const;

function fencingOf([first, second]: readonly [Configuration, Configuration]): FenceSetup | undefined {
  if (first.fencing === undefined && second.fencing === undefined) return undefined;
  const { tuning } = first;
  const counts = [first, second].map(({ fencing }) => fencing?.devices.length ?? 0);
  const oneSided = counts.findIndex((count) => count > 0 && counts.includes(0));
  return {
    devices: Math.max(...counts),
    shared: false,
    action: tuning.fenceAction,
    timeoutMs: tuning.fenceTimeoutMs,
    delayMs: tuning.fenceDelayMs,
    waitForAll: tuning.waitForAll,
    probeIntervalMs: tuning.fenceProbeIntervalMs,
    ...(oneSided < 0 ? {} : { onlyOn: nodeNames[oneSided]! }),
    ...typicalFenceDevice,
  };
}

/** The simulator knows addresses by one type. */
function simulatedGroup(group: GroupConfiguration, names: readonly NodeName[]): GroupConfiguration {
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

/** `192.168.1.100/24/eth0` names one; an alias or a label of it is the same cable. */
function devicesOf({ resources }: GroupConfiguration): string[] {
  return resources.filter(isAddress).flatMap(({ args }) => {
    const parts = args.join('/').split('/').slice(1);
    const device = parts.find((part) => /^[A-Za-z]/.test(part));
    return device === undefined ? [] : [device.replace(/:.*$/, '')];
  });
}

function pick<From, Name extends keyof From>(from: From, ...names: readonly Name[]): Pick<From, Name> {
  return Object.fromEntries(names.map((name) => [name, from[name]])) as Pick<From, Name>;
}
