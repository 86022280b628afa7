/** `pairbeat add witness`: the command line. */
import { createHash } from 'node:crypto';
import { Argument } from 'commander';
import { failure } from '../../../core/base/result.ts';
import type { CredentialFlags } from '../witness/credential-options.ts';
import { withServerOptions } from '../witness/server-options.ts';
import type { TaskCommand } from './task-command.ts';

type Flags = CredentialFlags & { readonly name?: string; readonly watchdog?: string; readonly ssh?: string };

export const addWitness: TaskCommand<Flags> = {
  name: 'add witness',
  summary: 'let a third machine pick the survivor of a split, and set up the watchdogs',
  worksInBothModes: true,
  examples: ['add witness qnetd 192.0.2.9', 'add witness etcd https://192.0.2.9 --ca ca.pem --user pairbeat'],
  declare: (command) =>
    withServerOptions(
      command
        .addArgument(new Argument('<type>', 'the kind of server').choices(['qnetd', 'etcd']))
        .argument('<address...>', 'qnetd: HOST[:PORT]; etcd: the URL of each member'),
      'a path, "auto" or "none" (default: the present one, none for only addresses, or else auto)',
    ),
  async run(call) {
    const [{ addWitnessTask }, { runTask }, { printResult, withTaskParts }, { readCredentialOptions }] =
      await Promise.all([
        import('../../../admin/procedures/add-witness/task.ts'),
        import('../../../admin/procedures/runner/run-task.ts'),
        import('./perform-task.ts'),
        import('../witness/credential-options.ts'),
      ]);
    const {
      operands: [type, ...addresses],
      flags,
    } = call;
    const { name, watchdog, ssh: qnetdLogin } = flags;
    const kind = type === 'etcd' ? 'etcd' : 'qnetd';
    const usage = (reason: string): number => printResult(call, failure('usage', { reason }));
    if ((kind === 'etcd' ? qnetdLogin : (flags.user ?? flags.passwordFile)) !== undefined)
      return usage('--ssh applies only to qnetd, and --user and --password-file only to etcd.');
    if (qnetdLogin !== undefined && (flags.ca ?? flags.cert ?? flags.key) !== undefined)
      return usage('--ssh has no effect with --ca, --cert or --key, because no certificate is signed then.');
    if (watchdog !== undefined && !/^(auto|none|\/[^\s#]+)$/.test(watchdog))
      return usage('--watchdog takes "auto", "none" or a path, such as /dev/watchdog.');
    const result = await withTaskParts(
      call,
      async (parts) => {
        const given = await readCredentialOptions(flags, call.invocation.terminal);
        if (!given.ok) return given;
        // With other credentials, the request differs from that of an interrupted run, which is then undone first.
        const credentials = createHash('sha256').update(JSON.stringify(given.value)).digest('hex');
        const request = { kind, addresses, name, watchdog, qnetdLogin, credentials } as const;
        const ran = await runTask(addWitnessTask(given.value), request, parts);
        // In haresources mode, a peer with release 1.2.0 refuses every step with this code.
        const isPeerOld = !ran.ok && ran.problem.code === 'procedure-needs-crm';
        return isPeerOld ? failure('procedure-node-too-old', { node: parts.pair.nodes[1] }) : ran;
      },
      'both modes',
    );
    return printResult(call, result);
  },
};
