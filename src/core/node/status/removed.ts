/** Reports the resources that are no longer configured but may still run, on either node. */

import type { Problem } from '../../base/result.ts';
import { instanceOf } from '../../config/crm-configuration.ts';
import { pinsOfUnstoppedOnPeer } from '../crm/peer-pins.ts';
import { removedOnPeer } from '../crm/removed-resources.ts';
import { findGroup } from '../groups/find-group.ts';
import { type Pins, pinsHere } from '../groups/pins.ts';
import { resolveName } from '../groups/renaming/identity.ts';
import { isHeld, type OwnershipState } from '../ownership/ownership-state.ts';
import type { NodeState } from '../state.ts';

interface Removed {
  readonly key: string;
  readonly ownership: OwnershipState;
}

export function removedProblems(state: NodeState): Problem[] {
  const { options, peer } = state;
  const here = state.groups.filter(
    ({ wanted, ownership, awaitsPeerReload }) => wanted === undefined && isHeld(ownership) && awaitsPeerReload !== true,
  );
  // In haresources mode, a line that only the peer has may just as well be new. So only a failed stop is reported.
  const failedThere = (peer.presence === 'up' ? (peer.report?.groups ?? []) : []).filter(
    ({ key, ownership }) => ownership === 'stopFailed' && findGroup(state, key)?.wanted === undefined,
  );
  const there = [...new Set([...removedOnPeer(state), ...failedThere])];
  if (here.length + there.length === 0) return [];
  return [
    ...problemsOn(state, options.self, here, pinsHere(state, here)),
    ...problemsOn(state, options.peer, there, pinsOfUnstoppedOnPeer(state)),
  ];
}

function problemsOn(state: NodeState, node: string, removed: readonly Removed[], pins: Pins): Problem[] {
  // A role is reported as its instance, and a renamed resource under its new name.
  return removed
    .filter(({ key }) => instanceOf(key) === key && resolveName(state, key) === key)
    .map(({ key, ownership }) => {
      const pinned = new Set([...pins].flatMap(([other, by]) => (by === key ? [instanceOf(other)] : [])));
      return { code: codeFor(ownership), fields: { group: key, node, pinned: [...pinned].join(' ') } };
    });
}

function codeFor(ownership: OwnershipState): string {
  if (ownership === 'stopFailed') return 'condition-removed-stop-failed';
  return ownership === 'stopping' ? 'condition-removed-stopping' : 'condition-removed-running';
}
