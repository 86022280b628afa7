/** `-w`: waits until the cluster has done what follows from a change, and says meanwhile what it is waiting for. */
import { exitCodes } from '../../../protocol/exit-codes.ts';
import { pause } from '../../common/pause.ts';
import type { Call } from '../desk/command.ts';
import type { Committed } from '../desk/desk.ts';
import { absentPeer } from '../outlook/absent-peer.ts';
import { actionText, outlookOn } from '../outlook/outlook.ts';

const pollMs = 250;
/** Longer than the slowest stop and start that people allow, and short enough for a script. */
const standardMs = 300_000;

/** After a commit: an error at once where nothing can follow from it, as the notice has said. */
export const settleAfter = async (call: Call, { isHeldUp }: Pick<Committed, 'isHeldUp'>): Promise<number> =>
  isHeldUp === true ? exitCodes.error : settle(call);

/** The answer to a change, with `-w` after what follows from it. A program reads one document, whatever comes of it. */
export async function answerSettled(call: Call, committed: Committed, data: object, text: string): Promise<number> {
  const { wait, json, dryRun } = call.desk.options;
  if (!wait || dryRun) return call.answer(data, text);
  if (!json) {
    call.answer(data, text);
    return settleAfter(call, committed);
  }
  let isRefused = false;
  const refuse: Call['refuse'] = (problem, code) => {
    isRefused = true;
    return call.refuse(problem, code);
  };
  const code = await settleAfter({ ...call, refuse }, committed);
  return isRefused ? code : call.answer(data, text, code);
}

export async function settle(call: Call, limitMs = standardMs): Promise<number> {
  const { desk } = call;
  const { terminal } = desk.around;
  const source = await desk.source();
  if (!source.ok) return call.refuse(source.problem);
  if (!source.value.isLive) return exitCodes.ok;
  const endMs = Date.now() + limitMs;
  let shown = '';
  for (;;) {
    const reading = await desk.read();
    const outlook = reading.ok ? outlookOn(reading.value.cib) : reading;
    if (!outlook.ok) return call.refuse(outlook.problem);
    const { answer, decision } = outlook.value.simulation;
    const open = [
      ...decision.facts.primitives.flatMap(({ name, pending }) =>
        pending === undefined ? [] : `${name}: ${pending} under way`,
      ),
      ...answer.actions.filter(({ blocked }) => blocked !== true).map(actionText),
    ];
    if (open.length === 0) return exitCodes.ok;
    const peer = answer.actions.find(({ action }) => action === 'fence')?.node;
    if (peer !== undefined && (await absentPeer(desk))?.hasLeft === true)
      return call.refuse({ code: 'crm-waits-for-absent-peer', fields: { peer } }, exitCodes.error);
    const text = `waiting: ${open.join(', ')}\n`;
    if (text !== shown && !desk.options.json) terminal.error(text);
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
