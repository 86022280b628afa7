/**
 * Builds the text of `crm explain`: why a resource runs where it does, or why it does not run. The scheduler supplies
 * the main sentence and the advice. This file adds a line for each node that lists the scores behind the decision.
 *
 * A score entry is one contribution to a resource's score on a node. Its `why` names the scheduler's `rule`, such as
 * `location`, and in `by` the ID of the constraint or resource that is responsible.
 */

import type { Preview } from '../../../admin/preview/preview.ts';
import type { Cib } from '../../../core/cib/model.ts';
import { infinity, printScore } from '../../../core/cib/values.ts';
import { about, accountOf, accountText } from '../../../core/scheduler/explain/account.ts';
import { type Explanation, explain } from '../../../core/scheduler/explain/explain.ts';
import { describeReason } from '../../../core/scheduler/explain/reason-texts.ts';
import type { Decision, Reason, ScoreEntry } from '../../../core/scheduler/model.ts';
import { primitivesOf } from '../../../core/scheduler/resource-queries.ts';

export interface PlacementExplanation {
  readonly resource: string;
  readonly sentence: string;
  readonly advice?: string;
  /** For each node, a sentence about its scores or about why it is ineligible. */
  readonly nodes: readonly { readonly node: string; readonly text: string }[];
}

/**
 * Explains a resource from a `Preview`, which is a run of the scheduler that changes nothing. Returns undefined if
 * there is no such resource.
 */
export function explainPlacement(
  { simulation, assumesNodesUp }: Preview,
  name: string,
  onlyNode?: string,
): PlacementExplanation | undefined {
  const { decision } = simulation;
  const ownExplanation = explain(decision, name, onlyNode);
  if (ownExplanation === undefined) return undefined;
  const group = groupOf(decision.cluster.cib, name);
  const groupExplanation = group === undefined ? undefined : explain(decision, group, onlyNode);
  // A group is placed as a whole, so its explanation is used, unless that explanation is about one of its members.
  const usesGroup = groupExplanation?.sentence.startsWith(`${group} `) === true;
  const found = usesGroup ? groupExplanation : ownExplanation;
  const mainSentence = usesGroup
    ? `${name} is placed with its group: ${groupExplanation.sentence}`
    : ownExplanation.sentence;
  // For a CIB without status, the scheduler was run as if both nodes were up.
  const sentence = assumesNodesUp ? `With both nodes up: ${mainSentence}` : mainSentence;
  return {
    resource: name,
    sentence,
    ...(found.advice === undefined ? {} : { advice: found.advice }),
    // A node without any score is listed only if the user has asked about it.
    nodes: found.nodes.flatMap(({ node }) => {
      const text =
        nodeScoreText(decision, found, node) ?? (onlyNode === undefined ? undefined : `${node}: ${neutral}.`);
      return text === undefined ? [] : [{ node, text }];
    }),
  };
}

export const explanationText = ({ sentence, advice, nodes }: PlacementExplanation): string =>
  [sentence, ...(advice === undefined ? [] : [`-> ${advice}`]), ...nodes.map(({ text }) => `  ${text}`)]
    .map((line) => `${line}\n`)
    .join('');

const neutral = 'no score applies';

function nodeScoreText(
  { cluster, placement }: Decision,
  { resource, nodes, scoreEntries: entries }: Explanation,
  name: string,
): string | undefined {
  // `closed` says why the node is unavailable, for example because it is offline or in standby.
  const { closed: ineligibleReason, score: ownScore } = nodes.find(({ node }) => node === name) ?? {};
  const node = cluster.nodes.find((candidate) => candidate.name === name);
  if (ineligibleReason !== undefined)
    return ineligibleReason.startsWith(name) ? `${ineligibleReason}.` : `${name}: ${ineligibleReason}.`;
  // The colocations between the resource's own members do not explain its placement.
  const isBetweenOwnMembers = ({ why }: ScoreEntry): boolean =>
    /^(colocation|group)$/.test(why.rule) && why.by === resource;
  const entriesHere = distinctEntries(
    entries.filter((entry) => entry.node === node && entry.score !== 0 && !isBetweenOwnMembers(entry)),
  );
  const forbidding = entriesHere.filter(({ score: entryScore }) => entryScore <= -infinity);
  if (forbidding.length > 0)
    return `Not on ${name}: ${forbidding.map((ban) => banText(cluster.cib, ban, resource)).join(', and ')}.`;
  if (entriesHere.length === 0) return undefined;
  const reasons = entriesHere.map(
    ({ score: entryScore, why }) => `${entryScore > 0 ? '+' : ''}${printScore(entryScore)} ${sourceOf(why)}`,
  );
  // A group goes where its first member goes, and only that member's score includes the stickiness of the others.
  const subject = cluster.resourceById.get(resource);
  const [leader] = subject?.kind === 'group' ? primitivesOf(subject) : [];
  const score = (leader && node && placement.scores.get(leader)?.get(node)) ?? ownScore;
  const sum = score === undefined || entriesHere.length === 1 ? '' : `, together ${printScore(score)}`;
  return `${name}: ${reasons.join(', ')}${sum}.`;
}

/** Describes a score of -INFINITY. For a colocation, it names the other resource, and for a failure the member that failed. */
function banText({ configuration }: Cib, { why, resource }: ScoreEntry, subject: string): string {
  const isOfMember = resource.parent?.kind === 'group' && resource.name !== subject;
  if (isOfMember && ['failure', 'failures', 'refused'].includes(why.rule))
    return accountText(about(resource.name, accountOf(why, resource.name)));
  const other = why.fields?.['with'];
  if (why.rule !== 'colocation' || other === undefined) return describeReason(why);
  const constraint = configuration.constraints.find(({ id }) => id === why.by);
  const isApart = constraint?.kind === 'colocation' && constraint.score?.startsWith('-') === true;
  return `it ${isApart ? 'must not' : 'has to'} be with ${other} (${why.by})`;
}

function groupOf({ configuration }: Cib, id: string): string | undefined {
  const groups = configuration.resources.map((resource) => (resource.kind === 'clone' ? resource.child : resource));
  return groups.find((group) => group.kind === 'group' && group.members.some((member) => member.id === id))?.id;
}

/**
 * Keeps one entry per rule and constraint, because each member of a group may contribute the same one. An entry of
 * -INFINITY replaces an earlier one, because it alone decides the placement. The stickiness of the members adds up.
 */
function distinctEntries(entries: readonly ScoreEntry[]): readonly ScoreEntry[] {
  const seen = new Map<string, ScoreEntry>();
  for (const entry of entries) {
    const key = `${entry.why.rule} ${entry.why.by ?? ''}`;
    const earlier = seen.get(key);
    if (earlier === undefined || entry.score <= -infinity) seen.set(key, entry);
    else if (entry.why.rule === 'stickiness')
      seen.set(key, { ...earlier, score: Math.min(earlier.score + entry.score, infinity) });
  }
  return [...seen.values()];
}

/** The phrase for each scheduler rule that gives a score. `{by}` is replaced with the ID of the constraint. */
const sources: Readonly<Record<string, string>> = {
  stickiness: 'because it runs there (resource-stickiness)',
  location: 'by the location constraint {by}',
  colocation: 'by the colocation {by}',
  group: 'from its group',
  health: 'from the health of the node',
  'promotion-score': 'by the promotion score of its agent',
  order: 'by the order {by}',
};

const sourceOf = ({ rule, by }: Reason): string =>
  (sources[rule] ?? `(${rule.replaceAll('-', ' ')}${by === undefined ? '' : ` ${by}`})`).replace('{by}', by ?? '');
