/**
 * Recognizes the primitives that manage an IP address, while the planner (the process that stores the CIB) prepares a
 * configuration for the daemon. A plain address is run by Pairbeat's built-in agent, which is much faster than the
 * stock script. An address that needs the stock script is still reported, so that the daemon can watch the carrier of
 * its device. Addresses have the form `ADDRESS[/PREFIX[/DEVICE]]`.
 */

import type { CrmResource } from '../core/config/crm-configuration.ts';
import { addressTypes } from '../core/config/resources/address-types.ts';
import { watchedRouteOf } from '../core/network/network-resource.ts';
import { type AgentName, agentText } from './agent-of.ts';
import { clonedAddress } from './cloned-address.ts';
import type { CloneInstance } from './resource-keys.ts';

type Parameters = Readonly<Record<string, string>>;

/**
 * `address` is run by the built-in agent. `clusterAddress` is one instance's share of an address that both nodes answer
 * (CLUSTERIP). `watchedAddress` is run by a script, and only watched.
 */
type AddressFields = Pick<CrmResource, 'address' | 'clusterAddress' | 'watchedAddress' | 'watchedRoute'>;

/** Returns the fields that describe the resource's address or route to the daemon. They are empty for any other resource. */
export function addressFieldsOf(
  agent: AgentName,
  parameters: Parameters,
  instance: CloneInstance | undefined,
): AddressFields {
  if (agent.class === 'ocf' && agent.type === 'Route') {
    return { watchedRoute: watchedRouteOf(parameters) };
  }
  // `clonedAddress` recognizes an instance of a globally unique clone, and gives it either an address of its own or a
  // share. If it gives no `address`, the resource is tried as a plain address, so a share may have both fields.
  const { address = builtInAddress(agent, parameters), clusterAddress } =
    clonedAddress(agent, parameters, instance?.agentMeta) ?? {};
  if (clusterAddress !== undefined) return { ...(address === undefined ? {} : { address }), clusterAddress };
  // An instance that runs on both nodes at once is not a floating address.
  if (instance?.isShared === true) return {};
  return address === undefined ? watchedAddress(agent, parameters) : { address };
}

/** Returns the address if the built-in agent can run it. Any parameter besides these three needs the stock agent. */
function builtInAddress(agent: AgentName, parameters: Parameters): string | undefined {
  const { ip, cidr_netmask = '', nic = '', ...others } = parameters;
  const isAddressAgent = ['ocf:heartbeat:IPaddr2', 'ocf:heartbeat:IPaddr'].includes(agentText(agent));
  if (!isAddressAgent || ip === undefined || Object.keys(others).length > 0) return undefined;
  return addressText(ip, cidr_netmask, nic);
}

/** An address in another network namespace is not watched, because the daemon cannot see its device. */
function watchedAddress({ class: standard, type }: AgentName, parameters: Parameters): AddressFields {
  const { ipv6addr, ip = ipv6addr, cidr_netmask = '', nic = '', network_namespace = '' } = parameters;
  // `addressTypes` are IPaddr, IPaddr2 and IPv6addr, of any provider. The last calls its parameter `ipv6addr`.
  if (standard !== 'ocf' || !addressTypes.includes(type) || ip === undefined || network_namespace !== '') return {};
  return { watchedAddress: addressText(ip, cidr_netmask, nic) };
}

const addressText = (ip: string, prefix: string, device: string): string =>
  [ip, prefix, device].join('/').replace(/\/+$/, '');
