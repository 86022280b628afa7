/** Finishes the hand-over of `remove` on the host that keeps the services, if the host of the command is gone. */
import { failure, type Result, success } from '../../../core/base/result.ts';
import { handOverName } from '../../../protocol/procedures.ts';
import { activitySteps } from '../runner/activity.ts';
import type { RecordedTask, TaskContext } from '../runner/task.ts';
import { checkOnline, waitFor } from '../runner/wait.ts';
import { type HandOver, hostWaitMs, noteUndecided, startHere } from './hand-over.ts';
import { awaitJoin, isDeleted, isMarked } from './removal-mark.ts';

/** The command's host has its own record, and two runs must not mount one disk at once. */
async function isDueHere({ pair }: TaskContext, { peer, deletion: { ids } }: HandOver): Promise<Result<boolean>> {
  const cib = await pair.readCib();
  if (!cib.ok) return cib;
  if (!isDeleted(cib.value, ids) || !isMarked(cib.value, peer, ids)) return success(false);
  const activity = (await checkOnline(pair)).ok ? await pair.on(peer, activitySteps).read({}) : undefined;
  const task = activity?.ok ? activity.value.task : undefined;
  return task === undefined ? success(true) : failure('procedure-unfinished', { node: peer, task });
}

export const handOverTask: RecordedTask<HandOver> = {
  name: handOverName,
  question: 'Start them on this host?',
  worksWithoutPeer: true,
  describe: ({ peer, services }) => ({
    lines: [`"pairbeat remove" on ${peer} was giving ${services.ids.join(', ')} to this host.`],
    data: {},
  }),
  steps: (plan, context) => [
    {
      title: `Let systemd start ${plan.services.ids.join(', ')}`,
      isIrreversible: true,
      worksWithoutPeer: true,
      // The step itself asks the pair, and changes nothing if the removal has ended.
      holdsService: async () => true,
      async perform(notes) {
        await awaitJoin(context);
        const due = await waitFor(context, hostWaitMs, () => isDueHere(context, plan));
        return due.ok && due.value ? noteUndecided(notes, await startHere(context.pair, plan.services)) : due;
      },
    },
  ],
  report: async ({ peer }) => ({
    lines: [`Nothing is left to start here. If ${peer} returns, it finishes the removal.`],
    data: {},
  }),
};
