/** `pairbeat upgrade`: the command line. */
import { Option } from 'commander';
import { featureNames } from '../../../protocol/upgrade.ts';
import type { TaskCommand } from './task-command.ts';

export const upgrade: TaskCommand<{ readonly skip?: readonly string[] }> = {
  name: 'upgrade',
  summary: 'after an upgrade of both packages, renew the old processes, and turn on what a new pair has',
  examples: ['upgrade --dry-run', 'upgrade', 'upgrade --skip database'],
  worksInBothModes: true,
  declare: (command) =>
    command.addOption(
      new Option('--skip <features...>', 'leave these off this time').choices(Object.keys(featureNames)),
    ),
  async run(call) {
    const [{ upgrade: perform }, { printResult, withTaskParts }] = await Promise.all([
      import('../../../admin/procedures/upgrade/upgrade.ts'),
      import('./perform-task.ts'),
    ]);
    const result = await withTaskParts(call, (parts) => perform(parts, call.flags.skip), 'both modes');
    return printResult(call, result, undefined, 'The changes so far stay. Repeat the command to continue.');
  },
};
