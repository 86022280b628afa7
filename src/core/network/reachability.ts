/**
 * Determines whether clients could reach each group's address on this machine, from the kernel's view of the network
 * and the configuration. The daemon calls `reachabilityOf` when devices or addresses change, and sends a changed result
 * to the node machine as a `network` event. The result is small, because the journal records it.
 *
 * The node machine is the daemon's pure state machine, which takes events and returns effects. A group is a line of
 * haresources, or one resource or Promoted role in crm mode.
 */
import type { GroupConfiguration, LinkConfiguration, ResourceConfiguration } from '../config/configuration.ts';
import { type CrmConfiguration, crmResource } from '../config/crm-configuration.ts';
import { type Cable, cableOf } from './cable.ts';
import { isInSubnet } from './subnet.ts';
import {
  addressIn,
  addressResourceOf,
  isAddressResource,
  type NetworkDevice,
  type NetworkView,
  type ServiceNetwork,
} from './view.ts';

export interface GroupReachability {
  readonly key: string;
  /**
   * The device that has the group's address, or would get it. With several addresses, it is the one in the worst state.
   */
  readonly device: string;
  /**
   * Whether the device has a carrier (`connected`) or not (`lost`). `none` means that it has no cable to lose, and
   * `unknown` that neither the configuration nor a route determines the device.
   */
  readonly cable: Cable | 'unknown';
  /** The indexes of the group's address resources that are not configured on any device. */
  readonly missing: readonly number[];
}

/**
 * Whether an address or route could be added now. `doubtful` is for an IPv6 address on a device without a link-local
 * address, where a network manager may have turned IPv6 off.
 */
export type DeviceReadiness = 'ready' | 'doubtful' | 'unusable';

export interface ResourceCondition {
  readonly key: string;
  /** The resource as it is written. */
  readonly resource: string;
  readonly readiness: DeviceReadiness;
  /** It is always false for the addresses that `GroupReachability.missing` covers. */
  readonly isAbsent: boolean;
}

export interface NetworkReachability {
  /** The addresses and routes that are absent or not ready (conditions.ts). Older journals lack the list. */
  readonly resources?: readonly ResourceCondition[];
  /** The groups that have an address. */
  readonly groups: readonly GroupReachability[];
  /** The devices of the heartbeat links and the addresses, if all have lost their carrier. Otherwise it is empty. */
  readonly cutOff: readonly string[];
  /** Absent in the journals of releases up to 1.0.0. */
  readonly networks?: readonly ServiceNetwork[];
}

export interface ReachabilityConfiguration {
  readonly groups: readonly GroupConfiguration[];
  readonly links: readonly LinkConfiguration[];
  readonly crm?: CrmConfiguration | undefined;
}

export function reachabilityOf(
  view: NetworkView,
  { groups, links, crm }: ReachabilityConfiguration,
): NetworkReachability {
  const found = groups.flatMap(
    (group) => groupReachability(view, group) ?? watchedAddressReachability(view, group, crm) ?? [],
  );
  return { groups: found, cutOff: cutOff(view, found, links) };
}

function groupReachability(view: NetworkView, { key, resources }: GroupConfiguration): GroupReachability | undefined {
  const places = resources.flatMap((resource, at) =>
    isAddressResource(resource) ? [{ at, ...placeOf(view, resource) }] : [],
  );
  if (places.length === 0) return undefined;
  const worst = (['lost', 'unknown', 'connected', 'none'] as const)
    .map((cable) => places.find((place) => place.cable === cable))
    .find((place) => place !== undefined)!;
  const missing = places.filter(({ isThere }) => !isThere).map(({ at }) => at);
  return { key, device: worst.device, cable: worst.cable, missing };
}

/**
 * Handles an address that an installed OCF agent manages. Its monitor checks whether it is configured, so it never
 * counts as missing.
 */
function watchedAddressReachability(
  view: NetworkView,
  { key }: GroupConfiguration,
  crm?: CrmConfiguration,
): GroupReachability | undefined {
  const address = crmResource(crm, key)?.watchedAddress;
  if (address === undefined) return undefined;
  const { device, cable } = placeOf(view, addressResourceOf(address));
  return { key, device, cable, missing: [] };
}

interface AddressPlace {
  readonly device: string;
  readonly cable: Cable | 'unknown';
  readonly isThere: boolean;
}

/**
 * Finds the device of an address: the configured one, else the one that has it, else the one that the routes select.
 */
export function placeOf(view: NetworkView, resource: ResourceConfiguration): AddressPlace {
  const address = addressIn(resource);
  const written = deviceIn(resource);
  const holders = view.addresses.filter((one) => one.address === address).map(({ index }) => deviceAt(view, index));
  // An address on a loopback device counts only if the resource names that device.
  const holder = holders.find((device) => device !== undefined && (!device.loopback || device.name === written));
  const isThere = holder !== undefined;
  const device =
    written === undefined
      ? (holder ?? deviceAt(view, routeTo(view, resource, address)))
      : view.devices.find(({ name }) => name === written);
  if (device !== undefined) return { device: device.name, cable: cableOf(view, device), isThere };
  // A configured device that does not exist, such as an unplugged adapter, counts as lost.
  return written === undefined
    ? { device: '', cable: 'unknown', isThere }
    : { device: written, cable: 'lost', isThere };
}

const deviceAt = (view: NetworkView, at: number | undefined): NetworkDevice | undefined =>
  view.devices.find(({ index }) => index === at);

/**
 * Returns the device in `ip/prefix/device[:label][/broadcast]`. A third part that starts with a digit is a broadcast
 * address.
 */
export function deviceIn({ args }: ResourceConfiguration): string | undefined {
  // The arguments were split at `::`, which also cuts an IPv6 address apart, so they are joined again.
  const third = args.join('::').split('/')[2] ?? '';
  return third === '' || /^\d|=/.test(third) ? undefined : third.split(':')[0];
}

/**
 * Returns the index of the device with the most specific route. Without a prefix in the resource, only a directly
 * attached subnet counts.
 */
export function routeTo(view: NetworkView, { args }: ResourceConfiguration, address: string): number | undefined {
  const hasPrefix = (args.join('::').split('/')[1] ?? '') !== '';
  return view.routes
    .filter(({ viaGateway, prefixLength }) => hasPrefix || (!viaGateway && prefixLength > 0))
    .filter(({ destination, prefixLength }) => isInSubnet(address, destination, prefixLength))
    .toSorted((left, right) => right.prefixLength - left.prefixLength || left.metric - right.metric)[0]?.index;
}

/**
 * Returns the devices of the links and addresses if the node has lost all of them, and otherwise nothing. Serial links
 * have no network device and are ignored. A link over a device without a cable, as between two nodes on one machine,
 * never counts as lost.
 */
function cutOff(
  view: NetworkView,
  groups: readonly GroupReachability[],
  links: readonly LinkConfiguration[],
): readonly string[] {
  const names = links.flatMap((link) => (link.kind === 'serial' ? [] : [link.device]));
  const cables = names.map((name): Cable => {
    const device = view.devices.find((one) => one.name === name);
    return device === undefined ? 'lost' : cableOf(view, device);
  });
  if (cables.some((cable) => cable !== 'lost') || groups.some(({ cable }) => cable === 'connected')) return [];
  const lost = groups.filter(({ cable }) => cable === 'lost').map(({ device }) => device);
  return [...new Set([...names, ...lost])].sort();
}
