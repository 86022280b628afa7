/** The tasks that `pairbeat resume` can continue, by their names. */
import type { RecordedTask } from './runner/task.ts';

export const tasks: Readonly<Record<string, () => Promise<RecordedTask<unknown>>>> = {
  patch: async () => (await import('./patch/patch.ts')).patchTask,
};
