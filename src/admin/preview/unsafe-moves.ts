/** Finds the primaries without a current replica, and the units with local data, that a change of the CIB would move, also through a colocation. */
import type { Problem } from '../../core/base/result.ts';
import type { Cib } from '../../core/cib/model.ts';
import type { ClusterResource } from '../../protocol/cluster-model.ts';
import { unsafeMoves } from '../replication.ts';
import { actionsCausedBy, previewCluster, previewMove } from './preview.ts';

export function unsafeMovesBy(resources: readonly ClusterResource[], before: Cib, after: Cib): Problem[] {
  if (unsafeMoves(resources).length === 0) return [];
  const [now, then] = [previewCluster(before), previewMove(after)];
  if (!now.ok || !then.ok) return [];
  const actions = actionsCausedBy(now.value, then.value);
  const { assignments } = then.value.simulation.decision.placement;
  const parted = [...assignments].flatMap(([{ id }, { why }]) => (why?.rule === 'old-data' ? id : []));
  const isMoved = ({ key, promotable }: ClusterResource): boolean =>
    parted.includes(key) ||
    actions.some(
      ({ action, resource }) => action === (promotable ? 'promote' : 'move') && resource === key.replace(/:\d+$/, ''),
    );
  return unsafeMoves(resources.filter(isMoved));
}
