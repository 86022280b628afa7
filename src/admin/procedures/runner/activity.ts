/** Tells a command whether another procedure is running or unfinished on the peer. */
import { success } from '../../../core/base/result.ts';
import { isLocked } from './command-lock.ts';
import type { NodeStep, StepTable } from './node-steps.ts';
import { taskRecordsIn } from './task-record.ts';

interface ActivitySteps {
  readonly read: NodeStep<object, { readonly isRunning: boolean; readonly task: string | undefined }>;
}

export const activitySteps: StepTable<ActivitySteps> = {
  name: 'activity',
  on: ({ node, runDir, stateDir }) => ({
    async read() {
      const record = taskRecordsIn(stateDir).read();
      const task = record.ok && record.value?.nodes[0] === node ? record.value.task : undefined;
      return success({ isRunning: await isLocked(runDir), task });
    },
  }),
};
