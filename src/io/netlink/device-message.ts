/**
 * Decodes a netlink RTM_NEWLINK message (rtnetlink(7)) into a `NetworkDevice`: its carrier, its kind, and the devices
 * above and below it, such as a bond or the parent of a VLAN. The daemon's network watch uses this to tell whether a
 * device is connected.
 */
import type { NetworkDevice } from '../../core/network/view.ts';
import { littleEndian } from '../system/libc.ts';
import { decodeAttributes, number, text, viewOf } from './messages.ts';

const IFF_LOOPBACK = 8;
/** The device is up and has a carrier. */
const IFF_LOWER_UP = 0x10000;
/** IFLA_IFNAME, IFLA_LINK (the device below), IFLA_MASTER (the device above), IFLA_LINKINFO and IFLA_LINK_NETNSID. */
const linkAttribute = { name: 3, link: 5, master: 10, information: 18, linkNetworkNamespace: 37 } as const;
/** IFLA_INFO_KIND, which is nested in `information` and names the kind of a virtual device, such as `bond`. */
const informationKind = 1;

/**
 * `body` is a `struct ifinfomsg` of 16 bytes, with the index at offset 4 and the flags at 8, followed by attributes.
 * Returns undefined if it is truncated or has no name.
 */
export function decodeDevice(body: Uint8Array): NetworkDevice | undefined {
  if (body.length < 16) return undefined;
  const view = viewOf(body);
  const attributes = decodeAttributes(body.subarray(16));
  const name = attributes.get(linkAttribute.name);
  if (name === undefined) return undefined;
  const index = view.getInt32(4, littleEndian);
  const flags = view.getUint32(8, littleEndian);
  const kind = decodeAttributes(attributes.get(linkAttribute.information) ?? new Uint8Array(0)).get(informationKind);
  const master = number(attributes.get(linkAttribute.master));
  // A lower device in another network namespace has an index that means nothing here.
  const lower = attributes.has(linkAttribute.linkNetworkNamespace)
    ? undefined
    : number(attributes.get(linkAttribute.link));
  return {
    index,
    name: text(name),
    kind: kind === undefined ? '' : text(kind),
    loopback: (flags & IFF_LOOPBACK) !== 0,
    carrier: (flags & IFF_LOWER_UP) !== 0,
    ...(master === undefined ? {} : { master }),
    // The index 0 and the device's own index both mean that there is no device below it.
    ...(lower === undefined || lower === 0 || lower === index ? {} : { lower }),
  };
}
