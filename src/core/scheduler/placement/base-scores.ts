/**
 * Collects the scores that do not depend on where other resources are placed: location constraints, stickiness,
 * failures, shutdown locks, lost carriers, node health, opt-in and the agents' promotion scores. This is the first step
 * of placement; colocations are added later, as each resource is assigned.
 *
 * For example, `web` runs on node1 with `resource-stickiness=50`, and `location l web 100: node2`. Its base scores are
 * 50 on node1 and 100 on node2.
 */

import { addScores, infinity } from '../../cib/values.ts';
import { promotedSuffix } from '../../config/crm-configuration.ts';
import { noCarrierOf } from '../cluster-state/carrier.ts';
import { banCauseIn } from '../cluster-state/checks.ts';
import { pinReason } from '../cluster-state/pins.ts';
import { agentPromotionScore } from '../cluster-state/promotion-score.ts';
import { mayBeSkipped, withheldReason } from '../cluster-state/withheld.ts';
import { append } from '../collections.ts';
import {
  type ClusterState,
  type Node,
  type Placement,
  type Primitive,
  type Reason,
  type Resource,
  stopped,
} from '../model.ts';
import { enclosingClone, primitivesOf, withParents } from '../resource-queries.ts';
import { haltReason } from './restrictions.ts';
import { addNodeScores, isEligible, ScoreTable } from './score-table.ts';

export function collectBaseScores(cluster: ClusterState): ScoreTable {
  const table = new ScoreTable(cluster.nodes);
  const locatedNodes = addLocationScores(cluster, table);
  const failCounts = failCountsOf(cluster.primitives);
  for (const primitive of cluster.primitives) {
    addStickiness(primitive, table);
    if (mayBeSkipped(primitive, cluster.nodes)) addDataScore(primitive, table);
    else addFailureBans(primitive, failCounts, table);
    addLockAndCarrierBans(primitive, cluster, table);
    addPinBans(primitive, table);
  }
  for (const resource of cluster.resources) addHealthAndOptIn(resource, cluster, locatedNodes, table);
  for (const primitive of cluster.primitives) addAgentScores(primitive, table);
  return table;
}

/** It outweighs the usual stickiness and preferences, but not an administrator's move. */
const dataScore = 100_000;

/** Draws a unit, and so its group, to the node with its data. */
function addDataScore(primitive: Primitive, table: ScoreTable): void {
  for (const [nodeIndex, node] of table.nodes.entries())
    if (!withheldReason(primitive, node)) table.add(primitive, nodeIndex, dataScore, { rule: 'data', by: node.name });
}

/**
 * Stops each unit that was placed on a node that withholds it, or on which it has failed too often. A ban would also
 * stop the later members of its group, or move them although the unit cannot follow.
 */
export function withoutWithheld(cluster: ClusterState, placement: Placement): Placement {
  const withheld = cluster.primitives.filter((primitive) => mayBeSkipped(primitive, cluster.nodes));
  if (withheld.length === 0) return placement;
  const assignments = new Map(placement.assignments);
  const [failures, failCounts] = [new ScoreTable(cluster.nodes), failCountsOf(cluster.primitives)];
  for (const primitive of withheld) {
    const { node, why: untouchable } = assignments.get(primitive) ?? {};
    if (node === undefined || untouchable !== undefined) continue;
    addFailureBans(primitive, failCounts, failures);
    const hasFailed = !isEligible(failures.totalsOf(primitive)[failures.nodeIndexes.get(node)!]!);
    const why = withheldReason(primitive, node) ?? (hasFailed ? failures.lastBan(primitive) : undefined);
    if (why !== undefined) assignments.set(primitive, { role: stopped, why, isSkipped: true });
  }
  return { ...placement, assignments };
}

type NodesByResource = ReadonlyMap<Resource, readonly Node[]>;

/** Adds the location constraints. Returns the nodes that they name for each resource, which an opt-in cluster needs. */
function addLocationScores(cluster: ClusterState, table: ScoreTable): NodesByResource {
  const locatedNodes = new Map<Resource, Node[]>();
  const exclusiveNodes = new Map<Resource, Node[]>();
  for (const { id, resource, promotedOnly, scores, discovery } of cluster.locations) {
    // `exclusive` is ignored on a member of a group. On the group itself, it applies to all members.
    if (discovery === 'exclusive' && resource.parent?.kind !== 'group')
      append(exclusiveNodes, resource, ...scores.keys());
    if (!promotedOnly) append(locatedNodes, resource, ...scores.keys());
    for (const [node, score] of scores) {
      const why: Reason = { rule: 'location', by: id };
      if (promotedOnly) table.addForPromotion(resource, table.nodeIndexes.get(node)!, score, why);
      else table.add(resource, table.nodeIndexes.get(node)!, score, why);
    }
  }
  // With resource-discovery=exclusive, a resource may run only on the nodes that such constraints name.
  for (const [resource, nodes] of exclusiveNodes) {
    const affected = resource.kind === 'group' ? [resource, ...resource.members] : [resource];
    for (const [node, nodeIndex] of table.nodeIndexes) {
      if (nodes.includes(node)) continue;
      for (const banned of affected) table.ban(banned, nodeIndex, { rule: 'discovery' });
    }
  }
  return locatedNodes;
}

/** Keeps a primitive on the node that holds its shutdown lock, and off a node without a carrier or with a failing check. */
function addLockAndCarrierBans(primitive: Primitive, cluster: ClusterState, table: ScoreTable): void {
  const { lockedTo } = primitive;
  for (const [nodeIndex, node] of table.nodes.entries()) {
    if (lockedTo !== undefined && lockedTo !== node)
      table.ban(primitive, nodeIndex, { rule: 'shutdown-lock', by: lockedTo.name });
    // `avoided`: the address's network device has lost its carrier there, and another node can take the address.
    if (noCarrierOf(primitive, node) === 'avoided' && primitive.options.unmanaged === undefined)
      table.ban(primitive, nodeIndex, { rule: 'no-carrier', by: node.name });
    const withheld = withheldReason(primitive, node);
    if (withheld !== undefined && !mayBeSkipped(primitive, cluster.nodes)) table.ban(primitive, nodeIndex, withheld);
    const clone = enclosingClone(primitive);
    const cause = banCauseIn(node.attributes, clone ? `${primitive.name}${promotedSuffix}` : primitive.id);
    if (cause === undefined || primitive.options.unmanaged !== undefined) continue;
    const why: Reason = { rule: 'check', by: node.name, fields: { cause } };
    if (clone === undefined) table.ban(primitive, nodeIndex, why);
    else table.addForPromotion(clone, nodeIndex, -infinity, why);
  }
}

/** Keeps a pinned primitive or promoted role off the other node, unless it may be on both at once. */
function addPinBans(primitive: Primitive, table: ScoreTable): void {
  const clone = enclosingClone(primitive);
  for (const part of clone?.promotable === true ? (['instance', 'role'] as const) : (['instance'] as const)) {
    if (clone !== undefined && !clone.unique && (part === 'role' ? clone.promotedMax : clone.max) > 1) continue;
    const reasons = table.nodes.map((node) => pinReason(primitive, node, part));
    const why = reasons.find((reason) => reason !== undefined);
    if (why === undefined) continue;
    for (const [nodeIndex, reason] of reasons.entries()) {
      if (reason !== undefined) continue;
      if (part === 'role') table.addForPromotion(clone ?? primitive, nodeIndex, -infinity, why);
      else table.ban(primitive, nodeIndex, why);
    }
  }
}

/**
 * Adds node health. With `symmetric-cluster=false`, also bans the resource from nodes that no location constraint
 * names.
 */
function addHealthAndOptIn(
  resource: Resource,
  cluster: ClusterState,
  locatedNodes: NodesByResource,
  table: ScoreTable,
): void {
  for (const [nodeIndex, node] of cluster.nodes.entries()) {
    const health = resource.options.allowUnhealthy ? Math.max(0, node.health) : node.health;
    table.add(resource, nodeIndex, health, { rule: 'health', by: node.name });
    // A health score counts like a location constraint, so it also opts the resource in.
    if (cluster.options.symmetric || health !== 0) continue;
    const affected = resource.kind === 'clone' ? [resource, ...primitivesOf(resource)] : primitivesOf(resource);
    for (const candidate of affected) {
      const isOptedIn = withParents(candidate).some((located) => locatedNodes.get(located)?.includes(node));
      if (!isOptedIn) table.ban(candidate, nodeIndex, { rule: 'opt-in' });
    }
  }
}

/**
 * Adds the preference for the current node: `resource-stickiness`, or INFINITY for a primitive that the cluster must
 * not touch. A node on which the stop has failed is banned instead, so that no other resource is drawn there.
 */
function addStickiness(primitive: Primitive, table: ScoreTable): void {
  const { active, options, blocked } = primitive;
  const untouchable = options.unmanaged ?? blocked;
  for (const { node, failure } of active) {
    const nodeIndex = table.nodeIndexes.get(node)!;
    // With `restart-container`, the restart of the enclosing resource completes the stop, so the node stays usable.
    if (failure?.operation === 'stop' && failure.onFail !== 'restart-container')
      table.ban(primitive, nodeIndex, {
        rule: 'failure',
        fields: { operation: failure.operation, code: failure.code },
      });
    // A primitive that is blocked as multiply active, or frozen by a lost ticket, gets no such preference.
    else if (untouchable !== undefined && !['multiple-active', 'ticket'].includes(untouchable.rule))
      table.add(primitive, nodeIndex, infinity, untouchable);
  }
  // The source of a live migration no longer counts once the resource has `arrived` on the target. A primitive that
  // runs on several nodes has no single node to stick to.
  const presences = active.filter(({ migrating }) => migrating?.arrived !== true);
  if (untouchable !== undefined || presences.length !== 1) return;
  const currentIndex = table.nodeIndexes.get(presences[0]!.node)!;
  table.add(primitive, currentIndex, Math.max(0, options.stickiness), { rule: 'stickiness' });
}

/**
 * Draws a clone instance to the eligible nodes on which its agent has set a positive promotion score. For a cloned
 * group, the agent's score counts only when choosing the instance to promote.
 */
function addAgentScores(primitive: Primitive, table: ScoreTable): void {
  const clone = primitive.parent;
  if (clone?.kind !== 'clone') return;
  for (const [nodeIndex, node] of table.nodes.entries()) {
    const score = agentPromotionScore(primitive, node) ?? 0;
    if (score > 0 && isEligible(addNodeScores(table.totalsOf(clone), table.totalsOf(primitive))[nodeIndex]!))
      table.add(primitive, nodeIndex, score, { rule: 'promotion-score', by: node.name });
  }
}

type FailCounts = ReadonlyMap<string, ReadonlyMap<Node, number>>;

/** Returns the fail counts by resource ID and node. Failures inside a container also count for the container. */
function failCountsOf(primitives: readonly Primitive[]): FailCounts {
  const counts = new Map<string, Map<Node, number>>();
  for (const { id, options, failures } of primitives)
    for (const [node, { failCount }] of failures)
      for (const countedId of new Set([id, options.meta.get('container') ?? id])) {
        const byNode = counts.get(countedId) ?? new Map<Node, number>();
        byNode.set(node, addScores(byNode.get(node) ?? 0, failCount));
        counts.set(countedId, byNode);
      }
  return counts;
}

/**
 * Bans a primitive where it has reached `migration-threshold`, or has had an error that a retry cannot fix. Instances
 * of an anonymous clone are interchangeable, so the whole clone is banned.
 */
function addFailureBans(primitive: Primitive, counts: FailCounts, table: ScoreTable): void {
  const { nodes, nodeIndexes } = table;
  const { migrationThreshold: limit } = primitive.options;
  const clone = enclosingClone(primitive);
  const ban = (nodeIndex: number, why: Reason): void => {
    if (clone?.unique === false) table.ban(clone, nodeIndex, why);
    table.ban(primitive, nodeIndex, why);
  };
  // Once a failure has been ignored (`on-fail=ignore`), the fail count no longer bans the primitive.
  for (const [node, count] of counts.get(primitive.id) ?? [])
    if (limit > 0 && count >= limit && !primitive.failureIgnored)
      ban(nodeIndexes.get(node)!, { rule: 'failures', by: primitive.name, fields: { node: node.name, count, limit } });

  // `on-fail=stop` or `multiple-active=stop_only` stops the primitive everywhere.
  const halted = haltReason(primitive);
  if (halted !== undefined) for (const nodeIndex of nodes.keys()) ban(nodeIndex, halted);

  // `refused` is a hard error: "not installed" bans one node, and "not configured" all of them.
  for (const { refused } of primitive.records.values()) {
    if (refused === undefined) continue;
    for (const [nodeIndex, { name }] of nodes.entries())
      if (refused.where === 'anywhere' || refused.why.fields?.['node'] === name) ban(nodeIndex, refused.why);
  }
}
