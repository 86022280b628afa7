/**
 * The checkers' own definitions of terms that the product defines too. They are repeated on purpose: a checker that
 * shared a definition with the product would accept every mistake in it.
 */
import { crmResource } from '../../core/config/crm-configuration.ts';
import type { OwnershipState } from '../../core/node/ownership/ownership-state.ts';
import type { Daemon } from '../world/daemon.ts';
import type { Machine } from '../world/machine.ts';

/** Returns whether a node in this state permits its peer to start the group. */
export const isOffered = (state: OwnershipState): boolean => state === 'offered' || state === 'startFailed';

/** Returns whether the group runs or may run on a node in this state. */
export const isHeld = (state: OwnershipState): boolean => state !== 'stopped' && !isOffered(state);

export const isInTransition = (state: OwnershipState): boolean => ['starting', 'stopping', 'unknown'].includes(state);

/** Returns whether the last CIB that this machine's processes were given makes the resource unmanaged. */
function isUnmanaged({ machine, engine }: Daemon, key: string): boolean {
  const { crm } = engine.node.options;
  if (crm === undefined) return machine.host?.stopOrder?.[key]?.isUnmanaged === true;
  const resource = crmResource(crm, key);
  // A deleted resource stays untouched while its node is in maintenance.
  return resource === undefined ? crm.maintenance?.onlyHere !== undefined : resource.isUnmanaged === true;
}

/** Returns the resources that are ordered after `key`, directly or through others. */
export function dependentsOf({ files }: Machine, key: string): string[] {
  const found = new Set([key]);
  for (const each of found) for (const [first, then] of files.orders ?? []) if (first === each) found.add(then);
  return [...found].slice(1);
}

/** Returns whether the resource is unmanaged, or an unmanaged one that may run on this node depends on it. */
export function outlivesDaemon(daemon: Daemon, key: string): boolean {
  const mayRun = (name: string): boolean =>
    daemon.engine.node.groups.some((group) => group.key === name && isHeld(group.ownership));
  return (
    isUnmanaged(daemon, key) ||
    dependentsOf(daemon.machine, key).some((name) => isUnmanaged(daemon, name) && mayRun(name))
  );
}

/** Returns how long the lease that the machine's agent host enforces still lasts, or 0. */
export function leaseLeftUs(machine: Machine): number {
  const lease = machine.host?.alive === true ? machine.host.leasing?.enforcer.lease : undefined;
  return Math.max(0, (lease?.untilUs ?? 0) - machine.clock());
}

/**
 * Returns whether the machine may have a lease of which its peer cannot know. An operator's confirmation stands in for
 * the vote, so after a false one both nodes may have that. A device's confirmation gives no lease.
 */
export function mayHaveUngrantedLease(machine: Machine): boolean {
  const { world, other, history, daemon } = machine;
  const { falseConfirmations } = world.fences;
  const hasVote = history.ofDaemon.hasVote || (daemon !== undefined && holdsCededVote(daemon));
  return falseConfirmations.has(other, 'operator') || (hasVote && falseConfirmations.has(machine, 'operator'));
}

export function hasPeerLeaseEnded({ other }: Machine): boolean {
  return leaseLeftUs(other) === 0 || mayHaveUngrantedLease(other);
}

/** Returns whether the daemon claims that its peer's lease has ended, and that is true. */
export function hasOutlastedPeerLease({ engine, machine }: Daemon): boolean {
  if (machine.world.witness === undefined || engine.node.fencing.proof?.by !== 'witness') return false;
  return hasPeerLeaseEnded(machine);
}

/** Returns whether the daemon claims to hold its peer's vote, and the peer has really ceded it. */
export function holdsCededVote({ engine, machine }: Daemon): boolean {
  return engine.lease.record.holdsCession && machine.history.mayHoldCession;
}
