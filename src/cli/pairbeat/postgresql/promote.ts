/** `pairbeat postgresql promote`: makes this node's copy the primary, although it may be stale. */
import { setTimeout as delay } from 'node:timers/promises';
import { Argument, type Command } from 'commander';
import { type Promotion, promoteCopy } from '../../../admin/postgresql-promotion.ts';
import { ask } from '../../../client/connection.ts';
import { askManager } from '../../../client/postgresql-manager.ts';
import { fail, type Invocation, succeed } from '../../common/report.ts';
import { wrap } from '../../common/text.ts';
import { examplesText } from '../actions.ts';
import { isConfirmed } from '../confirmation.ts';
import { type CommonOptions, directoriesOf, invocationOf, type Session, withCommonOptions } from '../session.ts';

interface PromoteFlags extends CommonOptions {
  readonly dryRun?: boolean;
  readonly yes?: boolean;
}

export function addPostgresql(program: Command, session: Session): void {
  const command = program
    .command('postgresql')
    .description("promote this node's copy of a database although it may lack acknowledged writes (crm mode only)")
    .addArgument(new Argument('<action>', 'what to do').choices(['promote']))
    .argument('[resource]', 'the database, if there are several')
    .option('--dry-run', 'show what would be lost, but change nothing')
    .option('-y, --yes', 'accept the loss without a question')
    .addHelpText('after', examplesText(['postgresql promote --dry-run', 'postgresql promote']));
  withCommonOptions(command).action(async (_action: string, resource: string | undefined, flags: PromoteFlags) => {
    const invocation = invocationOf(session, 'postgresql promote', flags);
    session.finish(await promote(invocation, directoriesOf(session, flags).runDir, resource, flags));
  });
}

const warningOf = ({ loss, pgdata }: Promotion): string =>
  `${loss} When the peer rejoins, it is rewound if possible, and gets a full copy otherwise. It keeps the discarded WAL or its former data in ${pgdata}.pairbeat.`;

async function promote(
  invocation: Invocation,
  runDir: string,
  resource: string | undefined,
  flags: PromoteFlags,
): Promise<number> {
  const { terminal, json } = invocation;
  if (process.getuid?.() !== 0) return fail(invocation, { code: 'postgresql-needs-root', fields: {} });
  const isDryRun = flags.dryRun === true;
  const result = await promoteCopy(resource, {
    isDryRun,
    interrupted: terminal.interrupted,
    status: () => ask(runDir, 'status', {}),
    askManager: (name, request) => askManager(runDir, name, request),
    show: (promotion) => terminal[json ? 'error' : 'out'](wrap(warningOf(promotion), terminal.columns, '')),
    confirm: async (question) => flags.yes === true || isConfirmed(question),
    pause: (ms) => delay(ms),
  });
  if (!result.ok) return fail(invocation, result.problem);
  const text = isDryRun ? 'This was a dry run. Nothing was changed.' : `${result.value.own.node} is the primary now.`;
  return succeed(invocation, { ...result.value, changed: !isDryRun }, () => `${text}\n`);
}
