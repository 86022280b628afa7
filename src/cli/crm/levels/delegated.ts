/**
 * Builds crm commands that are other names for a `pairbeat` command, such as `crm link test` for `pairbeat link-test`.
 * The user's arguments are appended unchecked, because `pairbeat` checks them itself.
 */
import type { Command } from '../context/command.ts';

interface DelegatedCommand extends Pick<Command, 'keyword' | 'aliases' | 'summary' | 'hasNoDryRun'> {
  readonly usage?: string;
  readonly example?: string;
  /** The arguments of `pairbeat`. */
  readonly argv: readonly string[];
}

export function delegated({ usage = '', example, argv, ...command }: DelegatedCommand): Command {
  return {
    ...command,
    usage,
    syntax: { isDelegated: true },
    examples: [example ?? command.keyword],
    run: ({ context, words }) =>
      context.system.runProgram('pairbeat', [...argv, ...words, ...(context.options.json ? ['--json'] : [])]),
  };
}
