/**
 * Builds the ground-truth record (`truth.ts`) of a resource that a simulated agent starts. The record notes whether the
 * start was unprotected, that is, not backed by true evidence that the peer has stopped the resource. The S1 checker
 * (single owner) allows an overlap only for such starts.
 *
 * Evidence is the reason that allowed a start. `unprotected` is a takeover on silence alone, `peerFenced` and
 * `operator` are confirmations that the peer is off, and `heldHere` means that the group already runs here.
 */
import type { StartEvidence } from '../../core/node/evidence.ts';
import type { Operation } from '../../ports/agents.ts';
import { isExcused } from '../checkers/exceptions.ts';
import type { Machine } from './machine.ts';
import type { Excuse, Instance } from './truth.ts';

export function startedInstance(machine: Machine, operation: Operation, evidence: StartEvidence | undefined): Instance {
  const { group, index, resource } = operation;
  return {
    group,
    index,
    written: resource.written,
    isAddress: resource.type === 'IPaddr',
    sinceUs: machine.world.nowUs,
    evidence: evidence?.kind,
    excuse: excuseOf(machine, operation, evidence),
  };
}

/** Returns why a start is unprotected, if it is. A resource that starts within a running group inherits its excuse. */
export function excuseOf(
  machine: Machine,
  { group, resource }: Operation,
  evidence: StartEvidence | undefined,
): Excuse | undefined {
  const { world, index, daemon } = machine;
  if (evidence?.kind === 'unprotected') return 'unprotected start';
  // A suspended machine whose watchdog and kernel stand still is outside the promise of a witness.
  if (evidence?.kind === 'leaseEnded')
    return isExcused('S1: a suspension holds up the enforcement of a lease', machine.other.kernel.isDelayed)
      ? 'suspended machine'
      : undefined;
  const isConfirmation = evidence?.kind === 'peerFenced' || evidence?.kind === 'operator';
  if (
    isConfirmation &&
    isExcused('S1: the start follows a false confirmation', world.fences.isFalselyConfirmedOff(machine.other))
  )
    return 'false confirmation';
  if (evidence?.kind !== 'heldHere') return undefined;
  // Without fencing, a peer that is out of contact may have taken the group over meanwhile. With fence devices, a
  // silent peer never excuses an overlap. `s2-silence.ts` verifies each loss of contact.
  const hasNoFencing = world.setup.fencing === undefined && daemon?.leaseOrder?.lease === undefined;
  const inherited = machine.history.ofDaemon.startedUnfenced.has(group)
    ? 'unprotected start'
    : (
        world.truth.ofGroup(index, group).find(({ excuse }) => excuse !== undefined) ??
        // The resource may have died as the only running part of its group.
        world.truth.last(index, resource.written)
      )?.excuse;
  // A reload may move a resource of the lost peer into this group.
  if (
    isExcused(
      'S1: an added resource has outlived an unenforced lease',
      hasOutlivedLease(machine.other, resource.written),
    )
  )
    return machine.other.kernel.isDelayed ? 'suspended machine' : 'unenforced lease';
  if (isExcused('S1: a resource is added to a group that was taken unfenced', inherited !== undefined))
    return inherited ?? 'unprotected start';
  const isAlone = hasNoFencing && daemon?.engine.node.peer.presence !== 'up';
  return isExcused('S1: a resource is added without contact or fencing', isAlone) ? 'added without contact' : undefined;
}

/** Returns whether the resource still runs after the end of the machine's lease, with nothing to end it in time. */
function hasOutlivedLease(machine: Machine, written: string): boolean {
  const { world, index, host, kernel } = machine;
  const lease = host?.leasing?.recorded;
  if (lease === undefined || lease.untilUs > machine.clock() || world.truth.find(index, written) === undefined)
    return false;
  return kernel.isDelayed || !(kernel.isWatchdogArmed || kernel.hasLifetime(written));
}
