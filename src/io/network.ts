/**
 * Creates the daemon's `Network` port for all links of ha.cf, the paths over which keepalives reach the peer. UDP links
 * and serial lines have separate adapters. If both kinds are needed, they are combined into one port that routes each
 * call to the right adapter.
 *
 * "Port" means an interface between the daemon and the operating system here, except in `detourPort`, which is a UDP
 * port.
 */

import { failure, success } from '../core/base/result.ts';
import type { LinkId } from '../core/base/types.ts';
import type { DatagramLink, LinkConfiguration, SerialLink } from '../core/config/configuration.ts';
import type { Network } from '../ports/network.ts';
import { createSerialNetwork } from './serial/network.ts';
import { createUdpNetwork, type NetworkOptions } from './udp/network.ts';

export function createNetwork(links: readonly LinkConfiguration[], options: NetworkOptions): Network {
  const serial = links.filter((link): link is SerialLink => link.kind === 'serial');
  const datagram = links.filter((link): link is DatagramLink => link.kind !== 'serial');
  if (serial.length === 0) return createUdpNetwork(datagram, options);
  // The detour, which sends keepalives over any IP route when all links are down, needs the UDP adapter too.
  if (datagram.length === 0 && options.detourPort === undefined) return createSerialNetwork(serial, options);
  // With `keepTrying`, an adapter none of whose links opens goes on retrying, because the other may carry the
  // keepalives meanwhile.
  const both = { ...options, keepTrying: true };
  return combineNetworks(createUdpNetwork(datagram, both), createSerialNetwork(serial, both), serial, links.length);
}

function combineNetworks(sockets: Network, lines: Network, serial: readonly SerialLink[], linkCount: number): Network {
  const serialIds = new Set<LinkId>(serial.map(({ id }) => id));
  const close = (): void => {
    sockets.close();
    lines.close();
  };
  return {
    /** Succeeds if either adapter opens. The other one keeps retrying. */
    async open(handlers) {
      const [first, second] = [await sockets.open(handlers), await lines.open(handlers)];
      if (first.ok || second.ok) return success([...(first.ok ? first.value : []), ...(second.ok ? second.value : [])]);
      // Nothing can carry a keepalive, so the retries of both adapters are stopped, and the UDP problem is reported.
      close();
      return failure('no-link-opens', { ...first.problem.fields, links: linkCount });
    },
    // `to` is an address of the peer, and is given only for the detour.
    transmit: (link, bytes, to) => (serialIds.has(link) ? lines : sockets).transmit(link, bytes, to),
    // Delivers the packets that have already arrived. The daemon does this before it declares the peer dead.
    drain: (done) => sockets.drain(() => lines.drain(done)),
    // A reload can change only the UDP links.
    change: (links) => sockets.change(links),
    // The number of datagrams that the kernel has dropped.
    dropped: () => sockets.dropped?.() ?? 0,
    close,
  };
}
