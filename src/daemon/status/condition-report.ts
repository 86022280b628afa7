/**
 * Lists what is wrong with the pair now, for the verdict (model-report.ts). It combines the troubles that the core knows
 * of with rejected packets and dead links.
 *
 * `node` is the daemon's state of membership and resources, and `transport` that of its packets. A
 * generation is the increasing number of one run of a daemon.
 */

import type { Problem } from '../../core/base/result.ts';
import { type Microseconds, usPerMs } from '../../core/base/types.ts';
import { instanceOf, promotedSuffix } from '../../core/config/crm-configuration.ts';
import type { Engine } from '../../core/engine.ts';
import type { NodeState } from '../../core/node/state.ts';
import {
  type ConditionProblem,
  conditionProblems,
  type GroupKnowledge,
  idleAdvice,
  whyIdle,
} from '../../core/node/status/condition.ts';
import { obstaclesSince } from '../../core/transport/view.ts';
import type { Outline, Outlook } from '../../ports/outlook.ts';
import type { NodeReport } from '../../protocol/status.ts';
import { alternativesOf, type ListedResource, wantedRoleOf } from './model-resources.ts';
import { hasLostPingNodes } from './survival.ts';

export interface TroubleInputs {
  readonly engine: Pick<Engine, 'node' | 'transport'>;
  readonly nodes: readonly NodeReport[];
  readonly resources: readonly ListedResource[];
  readonly outline: Outline | undefined;
  readonly outlook: Outlook | undefined;
  readonly nowUs: Microseconds;
}

export function presentTroubles(inputs: TroubleInputs): ConditionProblem[] {
  const { engine, nodes, resources, outline, nowUs } = inputs;
  const { node, transport } = engine;
  const knowledge = knowledgeOf(inputs);
  const known = conditionProblems(node, knowledge);
  return [
    ...known,
    ...failedResources(node, resources, known, knowledge),
    ...rejectedPacketTroubles(node, transport, nowUs),
    ...deadLinks(node, nodes),
    ...nodes
      .filter(({ name }) => hasLostPingNodes(node, name))
      .map(({ name }) => degraded('condition-no-ping-node', { node: name })),
    ...(outline?.leftOut ?? []).map(({ resource, why }) => degraded(`crm-left-out-${why}`, { resource })),
    ...(resources.length === 0 && node.options.awaitsCib !== true ? [degraded('condition-no-resources', {})] : []),
  ];
}

const degraded = (code: string, fields: Problem['fields']): ConditionProblem => ({
  state: 'degraded',
  problem: { code, fields },
});

function knowledgeOf({ engine: { node }, resources, outline, outlook }: TroubleInputs): GroupKnowledge {
  const idle = node.lease?.abstains === 'placement' ? undefined : outlook?.idle;
  const byKey = new Map(resources.map((resource) => [resource.key, resource]));
  const alternatives = alternativesOf(node, resources);
  return {
    isUnwanted(key) {
      const wanted = wantedRoleOf(node, outline, instanceOf(key));
      return wanted === 'stopped' || (wanted === 'started' && key !== instanceOf(key));
    },
    isCovered(key) {
      const resource = byKey.get(instanceOf(key));
      return resource?.clone !== undefined && alternatives(resource).some(({ servingOn }) => servingOn.length > 0);
    },
    whyIdle: (key) => idle?.[instanceOf(key)]?.text ?? whyIdle(node, key),
    adviceFor: (key) => idle?.[instanceOf(key)]?.advice ?? idleAdvice(node, key),
  };
}

/**
 * Reports the resources that the cluster counts as running although their monitor has failed, for example on the peer,
 * or under `on-fail=block`. `known` are the problems that have already been found.
 */
function failedResources(
  { crm }: NodeState,
  resources: readonly ListedResource[],
  known: readonly ConditionProblem[],
  { isUnwanted, isCovered }: GroupKnowledge,
): ConditionProblem[] {
  if (crm === undefined) return [];
  const reported = new Set(known.filter(({ state }) => state === 'down').map(({ problem }) => problem.fields['group']));
  return resources
    .filter(({ key }) => !reported.has(key) && !reported.has(`${key}${promotedSuffix}`) && !isUnwanted(key))
    .flatMap(({ key, on }) =>
      Object.keys(on)
        .filter((node) => on[node]!.state === 'failed' && on[node]!.isActive === true)
        .map((node) => ({
          ...degraded('condition-monitor-failed', { group: key, node }),
          ...(isCovered(key) ? {} : { state: 'down' as const }),
        })),
    );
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
  const isInContact = peer.presence === 'up' && peer.notReceivingSinceUs === undefined;
  // "Recently" means two deadtimes, and at least two seconds. `obstaclesSince` returns the rejections in that time.
  const sinceUs = nowUs - Math.max(2 * options.deadtimeMs, 2000) * usPerMs;
  // A replaced host needs attention even while its successor is in contact.
  return obstaclesSince(transport, sinceUs)
    .filter(({ code }) => !isInContact || code === 'replaced-host')
    .map((problem) => ({ state: 'degraded', problem }));
}

/** A peer that restarts its daemon asks for a longer deadtime, in which its host may fail too. */
export function latePeer({ peer, options }: NodeState, nowUs: Microseconds): Problem[] {
  const isLate = peer.deadtimeMs > options.deadtimeMs && nowUs - peer.lastHeardUs > options.deadtimeMs * usPerMs;
  return peer.presence === 'up' && isLate ? [{ code: 'condition-peer-late', fields: { peer: options.peer } }] : [];
}

/** Reports the peer's dead links only while the peer is up. Otherwise they would only repeat that it is absent. */
function deadLinks({ peer, options }: NodeState, nodes: readonly NodeReport[]) {
  const dead = nodes.filter(({ self }) => !self).flatMap(({ links }) => links.filter(({ up }) => !up));
  if (peer.presence !== 'up' || dead.length === 0) return [];
  const fields = { peer: options.peer, links: dead.map(({ link }) => link).join(', ') };
  return [{ state: 'degraded' as const, problem: { code: 'condition-link-dead', fields } }];
}
