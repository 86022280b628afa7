/** Lists the addresses that the configuration lets move between the nodes, in canonical form. */
import type { ReachabilityConfiguration } from './reachability.ts';
import { addressIn, isAddressResource } from './view.ts';

export function serviceAddressesOf({ groups, crm }: Pick<ReachabilityConfiguration, 'groups' | 'crm'>): string[] {
  const builtIn = groups.flatMap(({ resources }) => resources.filter(isAddressResource));
  const others = crm?.resources.flatMap(({ watchedAddress, clusterAddress }) => watchedAddress ?? clusterAddress ?? []);
  return [...builtIn, ...(others ?? []).map((address) => ({ args: [address] }))].map(addressIn);
}
