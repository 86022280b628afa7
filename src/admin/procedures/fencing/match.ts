/** Finds the machine of a node among those that the devices describe. */
import { failure, type Result, success } from '../../../core/base/result.ts';
import { type Access, addressOf, type Machine } from './kinds/kind.ts';

/** What a host knows about its own hardware. */
export interface Identity {
  readonly node: string;
  readonly uuid: string;
  readonly macs: readonly string[];
}

export interface Candidate {
  readonly access: Access;
  readonly machine: Machine;
}

/** With `none`, only a name or the user's statement links the machine to the node. */
export type Evidence = 'uuid' | 'mac' | 'reset' | 'none';
export type Match = Candidate & { readonly evidence: Evidence };

export interface Search {
  readonly target: Identity;
  readonly peer: Identity;
  /** The name, number or UUID that the user has given. */
  readonly guest?: string | undefined;
}

const bytesOf = (uuid: string): string[] => uuid.toLowerCase().match(/[\da-f]{2}/g) ?? [];
/** Unprogrammed boards report one repeated byte. */
const isUsable = (uuid: string): boolean => bytesOf(uuid).length === 16 && new Set(bytesOf(uuid)).size > 1;

/** BMCs send the bytes in the order of the text, of SMBIOS or of IPMI. */
export function isSameUuid(left: string, right: string): boolean {
  const bytes = bytesOf(left);
  const smbios = [...[3, 2, 1, 0, 5, 4, 7, 6].map((at) => bytes[at]), ...bytes.slice(8)];
  return isUsable(left) && [bytes, smbios, bytes.toReversed()].some((order) => order.join() === bytesOf(right).join());
}

/** A hypervisor sets its guest's UUID, whereas a BMC may report one that the host never sees. */
const isOtherGuest = ({ name, uuid }: Machine, host: Identity): boolean =>
  name !== undefined && isUsable(uuid) && isUsable(host.uuid) && !isSameUuid(host.uuid, uuid);

/** A value that both hosts have, as clones may, identifies neither. */
function evidenceFor(machine: Machine, host: Identity, other: Identity): Evidence {
  if (isSameUuid(host.uuid, machine.uuid) && !isSameUuid(host.uuid, other.uuid)) return 'uuid';
  // A restored copy of a guest may have its MAC addresses.
  if (isOtherGuest(machine, host)) return 'none';
  return machine.macs.some((mac) => host.macs.includes(mac) && !other.macs.includes(mac)) ? 'mac' : 'none';
}

export const labelOf = ({ access, machine: { name, handle } }: Candidate): string =>
  name === undefined
    ? `the BMC at ${addressOf(access)}`
    : `the guest ${name}${/^\d+$/.test(handle) ? ` (${handle})` : ''} on ${addressOf(access)}`;

const shortName = (name = ''): string => name.toLowerCase().replace(/\..*/, '');
const namesMax = 10;

export function matchMachine(listed: readonly Candidate[], { target, peer, guest }: Search): Result<Match> {
  const { node } = target;
  // The hosts of a Proxmox cluster all list the same guests.
  const all = listed
    .filter(
      ({ machine }, at) => listed.findIndex((one) => JSON.stringify(one.machine) === JSON.stringify(machine)) === at,
    )
    // The daemon never switches an outlet that has its own node's name.
    .map(({ access, machine }) => ({
      access,
      machine: machine.handle.toLowerCase() === peer.node ? { ...machine, handle: machine.uuid } : machine,
    }))
    .map((one): Match => ({ ...one, evidence: evidenceFor(one.machine, target, peer) }));
  const identified = ['uuid', 'mac'].map((evidence) => all.filter((one) => one.evidence === evidence));
  const isNamed = ({ machine: { handle, name, uuid } }: Match): boolean =>
    guest === undefined
      ? name === undefined || shortName(name) === shortName(node)
      : [handle, name, uuid].some((word) => word?.toLowerCase() === guest.toLowerCase());
  const best = identified.find(({ length }) => length > 0) ?? [];
  const [match, another] = guest === undefined && best.length > 0 ? best : all.filter(isNamed);
  if (match === undefined || another !== undefined) {
    const found =
      all
        .slice(0, namesMax)
        .map((one) => (one.machine.name === undefined ? one.machine.handle : labelOf(one)))
        .join(', ') + (all.length > namesMax ? ', ...' : '');
    return failure('fencing-machine-unknown', { node, found: found || 'nothing that runs' });
  }
  if (match.evidence !== 'none') return success(match);
  const fields = { node, machine: labelOf(match) };
  if (evidenceFor(match.machine, peer, target) !== 'none')
    return failure('fencing-swapped', { ...fields, peer: peer.node });
  return isOtherGuest(match.machine, target) || best.length > 0
    ? failure('fencing-other-machine', fields)
    : success(match);
}
