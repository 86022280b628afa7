/** The reasons, common to both modes, why units cannot go to a node. They are checked before anything stops. */
import type { Problem } from '../../core/base/result.ts';
import { describe } from '../../messages/catalogue.ts';
import type { ClusterModel } from '../../protocol/cluster-model.ts';
import { unsafeMoves } from '../replication.ts';
import { isManaged, namesOf, peerOf, type Unit } from './units.ts';

/** The fields of `move-refused` and `standby-refused`. */
export interface Obstacle {
  readonly resources: string;
  readonly reason: string;
  readonly remedy: string;
}

/** Other reasons against a failover, such as a broken fence device, do not affect a planned move. */
const unfitNodeCodes: readonly string[] = ['survival-node-trouble', 'survival-no-carrier'];

export function obstacleToMove(cluster: ClusterModel, units: readonly Unit[], to: string): Obstacle | undefined {
  if (units.length === 0) return undefined;
  const because = (affected: readonly Unit[], reason: string, remedy: string): Obstacle => ({
    resources: namesOf(affected),
    reason,
    remedy,
  });
  const target = cluster.nodes.find(({ name }) => name === to);
  if (target?.online !== true) return because(units, `${to} is offline`, `Start ${to}, or repair the links to it`);
  if (target.standby) return because(units, `${to} is in standby`, `Run "pairbeat online ${to}" first`);
  const unmanaged = units.filter((unit) => !isManaged(unit));
  if (unmanaged.length > 0)
    return because(
      unmanaged,
      'A resource in maintenance stays where it is',
      'End it with "pairbeat maintenance off" or "pairbeat manage RESOURCE"',
    );
  for (const unit of units)
    for (const { survivesLossOf } of unit.members) {
      const survival = survivesLossOf[peerOf(cluster, to)];
      if (survival?.answer !== 'no') continue;
      // A daemon of release 1.2.0 has the code only in its verdict.
      const code = survival.code ?? cluster.verdict.reasons.find(({ text }) => text === survival.reason)?.code;
      if (unfitNodeCodes.includes(code ?? '')) return because([unit], survival.reason, `Repair ${to} first`);
    }
  return replicationObstacle(units, unsafeMoves(units.flatMap(({ members }) => members)));
}

export function replicationObstacle(units: readonly Unit[], [unsafe]: readonly Problem[]): Obstacle | undefined {
  if (unsafe === undefined) return undefined;
  const { what, advice } = describe(unsafe);
  return { resources: namesOf(units), reason: what, remedy: advice };
}
