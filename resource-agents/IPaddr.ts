/**
 * The built-in IPaddr agent (also named IPaddr2 and IPv6addr): an IPv4 or IPv6 service address that moves between the
 * nodes. It is called as a function, without a script, and changes addresses through netlink.
 *
 * On a takeover, the agent sends one conflict probe, adds and announces the address at once, and then watches for
 * replies for 200 ms. Waiting first would lengthen every outage, and the previous owner is probably dead. A reply
 * raises an alarm, because two machines then use the address.
 *
 * On a cold start (`context.careful`), it waits for replies first, and a reply fails the start. A monitor with
 * `careful` runs the same check. `conflict_check off` disables all these checks.
 *
 * The address is announced at once, and again after 0.2 s and 1 s in the background. Starting a started address and
 * stopping a stopped one both succeed.
 *
 * `context.exclusive` is the lock under which all agents change addresses. It is needed because the kernel may delete
 * the secondary addresses of a subnet together with the primary one. `deleteKeepingOthers` adds those again.
 */

import { type Result, success } from '../src/core/base/result.ts';
import {
  type AgentContext,
  type AgentResult,
  type BuiltInAgent,
  type NetworkAddress,
  type NetworkLink,
  ocf,
} from './context.ts';
import { failureResultWith } from './failure-result.ts';
import { textOfAddress } from './ipaddr/address-text.ts';
import { announceOnce } from './ipaddr/announce.ts';
import { deleteKeepingOthers, sameAddress } from './ipaddr/delete-address.ts';
import { ipaddrDescription } from './ipaddr/description.ts';
import { endOfLingering } from './ipaddr/lingering.ts';
import {
  type AddressRequest,
  announcementOptionsOf,
  parametersFromArguments,
  requestFromParameters,
} from './ipaddr/parameters.ts';
import { type Placement, place } from './ipaddr/placement.ts';
import { reasonFor } from './ipaddr/reasons.ts';

const refusal = failureResultWith(reasonFor);

/** The delays of the repeated announcements. RFC 5227 repeats after two seconds, which is too late for a takeover. */
const announceAgainMs = [200, 1000];
const conflictWaitMs = 100;
const watchAfterStartMs = 200;
const pollIntervalMs = 10;

export const IPaddr: BuiltInAgent = {
  description: ipaddrDescription,
  parametersFromArguments,
  validate(parameters) {
    const request = requestFromParameters(parameters);
    return request.ok ? success(undefined) : request;
  },
  explain: reasonFor,
  start,
  stop,
  monitor,
  announce,
};

async function start(context: AgentContext): Promise<AgentResult> {
  const found = await findPlacement(context);
  if (!found.ok) return refusal(found.problem);
  const { request, placement, held, links } = found.value;
  const { link, address } = placement;
  const here = held.find((other) => other.index === link.index);
  if (here === undefined && context.careful && context.conflictCheck) {
    const owner = await waitForOwner(context, link, address);
    if (owner !== undefined)
      return {
        ...refusal({ code: 'address-in-use', fields: { ...named(placement), hardware: owner } }),
        conflictWith: owner,
      };
  }
  // On a takeover, the probe is sent now and its replies are checked after the address has been added.
  const watch =
    here === undefined && context.conflictCheck && !context.careful
      ? context.net.probe(link, request.family, address.address)
      : undefined;
  const configured = await context.exclusive(() => configure(context, placement, links));
  if (!configured.ok) {
    watch?.close();
    return refusal(configured.problem);
  }
  const announced = await announceOnce(context, placement);
  const delaysMs = announcementOptionsOf(context.parameters).announceAgainMs ?? announceAgainMs;
  for (const delayMs of delaysMs) context.background(delayMs, () => announceAgain(context, placement));
  if (watch !== undefined) context.background(watchAfterStartMs, () => reportConflict(context, placement, watch));
  return { exitCode: ocf.success, ...announced };
}

/**
 * Removes the address from every device except the loopback, where real servers behind a load balancer keep it on
 * purpose.
 */
async function stop(context: AgentContext): Promise<AgentResult> {
  const request = requestToRelease(context.parameters);
  if (!request.ok) return refusal(request.problem);
  return context.exclusive(() => remove(context, request.value));
}

/**
 * Parses the parameters for a stop. An invalid netmask or device must not prevent the removal, so it falls back to the
 * address alone.
 */
export function requestToRelease(parameters: AgentContext['parameters']): Result<AddressRequest> {
  const request = requestFromParameters(parameters);
  return request.ok ? request : requestFromParameters({ ip: parameters['ip'] ?? parameters['ipv6addr'] ?? '' });
}

async function remove(context: AgentContext, request: AddressRequest): Promise<AgentResult> {
  const links = await context.net.links();
  if (!links.ok) return refusal(links.problem);
  const addresses = await context.net.addresses();
  if (!addresses.ok) return refusal(addresses.problem);
  for (const address of heldAddresses(request, links.value, addresses.value)) {
    const deleted = await deleteKeepingOthers(context, address, addresses.value);
    if (!deleted.ok) return refusal(deleted.problem);
  }
  // With `lvs_support`, the stop moves the address to the loopback, so that this node still serves the connections that
  // the load balancer forwards to it.
  const loopback = links.value.find((link) => link.loopback);
  if (loopback === undefined || !announcementOptionsOf(context.parameters).staysOnLoopback)
    return { exitCode: ocf.success };
  const { family, address } = request;
  const prefixLength = address.length * 8;
  const kept = await context.net.addAddress({
    index: loopback.index,
    family,
    address,
    prefixLength,
    secondary: false,
  });
  // The stop itself has succeeded. The missing loopback address is a separate problem, so it is only logged.
  if (!kept.ok) context.log('error', kept.problem);
  return { exitCode: ocf.success };
}

async function monitor(context: AgentContext): Promise<AgentResult> {
  const request = requestFromParameters(context.parameters);
  if (!request.ok) return refusal(request.problem);
  // A stopped CLUSTERIP resource may still keep this address for its open connections. Remove that first.
  await endOfLingering(context, request.value.address)?.();
  const links = await context.net.links();
  if (!links.ok) return refusal(links.problem);
  const addresses = await context.net.addresses();
  if (!addresses.ok) return refusal(addresses.problem);
  const held = heldAddresses(request.value, links.value, addresses.value);
  const [here] = held;
  if (here === undefined) return { exitCode: ocf.notRunning };
  const link = links.value.find(({ index }) => index === here.index);
  // `arp_count_refresh` makes every monitor announce the address this many times. The default is none.
  const { announcements } = announcementOptionsOf(context.parameters);
  if (link !== undefined)
    for (let count = 0; count < announcements; count += 1) await announceOnce(context, { link, address: here });
  if (!context.careful || !context.conflictCheck) return { exitCode: ocf.success };
  const owner = link === undefined ? undefined : await waitForOwner(context, link, here);
  return { exitCode: ocf.success, ...(owner === undefined ? {} : { conflictWith: owner }) };
}

async function announce(context: AgentContext): Promise<AgentResult> {
  // The check takes time, in which the address may be released, so the placement is read after it.
  if (context.careful && !(await isUncontested(context))) return { exitCode: ocf.success };
  const found = await findPlacement(context);
  if (!found.ok) return refusal(found.problem);
  const { placement, held } = found.value;
  if (held.length === 0) return { exitCode: ocf.notRunning, reason: 'the address is not configured here' };
  return { exitCode: ocf.success, ...(await announceOnce(context, placement)) };
}

/** Returns whether a conflict check shows that no other machine answers for the address. */
async function isUncontested(context: AgentContext): Promise<boolean> {
  const found = await findPlacement(context);
  if (!found.ok || !context.conflictCheck) return false;
  const { link, address } = found.value.placement;
  return (await waitForOwner(context, link, address)) === undefined;
}

interface Found {
  readonly request: AddressRequest;
  readonly placement: Placement;
  /** The existing instances of this address on this node. */
  readonly held: readonly NetworkAddress[];
  readonly links: readonly NetworkLink[];
}

/**
 * Chooses the device and prefix length for the address (its placement). It first removes the address if a stopped
 * CLUSTERIP resource still keeps it for open connections, because that resource would otherwise delete it later.
 */
async function findPlacement(context: AgentContext): Promise<Result<Found>> {
  const request = requestFromParameters(context.parameters);
  if (!request.ok) return request;
  await endOfLingering(context, request.value.address)?.();
  const links = await context.net.links();
  if (!links.ok) return links;
  const addresses = await context.net.addresses();
  if (!addresses.ok) return addresses;
  const held = heldAddresses(request.value, links.value, addresses.value);
  // If the configuration names no device, an address that is already present stays on its device.
  const heldLink =
    request.value.nic === undefined ? links.value.find((link) => link.index === held[0]?.index) : undefined;
  if (heldLink !== undefined && held[0] !== undefined) {
    const placement = { link: heldLink, address: held[0] };
    return success({ request: request.value, placement, held, links: links.value });
  }
  // Routes are needed only to fill in a missing device or netmask. Reading them is slow, because every added address
  // invalidates the cached list.
  const isAllWritten = request.value.nic !== undefined && request.value.prefixLength !== undefined;
  const routes = isAllWritten ? success([]) : await context.net.routes(request.value.family);
  if (!routes.ok) return routes;
  const placement = place(request.value, links.value, routes.value);
  if (!placement.ok) return placement;
  return success({ request: request.value, placement: placement.value, held, links: links.value });
}

/**
 * Returns the places where this node has the address. A copy on the loopback serves a load balancer, so it counts only
 * if the loopback is the configured device.
 */
export function heldAddresses<Address extends NetworkAddress>(
  request: Pick<AddressRequest, 'address' | 'nic'>,
  links: readonly NetworkLink[],
  addresses: readonly Address[],
): Address[] {
  const loopbacks = new Set(
    links.filter((link) => link.loopback && link.name !== request.nic).map((link) => link.index),
  );
  return addresses.filter((address) => !loopbacks.has(address.index) && sameAddress(address, request));
}

/**
 * Adds the address to its device. It reads the addresses again, because other agents may have changed them since the
 * placement was computed.
 */
async function configure(
  context: AgentContext,
  { link, address }: Placement,
  links: readonly NetworkLink[],
): Promise<Result<void>> {
  const addresses = await context.net.addresses();
  if (!addresses.ok) return addresses;
  const held = heldAddresses({ ...address, nic: link.name }, links, addresses.value);
  // Remove the address from other devices first. An address on two devices would answer from the wrong one.
  for (const other of held.filter((one) => one.index !== link.index)) {
    const deleted = await deleteKeepingOthers(context, other, addresses.value);
    if (!deleted.ok) return deleted;
  }
  if (!link.up) {
    const up = await context.net.setLinkUp(link);
    if (!up.ok) return up;
  }
  if (held.some((other) => other.index === link.index)) return success(undefined);
  const added = await context.net.addAddress(address);
  return added.ok ? success(undefined) : added;
}

async function announceAgain(context: AgentContext, placement: Placement): Promise<void> {
  await announceOnce(context, placement);
}

/** Probes for the address, and returns the hardware address of another machine that answers for it. */
async function waitForOwner(
  context: AgentContext,
  link: NetworkLink,
  address: NetworkAddress,
): Promise<string | undefined> {
  const watch = context.net.probe(link, address.family, address.address);
  if (watch === undefined) return undefined;
  for (let waitedMs = 0; waitedMs < conflictWaitMs; waitedMs += pollIntervalMs) {
    await context.sleep(pollIntervalMs);
    if (watch.answeredBy() !== undefined) break;
  }
  const owner = watch.answeredBy();
  watch.close();
  return owner;
}

function reportConflict(
  context: AgentContext,
  placement: Placement,
  watch: { answeredBy(): string | undefined; close(): void },
): void {
  const owner = watch.answeredBy();
  watch.close();
  if (owner === undefined) return;
  context.log('error', { code: 'address-conflict', fields: { ...named(placement), hardware: owner } });
  // The start has already returned, so the conflict is reported separately, and raises the alarm.
  context.conflict(owner);
}

function named({ link, address }: Placement): { readonly ip: string; readonly nic: string } {
  return { ip: textOfAddress(address.address), nic: link.name };
}
