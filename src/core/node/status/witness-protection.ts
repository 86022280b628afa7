/**
 * Judges a pair with a witness for protection.ts: whether a node would get the vote if its peer failed now, and whether
 * anything would enforce the end of the peer's lease. Each node reports its own ability to the other. The texts for the
 * reasons are in src/messages/witness.ts.
 */

import type { Problem } from '../../base/result.ts';
import { type LeaseView, reliesOnDevices, type TakeoverAbility } from '../../lease/view.ts';
import { hasEnabledDevices } from '../fencing/policy.ts';
import { acceptsUnenforced } from '../fencing/witness.ts';
import type { NodeState } from '../state.ts';

/**
 * `enforced`: the node takes over safely without a fence device. `unenforced`: it takes over on the assumption that the
 * peer has stopped its resources. `needsDevice`: it gets the vote, and must then fence the peer. Otherwise the result
 * is the reason why it would not get the vote.
 */
export type WitnessVerdict = 'enforced' | 'unenforced' | 'needsDevice' | Problem;

/** Returns how `survivor` would fare if the other node were lost now, or `undefined` if this node uses no witness. */
export function witnessVerdict(state: NodeState, survivor: string): WitnessVerdict | undefined {
  const { lease, options } = state;
  if (lease === undefined && (options.witness === undefined || reliesOnDevices(state.fallback))) return undefined;
  const isSelf = survivor === options.self;
  const ability: TakeoverAbility = (isSelf ? lease?.ability : lease?.peerAbility) ?? 'unbound';
  const fields = { node: survivor, other: isSelf ? options.peer : options.self };
  if (ability === 'unbound' && state.fallback === 'changing') return { code: 'protection-witness-changing', fields };
  if (ability === 'watchdog' || ability === 'lifetime') return 'enforced';
  if (ability !== 'none') return { code: `protection-witness-${ability}`, fields };
  if (acceptsUnenforced(state)) return 'unenforced';
  return options.fencing?.devices.length === 0 ? { code: 'protection-witness-no-enforcement', fields } : 'needsDevice';
}

/** Returns the code of the reason why a node whose peer is lost has not taken over, if the witness is that reason. */
export function waitForWitness(state: NodeState, lease: LeaseView): string | undefined {
  if (lease.abstains !== undefined && lostVoteReasons[lease.ability] === undefined)
    return lease.abstains === 'enforcement' ? 'protection-alone-unenforced' : 'protection-alone-abstains';
  if (!lease.hasVote) return `protection-alone-${lostVoteReasons[lease.ability] ?? 'asking'}`;
  // With a device, the fencing rules explain what is happening.
  if (hasEnabledDevices(state.options)) return undefined;
  const isStuck = lease.ability === 'unbound' || (lease.ability === 'none' && !acceptsUnenforced(state));
  return isStuck ? 'protection-alone-unenforced' : 'protection-alone-waiting';
}

const lostVoteReasons: Partial<Record<TakeoverAbility, string>> = {
  ceded: 'ceded',
  unreachable: 'unreachable',
  outvoted: 'outvoted',
  weakened: 'weakened',
  unrecorded: 'unrecorded',
  unconfirmed: 'foreign',
};

/** Returns whether `survivor` could keep what it runs if the other node were lost now. It can if it needs no lease. */
export function wouldKeepLease({ lease, options }: NodeState, survivor: string): boolean {
  const ability = survivor === options.self ? lease?.ability : lease?.peerAbility;
  return ability === undefined || ability === 'unbound' || !(ability in lostVoteReasons);
}
