/**
 * `pairbeat export pacemaker`: converts this pair's configuration to corosync.conf, a key and a CIB, and with `--switch`
 * hands the running resources to Pacemaker. pacemaker-move.ts has the part that the import shares.
 */
import { join } from 'node:path';
import type { Command } from 'commander';
import { fail } from '../../common/report.ts';
import { describeActions } from '../actions.ts';
import { directoriesOf, invocationOf, type Session, withCommonOptions } from '../session.ts';
import { type MoveOptions, moveOptions } from './pacemaker-move-options.ts';

export function addExport(program: Command, session: Session): void {
  const command = program
    .command('export')
    .argument('<what>', 'pacemaker')
    .description("convert this pair's configuration for Pacemaker, and hand the resources over")
    .option('--output <dir>', 'write to this directory (default: to-pacemaker in the configuration directory)')
    .option('--replace', 'overwrite the files of an earlier export');
  for (const [flags, description] of moveOptions) command.option(flags, description.replace('pacemaker: ', ''));
  describeActions(command, [{ name: 'pacemaker', summary: command.description(), example: '--dry-run' }]);
  withCommonOptions(command).action(async (what: string, options: MoveOptions) => {
    if (what !== 'pacemaker') {
      const reason = `The only format is pacemaker, not '${what}'.`;
      return session.finish(fail(invocationOf(session, 'export', options), { code: 'usage', fields: { reason } }));
    }
    const { runMove } = await import('./pacemaker-move.ts');
    const { cibForPacemaker, convertToPacemaker } = await import('../../../admin/procedures/switch/read-pairbeat.ts');
    const directories = directoriesOf(session, options);
    const input = { directories, cib: options.cib, peerHost: options.peer, isSwitch: options.switch === true };
    const code = await runMove({
      invocation: invocationOf(session, 'export pacemaker', options),
      options,
      target: 'Pacemaker',
      defaultFolder: join(directories.haDir, 'to-pacemaker'),
      namesInput: options.cib !== undefined,
      convert: () => convertToPacemaker(input),
      cibConverter: () => cibForPacemaker(directories.haDir),
    });
    session.finish(code);
  });
}
