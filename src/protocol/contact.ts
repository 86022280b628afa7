/** Finds the daemon's diagnosis of why the nodes have not met among the reasons of its verdict. */
import type { VerdictReason } from './cluster-model.ts';
import type { StatusReport } from './status.ts';

export type ContactCause = Pick<VerdictReason, 'code' | 'text' | 'advice'>;

export const isContactCause = ({ code }: Pick<VerdictReason, 'code'>): boolean => code.startsWith('contact-');

export function contactCauseOf({ cluster }: StatusReport): ContactCause | undefined {
  const found = cluster?.verdict.reasons.find(isContactCause);
  return found && { code: found.code, text: found.text, advice: found.advice };
}

/** Returns whether this obstacle to a failover is an absent peer that one of the shown reasons reports already. */
export const repeatsAbsence = ({ code }: ContactCause, shown: readonly ContactCause[]): boolean =>
  /^protection-peer-(left|silent|never-seen|deaf)$/.test(code) &&
  shown.some((other) => /^condition-peer-(?!trouble)/.test(other.code));

/** Splits a list that is too long to show. The diagnosis is always shown, because it explains the other reasons. */
export function shownAndHidden<Reason extends ContactCause>(
  reasons: readonly Reason[],
  count: number,
): [Reason[], Reason[]] {
  const hidden = reasons.filter((reason) => !isContactCause(reason)).slice(count);
  return [reasons.filter((reason) => !hidden.includes(reason)), hidden];
}
