/**
 * Finds the nodes whose fence devices all fail together with them, so that nothing confirms such a loss. Devices are
 * recognised by their type. One of an unknown type counts as independent, so that no gap is claimed without reason.
 */
import type { NodeName } from '../../base/types.ts';
import type { Configuration } from '../configuration.ts';
import { fenceProgramOf } from './fence-device.ts';
import { ownHypervisor } from './hypervisors.ts';

/** `pairbeat readiness accept --always` stores these names, so they must stay. */
export const gapNames = ['power-loss', 'hypervisor-loss'] as const;

export type GapName = (typeof gapNames)[number];

/** What the witness does for the loss of a node. `away`: the pair has fallen back on its fence devices. */
export type WitnessCover = 'covers' | 'none' | 'unenforced' | 'away';

export interface FencingGap {
  readonly node: NodeName;
  readonly name: GapName;
  readonly witness: Exclude<WitnessCover, 'covers'>;
}

/** The manager of a blade chassis is left out, because it outlives a blade. */
const ownBmc =
  /^(fence_)?(ipmi(lan(plus)?)?|redfish|ilo(\d?(_ssh)?|_mp)|riloe|i?drac\d?|imm|amt(_ws)?|alom|rs[ab]|ibmrsa(-telnet)?)$/;

/** The first confirms only a kernel crash, and the second asks an operator. */
const neverConfirms = /^(fence_kdump|meatware)$/;

export function fencingGaps(
  { fencing, crm, localNode, nodes }: Pick<Configuration, 'fencing' | 'crm' | 'localNode' | 'nodes'>,
  coverOf: (lost: NodeName) => WitnessCover,
): FencingGap[] {
  if (fencing === undefined || crm?.requiresFencing === false) return [];
  return nodes.toSorted().flatMap((node) => {
    const name = gapOf(node === localNode ? fencing.peerTypes?.map((type) => ({ type })) : fencing.devices);
    const witness = coverOf(node);
    return name === undefined || witness === 'covers' ? [] : [{ node, name, witness }];
  });
}

/** Any one of `devices` can fence the node. A level has the type `A+B`, and needs all of its devices. */
export function gapOf(devices: readonly { readonly type: string }[] = []): GapName | undefined {
  const has = (level: readonly string[], kind: RegExp): boolean => level.some((program) => kind.test(program));
  const levels = devices
    .map(({ type }) => type.split('+').map(fenceProgramOf))
    .filter((one) => !has(one, neverConfirms));
  const onHardware = levels.filter((level) => !has(level, ownHypervisor));
  if (levels.length === 0 || !onHardware.every((level) => has(level, ownBmc))) return undefined;
  return onHardware.length === 0 ? 'hypervisor-loss' : 'power-loss';
}
