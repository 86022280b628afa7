/**
 * What the network of this machine means for the groups: could a client reach their addresses here? Derived from what the
 * kernel says and from the configuration, small enough for the journal, and new only when something that counts has
 * changed.
 */
import type { GroupConfiguration, LinkConfiguration, ResourceConfiguration } from '../config/configuration.ts';
import { type CrmConfiguration, crmResource } from '../config/crm-configuration.ts';
import { type Cable, cableOf } from './cable.ts';
import { isInSubnet } from './subnet.ts';
import { addressIn, isAddressResource, type NetworkDevice, type NetworkView } from './view.ts';

export interface GroupReachability {
  readonly key: string;
  /** The device that carries the group's address here, or would; of several the one without a cable in it. */
  readonly device: string;
  /** `unknown`: nothing says where the address would go. */
  readonly cable: Cable | 'unknown';
  /** Positions of its address resources that are configured nowhere on this machine. */
  readonly missing: readonly number[];
}

export interface NetworkReachability {
  /** Groups with an address. */
  readonly groups: readonly GroupReachability[];
  /** Devices of links and addresses, if none of them has a carrier: nobody reaches this node, and it reaches nobody. */
  readonly cutOff: readonly string[];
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

/** Whether the address of a stock agent is configured is for its monitor to find out, so none counts as missing. */
function watchedAddressReachability(
  view: NetworkView,
  { key }: GroupConfiguration,
  crm?: CrmConfiguration,
): GroupReachability | undefined {
  const address = crmResource(crm, key)?.watchedAddress;
  if (address === undefined) return undefined;
  const { device, cable } = placeOf(view, { written: address, kind: 'script', type: 'IPaddr2', args: [address] });
  return { key, device, cable, missing: [] };
}

interface AddressPlace {
  readonly device: string;
  readonly cable: Cable | 'unknown';
  readonly isThere: boolean;
}

/** Where the agent has put the address or would put it: the written device, else by the connected routes. */
function placeOf(view: NetworkView, resource: ResourceConfiguration): AddressPlace {
  const address = addressIn(resource);
  const written = deviceIn(resource);
  const holders = view.addresses.filter((one) => one.address === address).map(({ index }) => deviceAt(view, index));
  const holder = holders.find((device) => device !== undefined && (!device.loopback || device.name === written));
  const isThere = holder !== undefined;
  const device =
    written === undefined
      ? (holder ?? deviceAt(view, routeTo(view, resource, address)))
      : view.devices.find(({ name }) => name === written);
  if (device !== undefined) return { device: device.name, cable: cableOf(view, device), isThere };
  // A device that was pulled out, cable and all.
  return written === undefined
    ? { device: '', cable: 'unknown', isThere }
    : { device: written, cable: 'lost', isThere };
}

const deviceAt = (view: NetworkView, at: number | undefined): NetworkDevice | undefined =>
  view.devices.find(({ index }) => index === at);

/** `ip/prefix/device[:label][/broadcast]`; a third part that begins with a digit is a broadcast address. */
function deviceIn({ args }: ResourceConfiguration): string | undefined {
  const third = args.join('::').split('/')[2] ?? '';
  return third === '' || /^\d/.test(third) ? undefined : third.split(':')[0];
}

function routeTo(view: NetworkView, { args }: ResourceConfiguration, address: string): number | undefined {
  const hasPrefix = (args.join('::').split('/')[1] ?? '') !== '';
  return view.routes
    .filter(({ viaGateway, prefixLength }) => hasPrefix || (!viaGateway && prefixLength > 0))
    .filter(({ destination, prefixLength }) => isInSubnet(address, destination, prefixLength))
    .toSorted((left, right) => right.prefixLength - left.prefixLength || left.metric - right.metric)[0]?.index;
}

/** Two nodes on one machine talk over a device without a cable, and lose nothing with one. */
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
