/**
 * Describes the parameters and actions of the built-in CLUSTERIP agent (`../CLUSTERIP.ts`). The OCF meta-data and
 * docs/reference/agents.md are generated from this description.
 */
import type { AgentDescription } from '../context.ts';

export const clusteripDescription: AgentDescription = {
  name: 'CLUSTERIP',
  version: '1.0',
  summary: 'One part of an address that both nodes answer',
  description:
    'Both nodes have the address, and each answers a part of its clients. This resource is one part that may run on only one node: a share of the clients, or the director role, which answers ARP for the address.',
  parameters: [
    {
      name: 'ip',
      type: 'string',
      required: true,
      unique: false,
      summary: 'Address',
      description: 'The IPv4 or IPv6 address that both nodes answer.',
    },
    {
      name: 'nic',
      type: 'string',
      required: false,
      unique: false,
      summary: 'Network device',
      description: 'The network device. Default: the device whose connected network contains the address.',
    },
    {
      name: 'cidr_netmask',
      type: 'string',
      required: false,
      unique: false,
      summary: 'Netmask',
      description: 'The prefix length. Default: that of the connected network.',
    },
    {
      name: 'shares',
      type: 'integer',
      required: false,
      unique: false,
      summary: 'Shares',
      description:
        'The number of shares that the clients are divided into, 2 to 16. It must be the same for every part of an address.',
      default: '8',
    },
    {
      name: 'clusterip_hash',
      type: 'string',
      required: false,
      unique: false,
      summary: 'Hash that assigns clients to shares',
      description: 'sourceip, sourceip-sourceport or sourceip-sourceport-destport.',
      default: 'sourceip',
    },
    {
      name: 'mac',
      type: 'string',
      required: false,
      unique: false,
      summary: 'Shared hardware address',
      description:
        'A hardware address that both nodes receive, in place of a director. IPv4 only. "auto" derives one from the IP address.',
    },
    {
      name: 'part',
      type: 'string',
      required: true,
      unique: false,
      summary: 'Part',
      description: 'The number of a share, counted from 1, or "director". "1+director" is both.',
    },
  ],
  actions: [
    { name: 'start', timeoutSeconds: 20 },
    { name: 'stop', timeoutSeconds: 20 },
    { name: 'status', timeoutSeconds: 20, intervalSeconds: 10 },
    { name: 'monitor', timeoutSeconds: 20, intervalSeconds: 10 },
    { name: 'validate-all', timeoutSeconds: 5 },
    { name: 'meta-data', timeoutSeconds: 5 },
  ],
};
