/** `pairbeat patch`: the command line. */
import { InvalidArgumentError } from 'commander';
import type { TaskCommand } from './task-command.ts';

interface PatchFlags {
  readonly reboot?: boolean;
  readonly force?: boolean;
  readonly rehearsal: boolean;
  readonly watch: number;
}

function parseSeconds(text: string): number {
  const seconds = Number(/^(\d{1,4})s?$/.exec(text.trim())?.[1]);
  if (seconds <= 3600) return seconds;
  throw new InvalidArgumentError('It takes a number of seconds, from 0 to 3600.');
}

export const patch: TaskCommand<PatchFlags> = {
  name: 'patch',
  summary: 'run a command on the passive host, move the services there, and then run it on the other host',
  examples: ["patch -- sh -c 'apt update && apt upgrade'", 'patch --reboot -- dnf -y upgrade', 'patch --reboot'],
  declare(command) {
    // Even without the dashes, a -y after the program's name belongs to that program.
    command.parent?.enablePositionalOptions();
    command
      .passThroughOptions()
      .usage('[options] -- COMMAND...')
      .argument('[command...]', 'the program and its arguments; it runs as root, without a terminal')
      .option('--reboot', 'reboot each host after the command')
      .option('--no-rehearsal', 'move the services without a rehearsal, and despite its findings')
      .option('--force', 'stop the units with local data while their host is patched')
      .option('--watch <seconds>', 'move back if a service fails on the patched host in this time', parseSeconds, 20);
  },
  async run(call) {
    const [{ patchTask }, { checkRequest }, { performTask }] = await Promise.all([
      import('../../../admin/procedures/patch/patch.ts'),
      import('../../../admin/procedures/patch/plan.ts'),
      import('./perform-task.ts'),
    ]);
    const { reboot, watch, rehearsal, force } = call.flags;
    // A request continues an interrupted run only if it has the same fields, also a run of 1.2.0.
    const skips = rehearsal ? {} : ({ skipsRehearsal: true } as const);
    const request = {
      command: call.operands,
      reboots: reboot === true,
      watchSeconds: watch,
      ...skips,
      ...(force && { isForced: true as const }),
    };
    return performTask(call, patchTask, () => checkRequest(request));
  },
};
