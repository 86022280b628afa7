/**
 * Follows the dependencies that block an action, such as orders, to the action at their end that can never run.
 * `causes.ts` then explains why that one cannot.
 */
import { completionNames } from '../actions/endpoints.ts';
import type { Action, Decision, Dependency, Primitive, Reason, Task } from '../model.ts';
import { primitivesOf, topLevelOf } from '../resource-queries.ts';
import type { Cause } from './outcome.ts';

export interface BlockedChain {
  /** One phrase for each other resource on the way, such as "it needs db running, but ". */
  readonly steps: readonly string[];
  /** The reason at the end. Absent if the chain is a cycle. */
  readonly root?: Reason;
  /** The last primitive in the chain, to which `root` applies. */
  readonly waitsFor?: Primitive;
}

export function blockedChainOf({ resolutions }: Decision, cause: Cause): BlockedChain {
  const steps: string[] = [];
  let last: { readonly waitsFor?: Primitive } = {};
  let subject = 'it';
  const seen = new Set<Cause>();
  let next: Cause | undefined = cause;
  while (next !== undefined && 'kind' in next && !seen.has(next)) {
    seen.add(next);
    const { action, others, why } = next as Dependency;
    const [other] = others;
    // A dependency on no action can never be satisfied, so its own reason is the root cause.
    if (other === undefined) return { steps, root: why, ...last };
    if (other.resource?.kind === 'primitive') last = { waitsFor: other.resource };
    if (isWorthMentioning(other, action)) {
      steps.push(describeStep(subject, other, why));
      subject = other.resource?.name ?? subject;
      // The chain ends at a clone if none of its instances has the awaited action. Its first instance stands for it.
      const [first] = other.resource === undefined ? [] : primitivesOf(other.resource);
      if (first !== undefined) last = { waitsFor: first };
    }
    // The chain goes on with what blocked the other action, or else with why that action can never run (`impossible`).
    next = resolutions.get(other)?.cause ?? other.impossible;
  }
  return next === undefined || 'kind' in next ? { steps } : { steps, root: next, ...last };
}

/** A resource's own actions, and the pseudo-actions of its own group or clone, add nothing to the explanation. */
function isWorthMentioning(other: Action, { resource }: Action): boolean {
  if (other.resource === undefined || other.resource === resource) return false;
  return other.task !== 'pseudo' || resource === undefined || topLevelOf(other.resource) !== topLevelOf(resource);
}

function describeStep(subject: string, { task, resource, key }: Action, { rule, by }: Reason): string {
  const constraint = by === undefined || rule === 'group' ? '' : ` (${by})`;
  const stateOfTask = (completionNames as Partial<Record<Task, string>>)[task];
  const stateOfPseudoAction = /_(running|promoted|stopped|demoted)_0$/.exec(key)?.[1];
  return `${subject} needs ${resource?.name ?? key} ${stateOfTask ?? stateOfPseudoAction ?? 'first'}${constraint}, but `;
}
