/** `pairbeat init`: the command line. The work is imported only when it runs, because it loads the daemon's parsers. */

import { type Command, Option } from 'commander';
import { defaultDirectories } from '../../../protocol/directories.ts';
import { fail } from '../../common/report.ts';
import { examplesText } from '../actions.ts';
import { invocationOf, type Session } from '../session.ts';
import type { InitFlags } from './flags.ts';

const collect = (value: string, earlier: readonly string[] = []): string[] => [...earlier, ...value.split(',')];
const endingSignals = ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGQUIT'] as const;

const examples = examplesText([
  'init node2 --address 192.168.1.100 --service nginx',
  'init admin@node2 --address fd00:1::100 --dry-run',
  'init node2 --address 192.168.1.100 --witness qnetd arbiter',
]);

export function addInit(program: Command, session: Session): void {
  const command = program
    .command('init')
    .description('set up this host and its peer as a pair, start it, and test a switchover')
    .argument('[peer]', 'the other host, as [USER@]HOST for ssh; a user other than root needs sudo there')
    .option('--address <ip>', 'an unused IP or IP/PREFIX that moves between the hosts; may be repeated', collect)
    .option('--service <unit>', 'a systemd unit or Compose file to move; repeat in the order of starting', collect)
    .option('--url <url>', 'the request that monitors the service (default: chosen from its ports)')
    .option('--no-request', 'send no request to the service, and monitor only the state of its units')
    .addOption(new Option('--mode <mode>', 'the resource manager').choices(['crm', 'haresources']).default('crm'))
    .option('--interface <device>', 'send keepalives only on this device of this host; may be repeated', collect)
    .option('--deadtime <time>', 'take over after this much silence (default: 2s, or what the links need)')
    .option('--witness <server...>', 'also add a witness: "qnetd [USER@]HOST" or "etcd URL..."')
    .option('--watchdog <device>', 'witness: the watchdog (default with --service: /dev/watchdog)')
    .option('--ca <file>', "witness: the authority that signed the server's certificate")
    .option('--cert <file>', 'witness: the client certificate')
    .option('--key <file>', 'witness: the key of the client certificate')
    .option('--user <name>', 'witness: log in to etcd as this user')
    .option('--password-file <file>', "witness: read that user's password from this file")
    .option('--no-drill', 'do not test a switchover')
    .option('--dry-run', 'check both hosts and show the plan and the files, but change nothing')
    .option('-y, --yes', 'ask no questions')
    .option('--no-ssh', 'show a code, and wait for "pairbeat init --join" on the peer')
    .option('--join <host>', 'be the peer of the host that runs "pairbeat init --no-ssh"')
    .option('--undo', 'undo an interrupted run on this host')
    .option('--peer-stopped', 'with --undo: the peer does not run the service, so start it here again')
    .option('--json', 'print JSON: {apiVersion, request, outcome, ..., status: {code, message}}')
    .addOption(new Option('--serve').hideHelp())
    .addOption(new Option('--print-links').hideHelp())
    .allowExcessArguments()
    .addHelpText('after', examples);
  command.action(async (peer: string | undefined, flags: InitFlags) => {
    const [, surplus] = command.args;
    if (surplus !== undefined)
      command.error(
        `error: too many arguments for 'init'. If ${surplus} is a systemd unit, write "--service ${surplus}".`,
        { code: 'commander.excessArguments' },
      );
    const signalled = new AbortController();
    const interrupted = AbortSignal.any([session.terminal.interrupted, signalled.signal]);
    const invocation = { ...invocationOf(session, 'init', flags), terminal: { ...session.terminal, interrupted } };
    const given = Object.keys(flags).filter(
      (name) => command.getOptionValueSource(name) === 'cli' && !['json', 'yes', 'peerStopped'].includes(name),
    );
    const alone = given.find((name) => ['join', 'undo', 'serve'].includes(name));
    if (alone !== undefined && (given.length > 1 || peer !== undefined))
      return session.finish(
        fail(invocation, { code: 'usage', fields: { reason: `--${alone} takes no other arguments.` } }),
      );
    if (flags.peerStopped && !flags.undo)
      return session.finish(fail(invocation, { code: 'usage', fields: { reason: '--peer-stopped needs --undo.' } }));
    const onSignal = (): void => signalled.abort();
    for (const signal of endingSignals) process.on(signal, onSignal);
    try {
      if (alone !== undefined) session.finish(await (await import('./one-host.ts')).actOnThisHost(invocation, flags));
      else {
        const [{ setUp }, { withDataQuestions }] = await Promise.all([
          import('./set-up.ts'),
          import('../data-questions.ts'),
        ]);
        session.finish(
          await withDataQuestions(session, defaultDirectories.runDir, flags, () => setUp(invocation, peer, flags)),
        );
      }
    } finally {
      for (const signal of endingSignals) process.off(signal, onSignal);
    }
  });
}
