/**
 * Turns the placements of the arbiter (core/node/recovery/placement.ts) into bans. As for a lost carrier (carrier.ts),
 * each ban is tried on the scheduler, and is dropped if it would stop or demote a resource.
 */

import type { CrmQuestion, Placement } from '../core/node/crm-plan.ts';
import { checkBanAttribute, checkStayAttribute, holdAttribute } from '../core/scheduler/cluster-state/checks.ts';
import type { ClusterState, Decision } from '../core/scheduler/model.ts';
import { enclosingClone } from '../core/scheduler/resource-queries.ts';
import { harmlessBans } from './carrier.ts';
import { isRole, primitiveFor } from './resource-keys.ts';

const banOf = (kind: Placement['kind']): typeof holdAttribute => (kind === 'hold' ? holdAttribute : checkBanAttribute);

/** Returns the question with the verdicts added to the attributes of its nodes. `decide` runs the scheduler. */
export function withCheckBans(
  question: CrmQuestion,
  cluster: ClusterState,
  decide: (question: CrmQuestion) => Decision,
): CrmQuestion {
  // An instance of a clone has no other node to go to.
  const canMove = (key: string): boolean => {
    const primitive = primitiveFor(cluster, key);
    return isRole(key) || (primitive !== undefined && enclosingClone(primitive) === undefined);
  };
  const troubles = question.nodes.flatMap(({ name, placements = {}, resources }) =>
    Object.entries(placements)
      .filter(([key]) => canMove(key))
      .map(([resource, { kind, source, cause }]) => {
        const mustLeave = kind === 'leave' && source === 'host';
        const runsThere = (resources[resource] ?? 'stopped') !== 'stopped';
        return { node: name, resource, kind, cause, runsThere, mustLeave, isUnusable: mustLeave };
      }),
  );
  if (troubles.length === 0) return question;
  const withOnly = (bans: Readonly<typeof troubles>): CrmQuestion => {
    const banned = new Set(bans);
    const nodes = question.nodes.map((node) => {
      const added = troubles
        .filter((one) => one.node === node.name && (one.runsThere || banned.has(one)))
        .map((one) => [(banned.has(one) ? banOf(one.kind) : checkStayAttribute)(one.resource), one.cause]);
      return { ...node, attributes: { ...node.attributes, ...Object.fromEntries(added) } };
    });
    return { ...question, nodes };
  };
  const areBothUp = question.nodes.every(({ state }) => state === 'member' || state === 'joining');
  const proposed = troubles.filter(({ kind }) => areBothUp && kind !== 'stay');
  return withOnly(harmlessBans(proposed, (bans) => decide(withOnly(bans))));
}
