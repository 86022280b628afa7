/**
 * Warns if a link or a ping node in ha.cf points at a service address from haresources. Such an address moves between
 * the nodes, so it neither leads reliably to the peer nor shows whether the network is reachable.
 */

import type { GroupConfiguration } from '../configuration.ts';
import type { Reporter } from '../findings.ts';
import type { ParsedDirectives } from '../parse/parsed-directives.ts';
import { addressInArguments } from '../parse/resource-address.ts';
import { addressTypes } from '../resources/address-types.ts';

export function checkServiceAddresses(
  haCf: ParsedDirectives,
  groups: readonly GroupConfiguration[],
  reporter: Reporter,
): void {
  const serviceAddresses = serviceAddressesOf(groups);
  for (const { link, place } of haCf.links) {
    const address = 'peerAddress' in link ? link.peerAddress : undefined;
    if (address !== undefined && serviceAddresses.has(address))
      reporter.report('link-to-service-address', place, { address });
  }
  for (const { targets, place } of haCf.pingPlaces) {
    const target = targets.find(({ address }) => serviceAddresses.has(address));
    if (target !== undefined) reporter.report('ping-is-a-service-address', place, { address: target.address });
  }
}

export function serviceAddressesOf(groups: readonly GroupConfiguration[]): ReadonlySet<string> {
  return new Set(groups.flatMap(({ resources }) => resources.flatMap(addressOf)));
}

function addressOf({ kind, type, args }: GroupConfiguration['resources'][number]): string[] {
  if (kind !== 'script' || !addressTypes.includes(type)) return [];
  return [addressInArguments(args)];
}
