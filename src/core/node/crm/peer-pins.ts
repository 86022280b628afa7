/** Finds the pinned resources of the peer (groups/pins.ts), from its report or from what it has left behind. */

import { hasFailedStop, noPins, type Pins, pinsOn } from '../groups/pins.ts';
import type { GroupStatement } from '../ownership/report-state.ts';
import { isUnmanagedOnPeer, unmanagedAtPeer } from '../ownership/unmanaged-at-peer.ts';
import type { NodeState } from '../state.ts';
import { removedOnPeer } from './removed-resources.ts';

export const pinsOnPeer = (state: NodeState): Pins => pinsWith(state, unmanagedOnPeer(state));

/** Returns only the pins of resources that failed to stop or were removed. */
export const pinsOfUnstoppedOnPeer = (state: NodeState): Pins => pinsWith(state, []);

function pinsWith(state: NodeState, unmanaged: readonly string[]): Pins {
  if (state.fencing.proof !== undefined) return noPins;
  const removed = removedOnPeer(state);
  const failed = state.groups.filter(
    ({ key, stopFailedAtPeer, confirmedStoppedBy }) =>
      stopFailedAtPeer && confirmedStoppedBy === undefined && hasFailedStop({ key, ownership: 'stopFailed' }),
  );
  const known = pinsOn(state, 'peer', {
    lasting: [...keysOf(failed), ...keysOf(removed.filter(hasFailedStop)), ...unmanaged],
    removed: keysOf(removed.filter(({ ownership }) => ownership !== 'stopFailed')),
  });
  // This daemon may have started after the removal. An older peer reports no pins, so both sources count.
  const reported = (state.peer.report?.crm?.removed ?? [])
    .filter(({ key }) => removed.some((statement) => statement.key === key))
    .flatMap(({ key, pins }) => pins.map((pinned) => [pinned, key] as const));
  return reported.length === 0 ? known : new Map([...known, ...reported]);
}

function unmanagedOnPeer(state: NodeState): string[] {
  const { presence, report } = state.peer;
  if (presence !== 'up') return unmanagedAtPeer(state).filter((key) => isUnmanagedOnPeer(state, key));
  const isUntouchable = ({ key, ownership, unmanaged }: GroupStatement): boolean =>
    ownership === 'running' && (isUnmanagedOnPeer(state, key) || (unmanaged === true && report?.stage !== 'leaving'));
  return keysOf(report?.groups.filter(isUntouchable) ?? []);
}

const keysOf = (items: readonly { readonly key: string }[]): string[] => items.map(({ key }) => key);
