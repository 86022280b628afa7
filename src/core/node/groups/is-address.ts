/**
 * Recognizes the resources that are IP addresses of a built-in agent. The rules treat them differently from services:
 * they are released first and announced (addresses.ts), and adding or removing one restarts nothing else
 * (change-plan.ts). A group of addresses alone is not recorded as a split brain, because two hosts that answer for one
 * address disrupt traffic but corrupt no data.
 */
import type { ResourceConfiguration } from '../../config/configuration.ts';
import { addressTypes } from '../../config/resources/address-types.ts';
import { clusterAddressType } from '../../config/resources/cluster-address.ts';

const addressAgentTypes: ReadonlySet<string> = new Set([...addressTypes, clusterAddressType]);

/**
 * The kind `script` is an agent named as in haresources, such as `IPaddr`. A cluster address is one that both nodes
 * share.
 */
export const isAddress = (resource: ResourceConfiguration): boolean =>
  resource.kind === 'script' && addressAgentTypes.has(resource.type);
