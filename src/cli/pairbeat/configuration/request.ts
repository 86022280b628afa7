/** `pairbeat request`: shows, adds and removes the requests by which the pair monitors its units. */
import { Argument, type Command } from 'commander';
import { checkUrl, chooseRequests, isUnit, nodeAsker, storeRequests } from '../../../admin/requests.ts';
import { ask } from '../../../client/connection.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { UnitRequest } from '../../../core/network/client-request.ts';
import { fail, succeed } from '../../common/report.ts';
import { type CommonOptions, directoriesOf, invocationOf, type Session, withCommonOptions } from '../session.ts';

interface Outcome {
  readonly requests: readonly UnitRequest[];
  readonly changed: boolean;
  readonly isOnPeer?: boolean;
}

export function addRequest(program: Command, session: Session): void {
  const command = program
    .command('request')
    .addArgument(new Argument('[action]', 'what to do').choices(['show', 'add', 'remove']).default('show'))
    .argument('[unit]', 'only for this systemd unit')
    .option('--url <url>', 'add: send this request, instead of one that is chosen from the ports')
    .description('monitor the units with a request, and restart or move one that does not answer it');
  withCommonOptions(command).action(
    async (action: string, unit: string | undefined, options: CommonOptions & { readonly url?: string }) => {
      const invocation = invocationOf(session, 'request', options);
      const done = await perform(directoriesOf(session, options).runDir, action, unit, options.url);
      if (!done.ok) return session.finish(fail(invocation, done.problem));
      session.finish(succeed(invocation, { ...done.value }, () => outcomeText(done.value)));
    },
  );
}

async function perform(runDir: string, action: string, unit?: string, url?: string): Promise<Result<Outcome>> {
  if (url !== undefined && action !== 'add') return failure('usage', { reason: '--url needs "pairbeat request add".' });
  const checked = url === undefined ? undefined : checkUrl(url);
  if (checked?.ok === false) return checked;
  const listed = await nodeAsker(runDir)({ kind: 'list' });
  if (!listed.ok) return listed;
  const { requests: former = [] } = listed.value;
  const named = former.filter((one) => unit === undefined || isUnit(one.unit, unit));
  if (action === 'show') return success({ requests: named, changed: false });
  const wanted =
    action === 'add'
      ? await withAdded(runDir, former, unit, url)
      : success(former.filter((one) => !named.includes(one)));
  if (!wanted.ok) return wanted;
  const awaited = listed.value.awaited?.filter((one) => action === 'add' || (unit !== undefined && !isUnit(one, unit)));
  const stored = await storeRequests(runDir, wanted.value, awaited);
  if (!stored.ok) return stored;
  return success({ ...stored.value, changed: JSON.stringify(former) !== JSON.stringify(wanted.value) });
}

async function withAdded(
  runDir: string,
  former: readonly UnitRequest[],
  unit?: string,
  url?: string,
): Promise<Result<UnitRequest[]>> {
  const status = await ask(runDir, 'status', {});
  if (!status.ok) return status;
  const nodes = status.value.cluster?.nodes.filter(({ online }) => online).map(({ name }) => name) ?? [];
  const chosen = await chooseRequests(nodeAsker(runDir), nodes, { unit, url });
  if (!chosen.ok) return chosen;
  if (chosen.value.length === 0) return failure('request-none-found', { unit: unit ?? 'any unit' });
  const isGiven = ({ accepts }: UnitRequest): boolean => accepts === 'success';
  // A proposal replaces the administrator's URL only if the command names the unit.
  const added =
    url === undefined
      ? [...chosen.value, ...(unit === undefined ? former.filter(isGiven) : [])]
      : chosen.value.filter(isGiven);
  return success([...new Map([...former, ...added].map((one) => [one.unit, one])).values()]);
}

function outcomeText({ requests, isOnPeer }: Outcome): string {
  const lines = requests.map(({ unit, url }) => `${unit} is monitored with ${url}\n`).join('');
  const note = isOnPeer === false ? 'The peer is offline or runs an earlier release, and adopts this later.\n' : '';
  return (lines || 'There is no request. "pairbeat request add" chooses one for each unit.\n') + note;
}
