/** Finds the primaries without a current replica, and the units with local data, that a change of the CIB would move, also through a colocation. */
import { isDeepStrictEqual } from 'node:util';
import type { Problem, Result } from '../../core/base/result.ts';
import type { Cib } from '../../core/cib/model.ts';
import { isPreference } from '../../core/cib/preferences.ts';
import type { ClusterResource } from '../../protocol/cluster-model.ts';
import { unsafeMoves } from '../replication.ts';
import { actionsCausedBy, type Preview, previewCluster, previewMove } from './preview.ts';

/** A failback that only a hold of the arbiter delays counts if the change ends that hold. */
export function unsafeMovesBy(
  resources: readonly ClusterResource[],
  before: Cib,
  after: Cib,
  endsHolds: boolean = addsPreference(before, after),
): Problem[] {
  if (unsafeMoves(resources).length === 0) return [];
  const [now, free] = [previewCluster(before), previewMove(after)];
  const tests = endsHolds
    ? [movesBetween(now, free)]
    : [movesBetween(now, previewCluster(after)), movesBetween(previewMove(before), free)];
  return unsafeMoves(resources.filter((resource) => tests.some((isMoved) => isMoved(resource))));
}

const addsPreference = ({ configuration: { constraints } }: Cib, after: Cib): boolean =>
  after.configuration.constraints.some(
    (one) => isPreference(one) && !constraints.some((former) => isDeepStrictEqual(former, one)),
  );

const partedIn = ({ simulation }: Preview): string[] =>
  [...simulation.decision.placement.assignments].flatMap(([{ id }, { why }]) => (why?.rule === 'old-data' ? id : []));

function movesBetween(now: Result<Preview>, then: Result<Preview>): (resource: ClusterResource) => boolean {
  if (!now.ok || !then.ok) return () => false;
  const actions = actionsCausedBy(now.value, then.value);
  const parted = new Set(partedIn(then.value)).difference(new Set(partedIn(now.value)));
  return ({ key, promotable }) =>
    parted.has(key) ||
    actions.some(
      ({ action, resource }) => action === (promotable ? 'promote' : 'move') && resource === key.replace(/:\d+$/, ''),
    );
}
