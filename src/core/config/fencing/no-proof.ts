/**
 * Lists the fence device types whose success does not prove that the peer is off: it may still be running with its
 * addresses and disks. The configuration check warns about such a device and leaves it out, so no takeover ever relies
 * on it. The types are recognised by name. Devices that cut off the storage are used, by rules of their own
 * (storage-fencing.ts).
 */
import { fenceKindOf, fenceProgramOf } from './fence-device.ts';

export type NoProofReason = keyof typeof noProofTexts;

export const noProofTexts = {
  pretends: 'it reports success without doing anything',
  probes: 'it only tests the network from this node, and powers nothing off',
  asks: 'it asks the peer to reboot itself, and reports success if the peer is unreachable',
  fabric: 'it cuts off a network, while the peer keeps running with its disks',
} as const;

/** The agents of the fence-agents package, by file name. */
const agents: Readonly<Record<string, NoProofReason>> = {
  fence_dummy: 'pretends',
  fence_watchdog: 'pretends',
  fence_crosslink: 'probes',
  fence_ifmib: 'fabric',
  fence_compute: 'fabric',
  fence_evacuate: 'fabric',
  fence_aws_vpc_net: 'fabric',
};

/** The devices of cluster-glue, by type. */
const plugins: Readonly<Record<string, NoProofReason>> = { null: 'pretends', ssh: 'asks', 'external/ssh': 'asks' };

/** Returns why a device of this type proves nothing, or undefined if its result can be trusted. */
export function noProofReason(type: string): NoProofReason | undefined {
  const table = fenceKindOf(type) === 'agent' ? agents : plugins;
  const name = fenceKindOf(type) === 'agent' ? fenceProgramOf(type) : type;
  // By the convention of the fence-agents package, every agent with this prefix is a heuristic.
  if (name.startsWith('fence_heuristics_')) return 'probes';
  return Object.hasOwn(table, name) ? table[name] : undefined;
}

/** Returns whether the type only tests this node. In a fencing level with a real device, it may forbid the fencing. */
export const isHeuristic = (type: string): boolean => noProofReason(type) === 'probes';
