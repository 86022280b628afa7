/**
 * Sends an alert when the verdict of the cluster's model (`protocol/cluster-model.ts`) has changed: the cluster is down,
 * cannot fail over, is degraded, or is healthy again. It only renders the verdict, and decides nothing itself.
 *
 * The verdict is also `down` while a resource moves, and briefly uncertain after a commit. So a new condition is reported
 * only when it has lasted a while in which nothing was starting or stopping. The last reported condition is stored, so
 * that the next daemon neither repeats it nor omits the all-clear.
 */

import { createHash } from 'node:crypto';
import type { Disk } from '../../ports/disk.ts';
import { type VerdictAlert, verdictConditions } from '../../protocol/alerts.ts';
import { type ClusterModel, startingCode, type Verdict, type VerdictReason } from '../../protocol/cluster-model.ts';
import type { Activity } from '../activity.ts';

type Condition = VerdictAlert['condition'];

export interface VerdictWatcherParts {
  readonly node: string;
  /** Returns undefined while nobody would get the alert, which saves building the model. */
  readonly model: () => ClusterModel | undefined;
  readonly send: (alert: VerdictAlert) => void;
  /** Called after each run. A change is pending until it has been reported or has passed. */
  readonly judged?: (isPending: boolean) => void;
  /** Returns the task that explains this condition now. */
  readonly plannedBy?: (condition: Condition) => string | undefined;
  readonly activity: Activity;
  readonly disk: Disk;
  readonly nowMs: () => number;
}

/** How often the model is built after a change. */
const intervalMs = 3000;
/** Time alone can also change the verdict, for example when an operation becomes overdue. */
const idleIntervalMs = 60_000;
export const steadyMs = 15_000;
/** A changed condition is reported after this time even if it never becomes steady, as when a start hangs. */
export const unsteadyMaxMs = 180_000;
const reasonsMax = 10;

const headlines: Readonly<Record<Condition, string>> = {
  healthy: 'the cluster is healthy again',
  degraded: 'the cluster is degraded',
  unprotected: 'the cluster cannot fail over',
  down: 'the cluster is down',
};

/** The beginning and the end of these reasons are reported even if the condition stays. Their texts are stable. */
const findingCode = /^(agent-finding$|readiness-|survival-not-ready$|earlier-drill-failed$|files-)/;
const failedStartCode = /^(survival-refused|protection-start-failed)$/;

/** No task causes these reasons for longer than a host needs to bring up its network, and they raise no alarm. */
const networkFaultCode = /^condition-(link-dead|no-ping-node)$/;
const networkFaultMs = 120_000;

const digestOf = ({ text }: VerdictReason): string => createHash('sha256').update(text).digest('hex').slice(0, 16);

/** Returns the condition and the digests of the findings, one in a line. */
function summaryOf(verdict: Verdict): string {
  const findings = verdict.reasons.filter(({ code }) => findingCode.test(code));
  return [conditionOf(verdict), ...findings.map(digestOf).sort()].join('\n');
}

/** The fail count of a start has expired, which is no news while the failure stays in the verdict. */
const hasOnlyExpired = (before: Verdict | undefined, { reasons }: Verdict): boolean =>
  reasons.length > 0 &&
  reasons.every(({ code }) => code === 'earlier-start-failed') &&
  before?.reasons.every(({ code }) => failedStartCode.test(code)) === true &&
  !before.canFailOver;

/** What recipients have been told. The verdict itself is unknown after a restart. */
interface Told {
  readonly summary: string;
  readonly verdict?: Verdict;
}

/** Starts watching, and returns the function that ends it. */
export function watchVerdict(parts: VerdictWatcherParts): () => void {
  const { node, model, send, judged, plannedBy, activity, disk, nowMs } = parts;
  /** These differ after planned work has changed the verdict, which only webhooks are told. */
  const told: { verdict?: Told; 'verdict-planned'?: Told } = {};
  /** It also marks the return to the mailed verdict, which may come after the work. */
  let lastTask = 'unknown';
  /** Present while the summary differs from a reported one. */
  let change: { readonly summary: string; readonly sinceMs: number; readonly steadySinceMs: number } | undefined;
  let networkFaultSinceMs: number | undefined;

  for (const name of ['verdict', 'verdict-planned'] as const)
    void disk.read(name).then((read) => {
      const summary = read.ok ? new TextDecoder().decode(read.value) : '';
      if (verdictConditions.some((condition) => condition === summary.split('\n')[0])) told[name] ??= { summary };
    });

  function judge(): void {
    const current = model();
    const summary = current === undefined ? undefined : summaryOf(current.verdict);
    const mailed = told.verdict ?? { summary: 'healthy' };
    const reported = told['verdict-planned'] ?? mailed;
    // After any other mail, the fault may be known already.
    const hasNewFault =
      mailed.summary === 'healthy' && current?.verdict.reasons.some(({ code }) => networkFaultCode.test(code));
    networkFaultSinceMs = hasNewFault ? (networkFaultSinceMs ?? nowMs()) : undefined;
    if (
      current === undefined ||
      summary === undefined ||
      (summary === mailed.summary && summary === reported.summary)
    ) {
      change = undefined;
      return;
    }
    const now = nowMs();
    const steadySinceMs = change?.summary === summary && !isMoving(current) ? change.steadySinceMs : now;
    const isUnplanned = now - (networkFaultSinceMs ?? now) >= networkFaultMs;
    const task = isUnplanned ? undefined : plannedBy?.(conditionOf(current.verdict));
    // Planned time must not make the short outage of a later move overdue.
    change = { summary, sinceMs: task === undefined ? (change?.sinceMs ?? now) : now, steadySinceMs };
    // A start is neither a problem nor an all-clear, and it ends within a bounded time.
    const { reasons } = current.verdict;
    if (reasons.length > 0 && reasons.every(({ code }) => code === startingCode)) return;
    const isOverdue = summary !== 'healthy' && now - change.sinceMs >= unsteadyMaxMs;
    if (now - steadySinceMs < steadyMs && !isOverdue) return;
    const { verdict } = current;
    const planned = summary === mailed.summary ? (task ?? lastTask) : task;
    // The change stays pending, so that it is mailed as soon as the work no longer explains it.
    if (planned !== undefined && summary === reported.summary) return;
    const before = planned === undefined ? mailed : reported;
    if (!hasOnlyExpired(before.verdict, verdict))
      send({ ...verdictAlert(node, verdict, before), ...(planned !== undefined && { planned }) });
    lastTask = planned ?? lastTask;
    const isHeld = planned !== undefined && summary !== 'healthy' && summary !== mailed.summary;
    const name = isHeld ? 'verdict-planned' : 'verdict';
    delete told['verdict-planned'];
    told[name] = { summary, verdict };
    if (!isHeld) change = undefined;
    // If these writes fail, the next daemon at worst repeats the alert or omits the all-clear.
    void disk.write(name, new TextEncoder().encode(summary));
    if (!isHeld) void disk.remove('verdict-planned');
  }

  return activity.follow({
    intervalMs,
    run() {
      judge();
      judged?.(change !== undefined);
      return change === undefined ? idleIntervalMs : intervalMs;
    },
  });
}

function conditionOf({ state, canFailOver }: Verdict): Condition {
  if (state === 'ok') return 'healthy';
  return state === 'degraded' && !canFailOver ? 'unprotected' : state;
}

const isMoving = ({ resources }: ClusterModel): boolean =>
  resources.some(({ on }) => Object.values(on).some(({ state }) => state === 'starting' || state === 'stopping'));

const isAmong = (reasons: readonly VerdictReason[], { code, subject, text }: VerdictReason): boolean =>
  reasons.some(
    (other) => other.code === code && (findingCode.test(code) ? other.text === text : other.subject === subject),
  );

/** The text begins with the news, because the subject of a mail has room for little else. */
function verdictAlert(node: string, verdict: Verdict, before: Told): VerdictAlert {
  const { state, canFailOver } = verdict;
  const condition = conditionOf(verdict);
  const isNew = (reason: VerdictReason): boolean =>
    before.verdict === undefined
      ? findingCode.test(reason.code)
        ? !before.summary.includes(digestOf(reason))
        : !before.summary.startsWith(condition)
      : !isAmong(before.verdict.reasons, reason);
  const began = verdict.reasons.filter(isNew);
  const shown = [...new Set([...began, ...verdict.reasons])].slice(0, reasonsMax);
  const omitted = verdict.reasons.length - shown.length;
  // Reasons often share their advice, which is then given only after the first of them.
  const advised = shown.map(({ text, advice }, index) =>
    advice === '' || shown.findIndex((other) => other.advice === advice) < index ? text : `${text} ${advice}`,
  );
  const sentences = [...advised, ...(omitted > 0 ? [`And ${omitted} more.`] : [])];
  const present = sentences.length === 0 ? headlines[condition] : `${headlines[condition]}: ${sentences.join(' ')}`;
  const ended = before.verdict?.reasons.find((reason) => !isAmong(verdict.reasons, reason));
  const isWorse =
    verdictConditions.indexOf(condition) > verdictConditions.findIndex((one) => before.summary.startsWith(one));
  const end = ended === undefined ? 'a finding has ended, but' : `resolved: ${ended.text} But`;
  const text = began.length > 0 || isWorse || condition === 'healthy' ? present : `${end} ${present}`;
  return { kind: 'verdict', node, condition, state, canFailOver, reasons: verdict.reasons.slice(0, reasonsMax), text };
}
