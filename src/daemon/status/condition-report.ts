/**
 * Lists what is wrong with the pair now, for the verdict (model-report.ts). It combines the troubles that the core knows
 * of with rejected packets and dead links.
 *
 * `node` is the daemon's state of membership and resources, and `transport` that of its packets. A
 * generation is the increasing number of one run of a daemon.
 */

import { type Microseconds, usPerMs } from '../../core/base/types.ts';
import type { Engine } from '../../core/engine.ts';
import type { NodeState } from '../../core/node/state.ts';
import { type ConditionProblem, conditionProblems } from '../../core/node/status/condition.ts';
import { obstaclesSince } from '../../core/transport/view.ts';
import type { NodeReport } from '../../protocol/status.ts';

export function presentTroubles(
  { node, transport }: Pick<Engine, 'node' | 'transport'>,
  nodes: readonly NodeReport[],
  nowUs: Microseconds,
): ConditionProblem[] {
  // `conditionProblems` returns the core's troubles with the worst first.
  return [...conditionProblems(node), ...rejectedPacketTroubles(node, transport, nowUs), ...deadLinks(node, nodes)];
}

/**
 * Returns the reasons why packets were recently rejected, such as wrong keys, an outdated generation or a duplicate
 * node. They are shown only while the nodes do not communicate in both directions.
 */
function rejectedPacketTroubles(
  { peer, options }: NodeState,
  transport: Engine['transport'],
  nowUs: Microseconds,
): ConditionProblem[] {
  // `notReceivingSinceUs` is set while the peer's packets arrive here, but this node's packets do not reach the peer.
  if (peer.presence === 'up' && peer.notReceivingSinceUs === undefined) return [];
  // "Recently" means two deadtimes, and at least two seconds. `obstaclesSince` returns the rejections in that time.
  const sinceUs = nowUs - Math.max(2 * options.deadtimeMs, 2000) * usPerMs;
  return obstaclesSince(transport, sinceUs).map((problem) => ({ state: 'degraded', problem }));
}

/** Reports the peer's dead links only while the peer is up. Otherwise they would only repeat that it is absent. */
function deadLinks({ peer, options }: NodeState, nodes: readonly NodeReport[]) {
  const dead = nodes.filter(({ self }) => !self).flatMap(({ links }) => links.filter(({ up }) => !up));
  if (peer.presence !== 'up' || dead.length === 0) return [];
  const fields = { peer: options.peer, links: dead.map(({ link }) => link).join(', ') };
  return [{ state: 'degraded' as const, problem: { code: 'condition-link-dead', fields } }];
}
