/** Finds the service of a group, and the node that holds it. */
import { derived } from '../../base/derived.ts';
import { findGroup } from '../groups/find-group.ts';
import { peerStatementOf } from '../ownership/facts.ts';
import { isHeld, type OwnershipState } from '../ownership/ownership-state.ts';
import type { NodeState } from '../state.ts';
import { traitsOf } from '../traits.ts';
import type { Case, Service, Side } from './recovery-state.ts';

const byGroup = derived(
  (services: readonly Service[]): ReadonlyMap<string, Service> =>
    new Map(services.flatMap((service) => service.keys.map((key) => [key, service]))),
);

export const servicesOf = (state: NodeState): readonly Service[] => traitsOf(state).services(state.options);

export const serviceOf = (state: NodeState, key: string): Service | undefined => byGroup(servicesOf(state)).get(key);

export const ownCaseOf = (state: NodeState, key: string): Case | undefined =>
  state.recovery?.cases.get(`self service ${serviceOf(state, key)?.keys[0]}`);

/** The monitor of such a service passes, which must not cancel a restart that still waits for other stops. */
export function isRestartOrdered(state: NodeState, key: string): boolean {
  const { reason, restartedUs } = ownCaseOf(state, key) ?? {};
  return reason !== undefined && restartedUs !== undefined;
}

export function ownershipOn(state: NodeState, side: Side, key: string): OwnershipState {
  const group = findGroup(state, key);
  if (side === 'self' || group === undefined) return group?.ownership ?? 'stopped';
  return (state.peer.presence === 'up' ? peerStatementOf(state, group)?.ownership : undefined) ?? 'stopped';
}

/** A group that is only being probed does not count. */
export const holdsAny = (state: NodeState, side: Side, keys: readonly string[]): boolean =>
  keys.some((key) => {
    const ownership = ownershipOn(state, side, key);
    return ownership !== 'unknown' && isHeld(ownership);
  });
