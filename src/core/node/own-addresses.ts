/**
 * What this node tells the peer of where it can be reached, for the time when no heartbeat link carries (`pbaddr`). Never an
 * address of a service: it may be on the other node by then, and whoever answers there would be somebody else. So no address
 * is told that any resource names, whatever its agent does with it.
 */

import type { ResourceConfiguration } from '../config/configuration.ts';
import { canonicalAddress, encodeAddresses } from '../transport/codec/peer-addresses.ts';
import type { NodeEvent } from './events.ts';
import type { GroupState } from './groups/group-state.ts';
import type { NodeState } from './state.ts';

export function noteOwnAddresses(state: NodeState, event: Extract<NodeEvent, { type: 'ownAddresses' }>): void {
  const { port, addresses } = event;
  state.ownAddresses = { port, addresses, served: state.ownAddresses?.served ?? [] };
}

/** Asked for with every message, so it is put together only when something behind it has changed. */
export function addressesToAdvertise(state: NodeState): string {
  const { ownAddresses: own, groups, options } = state;
  // Under another manager nobody here knows which addresses are those of services.
  if (own === undefined || options.awaitsCib === true) return '';
  if (own.cached !== undefined && isMadeFrom(own.cached.resources, groups)) return own.cached.text;
  const resources = groups.flatMap(listsOf);
  const named = resources
    .flat()
    .flatMap(({ written, args }) => [written, ...args, args.join('::')].flatMap(addressesIn));
  // What was a service once may still be configured while its group is being taken away.
  const served = new Set([...own.served, ...named]);
  const free = own.addresses
    .flatMap((address) => canonicalAddress(address) ?? [])
    .filter((address) => !served.has(address));
  const text = encodeAddresses(own.port, [...new Set(free)]);
  state.ownAddresses = { ...own, served: [...served], cached: { resources, text } };
  return text;
}

const none: readonly never[] = [];

/** `192.0.2.1/24/eth0`, `IPaddr2::192.0.2.1`, `ip=2001:db8::1`, `2001:db8::1,2001:db8::2`. */
function addressesIn(text: string): string[] {
  const tokens = [...text.split(/[^0-9a-fA-F:.]+/), ...text.split(/::(?=\d+\.\d+\.\d+\.\d+)|[^0-9.]+/)];
  return tokens.flatMap((token) => canonicalAddress(token) ?? []);
}

type Lists = readonly (readonly ResourceConfiguration[])[];

const listsOf = ({ configuration, wanted, beingRemoved: going }: GroupState): Lists => [
  configuration.resources,
  wanted?.resources ?? none,
  going,
];

/** Nothing is made anew for an answer that is nearly always yes. */
function isMadeFrom(lists: Lists, groups: readonly GroupState[]): boolean {
  let at = 0;
  for (const { configuration, wanted, beingRemoved: going } of groups) {
    if (lists[at++] !== configuration.resources) return false;
    if (lists[at++] !== (wanted?.resources ?? none) || lists[at++] !== going) return false;
  }
  return at === lists.length;
}
