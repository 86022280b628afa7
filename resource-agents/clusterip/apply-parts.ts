/**
 * Configures this node for the CLUSTERIP parts that it runs (see `../CLUSTERIP.ts`): the address, the packet filter
 * rules, and whether the node answers ARP for the address. Both nodes serve the address. A part is either a share of
 * its clients, or the role of director, the node that answers ARP and forwards the other shares to the peer.
 *
 * All parts of an address call `applyParts` one after another. The first call does the work for all parts that are
 * being started, which makes a takeover fast.
 *
 * The rules are loaded before the address is added and removed after it, because without them both nodes would answer
 * every client.
 */
import { failure, type Result, success } from '../../src/core/base/result.ts';
import type { ClusterAddressPart } from '../../src/core/config/resources/cluster-address.ts';
import type { AgentContext, NetworkAddress, NetworkLink } from '../context.ts';
import { isInSubnet, textOfAddress } from '../ipaddr/address-text.ts';
import { type Announced, announceOnce } from '../ipaddr/announce.ts';
import { deleteKeepingOthers, sameAddress } from '../ipaddr/delete-address.ts';
import { place } from '../ipaddr/placement.ts';
import { type PartRequest, partFromParameters, partsOf } from './parameters.ts';
import type { PeerView } from './peer.ts';
import { clusterRules, tablesOf, withoutRules } from './rules.ts';

/**
 * The state that this process keeps for one CLUSTERIP address. `PeerView` adds `peer`, the peer's IP and hardware
 * address as found by probing. Packets are forwarded to it.
 */
export interface ClusterMemory extends PeerView {
  /** The rules as last loaded. `listed` is the same rules as `nft list` prints them. */
  loaded?: string;
  listed?: string;
  isDirector?: boolean;
  /** The shared hardware address that the device has been set to receive. */
  receivedMac?: string;
  /** A probe for the peer is in progress, so the other parts need not send one. */
  isProbing?: boolean;
}

export interface ClusterPlacement {
  readonly link: NetworkLink;
  readonly address: NetworkAddress;
  /** The node's own address in the same network. The node needs it to resolve the hardware addresses of clients. */
  readonly own: NetworkAddress;
  /** The existing instances of the cluster address on this node's devices. */
  readonly held: readonly NetworkAddress[];
  readonly links: readonly NetworkLink[];
}

/** Returns the parts of this address that run, or are being started, on this node. */
export function partsHeld(context: AgentContext, { ip }: PartRequest): ClusterAddressPart[] {
  return context.held().flatMap((parameters) => {
    const request = partFromParameters(parameters);
    return request.ok && request.value.ip === ip ? partsOf(request.value) : [];
  });
}

export async function findClusterPlacement(
  context: AgentContext,
  request: PartRequest,
): Promise<Result<ClusterPlacement>> {
  const links = await context.net.links();
  if (!links.ok) return links;
  const addresses = await context.net.addresses();
  if (!addresses.ok) return addresses;
  const routes = await context.net.routes(request.address.family);
  if (!routes.ok) return routes;
  // Ignore loopback routes: an IPv6 address is also kept on the loopback (`putAddress`), and its route must not select
  // the device.
  const loopback = links.value.find((link) => link.loopback);
  const outward = routes.value.filter(({ index }) => index !== loopback?.index);
  const placed = place(request.address, links.value, outward);
  if (!placed.ok) return placed;
  const { link, address } = placed.value;
  const own = addresses.value.find(
    (other) =>
      other.index === link.index &&
      other.family === address.family &&
      !sameAddress(other, address) &&
      isInSubnet(address.address, other.address, other.prefixLength),
  );
  if (own === undefined) return failure('cluster-address-own-missing', { ip: request.ip, nic: link.name });
  const held = addresses.value.filter((other) => sameAddress(other, address));
  return success({ link, address, own, held, links: links.value });
}

/**
 * Applies the rules and the address for `parts`. With no parts, the node serves only its established connections, and a
 * removed address is not added again. `announcedUs` is the time at which this call announced the address, if it did.
 */
export async function applyParts(
  context: AgentContext,
  request: PartRequest,
  memory: ClusterMemory,
  parts: readonly ClusterAddressPart[],
): Promise<Result<Announced>> {
  const wasHeld = partsHeld(context, request).length > 0;
  const found = await findClusterPlacement(context, request);
  if (!found.ok) return found;
  const { link, address, own, held, links } = found.value;
  if (parts.length === 0 && held.length === 0) return success({});
  const { family } = address;
  // With `mac`, both nodes give the same hardware address, so each node with a share answers ARP as a director would.
  const isDirector = request.mac === undefined ? parts.includes('director') : parts.length > 0;
  const rules = clusterRules({
    family,
    ip: request.ip,
    device: link.name,
    shares: request.shares,
    held: parts.filter((part) => part !== 'director'),
    hash: request.hash,
    ...(memory.peer === undefined ? {} : { peer: memory.peer }),
    // `silent` suppresses ARP replies. For IPv6, `putAddress` has the same effect.
    ...(isDirector || family === 'ipv6' ? {} : { silent: { ownIp: textOfAddress(own.address) } }),
    ...(request.mac === undefined ? {} : { mac: request.mac }),
  });
  if (rules !== memory.loaded) {
    const loaded = await load(context, request, memory, link, rules);
    if (!loaded.ok) return loaded;
  }
  // An urgent stop (the peer may already have taken over) does not wait for the caller's lock, and the address that it
  // removed must not be added again.
  const isReleased = (): boolean => wasHeld && partsHeld(context, request).length === 0;
  const put = await context.exclusive(async () =>
    isReleased() ? success('present' as const) : putAddress(context, address, isDirector, held, links),
  );
  if (!put.ok) return put;
  const needsAnnouncement = isDirector && (memory.isDirector !== true || put.value === 'added');
  memory.isDirector = isDirector;
  return success(needsAnnouncement ? await announceOnce(context, { link, address }) : {});
}

async function load(
  context: AgentContext,
  request: PartRequest,
  memory: ClusterMemory,
  link: NetworkLink,
  rules: string,
): Promise<Result<void>> {
  if (memory.receivedMac !== undefined && memory.receivedMac !== request.mac) {
    await context.filter.setReceiveAddress(link, memory.receivedMac, false);
    delete memory.receivedMac;
  }
  if (request.mac !== undefined && memory.receivedMac === undefined) {
    const receiving = await context.filter.setReceiveAddress(link, request.mac, true);
    if (!receiving.ok) return receiving;
    memory.receivedMac = request.mac;
  }
  const loaded = await context.filter.load(rules);
  if (!loaded.ok) return loaded;
  memory.loaded = rules;
  delete memory.listed;
  return success(undefined);
}

/**
 * Adds the address to the right devices and removes it from all others.
 *
 * IPv6 has no filter rule that suppresses neighbour replies, so the address is kept on the loopback, and only the
 * director also has it on the network device. The director keeps the loopback copy because the kernel accepts packets
 * for a new address only some time after it has added it.
 */
async function putAddress(
  context: AgentContext,
  address: NetworkAddress,
  isDirector: boolean,
  held: readonly NetworkAddress[],
  links: readonly NetworkLink[],
): Promise<Result<'added' | 'present'>> {
  const loopback = address.family === 'ipv6' ? links.find((link) => link.loopback) : undefined;
  const hidden = loopback === undefined ? [] : [{ ...address, index: loopback.index, prefixLength: 128 }];
  const wanted = isDirector || loopback === undefined ? [address, ...hidden] : hidden;
  const missing = wanted.filter((each) => !held.some(({ index }) => index === each.index));
  for (const each of missing) {
    const added = await context.net.addAddress(each);
    if (!added.ok) return added;
  }
  for (const other of held.filter(({ index }) => !wanted.some((each) => each.index === index))) {
    const deleted = await deleteKeepingOthers(context, other, held);
    if (!deleted.ok) return deleted;
  }
  return success(missing.includes(address) ? 'added' : 'present');
}

/** Removes the address. It uses only netlink, so it is fast and waits for no command. */
export async function removeAddress(context: AgentContext, { address }: PartRequest): Promise<Result<void>> {
  const addresses = await context.net.addresses();
  if (!addresses.ok) return addresses;
  for (const held of addresses.value.filter((other) => sameAddress(other, address))) {
    // The kernel may delete the secondary addresses of the subnet too. `deleteKeepingOthers` adds them again.
    const deleted = await deleteKeepingOthers(context, held, addresses.value);
    if (!deleted.ok) return deleted;
  }
  return success(undefined);
}

export async function removeRules(
  context: AgentContext,
  request: PartRequest,
  memory: ClusterMemory,
): Promise<Result<void>> {
  delete memory.loaded;
  delete memory.listed;
  delete memory.isDirector;
  delete memory.receivedMac;
  if (request.mac !== undefined) {
    const found = await findClusterPlacement(context, request);
    if (found.ok) await context.filter.setReceiveAddress(found.value.link, request.mac, false);
  }
  return context.filter.load(withoutRules({ family: request.address.family, ip: request.ip }));
}

const tablesIn = (rules: string): readonly string[] => rules.match(/^table .* \{$/gm) ?? [];

/**
 * Returns whether another program has changed or flushed the rules since they were loaded. The first call records how
 * the kernel lists them.
 */
export async function rulesWereChanged(
  context: AgentContext,
  request: PartRequest,
  memory: ClusterMemory,
): Promise<Result<boolean>> {
  if (memory.loaded === undefined) return success(false);
  const shown = await context.filter.show(tablesOf({ family: request.address.family, ip: request.ip }));
  if (!shown.ok) return shown;
  const isWhole = tablesIn(memory.loaded).every((table) => shown.value.includes(table));
  const isOther = !isWhole || (memory.listed !== undefined && memory.listed !== shown.value);
  // Forgetting the loaded rules makes the next `applyParts` load them again.
  if (isOther) {
    delete memory.loaded;
    delete memory.listed;
  } else memory.listed = shown.value;
  return success(isOther);
}
