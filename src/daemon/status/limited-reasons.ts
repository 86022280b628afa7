/**
 * Limits the number of reasons in the verdict. With hundreds of resources down, each has its own, and the status would
 * exceed the size of an answer on the control socket just when it is needed most.
 */
import { describe } from '../../messages/catalogue.ts';
import type { VerdictReason } from '../../protocol/cluster-model.ts';

const reasonsPerCodeMax = 20;

/** Keeps the first reasons of each code, and counts the others in a last reason. */
export function limitedReasons(reasons: readonly VerdictReason[]): readonly VerdictReason[] {
  const counts = new Map<string, number>();
  const kept = reasons.filter(({ code }) => {
    counts.set(code, (counts.get(code) ?? 0) + 1);
    return counts.get(code)! <= reasonsPerCodeMax;
  });
  if (kept.length === reasons.length) return reasons;
  const code = 'condition-more';
  const { what, advice } = describe({ code, fields: { count: reasons.length - kept.length } });
  return [...kept, { state: kept.at(-1)!.state, code, text: what, advice }];
}
