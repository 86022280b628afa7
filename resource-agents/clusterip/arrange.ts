/**
 * Brings this machine to what the parts held here ask for: the address, the rules of the packet filter, and whether this node
 * is to be found by the address. All parts of an address come here, one after another; the first one that does so does the
 * work for all that are being started at the moment, which is what makes a takeover quick.
 *
 * Rules go before the address and are taken away after it: without them both nodes would answer everything.
 */
import { failure, type Result, success } from '../../src/core/base/result.ts';
import type { ClusterAddressPart } from '../../src/core/config/resources/cluster-address.ts';
import type { AgentContext, NetworkAddress, NetworkLink } from '../context.ts';
import { isInSubnet, textOfAddress } from '../ipaddr/address-text.ts';
import { announceOnce } from '../ipaddr/announce.ts';
import { deleteKeepingOthers, sameAddress } from '../ipaddr/delete-address.ts';
import { place } from '../ipaddr/placement.ts';
import { type PartRequest, partFromParameters, partsOf } from './parameters.ts';
import type { PeerView } from './peer.ts';
import { clusterRules, tablesOf, withoutRules } from './rules.ts';

/** What is known of one address in this process. */
export interface ClusterMemory extends PeerView {
  /** The rules as they were loaded last, and as the kernel shows them. */
  loaded?: string;
  shown?: string;
  isDirector?: boolean;
  /** The shared hardware address that the device was told to hear. */
  heard?: string;
  looking?: boolean;
}

export interface Place {
  readonly link: NetworkLink;
  readonly address: NetworkAddress;
  /** The node's own address in the same network. */
  readonly own: NetworkAddress;
  readonly held: readonly NetworkAddress[];
  readonly links: readonly NetworkLink[];
}

/** The parts of this address that are held here. */
export function partsHeld(context: AgentContext, { ip }: PartRequest): ClusterAddressPart[] {
  return context.held().flatMap((parameters) => {
    const request = partFromParameters(parameters);
    return request.ok && request.value.ip === ip ? partsOf(request.value) : [];
  });
}

export async function findPlace(context: AgentContext, request: PartRequest): Promise<Result<Place>> {
  const links = await context.net.links();
  if (!links.ok) return links;
  const addresses = await context.net.addresses();
  if (!addresses.ok) return addresses;
  const routes = await context.net.routes(request.address.family);
  if (!routes.ok) return routes;
  // The route to the address itself leads there once it is hidden (putAddress).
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

/** `parts` may be empty: then only connections that this node has are still served, and an address that is gone stays gone. */
export async function arrange(
  context: AgentContext,
  request: PartRequest,
  memory: ClusterMemory,
  parts: readonly ClusterAddressPart[],
): Promise<Result<{ readonly announcedUs?: number }>> {
  const wasHeld = partsHeld(context, request).length > 0;
  const found = await findPlace(context, request);
  if (!found.ok) return found;
  const { link, address, own, held, links } = found.value;
  if (parts.length === 0 && held.length === 0) return success({});
  const { family } = address;
  const isDirector = request.mac !== undefined || parts.includes('director');
  const rules = clusterRules({
    family,
    ip: request.ip,
    device: link.name,
    shares: request.shares,
    held: parts.filter((part) => part !== 'director'),
    hash: request.hash,
    ...(memory.peer === undefined ? {} : { peer: memory.peer }),
    ...(isDirector || family === 'ipv6' ? {} : { silent: { ownIp: textOfAddress(own.address) } }),
    ...(request.mac === undefined ? {} : { mac: request.mac }),
  });
  if (rules !== memory.loaded) {
    const loaded = await load(context, request, memory, link, rules);
    if (!loaded.ok) return loaded;
  }
  // A release does not wait for its turn here: what it has taken away must not come back.
  const isReleased = (): boolean => wasHeld && partsHeld(context, request).length === 0;
  const put = await context.exclusive(async () =>
    isReleased() ? success('present' as const) : putAddress(context, address, isDirector, held, links),
  );
  if (!put.ok) return put;
  const isNews = isDirector && (memory.isDirector !== true || put.value === 'added');
  memory.isDirector = isDirector;
  return success(isNews ? await announceOnce(context, { link, address }) : {});
}

async function load(
  context: AgentContext,
  request: PartRequest,
  memory: ClusterMemory,
  link: NetworkLink,
  rules: string,
): Promise<Result<void>> {
  if (request.mac !== undefined && memory.heard !== request.mac) {
    const hears = await context.filter.hearAlso(link, request.mac, true);
    if (!hears.ok) return hears;
    memory.heard = request.mac;
  }
  const loaded = await context.filter.load(rules);
  if (!loaded.ok) return loaded;
  memory.loaded = rules;
  delete memory.shown;
  return success(undefined);
}

/**
 * IPv6 has no rules for who answers: the address lies on the loopback, where nobody looks for it, and on the network only for
 * the director. It stays on the loopback then: the kernel takes packets for a new address only some time after it has said yes.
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

/** Netlink alone: quick, and nothing is waited for. */
export async function removeAddress(context: AgentContext, { address }: PartRequest): Promise<Result<void>> {
  const addresses = await context.net.addresses();
  if (!addresses.ok) return addresses;
  for (const held of addresses.value.filter((other) => sameAddress(other, address))) {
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
  delete memory.shown;
  delete memory.isDirector;
  delete memory.heard;
  if (request.mac !== undefined) {
    const found = await findPlace(context, request);
    if (found.ok) await context.filter.hearAlso(found.value.link, request.mac, false);
  }
  return context.filter.load(withoutRules({ family: request.address.family, ip: request.ip }));
}

const tablesIn = (rules: string): readonly string[] => rules.match(/^table .* \{$/gm) ?? [];

/** Whether somebody else has changed or flushed the rules since they were loaded. The first look tells how the kernel shows them. */
export async function rulesWereChanged(
  context: AgentContext,
  request: PartRequest,
  memory: ClusterMemory,
): Promise<Result<boolean>> {
  if (memory.loaded === undefined) return success(false);
  const shown = await context.filter.show(tablesOf({ family: request.address.family, ip: request.ip }));
  if (!shown.ok) return shown;
  const isWhole = tablesIn(memory.loaded).every((table) => shown.value.includes(table));
  const isOther = !isWhole || (memory.shown !== undefined && memory.shown !== shown.value);
  if (isOther) {
    delete memory.loaded;
    delete memory.shown;
  } else memory.shown = shown.value;
  return success(isOther);
}
