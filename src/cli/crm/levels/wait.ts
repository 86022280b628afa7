/** `-w`: waits until the cluster has done what follows from a change, and says meanwhile what it is waiting for. */

import { actionText, previewCluster } from '../../../admin/preview/preview.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import { pause } from '../../common/pause.ts';
import type { Call } from '../context/command.ts';
import type { CommitOutcome } from '../context/shell-context.ts';
import { absentPeer } from '../preview/absent-peer.ts';

const pollMs = 250;
/** Longer than the slowest stop and start that people allow, and short enough for a script. */
const defaultTimeoutMs = 300_000;

/** After a commit: an error at once where nothing can follow from it, as the notice has said. */
export const waitAfterCommit = async (call: Call, { isHeldUp }: Pick<CommitOutcome, 'isHeldUp'>): Promise<number> =>
  isHeldUp === true ? exitCodes.error : waitUntilSettled(call);

/** The answer to a change, with `-w` after what follows from it. A program reads one document, whatever comes of it. */
export async function answerAfterWaiting(
  call: Call,
  committed: CommitOutcome,
  data: object,
  text: string,
): Promise<number> {
  const { wait, json, dryRun } = call.context.options;
  if (!wait || dryRun) return call.answer(data, text);
  if (!json) {
    call.answer(data, text);
    return waitAfterCommit(call, committed);
  }
  let isRefused = false;
  const refuse: Call['refuse'] = (problem, code) => {
    isRefused = true;
    return call.refuse(problem, code);
  };
  const code = await waitAfterCommit({ ...call, refuse }, committed);
  return isRefused ? code : call.answer(data, text, code);
}

export async function waitUntilSettled(call: Call, limitMs = defaultTimeoutMs): Promise<number> {
  const { context } = call;
  const { terminal } = context.system;
  const source = await context.source();
  if (!source.ok) return call.refuse(source.problem);
  if (!source.value.isLive) return exitCodes.ok;
  const endMs = Date.now() + limitMs;
  let shown = '';
  for (;;) {
    const snapshot = await context.read();
    const preview = snapshot.ok ? previewCluster(snapshot.value.cib) : snapshot;
    if (!preview.ok) return call.refuse(preview.problem);
    const { report: answer, decision } = preview.value.simulation;
    const open = [
      ...decision.cluster.primitives.flatMap(({ name, pending }) =>
        pending === undefined ? [] : `${name}: ${pending} under way`,
      ),
      ...answer.actions.filter(({ blocked }) => blocked !== true).map(actionText),
    ];
    if (open.length === 0) return exitCodes.ok;
    const peer = answer.actions.find(({ action }) => action === 'fence')?.node;
    if (peer !== undefined && (await absentPeer(context))?.hasLeft === true)
      return call.refuse({ code: 'crm-waits-for-absent-peer', fields: { peer } }, exitCodes.error);
    const text = `waiting: ${open.join(', ')}\n`;
    if (text !== shown && !context.options.json) terminal.error(text);
    shown = text;
    if (terminal.interrupted.aborted) return exitCodes.error;
    if (Date.now() >= endMs)
      return call.refuse(
        { code: 'crm-not-settled', fields: { seconds: limitMs / 1000, open: open.join(', ') } },
        exitCodes.timeout,
      );
    await pause(pollMs, terminal.interrupted);
  }
}
