/**
 * Answers for one resource whether it would serve after the loss of a node. In crm mode the scheduler's outlook says
 * whether the other node, the survivor, may run it. This file adds what only the daemon knows, in both modes: whether
 * the survivor is there and can fence, failed starts and stops, unmanaged resources, and whether clients could reach it.
 */

import type { Problem } from '../../core/base/result.ts';
import type { GroupState } from '../../core/node/groups/group-state.ts';
import { peerStatementOf } from '../../core/node/ownership/facts.ts';
import { servedHere } from '../../core/node/ping/carrier-view.ts';
import { peerReach, reachReport } from '../../core/node/ping/reach.ts';
import type { NodeState } from '../../core/node/state.ts';
import { groupObstacle } from '../../core/node/status/protection.ts';
import { wouldKeepLease } from '../../core/node/status/witness-protection.ts';
import type { Outline, Outlook } from '../../ports/outlook.ts';
import { lacksRemedy } from '../../protocol/readiness.ts';
import { isSetToStandby, type ListedResource } from './model-resources.ts';
import { isAffectedOn } from './model-sickness.ts';
import { clauseOf } from './peer-troubles.ts';
import type { Troubles } from './trouble-watch.ts';

export const unknownSurvival: Problem = { code: 'survival-unknown', fields: {} };

export interface SurvivalFacts {
  readonly node: NodeState;
  readonly outline: Outline | undefined;
  readonly troubles: Troubles | undefined;
  readonly outlook: Outlook | undefined;
  /** What keeps each node from taking over any resource, by its name. */
  readonly takeoverObstacles: ReadonlyMap<string, Problem | undefined>;
}

/**
 * Returns why the resource would not survive the loss of `lost`, or undefined if it would. `groups` are the daemon's
 * entries for it: its line or instance, and its promoted role. The texts of the codes `survival-*` also need the
 * field `resources`.
 */
export function obstacleToSurvival(
  { node, outline, outlook, troubles, takeoverObstacles }: SurvivalFacts,
  resource: ListedResource,
  groups: readonly GroupState[],
  lost: string,
): Problem | undefined {
  const { self, peer } = node.options;
  const survivor = lost === self ? peer : self;
  const because = (code: string, fields: Problem['fields'] = {}): Problem => ({
    code,
    fields: { lost, survivor, ...fields },
  });
  if (isAffectedOn(node, survivor, resource)) return because('survival-sick-host');
  if (!resource.servingOn.includes(survivor)) {
    const obstacle = takeoverObstacles.get(survivor);
    if (obstacle !== undefined) return obstacle;
    if (!resource.managed) return unmanagedObstacle(node, outline, resource, groups, { lost, survivor });
    // The scheduler would say the same, but only once the standby has taken effect.
    if (isSetToStandby(node, outline, survivor)) return because('survival-standby');
    const failed = groupObstacle(node, groups, survivor);
    if (failed !== undefined) return failed;
    const trouble = troubles?.[survivor === self ? 'own' : 'peer'].find(
      ({ blocks }) => blocks === '*' || blocks === resource.key,
    );
    if (trouble !== undefined)
      return { code: 'survival-node-trouble', fields: { node: survivor, text: clauseOf(trouble) } };
    const { unready: text, unreadyCode } = resource.on[survivor] ?? {};
    if (text !== undefined) {
      const alsoOn = resource.on[lost]?.unready === text ? lost : '';
      const nodes = alsoOn ? `${survivor} and ${alsoOn}` : survivor;
      return because('survival-not-ready', { text, alsoOn, toCorrect: lacksRemedy(unreadyCode) ? nodes : '' });
    }
    if (groups.some((group) => isServedOn(node, group, survivor) === false)) return because('survival-no-carrier');
    if (isAloneWithoutPingNodes(node, survivor)) return because('survival-no-ping-node');
  }
  // With a witness, even a resource that runs on the survivor needs its vote. Only unmanaged ones of crm mode do not.
  const needsLease = node.peer.presence === 'up' && (resource.managed || node.crm === undefined);
  if (needsLease && !wouldKeepLease(node, survivor)) return because('survival-no-lease');
  if (node.crm === undefined) return undefined;
  const losses = outlook?.lostWith[lost];
  if (losses === undefined) return unknownSurvival;
  if (!Object.hasOwn(losses, resource.key)) return undefined;
  const { text, advice = '' } = losses[resource.key]!;
  return because('survival-refused', { reason: text, advice });
}

/** The advice depends on the way in which the resource became unmanaged. */
function unmanagedObstacle(
  node: NodeState,
  outline: Outline | undefined,
  { key }: ListedResource,
  groups: readonly GroupState[],
  fields: { readonly lost: string; readonly survivor: string },
): Problem {
  const inMaintenance = node.options.crm?.maintenance?.nodes[0];
  if (inMaintenance !== undefined && node.options.crm?.maintenance?.isClusterWide !== true)
    return { code: 'survival-node-maintenance', fields: { ...fields, node: inMaintenance } };
  const isByCommand = groups.some(
    (group) => group.unmanaged !== undefined || peerStatementOf(node, group)?.unmanaged === true,
  );
  const command = outline?.resources[key]?.commandToManage ?? 'pairbeat maintenance off';
  return {
    code: isByCommand ? 'survival-unmanaged' : 'survival-not-managed',
    fields: { ...fields, resource: key, command },
  };
}

/** Returns whether the device of the group's address has a carrier there, if that is known. */
const isServedOn = (node: NodeState, group: GroupState, name: string): boolean | undefined =>
  name === node.options.self ? servedHere(node, group) : peerStatementOf(node, group)?.served;

/**
 * Returns whether the node has lost its ping nodes. Ping nodes that have never answered either node say nothing about
 * the network, because some devices ignore pings.
 */
export function hasLostPingNodes(node: NodeState, name: string): boolean {
  const hasAnyAnswered = node.reach.nodes.some(({ options, answered }) => options.listed && answered);
  return isAloneWithoutPingNodes(node, name) || (hasAnyAnswered && livePingNodesOf(node, name) === 0);
}

/** If the other node reaches no ping node either, a failover makes nothing worse. */
function isAloneWithoutPingNodes(node: NodeState, name: string): boolean {
  const { self, peer } = node.options;
  return livePingNodesOf(node, name) === 0 && (livePingNodesOf(node, name === self ? peer : self) ?? 0) > 0;
}

/** It is undefined if ha.cf names no ping node. */
const livePingNodesOf = (node: NodeState, name: string): number | undefined =>
  name === node.options.self ? reachReport(node)?.live : peerReach(node);
