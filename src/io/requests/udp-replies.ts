/**
 * A UDP server on the wildcard address replies from the address that the routes give, unless it notes the address that
 * was asked. That is usually the host's own, and clients of the service address discard such a reply.
 */
import type { Listener } from '../system/listening-ports.ts';
import { queryDns } from './dns-query.ts';
import { notesAskedAddress } from './packet-info.ts';

/** DHCP, SNMP traps, syslog, SSDP and mDNS, whose clients expect no reply from a certain address. */
const indifferentPorts: readonly number[] = [67, 68, 162, 514, 546, 547, 1900, 5353];

export const isWildcardUdp = ({ protocol, address, port }: Listener): boolean =>
  protocol === 'udp' && ['*', '0.0.0.0', '::'].includes(address) && !indifferentPorts.includes(port);

export const unprovenPorts = (listeners: readonly Listener[]): number[] =>
  [...new Set(listeners.filter((one) => isWildcardUdp(one) && !one.isPublished).map(({ port }) => port))]
    .slice(0, 8)
    .filter((port) => port === 53 || !notesAskedAddress(port));

/** Returns the ports that may reply from the wrong address. A DNS server is tested with a second loopback address. */
export async function doubtfulUdpPorts(listeners: readonly Listener[]): Promise<number[]> {
  const ports = unprovenPorts(listeners);
  if (!ports.includes(53)) return ports;
  const reply = await queryDns({ address: '127.0.0.2', port: 53, from: '127.0.0.1' }, 1000).catch(() => undefined);
  return reply?.kind === 'dns' && reply.strayFrom === undefined ? ports.filter((port) => port !== 53) : ports;
}

export function replySetting(unit: string): string {
  if (unit.startsWith('unbound')) return 'Set "interface-automatic: yes" in its configuration on both hosts.';
  if (unit.startsWith('openvpn')) return 'Its configuration needs "multihome", or "local" with the service address.';
  return 'Make it listen on the service address, or turn on its option for hosts with several addresses.';
}

export const udpWarnings = (unit: string, ports: readonly number[] = []): string[] =>
  ports.length === 0
    ? []
    : [
        `${unit} listens on UDP port ${ports.join(', ')} of every address, so its replies may come from the host's own address, and clients of the service address would discard them. ${replySetting(unit)}`,
      ];
