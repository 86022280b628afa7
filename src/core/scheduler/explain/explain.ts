/**
 * Explains the scheduler's decision about one resource, for `pairbeat simulate --why`, the crm shell, and the list of
 * stopped resources in each plan for the daemon. The result is normally one sentence with the deciding
 * reason, advice that cures it, and the scores behind it. For example:
 *
 *     vip runs on node2 and stays there; node1 is in standby.
 *
 * In an outcome, `from` and `to` are the nodes before and after the transition, and `untouchable` means unmanaged, in
 * maintenance or blocked.
 */

import type { RawElement } from '../../cib/model.ts';
import { printScore } from '../../cib/values.ts';
import type { Decision, Node, Primitive, Resource, ScoreEntry } from '../model.ts';
import { enclosingClone, isPromotable, primitivesOf, topLevelOf, withParents } from '../resource-queries.ts';
import { type Account, about, accountText } from './account.ts';
import { carrierSentences, checkSentences } from './carrier.ts';
import { CauseTracer } from './causes.ts';
import { indexOf } from './decision-index.ts';
import type { PrimitiveOutcome } from './outcome.ts';
import { describeReason } from './reason-texts.ts';

export interface Explanation {
  readonly resource: string;
  /** What happens to the resource, and why. */
  readonly sentence: string;
  /** How to fix the problem, if there is one. */
  readonly advice?: string;
  /** The final score on each node. `closed` says why a node is unavailable; the name is part of the `--json` output. */
  readonly nodes: readonly { readonly node: string; readonly score?: number; readonly closed?: string }[];
  /** The contributions to those scores. */
  readonly scoreEntries: readonly ScoreEntry[];
  /** Set if the resource is a single primitive. The score entries of its group or clone then count as its own. */
  readonly primitiveId?: string;
}

/**
 * Returns the explanation, or undefined if there is no such resource.
 *
 * @param name - a configured ID, or one instance (`web:0`).
 * @param nodeName - limits the scores to this node.
 */
export function explain(decision: Decision, name: string, nodeName?: string): Explanation | undefined {
  const { cluster, placement } = decision;
  const exactMatch = cluster.resourceById.get(name);
  const primitives = primitivesNamed(decision, name);
  const [first] = primitives;
  if (first === undefined) return explainBundle(decision, name);

  const resource = exactMatch ?? first;
  const outcomes = primitives.map((primitive) => indexOf(decision).outcomeOf(primitive));
  const finalScores = placement.scores.get(resource) ?? placement.scores.get(first);
  const related = new Set<Resource>([resource, ...primitives.flatMap(withParents)]);
  const { sentence, advice } = resourceStatement(decision, resource, name, outcomes);
  const isSelected = (node: Node): boolean => nodeName === undefined || node.name === nodeName;
  return {
    resource: name,
    // `carrierSentences` adds a sentence for each address in the same group, or colocated with the resource, whose
    // network device has lost its carrier.
    sentence: [sentence, ...carrierSentences(cluster, first), ...checkSentences(cluster, first)].join(' '),
    ...(advice === undefined ? {} : { advice }),
    nodes: cluster.nodes.filter(isSelected).map((node) => {
      const score = finalScores?.get(node);
      const unavailable = node.unavailable === undefined ? {} : { closed: describeReason(node.unavailable) };
      return { node: node.name, ...(score === undefined ? {} : { score }), ...unavailable };
    }),
    scoreEntries: placement.scoreEntries.filter((entry) => related.has(entry.resource) && isSelected(entry.node)),
    ...(primitives.length === 1 ? { primitiveId: first.id } : {}),
  };
}

/**
 * Returns the deciding reason why a resource cannot run on a node, as a clause such as "the location constraint ban-vip
 * forbids it". Returns undefined if it runs there, or if another node is merely preferred.
 */
export function whyNotOn(
  decision: Decision,
  name: string,
  nodeName: string,
): { readonly text: string; readonly advice?: string } | undefined {
  const node = decision.cluster.nodes.find((candidate) => candidate.name === nodeName);
  const account = node && new CauseTracer(decision).whyAbsent(primitivesNamed(decision, name), node);
  if (account === undefined || account.isPreference) return undefined;
  return { text: accountText(account), ...(account.advice === undefined ? {} : { advice: account.advice }) };
}

/** Like `whyNotOn`, for a decision in which the loss of the other node is only imagined. It also explains a missing promotion. */
export function whyNotServedBy(decision: Decision, name: string, survivor: string): ReturnType<typeof whyNotOn> {
  const node = decision.cluster.nodes.find((candidate) => candidate.name === survivor);
  if (node === undefined) return undefined;
  const [tracer, primitives] = [new CauseTracer(decision, node), primitivesNamed(decision, name)];
  const placed = primitives.find((primitive) => indexOf(decision).outcomeOf(primitive).to === node);
  const account = tracer.whyAbsent(primitives, node) ?? (placed && tracer.whyLimited(placed));
  return account && { text: accountText(account), ...(account.advice === undefined ? {} : { advice: account.advice }) };
}

/** The name of a cloned primitive or group has no entry of its own, and stands for all its instances. */
function primitivesNamed({ cluster }: Decision, name: string): readonly Primitive[] {
  const exactMatch = cluster.resourceById.get(name);
  if (exactMatch !== undefined) return primitivesOf(exactMatch);
  return cluster.primitives.filter((primitive) => primitive.name === name || primitive.parent?.name === name);
}

/** Explains a bundle, or a resource inside one. Pairbeat keeps bundles in the configuration, but does not run them. */
function explainBundle({ cluster }: Decision, name: string): Explanation | undefined {
  const containsName = ({ attributes, children }: RawElement): boolean =>
    attributes['id'] === name || children.some(containsName);
  const bundle = cluster.cib.configuration.resources.find(
    (resource) => resource.kind === 'bundle' && containsName(resource.element),
  );
  if (bundle === undefined) return undefined;
  const subject = bundle.id === name ? name : `${name}, in the bundle ${bundle.id},`;
  const sentence = `${subject} is not managed: Pairbeat does not support bundles.`;
  const advice = 'Run the container as a primitive (ocf:heartbeat:docker or podman) instead.';
  return { resource: name, sentence, advice, nodes: [], scoreEntries: [] };
}

/** A sentence, and the advice that goes with it. */
interface Statement {
  readonly sentence: string;
  readonly advice?: string | undefined;
}

/** For a group, the statement is about the first member that has a problem, or else about the first member. */
function resourceStatement(
  decision: Decision,
  resource: Resource,
  name: string,
  outcomes: readonly PrimitiveOutcome[],
): Statement {
  const isClone = resource.kind === 'clone' || (outcomes.length > 1 && resource.kind === 'primitive');
  if (isClone) return cloneStatement(decision, name, outcomes);
  const problem = outcomes.find(({ to, untouchable }) => to === undefined || untouchable === true);
  const outcome = problem ?? outcomes[0];
  if (outcome === undefined) return { sentence: `${name} has no members.` };
  const subject = problem === undefined || outcome.primitive.id === name ? name : `${outcome.primitive.id} in ${name}`;
  const { sentence, advice } = outcomeStatement(decision, outcome, problem === undefined && resource.kind === 'group');
  return { sentence: `${subject} ${sentence}.`, advice };
}

const because = (account: Account | undefined): string => (account === undefined ? '' : `: ${accountText(account)}`);

/** @param isForGroup - the subject of the sentence is the group of the primitive. */
function outcomeStatement(decision: Decision, outcome: PrimitiveOutcome, isForGroup: boolean): Statement {
  const { primitive, from, to, untouchable } = outcome;
  const currentNodes = from.map(({ name }) => name).join(' and ');
  const isRunning = from.length > 0;
  const limit = new CauseTracer(decision).whyLimited(primitive);
  if (untouchable) {
    const state = isRunning ? `runs on ${currentNodes}` : 'is stopped';
    return { sentence: `${state}, and the cluster does not act on it${because(limit)}`, advice: limit?.advice };
  }
  if (to === undefined) {
    const state = isRunning ? `stops on ${currentNodes}` : 'stays stopped';
    return { sentence: `${state}${because(limit)}`, advice: limit?.advice };
  }

  let role = '';
  if (isPromotable(primitive)) role = outcome.promoted ? ', promoted' : `, not promoted${because(limit)}`;
  let movement = `moves from ${currentNodes} to ${to.name}`;
  if (!isRunning) movement = `starts on ${to.name}`;
  else if (from.includes(to)) movement = `runs on ${to.name} and stays there`;
  const others = decision.cluster.nodes
    .filter((node) => node !== to)
    .flatMap((node) => comparisonWith(decision, primitive, to, node, isForGroup) ?? []);
  return {
    sentence: [`${movement}${role}`, ...others.map(({ sentence }) => sentence)].join('; '),
    advice: limit?.advice ?? others.find(({ advice }) => advice !== undefined)?.advice,
  };
}

/** Says why another node was not chosen. The scores follow the reason, if they were compared. */
function comparisonWith(
  decision: Decision,
  primitive: Primitive,
  chosen: Node,
  other: Node,
  isForGroup: boolean,
): Statement | undefined {
  // An instance of a clone is not an alternative to the instance on the other node.
  if (enclosingClone(primitive) !== undefined && other.unavailable === undefined) return undefined;
  const account = new CauseTracer(decision).whyNotOn(primitive, other);
  if (account === undefined) return undefined;
  const { advice, isPreference, steps } = account;
  // A failure belongs to the member, and not to its group.
  const isAboutMember = isForGroup && steps.length === 0 && /^its? (has failed|agent|\w+ failed)/.test(account.root);
  const text = accountText(isAboutMember ? about(primitive.name, account) : account);
  if (other.unavailable !== undefined) return { sentence: text, advice };
  if (!isPreference) return { sentence: `it cannot run on ${other.name}: ${text}`, advice };
  const [here = 0, there = 0] = [chosen, other].map((node) => decision.placement.scores.get(primitive)?.get(node));
  if (here === there || steps.length > 0) return { sentence: text, advice };
  return {
    sentence: `${text} (its score there is ${printScore(here)}, on ${other.name} ${printScore(there)})`,
    advice,
  };
}

function cloneStatement(decision: Decision, name: string, outcomes: readonly PrimitiveOutcome[]): Statement {
  const tracer = new CauseTracer(decision);
  const runningOn = nodeList(outcomes);
  const promotedOn = nodeList(outcomes.filter((outcome) => outcome.promoted));
  const clone = topLevelOf(outcomes[0]!.primitive);
  const hasRoles = clone.kind === 'clone' && clone.promotable;
  const problem = outcomes.find(
    ({ cause, to, untouchable }) => cause !== undefined && (untouchable || to === undefined),
  );
  let account = problem && tracer.whyLimited(problem.primitive);
  if (runningOn === '') return { sentence: `${name} runs nowhere${because(account)}.`, advice: account?.advice };

  let state = `${name} runs on ${runningOn}`;
  if (hasRoles) state += promotedOn === '' ? ', promoted nowhere' : `, promoted on ${promotedOn}`;
  const unpromotedOn = outcomes.find((outcome) => !outcome.promoted)?.to;
  if (problem?.untouchable) state += ', and the cluster does not act on it';
  else if (hasRoles && promotedOn === '') account = tracer.whyPromotedNowhere(clone);
  else if (problem !== undefined) state += ', not everywhere';
  else if (hasRoles && unpromotedOn !== undefined) {
    state += `, not on ${unpromotedOn.name}`;
    account = tracer.whyNotPromotedOn(clone, unpromotedOn);
  }
  return { sentence: `${state}${because(account)}.`, advice: account?.advice };
}

/** Returns the nodes on which the primitives will run, as in "node1 and node2". */
function nodeList(outcomes: readonly PrimitiveOutcome[]): string {
  const names = outcomes.flatMap(({ to }) => (to === undefined ? [] : [to.name]));
  return [...new Set(names)].sort().join(' and ');
}
