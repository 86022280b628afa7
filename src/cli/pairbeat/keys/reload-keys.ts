/**
 * `pairbeat reload-keys`: makes the running daemon reread authkeys. The daemon refuses if the nodes could then no
 * longer authenticate each other's packets.
 */
import type { Command } from 'commander';
import { renewLinkKeys } from '../../../admin/procedures/volume/renew-keys.ts';
import { ask } from '../../../client/connection.ts';
import { fail, succeed } from '../../common/report.ts';
import { type CommonOptions, directoriesOf, invocationOf, type Session, withCommonOptions } from '../session.ts';

interface ReloadKeysOptions extends CommonOptions {
  readonly dryRun?: boolean;
  readonly force?: boolean;
}

export function addReloadKeys(program: Command, session: Session): void {
  const command = program
    .command('reload-keys')
    .description('reload authkeys, unless that would break communication with the peer')
    .option('--dry-run', 'only check whether the reload would be accepted')
    .option('--force', 'reload even if the keys that the peer accepts are unknown');
  withCommonOptions(command).action(async ({ dryRun, force, ...options }: ReloadKeysOptions) => {
    const invocation = invocationOf(session, 'reload-keys', options);
    const { runDir } = directoriesOf(session, options);
    const args = { ...(dryRun ? { dryRun } : {}), ...(force ? { force } : {}) };
    const answer = await ask(runDir, 'reloadKeys', args);
    if (!answer.ok) return session.finish(fail(invocation, answer.problem));
    if (!dryRun) await renewLinkKeys(directoriesOf(session, options));
    const { changed, signsWith, accepts } = answer.value;
    const numbers = accepts.map(({ index }) => index).join(', ');
    const now = dryRun ? 'would sign' : 'signs';
    const text = () =>
      `${changed ? 'This' : 'Nothing has changed: this'} node ${now} with key ${signsWith} and accepts ${numbers}.\n`;
    session.finish(succeed(invocation, { keys: answer.value, dryRun: dryRun === true }, text));
  });
}
