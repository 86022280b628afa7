/**
 * Determines whether a network device has a working physical connection, for reachability.ts. Its own carrier flag is
 * not enough: a VLAN, bond or bridge depends on the devices below it, and a bridge keeps its carrier while only virtual
 * machines are attached.
 */
import type { NetworkDevice, NetworkView } from './view.ts';

/** `none`: the device has no cable, so it cannot lose one. */
export type Cable = 'connected' | 'lost' | 'none';

/** Virtual devices whose own carrier is meaningful, because they have another end. */
const linkedKinds: ReadonlySet<string> = new Set(['veth', 'ipoib', 'ppp', 'wwan']);
/** Devices that are stacked on one lower device. */
const partKinds: ReadonlySet<string> = new Set(['vlan', 'macvlan', 'macvtap', 'ipvlan', 'ipvtap']);
const bundleKinds: ReadonlySet<string> = new Set(['bridge', 'bond', 'team']);
/** The limit of the recursion through stacked devices. */
const levelsMax = 8;

export function cableOf(view: NetworkView, device: NetworkDevice, level = 0): Cable {
  if (device.loopback || level > levelsMax) return 'none';
  if (bundleKinds.has(device.kind)) return cableOfBundle(view, device, level);
  if (partKinds.has(device.kind)) {
    const lower = view.devices.find(({ index }) => index === device.lower);
    const below = lower === undefined ? 'connected' : cableOf(view, lower, level + 1);
    return below === 'connected' ? ownCable(device) : below;
  }
  return device.kind === '' || linkedKinds.has(device.kind) ? ownCable(device) : 'none';
}

/**
 * Judges a bridge, bond or team by its ports. veth ports count only if there are no others, since they do not leave the
 * machine.
 */
function cableOfBundle(view: NetworkView, bundle: NetworkDevice, level: number): Cable {
  const ports = view.devices
    .filter(({ master }) => master === bundle.index)
    .map((port) => ({ port, cable: cableOf(view, port, level + 1) }))
    .filter(({ cable }) => cable !== 'none');
  const outward = ports.filter(({ port }) => port.kind !== 'veth');
  const counted = outward.length > 0 ? outward : ports;
  if (counted.length === 0) return 'none';
  return bundle.carrier && counted.some(({ cable }) => cable === 'connected') ? 'connected' : 'lost';
}

const ownCable = ({ carrier }: NetworkDevice): Cable => (carrier ? 'connected' : 'lost');
