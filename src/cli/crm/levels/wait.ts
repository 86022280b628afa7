/**
 * Implements `crm --wait`: after a change, it polls the CIB until the scheduler has nothing left to do, and prints the
 * remaining actions whenever they change. `restart`, `move` and `crash_test` wait in the same way between their steps.
 *
 * The cluster has "settled" when no operation is in progress and none is planned.
 */
import { actionText, type PendingWork, pendingWorkOf, previewCluster } from '../../../admin/preview/preview.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import { pause } from '../../common/pause.ts';
import type { Call } from '../context/command.ts';
import type { CommitOutcome } from '../context/shell-context.ts';
import { absentPeer } from '../preview/absent-peer.ts';

const pollMs = 250;
const listedMax = 5;
/** This is longer than the usual stop and start timeouts together, and short enough for a script. */
const timeoutMs = 300_000;

type Commit = Pick<CommitOutcome, 'isHeldUp'>;

/**
 * Waits until the cluster has settled. It fails at once if the peer is up but lacks the commit (`isHeldUp`), because
 * the cluster does not act on a commit until both nodes have it.
 */
export const waitAfterCommit = async (call: Call, { isHeldUp }: Commit): Promise<number> =>
  isHeldUp === true ? exitCodes.error : waitUntilSettled(call);

/**
 * Reports a change and, with `--wait`, waits for the cluster. With `--json` it prints exactly one document, at the end.
 */
export async function answerAfterWaiting(call: Call, commit: Commit, data: object, text: string): Promise<number> {
  const { wait, json, dryRun } = call.context.options;
  if (!wait || dryRun) return call.answer(data, text);
  if (!json) {
    call.answer(data, text);
    return waitAfterCommit(call, commit);
  }
  let hasPrintedProblem = false;
  const refuse: Call['refuse'] = (problem, code) => {
    hasPrintedProblem = true;
    return call.refuse(problem, code);
  };
  const code = await waitAfterCommit({ ...call, refuse }, commit);
  return hasPrintedProblem ? code : call.answer(data, text, code);
}

/** Returns at once for a CIB in a file, which does not change by itself. */
export async function waitUntilSettled(call: Call): Promise<number> {
  const { context } = call;
  const { terminal } = context.system;
  const source = await context.source();
  if (!source.ok) return call.refuse(source.problem);
  if (!source.value.isLive) return exitCodes.ok;
  const deadlineMs = Date.now() + timeoutMs;
  let lastPrinted = '';
  for (;;) {
    const snapshot = await context.read();
    // `previewCluster` runs the scheduler on a CIB without changing anything.
    const preview = snapshot.ok ? previewCluster(snapshot.value.cib) : snapshot;
    if (!preview.ok) return call.refuse(preview.problem);
    const remaining = pendingWorkText(pendingWorkOf(preview.value));
    if (remaining === '') return exitCodes.ok;
    // A peer that has left cleanly is not fenced automatically, so that planned action would never happen.
    const peer = preview.value.simulation.report.actions.find(({ action }) => action === 'fence')?.node;
    if (peer !== undefined && (await absentPeer(context))?.hasLeft === true)
      return call.refuse({ code: 'crm-waits-for-absent-peer', fields: { peer } }, exitCodes.error);
    if (remaining !== lastPrinted && !context.options.json) terminal.error(`waiting: ${remaining}\n`);
    lastPrinted = remaining;
    if (terminal.interrupted.aborted) return exitCodes.error;
    if (Date.now() >= deadlineMs) {
      const fields = { seconds: timeoutMs / 1000, open: remaining };
      return call.refuse({ code: 'crm-not-settled', fields }, exitCodes.timeout);
    }
    await pause(pollMs, terminal.interrupted);
  }
}

function pendingWorkText({ inProgress, planned }: PendingWork): string {
  // Until a probe has answered, the scheduler plans to start a resource that may already run.
  const isProbing = inProgress.some(({ operation }) => operation === 'monitor');
  const items = [
    ...inProgress.map(({ resource, operation }) => `${resource}: ${operation} in progress`),
    ...(isProbing ? [] : planned.map(actionText)),
  ];
  const more = items.length > listedMax ? ` and ${items.length - listedMax} more` : '';
  return items.slice(0, listedMax).join(', ') + more;
}
