/**
 * Plans the receiving sockets for the configured UDP links, for `network.ts`. The kernel delivers a unicast datagram to
 * exactly one socket, and a broadcast or multicast datagram to every matching socket. So links that share a device and
 * a port are told apart like this:
 *
 *    ucast   one socket for all such links, bound to any address; the source address identifies the link
 *    bcast   bound to any address; if there is also a ucast link, it is bound to the broadcast address,
 *            and the ucast socket filters broadcasts out
 *    mcast   one socket per group, bound to the group
 *
 * ucast6 and mcast6 work the same way, on IPv6-only sockets. IPv6 has no broadcasts to filter out. `linkOfDatagram`
 * applies the plan to a received datagram.
 */
import type { DatagramLink } from '../../core/config/configuration.ts';
import { anyAddress } from './ipv4.ts';
import { anyAddress6 } from './ipv6.ts';

export interface ReceiverPlan {
  readonly family: 4 | 6;
  readonly device: string;
  readonly port: number;
  /** `broadcast` means the device's broadcast address, which is looked up when the socket is opened. */
  readonly bindTo: 'any' | 'broadcast' | { readonly group: string };
  /** Broadcasts are received by another socket on this device and port. */
  readonly refuseBroadcasts: boolean;
  /** The links that this socket serves. There is at least one. */
  readonly links: readonly DatagramLink[];
}

export function planReceivers(links: readonly DatagramLink[]): ReceiverPlan[] {
  const plans = new Map<string, ReceiverPlan>();
  for (const link of links) {
    const hasUcast = shares(links, link, 'ucast');
    const plan = planFor(link, hasUcast, shares(links, link, 'bcast'));
    const key = `${plan.family} ${plan.device} ${plan.port} ${typeof plan.bindTo === 'string' ? plan.bindTo : plan.bindTo.group}`;
    const known = plans.get(key);
    plans.set(key, known === undefined ? plan : { ...known, links: [...known.links, link] });
  }
  return [...plans.values()];
}

/**
 * Returns the link on which a datagram arrived. The peer may have several addresses, so a unicast datagram from an
 * address that no link names counts for the first link. It came through the right device, and its signature identifies
 * the sender.
 */
export function linkOfDatagram(plan: ReceiverPlan, sourceAddress: string): DatagramLink {
  const bySource = plan.links.find(
    (link) => (link.kind === 'ucast' || link.kind === 'ucast6') && link.peerAddress === sourceAddress,
  );
  return bySource ?? plan.links[0]!;
}

/** `broadcast` is the device's broadcast address. Returns undefined if the plan needs one and the device has none. */
export function bindAddress(plan: ReceiverPlan, broadcast: string | undefined): string | undefined {
  if (plan.bindTo === 'any') return plan.family === 4 ? anyAddress : anyAddress6;
  return plan.bindTo === 'broadcast' ? broadcast : plan.bindTo.group;
}

function planFor(link: DatagramLink, hasUcast: boolean, hasBcast: boolean): ReceiverPlan {
  const family = familyOf(link);
  const common = { family, device: link.device, port: link.port, links: [link] };
  switch (link.kind) {
    case 'ucast':
      return { ...common, bindTo: 'any', refuseBroadcasts: hasBcast };
    case 'ucast6':
      return { ...common, bindTo: 'any', refuseBroadcasts: false };
    case 'bcast':
      return { ...common, bindTo: hasUcast ? 'broadcast' : 'any', refuseBroadcasts: false };
    case 'mcast':
    case 'mcast6':
      return { ...common, bindTo: { group: link.group }, refuseBroadcasts: false };
  }
}

export function familyOf(link: DatagramLink): 4 | 6 {
  return link.kind === 'ucast6' || link.kind === 'mcast6' ? 6 : 4;
}

/** Returns whether a link of this kind, possibly `link` itself, uses the device and port of `link`. */
function shares(links: readonly DatagramLink[], link: DatagramLink, kind: DatagramLink['kind']): boolean {
  return links.some((other) => other.kind === kind && other.device === link.device && other.port === link.port);
}
