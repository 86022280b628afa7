/** Finishes the hand-over of `remove` on the host that keeps the services, if the host of the command is gone. */
import { failure, type Result, success } from '../../../core/base/result.ts';
import { handOverName, statusNote } from '../../../protocol/procedures.ts';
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
  if (!(await checkOnline(pair)).ok) return success(true);
  const activity = await pair.on(peer, activitySteps).read({});
  if (!activity.ok) return activity;
  const { task } = activity.value;
  return task === undefined ? success(true) : failure('procedure-unfinished', { node: peer, task });
}

const failedText = ({ services }: HandOver): string =>
  `"pairbeat remove" could not start ${services.ids.join(', ')} here, and keeps trying. "journalctl -u pairbeat-resume" shows why`;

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
      // After a long absence, only the peer can tell that nobody has started the services there instead.
      holdsService: async () => (await checkOnline(context.pair)).ok || 'unknown',
      async perform(notes) {
        await awaitJoin(context);
        const due = await waitFor(context, hostWaitMs, () => isDueHere(context, plan));
        if (!due.ok || !due.value) return due;
        const started = await startHere(context.pair, plan.services);
        if (!started.ok) notes.set(statusNote, failedText(plan));
        return noteUndecided(notes, started);
      },
    },
  ],
  report: async ({ peer }) => ({
    lines: [`Nothing is left to start here. If ${peer} returns, it finishes the removal.`],
    data: {},
  }),
};
