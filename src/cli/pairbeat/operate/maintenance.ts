/** `pairbeat maintenance`: keeps the cluster from acting on resources while an administrator works on them, in either mode. */
import { Argument, type Command } from 'commander';
import { maintenance } from '../../../admin/everyday/operations.ts';
import { isManaged, namesOf, requireUnit, unitsOf } from '../../../admin/everyday/units.ts';
import { success } from '../../../core/base/result.ts';
import { warn } from '../../common/report.ts';
import { type Action, describeActions } from '../actions.ts';
import { invocationOf, type Session } from '../session.ts';
import { answerOf, type EverydayOptions, runEveryday, withEverydayOptions } from './everyday.ts';

const operands = '[resource]';
const actions: readonly Action[] = [
  {
    name: 'on',
    operands,
    summary: 'stop monitoring, restarting and moving the group of a resource, or all resources',
    options: ['--timeout'],
    example: 'web',
  },
  { name: 'off', operands, summary: 'end the maintenance, and start whatever has stopped', options: ['--timeout'] },
  { name: 'status', operands, summary: 'show which resources the cluster does not manage' },
];

export function addMaintenance(program: Command, session: Session): void {
  const command = program
    .command('maintenance')
    .addArgument(new Argument('[action]', 'what to do').choices(actions.map(({ name }) => name)).default('status'))
    .argument(operands, 'a resource, group or address; it stands for its whole group (default: all)')
    .description('keep the cluster from acting on resources while you work on them');
  describeActions(command, actions);
  withEverydayOptions(command).action((action: string, resource: string | undefined, options: EverydayOptions) =>
    runEveryday(session, `maintenance ${action}`, options, async (pair) => {
      const named = resource === undefined ? undefined : requireUnit(pair.before, resource);
      if (named?.ok === false) return named;
      const unit = named?.value;
      const subject = unit?.name ?? 'The cluster';
      if (action === 'off')
        return answerOf(await maintenance(pair, unit, false), 'The maintenance has ended.', 'Nothing was changed.');
      if (action === 'on') {
        const state = `in maintenance, until "pairbeat maintenance off".`;
        return answerOf(
          await maintenance(pair, unit, true),
          `${subject} is ${state}`,
          `${subject} is already ${state}`,
        );
      }
      if (command.getOptionValueSource('timeout') === 'cli')
        warn(invocationOf(session, 'maintenance', options), '--timeout has no effect with status');
      const unmanaged = (unit === undefined ? unitsOf(pair.before) : [unit]).filter((one) => !isManaged(one));
      const headline =
        unmanaged.length === 0
          ? `${subject} is not in maintenance.`
          : `In maintenance or unmanaged: ${namesOf(unmanaged)}.`;
      return success({ changed: false, cluster: pair.before, headline });
    }),
  );
}
