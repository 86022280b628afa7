/** `pairbeat add postgresql`: the command line. The work is imported only when it runs. */
import { Argument, type Command } from 'commander';
import { examplesText } from '../actions.ts';
import { directoriesOf, invocationOf, type Session, withCommonOptions } from '../session.ts';
import type { AddFlags } from './run-add.ts';

const collect = (value: string, earlier: readonly string[] = []): string[] => [...earlier, ...value.split(',')];
const endingSignals = ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGQUIT'] as const;

const examples = examplesText([
  'add postgresql --address 192.168.1.100',
  'add postgresql --address fd00:1::100 --cluster 17/reports --dry-run',
]);

export function addAdd(program: Command, session: Session): void {
  const command = program
    .command('add')
    .description("make this node's PostgreSQL a primary with a synchronous replica on the peer (crm mode only)")
    .addArgument(new Argument('<service>', 'the kind of service').choices(['postgresql']))
    .option('--address <ip>', "the clients' address, as IP or IP/PREFIX: unused, or already a resource")
    .option('--cluster <name>', 'one of several clusters: [VERSION/]NAME, or a data directory')
    .option('--name <id>', 'the ID of the resource (default: postgresql)')
    .option('--allow <network>', 'admit clients with a password from IP/PREFIX; may be repeated', collect)
    .option('--strict', 'let writes wait while there is no replica')
    .option('--discard-unlogged', 'accept that unlogged tables are emptied')
    .option('--dry-run', 'check both nodes and show the plan, but change nothing')
    .option('-y, --yes', 'ask no questions')
    .addHelpText('after', examples);
  withCommonOptions(command).action(async (_service: string, flags: AddFlags) => {
    const signalled = new AbortController();
    const interrupted = AbortSignal.any([session.terminal.interrupted, signalled.signal]);
    const invocation = {
      ...invocationOf(session, 'add postgresql', flags),
      terminal: { ...session.terminal, interrupted },
    };
    const onSignal = (): void => signalled.abort();
    for (const signal of endingSignals) process.on(signal, onSignal);
    try {
      session.finish(
        await (await import('./run-add.ts')).runAdd(invocation, directoriesOf(session, flags).runDir, flags),
      );
    } finally {
      for (const signal of endingSignals) process.off(signal, onSignal);
    }
  });
}
