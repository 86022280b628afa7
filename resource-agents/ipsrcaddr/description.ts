/**
 * Describes the parameters and actions of the built-in IPsrcaddr agent (`../IPsrcaddr.ts`). The OCF meta-data and
 * docs/reference/agents.md are generated from this description.
 */
import type { AgentDescription } from '../context.ts';

export const ipsrcaddrDescription: AgentDescription = {
  name: 'IPsrcaddr',
  version: '1.0',
  summary: 'Source address of outgoing connections',
  description:
    'Makes outgoing connections of this node use the service address as their source, so that a firewall or server sees the same address whichever node is active. The agent adds its own routes and never changes existing ones.',
  parameters: [
    {
      name: 'ipaddress',
      type: 'string',
      required: true,
      unique: false,
      summary: 'Address',
      description: 'The service address, IPv4 or IPv6. It must be configured before this resource starts.',
    },
    {
      name: 'cidr_netmask',
      type: 'string',
      required: false,
      unique: false,
      summary: 'Netmask',
      description: 'Accepted for compatibility with the stock agent.',
      noEffect: 'the networks are taken from the device that has the address',
    },
    {
      name: 'destination',
      type: 'string',
      required: false,
      unique: false,
      summary: 'Destination',
      description:
        'Limits the source address to connections to this address or network (10.9.0.0/16). Default: all connections through the device that has the address.',
    },
    {
      name: 'proto',
      type: 'string',
      required: false,
      unique: false,
      summary: 'Protocol of the routes',
      description: 'Considers only routes with this origin: kernel, boot, static, dhcp, ra, or a number.',
    },
    {
      name: 'metric',
      type: 'string',
      required: false,
      unique: false,
      summary: 'Metric of the routes',
      description: 'Considers only routes with this metric.',
    },
    {
      name: 'table',
      type: 'string',
      required: false,
      unique: false,
      summary: 'Routing table',
      description: 'The number of the routing table to use, or "main" (the default).',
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
