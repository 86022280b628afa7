/**
 * `pairbeat confirm-off NODE`: the operator has seen that a node is off, by going there or by other means than ours. The
 * one word that can start a resource a second time if it is wrong, so it is not taken without `--yes`, and the fence
 * devices are asked whether it is true.
 */
import type { Command } from 'commander';
import { ask } from '../../../client/connection.ts';
import { fail, succeed } from '../../common/report.ts';
import { type CommonOptions, directoriesOf, invocationOf, type Session, withCommonOptions } from '../session.ts';

interface ConfirmOptions extends CommonOptions {
  readonly yes?: boolean;
  readonly force?: string;
}

/** Devices may take their fence_timeout, and be told to switch off after that. */
const answerTimeoutMs = 600_000;

export function addConfirmOff(program: Command, session: Session): void {
  const command = program
    .command('confirm-off')
    .argument('<node>', 'the node that is off')
    .option('--yes', 'it is off: I have looked, and not only asked over the network')
    .option('--force <reason>', 'although a fence device says that it is on: the reason is written into the journal')
    .description('the other node is off: what it ran may be started here without its having been fenced');
  withCommonOptions(command).action(async (typedNode: string, options: ConfirmOptions) => {
    const node = typedNode.toLowerCase();
    const invocation = invocationOf(session, 'confirm-off', options);
    const { runDir } = directoriesOf(session, options);
    const force = options.force === undefined ? {} : { force: options.force };
    if (options.yes !== true)
      return session.finish(fail(invocation, { code: 'confirm-off-needs-yes', fields: { node } }));
    const answer = await ask(runDir, 'confirmOff', { node, ...force }, { timeoutMs: answerTimeoutMs });
    if (!answer.ok) return session.finish(fail(invocation, answer.problem));
    const text = () => `${node} counts as off: what it ran is started here now. See "pairbeat status".\n`;
    session.finish(succeed(invocation, { node }, text));
  });
}
