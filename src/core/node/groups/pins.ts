/**
 * Finds the pinned resources of a node in crm mode. A resource that is unmanaged, failed to stop or was removed from the
 * CIB cannot follow its dependencies to the other node. So while it may run, it pins them: by S10 (order), they are
 * neither stopped for good nor moved.
 */

import { groupKey } from '../../base/types.ts';
import { crmResource, instanceOf } from '../../config/crm-configuration.ts';
import { dependenciesOf } from '../../config/resources/dependencies.ts';
import { knownStopOrder } from '../known-stop-order.ts';
import { peerStatementOf } from '../ownership/facts.ts';
import { isHeld, type OwnershipState } from '../ownership/ownership-state.ts';
import { unmanagedAtPeer } from '../ownership/unmanaged-at-peer.ts';
import { type NodeState, stageOf } from '../state.ts';
import { findGroup } from './find-group.ts';
import type { GroupState } from './group-state.ts';
import { isKnownToRun, isUnmanaged } from './maintenance.ts';
import { resolveName } from './renaming/identity.ts';

/** Maps each pinned resource to a resource that pins it. */
export type Pins = ReadonlyMap<string, string>;

export const noPins: Pins = new Map();

/** A failed demotion pins nothing, because the stop of the instance is its recovery. */
export const hasFailedStop = ({
  key,
  ownership,
}: {
  readonly key: string;
  readonly ownership: OwnershipState;
}): boolean => ownership === 'stopFailed' && instanceOf(key) === key;

/** The resources on one node that pin their dependencies. */
export interface Pinning {
  /** Those that stay until an administrator acts. */
  readonly lasting: readonly string[];
  /** The removed ones. They do not pin each other, because a cycle of constraints would then never stop. */
  readonly removed: readonly string[];
}

/** Returns the pins that the given resources cause on `node`. */
export function pinsOn(state: NodeState, node: 'self' | 'peer', { lasting, removed }: Pinning): Pins {
  if (lasting.length + removed.length === 0) return noPins;
  const table = knownStopOrder(state);
  const dependents = [...lasting, ...removed];
  const local = dependenciesOf(dependents, table, 'sameNode');
  const isLasting = new Set(lasting);
  const pins = new Map<string, string>();
  for (const [name, dependent] of dependenciesOf(dependents, table, 'anyNode')) {
    const key = resolveName(state, name);
    const resource = crmResource(state.options.crm, key);
    if (resource === undefined && !isLasting.has(dependent)) continue;
    // A stopped dependency must not start on the other node either. Of a unique clone, any instance would do.
    const mustStartThere =
      local.has(name) &&
      resource !== undefined &&
      !/:\d+$/.test(instanceOf(key)) &&
      !isHeldOn(state, node === 'self' ? 'peer' : 'self', key);
    if (mustStartThere || isHeldOn(state, node, key)) pins.set(key, dependent);
  }
  return pins;
}

function isHeldOn(state: NodeState, node: 'self' | 'peer', key: string): boolean {
  if (node === 'self') return isHeld(findGroup(state, key)?.ownership ?? 'stopped');
  if (state.peer.presence !== 'up') return unmanagedAtPeer(state).includes(key);
  return isHeld(peerStatementOf(state, { key: groupKey(key) })?.ownership ?? 'stopped');
}

/** Returns the pins on this node that `groups` cause. */
export function pinsHere(state: NodeState, groups: readonly GroupState[] = state.groups): Pins {
  const lasting: string[] = [];
  const removed: string[] = [];
  for (const group of groups) {
    if (!isHeld(group.ownership)) continue;
    // `pairbeat unmanage` ends when the node leaves.
    const isUntouchable =
      (isKnownToRun(group) && isUnmanaged(state, group)) ||
      (group.unmanaged !== undefined && stageOf(state) !== 'leaving');
    if (isUntouchable || hasFailedStop(group)) lasting.push(group.key);
    else if (group.wanted === undefined && group.ownership !== 'stopFailed') removed.push(group.key);
  }
  return pinsOn(state, 'self', { lasting, removed });
}
