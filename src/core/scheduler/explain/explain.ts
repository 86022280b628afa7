/**
 * Explains the scheduler's decision about one resource, for `pairbeat simulate --why`, the crm shell, and the list of
 * stopped resources in each plan for the daemon. The result is normally one sentence, advice if there is a problem, and
 * the scores behind it. For example:
 *
 *     vip runs on node2 and stays there; node1 is in standby.
 *
 * In an outcome, `from` and `to` are the nodes before and after the transition, and `untouchable` means unmanaged, in
 * maintenance or blocked.
 */

import type { RawElement } from '../../cib/model.ts';
import { printScore } from '../../cib/values.ts';
import type { Decision, Node, Primitive, Resource, ScoreEntry } from '../model.ts';
import { isPromotable, primitivesOf, withParents } from '../resource-queries.ts';
import { carrierSentences } from './carrier.ts';
import { adviceForOutcome, describeCause } from './causes.ts';
import { outcomeOf, type PrimitiveOutcome } from './outcome.ts';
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
  // The name of a cloned primitive has no entry of its own, and stands for all its instances.
  const primitives =
    exactMatch === undefined
      ? cluster.primitives.filter((primitive) => primitive.name === name)
      : primitivesOf(exactMatch);
  const [first] = primitives;
  if (first === undefined) return explainBundle(decision, name);

  const resource = exactMatch ?? first;
  const outcomes = primitives.map((primitive) => outcomeOf(decision, primitive));
  const finalScores = placement.scores.get(resource) ?? placement.scores.get(first);
  const related = new Set<Resource>([resource, ...primitives.flatMap(withParents)]);
  const problem = outcomes.find(({ cause }) => cause !== undefined);
  const advice = problem === undefined ? undefined : adviceForOutcome(decision, problem);
  const isSelected = (node: Node): boolean => nodeName === undefined || node.name === nodeName;
  return {
    resource: name,
    // `carrierSentences` adds a sentence for each address in the same group, or colocated with the resource, whose
    // network device has lost its carrier.
    sentence: [resourceSentence(decision, resource, name, outcomes), ...carrierSentences(cluster, first)].join(' '),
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

/** For a group, the sentence is about the first member that has a problem, or else about the first member. */
function resourceSentence(
  decision: Decision,
  resource: Resource,
  name: string,
  outcomes: readonly PrimitiveOutcome[],
): string {
  const isClone = resource.kind === 'clone' || (outcomes.length > 1 && resource.kind === 'primitive');
  if (isClone) return cloneSentence(decision, name, outcomes);
  const problem = outcomes.find(({ to, untouchable }) => to === undefined || untouchable === true);
  const outcome = problem ?? outcomes[0];
  if (outcome === undefined) return `${name} has no members.`;
  const subject = problem === undefined || outcome.primitive.id === name ? name : `${outcome.primitive.id} in ${name}`;
  return `${subject} ${describeOutcome(decision, outcome)}.`;
}

function describeOutcome(decision: Decision, outcome: PrimitiveOutcome): string {
  const { primitive, from, to, cause, untouchable } = outcome;
  const currentNodes = from.map(({ name }) => name).join(' and ');
  const isRunning = from.length > 0;
  const because = cause === undefined ? '' : `: ${describeCause(decision, primitive, cause)}`;
  if (untouchable)
    return `${isRunning ? `runs on ${currentNodes}` : 'is stopped'}, and the cluster does not act on it${because}`;
  if (to === undefined) return `${isRunning ? `stops on ${currentNodes}` : 'stays stopped'}${because}`;

  let role = '';
  if (isPromotable(primitive)) role = outcome.promoted ? ', promoted' : `, not promoted${because}`;
  const details = `${role}${compareWithOtherNodes(decision, primitive, to)}`;
  if (!isRunning) return `starts on ${to.name}${details}`;
  if (from.includes(to)) return `runs on ${to.name} and stays there${details}`;
  return `moves from ${currentNodes} to ${to.name}${details}`;
}

/** Says why each other node was not chosen: it is unavailable, or has another score. */
function compareWithOtherNodes({ cluster, placement }: Decision, primitive: Primitive, chosen: Node): string {
  const scores = placement.scores.get(primitive);
  const chosenScore = scores?.get(chosen);
  const phrases = cluster.nodes.flatMap((node) => {
    if (node === chosen) return [];
    if (node.unavailable !== undefined) return [describeReason(node.unavailable)];
    const score = scores?.get(node);
    if (score === undefined || chosenScore === undefined || score === chosenScore) return [];
    return [`its score there is ${printScore(chosenScore)}, on ${node.name} ${printScore(score)}`];
  });
  return phrases.map((phrase) => `; ${phrase}`).join('');
}

function cloneSentence(decision: Decision, name: string, outcomes: readonly PrimitiveOutcome[]): string {
  const runningOn = nodeList(outcomes);
  const promotedOn = nodeList(outcomes.filter((outcome) => outcome.promoted));
  const problem = outcomes.find(
    ({ cause, to, untouchable }) => cause !== undefined && (untouchable || to === undefined || promotedOn === ''),
  );
  const because = problem?.cause === undefined ? '' : `: ${describeCause(decision, problem.primitive, problem.cause)}`;
  if (runningOn === '') return `${name} runs nowhere${because}.`;

  let roles = '';
  if (outcomes.some(({ primitive }) => isPromotable(primitive)))
    roles = promotedOn === '' ? ', promoted nowhere' : `, promoted on ${promotedOn}`;
  let limitation = '';
  if (problem?.untouchable) limitation = ', and the cluster does not act on it';
  else if (problem !== undefined && problem.to === undefined) limitation = ', not everywhere';
  return `${name} runs on ${runningOn}${roles}${limitation}${because}.`;
}

/** Returns the nodes on which the primitives will run, as in "node1 and node2". */
function nodeList(outcomes: readonly PrimitiveOutcome[]): string {
  const names = outcomes.flatMap(({ to }) => (to === undefined ? [] : [to.name]));
  return [...new Set(names)].sort().join(' and ');
}
