/**
 * Decides, in the planner, which resources the checks of pairbeat.conf keep off a node (docs/configure/checks.md). The
 * results of the checks are among the attributes of the question, the daemon's description of both nodes. As for a lost
 * carrier (carrier.ts), each ban is tried on the scheduler, and is dropped if it would stop or demote a resource.
 */

import { type CheckReport, checkListAttribute, readCheckReport } from '../core/checks/report.ts';
import { isUnfit, shouldLeave, standingOf, troubleText } from '../core/checks/standing.ts';
import { addressTypes } from '../core/config/resources/address-types.ts';
import { placementAttributes } from '../core/health/placement.ts';
import type { CrmNode, CrmQuestion } from '../core/node/crm-plan.ts';
import { checkBanAttribute, checkStayAttribute } from '../core/scheduler/cluster-state/checks.ts';
import type { ClusterState, Decision, Resource } from '../core/scheduler/model.ts';
import { enclosingClone, primitivesOf } from '../core/scheduler/resource-queries.ts';
import { harmlessBans } from './carrier.ts';

/** A node on which a check is in trouble for a resource. */
interface Trouble {
  readonly node: string;
  /** The first primitive of the resource. The other members of a group follow it. */
  readonly resource: string;
  readonly runsThere: boolean;
  readonly shouldAvoid: boolean;
  readonly mustLeave?: boolean;
  readonly isUnusable?: boolean;
  readonly cause: string;
}

/** Returns the question with the verdicts added to the attributes of its nodes. `decide` runs the scheduler. */
export function withCheckBans(
  question: CrmQuestion,
  cluster: ClusterState,
  decide: (question: CrmQuestion) => Decision,
): CrmQuestion {
  if (!question.nodes.some((node) => checkListAttribute in node.attributes || sicknessOn(node) !== undefined))
    return question;
  const reports = question.nodes.map(({ attributes }) => readCheckReport(new Map(Object.entries(attributes))));
  const troubles = cluster.resources.flatMap((resource) => troublesOf(resource, question.nodes, reports));
  const withOnly = (bans: readonly Trouble[]): CrmQuestion => ({
    ...question,
    nodes: question.nodes.map((node) => {
      const added = troubles
        .filter((trouble) => trouble.node === node.name && (trouble.runsThere || bans.includes(trouble)))
        .map((trouble) => [
          (bans.includes(trouble) ? checkBanAttribute : checkStayAttribute)(trouble.resource),
          trouble.cause,
        ]);
      return { ...node, attributes: { ...node.attributes, ...Object.fromEntries(added) } };
    }),
  });
  const proposed = troubles.filter(({ shouldAvoid }) => shouldAvoid);
  return withOnly(harmlessBans(proposed, (bans) => decide(withOnly(bans))));
}

const sicknessOn = ({ attributes }: CrmNode): string | undefined =>
  attributes[placementAttributes.leave] ??
  attributes[placementAttributes.avoid] ??
  attributes[placementAttributes.hold];

function troublesOf(
  resource: Resource,
  nodes: readonly CrmNode[],
  reports: readonly (CheckReport | undefined)[],
): Trouble[] {
  const primitives = primitivesOf(resource);
  const [first] = primitives;
  // A clone has no other node to go to.
  if (first === undefined || enclosingClone(first) !== undefined) return [];
  const group = {
    names: [resource.id, ...primitives.map(({ name }) => name)],
    isDefault: primitives.some(({ type }) => addressTypes.includes(type)),
  };
  const sides = nodes.map((node, index) => {
    const runs = primitives.some(
      ({ name }) => (node.resources[name] ?? 'stopped') !== 'stopped' && node.underWay?.[name] !== 'probe',
    );
    return { node, runs, report: reports[index], standing: standingOf(reports[index], group, runs) };
  });
  const areBothUp = nodes.every(({ state }) => state === 'member' || state === 'joining');
  return sides.flatMap(({ node, runs, standing }, index) => {
    const other = sides[1 - index];
    if (other === undefined) return [];
    const sickness = sicknessOn(node);
    const isKeptOff = runs ? placementAttributes.leave in node.attributes : other.runs || !sicknessOn(other.node);
    if (sickness !== undefined && areBothUp && isKeptOff && !(standing.isFaulty && other.runs && !runs))
      return [
        {
          node: node.name,
          resource: first.name,
          runsThere: runs,
          shouldAvoid: true,
          mustLeave: placementAttributes.leave in node.attributes,
          isUnusable: placementAttributes.leave in node.attributes,
          cause: `on ${node.name}, ${sickness}`,
        },
      ];
    if (standing.troubled.length === 0 || placementAttributes.leave in other.node.attributes) return [];
    // A node that publishes no checks is not known to be any better.
    const isWorse = other.report !== undefined && shouldLeave(standing, other.standing);
    const shouldAvoid = areBothUp && (other.runs && !runs ? isUnfit(standing, other.standing) : isWorse);
    return [
      { node: node.name, resource: first.name, runsThere: runs, shouldAvoid, cause: troubleText(standing, node.name) },
    ];
  });
}
