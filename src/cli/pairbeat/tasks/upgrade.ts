/** `pairbeat upgrade`: the command line. */
import type { TaskCommand } from './task-command.ts';

export const upgrade: TaskCommand = {
  name: 'upgrade',
  summary: 'after an upgrade of both packages, renew the old processes, and turn on what a new pair has',
  examples: ['upgrade --dry-run', 'upgrade'],
  worksInBothModes: true,
  declare: () => undefined,
  async run(call) {
    const [{ upgrade: perform }, { printResult, withTaskParts }] = await Promise.all([
      import('../../../admin/procedures/upgrade/upgrade.ts'),
      import('./perform-task.ts'),
    ]);
    const result = await withTaskParts(call, perform, 'both modes');
    return printResult(call, result, undefined, 'The changes so far stay. Repeat the command to continue.');
  },
};
