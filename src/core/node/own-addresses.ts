/**
 * Builds the `pbaddr` field of keepalives: the addresses at which the peer can reach this node if all heartbeat links
 * fail (the detour). publish.ts adds it to the keepalive. A service address may have moved to the peer by then, so
 * every address that any resource mentions is left out, whatever its agent does with it.
 */

import type { ResourceConfiguration } from '../config/configuration.ts';
import { canonicalAddress, encodeAddresses } from '../transport/codec/peer-addresses.ts';
import type { NodeEvent } from './events.ts';
import type { GroupState } from './groups/group-state.ts';
import type { NodeState } from './state.ts';

/**
 * Stores the machine's addresses, and the port on which the peer can reach it there. `served` keeps every address that
 * a resource has mentioned since the daemon started.
 */
export function noteOwnAddresses(state: NodeState, event: Extract<NodeEvent, { type: 'ownAddresses' }>): void {
  const { port, addresses } = event;
  state.ownAddresses = { port, addresses, served: state.ownAddresses?.served ?? [] };
}

/**
 * Returns the value of `pbaddr`. It is needed in every step, so it is cached until the addresses or the resources
 * change.
 */
export function addressesToAdvertise(state: NodeState): string {
  const { ownAddresses: own, groups, options } = state;
  // Without a CIB, it is unknown which addresses belong to resources.
  if (own === undefined || options.awaitsCib === true) return '';
  if (own.cached !== undefined && isMadeFrom(own.cached.resources, groups)) return own.cached.text;
  const resources = groups.flatMap(listsOf);
  // `written` is a resource as the configuration spells it. Its arguments are also joined again, because splitting at
  // `::` cuts an IPv6 address apart.
  const named = resources
    .flat()
    .flatMap(({ written, args }) => [written, ...args, args.join('::')].flatMap(addressesIn));
  // The address of a removed resource may still be configured while its group stops.
  const served = new Set([...own.served, ...named]);
  const free = own.addresses
    .flatMap((address) => canonicalAddress(address) ?? [])
    .filter((address) => !served.has(address));
  const text = encodeAddresses(own.port, [...new Set(free)]);
  state.ownAddresses = { ...own, served: [...served], cached: { resources, text } };
  return text;
}

/** One shared empty list, because `isMadeFrom` compares lists by identity. */
const none: readonly never[] = [];

/**
 * Finds the addresses in texts such as `192.0.2.1/24/eth0`, `IPaddr2::192.0.2.1`, `ip=2001:db8::1` and
 * `2001:db8::1,2001:db8::2`.
 */
function addressesIn(text: string): string[] {
  // The first split keeps colons, and so finds IPv6 addresses. The second finds IPv4 addresses that touch a colon or a
  // letter. `canonicalAddress` rejects every token that is not an address.
  const tokens = [...text.split(/[^0-9a-fA-F:.]+/), ...text.split(/::(?=\d+\.\d+\.\d+\.\d+)|[^0-9.]+/)];
  return tokens.flatMap((token) => canonicalAddress(token) ?? []);
}

type Lists = readonly (readonly ResourceConfiguration[])[];

/**
 * Returns a group's resource lists. They differ during a reload: the active one, the newly configured one (`wanted`),
 * and the resources that are being stopped.
 */
const listsOf = ({ configuration, wanted, beingRemoved }: GroupState): Lists => [
  configuration.resources,
  wanted?.resources ?? none,
  beingRemoved,
];

/**
 * Returns whether the cached lists are still those of the groups. It compares by identity and allocates nothing,
 * because they nearly always are.
 */
function isMadeFrom(lists: Lists, groups: readonly GroupState[]): boolean {
  let at = 0;
  for (const { configuration, wanted, beingRemoved } of groups) {
    if (lists[at++] !== configuration.resources) return false;
    if (lists[at++] !== (wanted?.resources ?? none) || lists[at++] !== beingRemoved) return false;
  }
  return at === lists.length;
}
