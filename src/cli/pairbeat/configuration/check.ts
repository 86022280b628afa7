/**
 * `pairbeat check`: validates a configuration directory with the daemon's own parsers, before a start or reload. This
 * file handles the options, and asks a running daemon whether it would accept a reload. The check itself is in
 * src/cli/common/check.
 */

import { resolve } from 'node:path';
import type { Command } from 'commander';
import { ask } from '../../../client/connection.ts';
import type { Problem } from '../../../core/base/result.ts';
import { contactCauseOf } from '../../../protocol/contact.ts';
import { warn } from '../../common/report.ts';
import { type CommonOptions, directoriesOf, invocationOf, type Session, withCommonOptions } from '../session.ts';
import { checkPeer } from './check-peer.ts';

/** The check works without a daemon, so it does not wait long for one that hangs. */
const answerTimeoutMs = 3000;

interface CheckOptions extends CommonOptions {
  readonly asHeartbeat?: boolean;
  readonly node?: string;
  readonly peer?: boolean;
}

export function addCheck(program: Command, session: Session): void {
  const command = program
    .command('check')
    .argument('[dir]', 'configuration directory')
    .description('check ha.cf, haresources, authkeys and pairbeat.conf, and summarize their effect')
    .option('--as-heartbeat', 'check whether Heartbeat 3.0.6 would load these files and behave the same')
    .option('--peer', "compare these files with the peer's active settings (needs the daemon)")
    .option('--node <name>', 'check as if on this node');
  withCommonOptions(command).action(async (argument: string | undefined, options: CheckOptions) => {
    const directory = argument ?? options.haDir;
    const invocation = invocationOf(session, 'check', options);
    if (argument !== undefined && options.haDir !== undefined && resolve(argument) !== resolve(options.haDir))
      warn(invocation, `--ha-dir has no effect, because ${argument} is checked`);
    if (options.peer && (options.asHeartbeat || options.node !== undefined))
      warn(invocation, '--as-heartbeat and --node have no effect with --peer');
    if (options.peer) {
      const directories = directoriesOf(session, {
        ...options,
        ...(directory === undefined ? {} : { haDir: directory }),
      });
      return session.finish(await checkPeer(invocation, session.services, directories));
    }
    // With these options the check is about another program or node, so the local daemon is not asked.
    const plain = options.asHeartbeat !== true && options.node === undefined;
    const { haDir, runDir } = directoriesOf(session, {
      ...options,
      ...(directory === undefined ? {} : { haDir: directory }),
    });
    const status = plain ? await ask(runDir, 'status', {}, { timeoutMs: answerTimeoutMs }) : undefined;
    const isActive = status?.ok === true && resolve(status.value.configuration.directory) === resolve(haDir);
    const refusal = isActive ? await refusedReload(runDir) : undefined;
    const noContact = isActive ? contactCauseOf(status.value) : undefined;
    const hasPeer =
      status?.ok === true && status.value.nodes.some(({ self, links }) => !self && links.some(({ up }) => up));
    const wanted = {
      asHeartbeat: options.asHeartbeat === true,
      json: options.json === true,
      columns: session.terminal.columns,
      ...(directory === undefined ? {} : { directory }),
      ...(options.node === undefined ? {} : { node: options.node }),
      ...(options.runDir === undefined ? {} : { runDir }),
      ...(refusal === undefined ? {} : { refusal }),
      ...(noContact === undefined ? {} : { noContact }),
      ...(plain && !hasPeer ? { asksFirewall: true } : {}),
    };
    session.finish(await session.services.check(wanted, (text) => session.terminal.out(text)));
  });
}

/**
 * Returns the problem if the daemon would refuse a reload because a resource cannot
 * start, the witness must stay, or a secret is masked. Only root may ask that.
 */
async function refusedReload(runDir: string): Promise<Problem | undefined> {
  const answer = await ask(runDir, 'reload', { dryRun: true }, { timeoutMs: answerTimeoutMs });
  return !answer.ok &&
    ['reload-cannot-start', 'reload-drops-witness', 'reload-masked-secret'].includes(answer.problem.code)
    ? answer.problem
    : undefined;
}
