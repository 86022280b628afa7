/**
 * Creates the `NetworkTools` with which the built-in agents read and change addresses and routes, and announce
 * addresses. It uses netlink and raw sockets where the platform allows, and otherwise the commands `ip` and `arping`
 * (`command-tools.ts`).
 */
import type { NetworkTools } from '../../../resource-agents/context.ts';
import { openPacketSockets, type PacketSockets } from '../raw-socket/packet-socket.ts';
import { libc } from '../system/libc.ts';
import type { AddressLifetimes } from './address-lifetimes.ts';
import { cacheTables, type Tables } from './cached-tables.ts';
import { createCommandTools } from './command-tools.ts';
import { openRouteSocket, type RouteSocket } from './route-socket.ts';

/**
 * Returns whether this process can call the C library directly; otherwise every call runs a command. The agent host,
 * the process that runs the agents, warms up the direct calls at its start so that the first takeover is fast. It skips
 * that if there are none.
 */
export function nativeNetwork(): boolean {
  return libc() !== undefined;
}

/**
 * `cached` caches the kernel's lists of devices, addresses and routes. It suits a process that makes many
 * time-critical calls.
 */
export function createNetworkTools({ cached = false } = {}): NetworkTools & AddressLifetimes {
  const system = libc();
  if (system === undefined) return createCommandTools();
  const routes = openRouteSocket(system);
  if (!routes.ok) return createCommandTools();
  const packets = openPacketSockets(system);
  const commands = createCommandTools();
  const tables = cached ? cacheTables(system, routes.value) : routes.value;
  // Without raw sockets, arping sends the announcements, and address conflicts are not detected.
  return packets.ok
    ? nativeTools(tables, routes.value, packets.value, commands)
    : { ...nativeTools(tables, routes.value, undefined, commands), announce: commands.announce };
}

function nativeTools(
  tables: Tables,
  routes: RouteSocket,
  packets: PacketSockets | undefined,
  commands: NetworkTools,
): NetworkTools & AddressLifetimes {
  return {
    listLifetimes: routes.listLifetimes,
    setLifetime: routes.setLifetime,
    links: () => tables.links(),
    addresses: () => tables.addresses(),
    // `undefined` sets no limit on the number of routes.
    routes: (family, table) => tables.routes(family, undefined, table),
    // Source routes are those that the IPsrcaddr agent adds to set the preferred source address.
    sourceRoutes: (family) => routes.sourceRoutes(family),
    setSourceRoute: (route) => routes.setSourceRoute(route),
    deleteSourceRoute: (route) => routes.deleteSourceRoute(route),
    addRoute: (route, isInFront) => routes.addRoute(route, isInFront),
    deleteRoute: (route) => routes.deleteRoute(route),
    addAddress(address) {
      const added = routes.addAddress(address);
      if (address.family === 'ipv6') tables.forgetAddresses?.();
      return added;
    },
    deleteAddress: (address) => routes.deleteAddress(address),
    setLinkUp: (link) => routes.setLinkUp(link.index),
    // Sends a gratuitous ARP or a neighbour advertisement.
    announce(link, family, address) {
      // InfiniBand has another frame format, which arping supports.
      if (link.infiniband === true) return commands.announce(link, family, address);
      return packets?.announce(link, family, address) ?? { ok: true, value: undefined };
    },
    // Asks whether another machine uses the address. Answers from this machine's own devices are ignored.
    probe(link, family, address) {
      const links = tables.links();
      const localHardware = links.ok ? links.value.map((other) => other.hardware) : [link.hardware];
      return packets?.probe(link, family, address, localHardware);
    },
  };
}
