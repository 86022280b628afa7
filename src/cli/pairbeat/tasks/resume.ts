/** `pairbeat resume`: the command line. */
import { Option } from 'commander';
import type { ResumeFlags } from './run-resume.ts';
import type { TaskCommand } from './task-command.ts';

export const resume: TaskCommand<ResumeFlags> = {
  name: 'resume',
  summary: 'continue the add, remove, patch or replace that was interrupted on this host',
  worksInBothModes: true,
  examples: ['resume', 'resume --undo'],
  declare: (command) =>
    command
      .option('--undo', 'undo its steps instead')
      .addOption(new Option('--abandon', 'forget it, and leave the hosts as they are').conflicts('undo'))
      .addOption(
        new Option('--peer-lost', 'undo an interrupted "add postgresql" on this host alone').conflicts([
          'undo',
          'abandon',
          'atBoot',
        ]),
      )
      .option(
        '--at-boot',
        'ask nothing, and continue only a run of the last hour, or one that keeps a service stopped',
      ),
  run: async (call) => (await import('./run-resume.ts')).runResume(call),
};
