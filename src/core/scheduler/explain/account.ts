/**
 * An `Account` is the answer to one "why": the steps from a resource to the root cause, and the advice that cures that
 * cause. The other files of this folder build accounts, and `explain.ts` puts them into sentences. For example, the
 * step "it must be with db (web-with-db), which does not run: " leads to the root "its target-role is Stopped".
 */
import type { Reason } from '../model.ts';
import { adviceFor, describeReason } from './reason-texts.ts';

export interface Account {
  /** Each step names another resource, and ends with the words that join it to the next. */
  readonly steps: readonly string[];
  readonly root: string;
  readonly advice?: string | undefined;
  /** The root cause only makes another node the better choice. The resource could run here if that node were lost. */
  readonly isPreference?: boolean;
}

/** @param resource - the ID for the commands in the advice, if the reason names nothing itself. */
export const accountOf = (reason: Reason, resource: string): Account => ({
  steps: [],
  root: describeReason(reason),
  advice: adviceFor({ ...reason, by: reason.by ?? resource }),
});

/** A longer chain keeps its first and last steps. */
const maxSteps = 4;

/** Puts a step in front of an account. */
export function behind(step: string, account: Account): Account {
  const { steps } = account;
  const kept = steps.length < maxSteps ? steps : ['through further resources, ', ...steps.slice(2 - maxSteps)];
  return { ...account, steps: [step, ...kept] };
}

export const accountText = ({ steps, root }: Account): string => `${steps.join('')}${root}`;

/** Replaces the first "it" of each clause with a name, where it would otherwise mean another resource. */
export function about(name: string, account: Account): Account {
  const named = (text: string): string =>
    text.replace(/\b(its|it)\b/, (pronoun) => (pronoun === 'its' ? `${name}'s` : name));
  const [first, ...others] = account.steps;
  return first === undefined
    ? { ...account, root: account.root.split('; ').map(named).join('; ') }
    : { ...account, steps: [named(first), ...others] };
}

/** Joins the accounts of several nodes. If they are the same, the nodes are not named. */
export function acrossNodes(byNode: ReadonlyMap<string, Account>): Account | undefined {
  const accounts = [...byNode.values()];
  const [first] = accounts;
  if (first === undefined) return undefined;
  // The account of a dependency may itself be joined, so single sentences are compared.
  const advices = [...new Set(accounts.flatMap(({ advice }) => advice?.split(/(?<=\.) /) ?? []))];
  const advice = advices.length === 0 ? undefined : advices.join(' ');
  if (accounts.length > 1 && accounts.every((account) => accountText(account) === accountText(first)))
    return { ...first, advice };
  const texts = [...byNode].map(([node, account]) => {
    const text = accountText(account);
    return text.split(/[\s,:;()]+/).includes(node) ? text : `on ${node} ${text}`;
  });
  const isRepeated = (text: string): boolean => texts.some((other) => other.endsWith(`; ${text}`));
  return { steps: [], root: texts.filter((text) => !isRepeated(text)).join('; '), advice };
}
