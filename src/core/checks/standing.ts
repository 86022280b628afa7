/**
 * Judges from the checks of both nodes (report.ts) where a group should not run. Both modes use these rules. They only
 * ever choose between two nodes, so a check never stops a group.
 *
 * A group cannot move back and forth under unchanged results: if it should leave a node, that node is also unfit to get
 * it back.
 */
import { defaultPriority } from '../config/runtime/checks.ts';
import type { CheckEntry, CheckReport } from './report.ts';

export interface CheckedGroup {
  /** Every name by which `for=` and `priority` may refer to it. */
  readonly names: readonly string[];
  /** Whether the checks without `for=` apply. */
  readonly isDefault: boolean;
}

/** What one node's checks mean for one group. */
export interface Standing {
  /** Every check has a result. */
  readonly isKnown: boolean;
  /** A check without a weight fails. */
  readonly isFaulty: boolean;
  /** A check with a weight fails. */
  readonly isWeakened: boolean;
  /** The priority with the weights applied. */
  readonly priority: number;
  readonly preempts: boolean;
  /** The checks that count as failing, followed by those without a result. */
  readonly troubled: readonly (readonly [name: string, entry: CheckEntry])[];
}

/** As in VRRP, weights keep a priority within this range, and do not change the priority above it. */
const [lowestPriority, highestPriority] = [1, 254];

/**
 * A check that is `recovering` counts as passing on the node that `runs` the group, and as failing on the other. So a
 * check that flaps moves the group once.
 */
export function standingOf(report: CheckReport | undefined, group: CheckedGroup, runs: boolean): Standing {
  const checks = [...(report?.checks ?? [])].filter(
    ([, { groups }]) => groups?.some((name) => group.names.includes(name)) ?? group.isDefault,
  );
  const fails = ({ state }: CheckEntry): boolean => state === 'failing' || (state === 'recovering' && !runs);
  const failing = checks.filter(([, entry]) => fails(entry));
  const unknown = checks.filter(([, { state }]) => state === 'unknown');
  const { value = defaultPriority, preempts = true } =
    group.names.map((name) => report?.priorityOf(name)).find((entry) => entry !== undefined) ?? {};
  // A negative weight counts while its check fails, and a positive one while it passes.
  const sum = checks.reduce(
    (total, [, entry]) => total + (fails(entry) === entry.weight < 0 ? entry.weight : 0),
    value,
  );
  return {
    isKnown: unknown.length === 0,
    isFaulty: failing.some(([, { weight }]) => weight === 0),
    isWeakened: failing.some(([, { weight }]) => weight !== 0),
    priority: value > highestPriority ? value : Math.min(highestPriority, Math.max(lowestPriority, sum)),
    preempts,
    troubled: [...failing, ...unknown],
  };
}

/** Returns whether a group should go from the node with the standing `own` to the other. */
export function shouldLeave(own: Standing, other: Standing): boolean {
  if (!other.isKnown || other.isFaulty) return false;
  return own.isFaulty || (own.isKnown && own.preempts && own.isWeakened && own.priority < other.priority);
}

/** Returns whether a group that runs on `holder` should be kept from going to `candidate`, as by a failback. */
export function isUnfit(candidate: Standing, holder: Standing): boolean {
  if (!candidate.isKnown || candidate.isFaulty) return true;
  return !holder.isFaulty && candidate.preempts && candidate.isWeakened && candidate.priority <= holder.priority;
}

/** Describes the first troubled check, as in "the check web fails on node1 (exit code 7)". */
export function troubleText({ troubled }: Standing, node: string): string {
  const [name, entry] = troubled[0] ?? [];
  if (entry?.state === 'recovering') return `the check ${name} has only just recovered on ${node}`;
  const reason = entry?.reason === undefined ? '' : ` (${entry.reason})`;
  return `the check ${name} ${entry?.state === 'failing' ? 'fails' : 'has no result yet'} on ${node}${reason}`;
}
