/**
 * Finds the IP addresses among the resources in the agent host's inventory, and tells those that can be given a
 * lifetime from those that cannot.
 */
import { IPaddr, requestToRelease } from '../../../resource-agents/IPaddr.ts';
import type { AddressRequest } from '../../../resource-agents/ipaddr/parameters.ts';
import type { GroupKey } from '../../core/base/types.ts';
import type { ResourceConfiguration } from '../../core/config/configuration.ts';
import { addressTypes } from '../../core/config/resources/address-types.ts';
import { clusterAddressType } from '../../core/config/resources/cluster-address.ts';
import { type AgentLookupSettings, builtInAgentFor, parametersOf } from '../../io/agents/built-in/lookup.ts';
import type { InventoryEntry } from '../../ports/agents.ts';

export interface HeldAddresses {
  /** The addresses of the built-in IPaddr agent. `isFound`: a probe has found it, and the daemon has not kept it yet. */
  readonly own: readonly { readonly group: GroupKey; readonly request: AddressRequest; readonly isFound: boolean }[];
  /** The groups with an address that a script or CLUSTERIP runs, or whose parameters cannot be read. */
  readonly others: readonly GroupKey[];
}

/** Returns the function that lists them. It reads the parameters of a resource once, because their file may change. */
export function createHeldAddresses(
  entries: () => readonly InventoryEntry[],
  settings: () => AgentLookupSettings,
): () => HeldAddresses {
  const requests = new WeakMap<ResourceConfiguration, AddressRequest>();
  return () => {
    const own: HeldAddresses['own'][number][] = [];
    const others: GroupKey[] = [];
    for (const { group, resource, found } of entries()) {
      // In crm mode the type may be a full name, such as `ocf:heartbeat:IPaddr2`.
      const name = resource.type.slice(resource.type.lastIndexOf(':') + 1);
      if (!addressTypes.includes(name) && name !== clusterAddressType) continue;
      const request = requests.get(resource) ?? requestOf(resource, settings());
      if (request === undefined) {
        others.push(group);
        continue;
      }
      requests.set(resource, request);
      own.push({ group, request, isFound: found === true });
    }
    return { own, others };
  };
}

function requestOf(resource: ResourceConfiguration, settings: AgentLookupSettings): AddressRequest | undefined {
  if (builtInAgentFor(resource, settings) !== IPaddr) return undefined;
  const parameters = parametersOf(resource, IPaddr, settings);
  const request = parameters.ok ? requestToRelease(parameters.value) : parameters;
  return request.ok ? request.value : undefined;
}
