/**
 * Traces why a primitive does not run, or is not promoted, back to the root cause, and puts that into words for
 * `explain.ts`. It follows the dependencies that block the primitive's action, and at their end lists the bans on each
 * node. For example:
 *
 *     it needs db running (db-before-web), but db's target-role is Stopped
 *
 * A cause is either a `Dependency` on other actions, which has a `kind`, or a final `Reason`, which names a `rule`. A
 * ban is a score of -INFINITY.
 */

import { infinity } from '../../cib/values.ts';
import { completionNames } from '../actions/endpoints.ts';
import type { Action, Decision, Dependency, Primitive, Reason, Resource, ScoreEntry, Task } from '../model.ts';
import { primitivesOf, topLevelOf, withParents } from '../resource-queries.ts';
import { type Cause, outcomeOf, type PrimitiveOutcome } from './outcome.ts';
import { adviceFor, describeReason } from './reason-texts.ts';

/**
 * Returns the whole chain as the end of a sentence: which actions the primitive waits for, and why they do not happen.
 */
export function describeCause(decision: Decision, primitive: Primitive, cause: Cause): string {
  const { links, root, waitsFor } = chainOf(decision, cause);
  const bans = bansOn(decision, waitsFor ?? primitive, root);
  let rootText = bans.length === 0 ? describeReason(root ?? { rule: 'no-node' }) : describeBans(decision, bans);
  // At the end of a chain, "it" would be ambiguous, so the other resource is named.
  if (waitsFor !== undefined)
    rootText = rootText.replace(/^its /, `${waitsFor.name}'s `).replace(/^it /, `${waitsFor.name} `);
  return [...links, rootText].join(', but ');
}

/** Returns the first advice that applies to the root cause of an outcome, or to one of the bans behind it. */
export function adviceForOutcome(decision: Decision, { cause, primitive }: PrimitiveOutcome): string | undefined {
  const { root } = cause === undefined ? {} : chainOf(decision, cause);
  const reasons = [...(root === undefined ? [] : [root]), ...bansOn(decision, primitive, root).map(({ why }) => why)];
  return reasons.map(adviceFor).find((advice) => advice !== undefined);
}

interface CauseChain {
  /** One phrase for each other resource on the way, such as "it needs db running". */
  readonly links: readonly string[];
  /** The reason at the end. Absent if the chain is a cycle. */
  readonly root?: Reason;
  /** The last primitive in the chain, to which `root` applies. */
  readonly waitsFor?: Primitive;
}

function chainOf({ resolutions }: Decision, cause: Cause): CauseChain {
  const links: string[] = [];
  let last: { readonly waitsFor?: Primitive } = {};
  const seen = new Set<Cause>();
  let next: Cause | undefined = cause;
  while (next !== undefined && 'kind' in next && !seen.has(next)) {
    seen.add(next);
    const { action, others, why } = next as Dependency;
    const [other] = others;
    // A dependency on no action can never be satisfied, so its own reason is the root cause.
    if (other === undefined) return { links, root: why, ...last };
    if (other.resource?.kind === 'primitive') last = { waitsFor: other.resource };
    if (isWorthMentioning(other, action)) links.push(describeLink(other, why));
    // The chain goes on with what blocked the other action, or else with why that action can never run (`impossible`).
    next = resolutions.get(other)?.cause ?? other.impossible;
  }
  return next === undefined || 'kind' in next ? { links } : { links, root: next, ...last };
}

/** A resource's own actions, and the pseudo-actions of its own group or clone, add nothing to the explanation. */
function isWorthMentioning(other: Action, { resource }: Action): boolean {
  if (other.resource === undefined || other.resource === resource) return false;
  return other.task !== 'pseudo' || resource === undefined || topLevelOf(other.resource) !== topLevelOf(resource);
}

function describeLink({ task, resource, key }: Action, { rule, by }: Reason): string {
  const constraint = by === undefined || rule === 'group' ? '' : ` (${by})`;
  const stateOfTask = (completionNames as Partial<Record<Task, string>>)[task];
  const stateOfPseudoAction = /_(running|promoted|stopped|demoted)_0$/.exec(key)?.[1];
  return `it needs ${resource?.name ?? key} ${stateOfTask ?? stateOfPseudoAction ?? 'first'}${constraint}`;
}

type Ban = Pick<ScoreEntry, 'node' | 'why'>;

/** Rules that state only the result. The score entries have the actual reasons. */
const unspecificRules: ReadonlySet<string> = new Set(['no-node', 'placement', 'promotion-score', 'not-promoted']);

/**
 * Returns the ban on each node, if `root` says no more than that no node is left. For a primitive that has a node,
 * returns the ban on its promotion there.
 */
function bansOn({ cluster, placement }: Decision, primitive: Primitive, root: Reason | undefined): Ban[] {
  const resources = new Set<Resource>(withParents(primitive));
  const banEntries = placement.scoreEntries.filter(
    ({ resource, score }) => resources.has(resource) && score <= -infinity,
  );
  const isRootABan = root === undefined || banEntries.some(({ why }) => why === root);
  if (!isRootABan && !unspecificRules.has(root.rule)) return [];

  const assignedNode = placement.assignments.get(primitive)?.node;
  if (assignedNode !== undefined) {
    const ban = banEntries.find(({ node, promotedOnly }) => node === assignedNode && promotedOnly === true);
    return ban === undefined ? [] : [ban];
  }
  return cluster.nodes.flatMap((node) => {
    const why = node.unavailable ?? banEntries.find((entry) => entry.node === node && entry.promotedOnly !== true)?.why;
    return why === undefined ? [] : [{ node, why }];
  });
}

/** Returns one phrase if all nodes are banned for the same reason, and otherwise one for each node. */
function describeBans(decision: Decision, bans: readonly Ban[]): string {
  const causes = bans.map(({ node, why }) => ({ node: node.name, text: describeBan(decision, why) }));
  const [first] = causes;
  if (first !== undefined && causes.every(({ text }) => text === first.text)) return first.text;
  return causes.map(({ node, text }) => (text.includes(node) ? text : `on ${node} ${text}`)).join('; ');
}

/** Describes one ban. If it comes from a colocation whose primary does not run or is not promoted, also says why. */
function describeBan(decision: Decision, why: Reason): string {
  // Only the reason of a colocation has the field `with`, which is the ID of its primary.
  const primary = decision.cluster.resourceById.get(String(why.fields?.['with'] ?? ''));
  if (primary === undefined) return describeReason(why);
  const outcomes = primitivesOf(primary).map((primitive) => outcomeOf(decision, primitive));
  const isAnyPromoted = outcomes.some((outcome) => outcome.promoted);
  // `to` is the node on which a primitive runs after the transition, and is undefined if it runs nowhere.
  const problem = outcomes.find(({ cause, to }) => cause !== undefined && (to === undefined || !isAnyPromoted));
  if (problem?.cause === undefined) return describeReason(why);

  const { root } = chainOf(decision, problem.cause);
  // If a colocation is the primary's root cause too, that reason is named as it is, without the bans behind it.
  const bans = root?.rule === why.rule ? [] : bansOn(decision, problem.primitive, root);
  const primaryReason = bans[0]?.why ?? root;
  const state = problem.to === undefined ? 'does not run' : 'is not promoted';
  const because = primaryReason === undefined ? '' : `: ${describeReason(primaryReason)}`;
  return `it must be with ${primary.id} (${why.by}), which ${state}${because}`;
}
