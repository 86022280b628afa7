/** Checks the options of `pairbeat add postgresql`, runs it, and prints its result. */
import { isIP } from 'node:net';
import { peerOf } from '../../../admin/everyday/units.ts';
import { readAddress } from '../../../admin/procedures/init/networks.ts';
import { type AddOutcome, type AddParts, addPostgresql } from '../../../admin/procedures/postgresql/add.ts';
import { taskName } from '../../../admin/procedures/postgresql/interrupted.ts';
import { runningPair } from '../../../admin/procedures/postgresql/pair.ts';
import type { AddRequest } from '../../../admin/procedures/postgresql/plan.ts';
import { refuseBesideTask, takeLock } from '../../../admin/procedures/runner/activity.ts';
import { resumedRecords } from '../../../admin/procedures/runner/resume-unit.ts';
import type { RunResult } from '../../../admin/procedures/runner/run-procedure.ts';
import { runningPair as taskPair } from '../../../admin/procedures/runner/running-pair.ts';
import { WorkNotes } from '../../../admin/procedures/runner/work-notes.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { Directories } from '../../../protocol/directories.ts';
import { fail, type Invocation, succeed } from '../../common/report.ts';
import { wrap } from '../../common/text.ts';
import { dialogueOf } from '../dialogue.ts';
import type { CommonOptions } from '../session.ts';
import { outcomeData, outcomeText, planText, rollbackTexts } from './add-text.ts';

export interface AddFlags extends CommonOptions {
  readonly address?: string;
  readonly cluster?: string;
  readonly name?: string;
  readonly allow?: readonly string[];
  readonly strict?: boolean;
  readonly discardUnlogged?: boolean;
  readonly dryRun?: boolean;
  readonly yes?: boolean;
}

function isNetwork(text: string): boolean {
  const [, ip = '', prefix] = /^([\da-f:.]+)\/(\d{1,3})$/i.exec(text) ?? [];
  return isIP(ip) !== 0 && Number(prefix) <= (isIP(ip) === 4 ? 32 : 128);
}

function readRequest({
  address: typed = '',
  cluster,
  name,
  allow = [],
  strict,
  discardUnlogged,
}: AddFlags): Result<AddRequest> {
  const usage = (reason: string): Result<never> => failure('usage', { reason });
  const address = readAddress(typed);
  if (address === undefined)
    return usage('--address is required, and takes the IP address for the clients, such as 192.168.1.100.');
  if (!allow.every(isNetwork)) return usage('--allow takes a network, such as 192.168.1.0/24.');
  if (cluster === '') return usage('--cluster takes a name, such as 17/main, or the path of a data directory.');
  if (name !== undefined && !/^[a-z][\w-]{0,39}$/i.test(name))
    return usage('--name takes up to 40 letters, digits, hyphens and underscores, beginning with a letter.');
  return success({
    address,
    cluster: cluster?.replace(/(.)\/+$/, '$1'),
    name,
    allow,
    discardsUnlogged: discardUnlogged,
    isStrict: strict === true,
  });
}

export async function runAdd(invocation: Invocation, directories: Directories, flags: AddFlags): Promise<number> {
  const { terminal, json } = invocation;
  const { columns } = terminal;
  const { runDir } = directories;
  const request = readRequest(flags);
  if (!request.ok) return fail(invocation, request.problem);
  if (process.getuid?.() !== 0) return fail(invocation, { code: 'postgresql-needs-root', fields: {} });
  const pair = runningPair(runDir);
  const status = await pair.status();
  if (!status.ok) return fail(invocation, status.problem);
  const unlock = await takeLock(runDir);
  if (unlock === undefined) return fail(invocation, { code: 'postgresql-busy', fields: { node: status.value.node } });
  const { node, cluster } = status.value;
  const peer = cluster === undefined ? '' : peerOf(cluster, node);
  const dialogue = dialogueOf(invocation, flags);
  const tasksPair = taskPair(directories, [node, peer], invocation.request);
  const parts: AddParts = {
    ...dialogue,
    work: new WorkNotes(tasksPair),
    pair,
    records: resumedRecords(directories.stateDir),
    showPlan: (plan, steps) => dialogue.print(planText(columns, plan, steps)),
  };
  const result: RunResult<AddOutcome> = await refuseBesideTask(tasksPair, taskName)
    .then((idle) => (idle.ok ? addPostgresql(request.value, parts) : idle))
    .finally(unlock);
  if (result.ok) return succeed(invocation, outcomeData(result.value), () => outcomeText(columns, result.value));
  const { code, fields, rollback = 'none' } = result.problem;
  const exitCode = fail(invocation, { code, fields: { ...fields, rollback } });
  if (!json) terminal.error(wrap(rollbackTexts[rollback], columns, ''));
  return exitCode;
}
