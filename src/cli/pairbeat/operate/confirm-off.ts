/**
 * `pairbeat confirm-off NODE`: the operator confirms that the peer is powered off, so that this node may take over
 * without fencing it. A wrong confirmation makes resources run on both nodes. So the command requires `--yes`, and the
 * daemon checks with the fence devices.
 */
import type { Command } from 'commander';
import { ask } from '../../../client/connection.ts';
import { fail, succeed } from '../../common/report.ts';
import { type CommonOptions, directoriesOf, invocationOf, type Session, withCommonOptions } from '../session.ts';

interface ConfirmOptions extends CommonOptions {
  readonly yes?: boolean;
  readonly force?: string;
}

/** The daemon may need a `fence_timeout` to query each device, and another to power the node off. */
const answerTimeoutMs = 600_000;

export function addConfirmOff(program: Command, session: Session): void {
  const command = program
    .command('confirm-off')
    .argument('<node>', 'the node that is powered off')
    .option('--yes', 'confirm that you have seen it powered off; being unreachable is not enough')
    .option('--force <reason>', 'confirm even if a fence device reports it on; the reason is recorded in the journal')
    .description('confirm that the peer is powered off, so that its resources start here without fencing');
  withCommonOptions(command).action(async (typedNode: string, options: ConfirmOptions) => {
    const node = typedNode.toLowerCase();
    const invocation = invocationOf(session, 'confirm-off', options);
    const { runDir } = directoriesOf(session, options);
    const force = options.force === undefined ? {} : { force: options.force };
    if (options.yes !== true)
      return session.finish(fail(invocation, { code: 'confirm-off-needs-yes', fields: { node } }));
    if (invocation.terminal.interactive && !options.json)
      invocation.terminal.error('Any fence devices are asked first. One that does not answer can take a minute.\n');
    const answer = await ask(runDir, 'confirmOff', { node, ...force }, { timeoutMs: answerTimeoutMs });
    if (!answer.ok) return session.finish(fail(invocation, answer.problem));
    const text = () =>
      `${node} is confirmed off. This node now takes over. "pairbeat status" shows what has started.\n`;
    session.finish(succeed(invocation, { node }, text));
  });
}
