/**
 * Explains why a resource is placed on one node although it could also run on the other. It compares the scores on both
 * nodes, including those of the resources that are colocated with it, and names the one that differs most:
 *
 *     resource-stickiness keeps it there, which outweighs the location constraint prefer-node1
 */
import { infinity } from '../../cib/values.ts';
import type { Node, Primitive, Reason } from '../model.ts';
import { primitivesOf } from '../resource-queries.ts';
import type { Account } from './account.ts';
import type { DecisionIndex } from './decision-index.ts';
import { describeReason } from './reason-texts.ts';

/**
 * Returns the primitives whose scores count for the placement of `primitive`, itself first: the members of its group,
 * and its direct and indirect dependents. Each has the weight with which it counts, which is 1 for a mandatory colocation.
 */
export function influencesOn(index: DecisionIndex, primitive: Primitive): ReadonlyMap<Primitive, number> {
  const weights = new Map([[primitive, 1]]);
  // The loop also visits the entries that it adds.
  for (const [current, weight] of weights) {
    const add = (other: Primitive, share: number): void => {
      // The scheduler ignores the scores of a dependent that can run nowhere.
      if (!weights.has(other) && index.nodeOf(other) !== undefined) weights.set(other, weight * share);
    };
    if (current.parent?.kind === 'group') for (const member of current.parent.members) add(member, 1);
    for (const { dependent, score, influence } of index.dependentsOf(current))
      if (score > 0 && (influence || current.active.length === 0))
        for (const member of primitivesOf(dependent)) add(member, score / infinity);
  }
  return weights;
}

interface Lead {
  readonly why: Reason;
  /** The name of the dependent that has the score. Undefined for the resource itself, or its group. */
  readonly owner: string | undefined;
  /** By how much the score is higher on the chosen node than on the other. */
  readonly amount: number;
}

export function preferenceAccount(index: DecisionIndex, primitive: Primitive, chosen: Node, other: Node): Account {
  const leads = leadsOf(index, primitive, chosen, other).sort((left, right) => right.amount - left.amount);
  const [best, worst] = [leads[0], leads.at(-1)];
  const scores = index.decision.placement.scores.get(primitive);
  if (best === undefined || best.amount <= 0 || scores?.get(chosen) === scores?.get(other)) {
    const isRunningThere = primitive.active.some(({ node }) => node === chosen);
    const tieBreak = isRunningThere ? 'it already runs there' : 'resources are spread over the nodes';
    const root =
      scores?.get(chosen) === scores?.get(other)
        ? `both nodes have the same score, and ${tieBreak}`
        : `the resources that are colocated with it make ${chosen.name} the better node`;
    return { steps: [], root, isPreference: true };
  }
  const outweighed = worst !== undefined && worst.amount < 0 ? `, which outweighs ${sourceOf(worst)}` : '';
  const effect = best.why.rule === 'stickiness' ? `keeps it on ${chosen.name}` : `favours ${chosen.name}`;
  const advice = best.why.by?.startsWith('cli-prefer-')
    ? `"crm resource move" has left ${best.why.by} behind. When its purpose is over, run "crm resource clear ${best.why.by.slice('cli-prefer-'.length)}".`
    : undefined;
  return { steps: [], root: `${sourceOf(best)} ${effect}${outweighed}`, advice, isPreference: true };
}

function leadsOf(index: DecisionIndex, primitive: Primitive, chosen: Node, other: Node): Lead[] {
  const leads = new Map<string, Lead>();
  // The members of a group share the group's entries, which count once.
  const counted = new Set<unknown>();
  for (const [member, weight] of influencesOn(index, primitive)) {
    const isOwn = member === primitive || (member.parent !== undefined && member.parent === primitive.parent);
    const owner = isOwn ? undefined : (member.parent ?? member).name;
    for (const entry of [...index.entriesOn(member, chosen), ...index.entriesOn(member, other)]) {
      const { why, score, node, promotedOnly } = entry;
      // A dependent's colocation scores follow from this placement, so they are not among its causes.
      const isConsequence = why.rule === 'colocation' && (member !== primitive || score <= -infinity);
      if (promotedOnly || isConsequence || counted.has(entry)) continue;
      counted.add(entry);
      // The reason of a health score names the node, so `by` would keep the two nodes' scores apart.
      const key = `${why.rule} ${why.rule === 'health' ? '' : why.by} ${owner}`;
      const amount = (leads.get(key)?.amount ?? 0) + weight * (node === chosen ? score : -score);
      leads.set(key, { why, owner, amount });
    }
  }
  return [...leads.values()];
}

function sourceOf({ why, owner }: Lead): string {
  const sources: Readonly<Record<string, string>> = {
    stickiness: 'resource-stickiness',
    location: `the location constraint ${why.by}`,
    colocation: `the colocation ${why.by} with ${why.fields?.['with']}`,
    health: 'the health of the nodes',
    'promotion-score': 'the promotion score of its agent',
  };
  const source = sources[why.rule] ?? `the fact that ${describeReason(why)}`;
  return owner === undefined ? source : `${source} of ${owner} (which is colocated with it)`;
}
