/** Connects a task to the terminal and to the running pair, and prints its result. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { takeLock } from '../../../admin/procedures/runner/activity.ts';
import { resumedRecords } from '../../../admin/procedures/runner/resume-unit.ts';
import type { RunResult } from '../../../admin/procedures/runner/run-procedure.ts';
import { runTask, type TaskOutcome, type TaskParts } from '../../../admin/procedures/runner/run-task.ts';
import { type Both, type RunningPair, runningPair } from '../../../admin/procedures/runner/running-pair.ts';
import type { Summary, Task } from '../../../admin/procedures/runner/task.ts';
import type { TaskRecords } from '../../../admin/procedures/runner/task-record.ts';
import { WorkNotes } from '../../../admin/procedures/runner/work-notes.ts';
import { ask } from '../../../client/connection.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { removeDurably } from '../../../durable/files.ts';
import { describeWithAdvice } from '../../../messages/catalogue.ts';
import { taskFailureName } from '../../../protocol/procedures.ts';
import { fail, succeed } from '../../common/report.ts';
import { wrap } from '../../common/text.ts';
import { dialogueOf } from '../dialogue.ts';
import type { TaskCall } from './task-command.ts';

const rollbackTexts = {
  none: 'Nothing was changed.',
  complete: 'The changes were undone on both nodes.',
  incomplete: 'The undo is not complete. Run "pairbeat resume" on this host when both nodes are online.',
  kept: 'The changes so far stay. Repeat the command, or run "pairbeat resume", to continue.',
} as const;

/** `readRequest` runs once the user is known to be root on a pair in crm mode, so it may ask for a password. */
export async function performTask<Request, Plan>(
  call: TaskCall,
  task: Task<Request, Plan>,
  readRequest: (parts: TaskParts) => Result<Request> | Promise<Result<Request>>,
): Promise<number> {
  const result = await withTaskParts(call, async (parts) => {
    const request = await readRequest(parts);
    return request.ok ? runTask(task, request.value, parts) : request;
  });
  return printResult(call, result, task.undoneText);
}

/** A task that has stopped the daemon is resumed without it. */
export async function findNodes(
  runDir: string,
  records?: TaskRecords,
  modes?: 'both modes',
): Promise<Result<Both<string>>> {
  const status = await ask(runDir, 'status', {});
  if (!status.ok) {
    const record = records?.read();
    return record?.ok && record.value !== undefined ? success(record.value.nodes) : status;
  }
  const { node, cluster, resourceManager } = status.value;
  if (resourceManager !== 'crm' && modes === undefined) return failure('procedure-needs-crm');
  return success([node, cluster?.nodes.find(({ name }) => name !== node)?.name ?? 'the peer']);
}

export async function withTaskParts<Value>(
  call: TaskCall,
  use: (parts: TaskParts) => Promise<RunResult<Value>>,
  modes?: 'both modes',
): Promise<RunResult<Value>> {
  if (process.getuid?.() !== 0) return failure('procedure-needs-root');
  const { directories, flags } = call;
  const records = resumedRecords(directories.stateDir);
  const nodes = await findNodes(directories.runDir, records, modes);
  if (!nodes.ok) return nodes;
  process.umask(0o022);
  const unlock = await takeLock(directories.runDir);
  if (unlock === undefined) return failure('procedure-busy', { node: nodes.value[0] });
  const failureFile = join(directories.stateDir, taskFailureName);
  if (!flags.dryRun && existsSync(failureFile)) removeDurably(failureFile);
  return use(taskPartsOf(call, nodes.value, records)).finally(unlock);
}

export function taskPartsOf(
  { invocation, directories, flags }: TaskCall,
  nodes: Both<string>,
  records: TaskRecords,
): TaskParts {
  const { columns } = invocation.terminal;
  const { print, ...dialogue } = dialogueOf(invocation, flags);
  const pair = runningPair(directories, nodes, invocation.request);
  return {
    pair,
    work: new WorkNotes(pair),
    records,
    ...dialogue,
    showPlan(lines, steps) {
      const numbered = steps.map((title, at) => wrap(`${at + 1}. ${title}.`, columns, '     ', '  '));
      print(`\n${paragraphs(lines, columns)}\nSteps:\n${numbered.join('')}\n`);
    },
  };
}

/** It takes no lock, so that it also works during another command. */
export async function showSummary(
  { invocation, directories }: TaskCall,
  read: (pair: RunningPair) => Promise<Result<Summary>>,
): Promise<number> {
  const nodes = process.getuid?.() === 0 ? await findNodes(directories.runDir) : failure('procedure-needs-root');
  const summary = nodes.ok ? await read(runningPair(directories, nodes.value, invocation.request)) : nodes;
  if (!summary.ok) return fail(invocation, summary.problem);
  const { lines, data } = summary.value;
  return succeed(invocation, data, () => paragraphs(lines, invocation.terminal.columns));
}

/** An indented line, such as a command to copy, is not wrapped. */
export const paragraphs = (lines: readonly string[], columns: number): string =>
  lines.map((line) => (line.startsWith(' ') ? `${line}\n` : wrap(line, columns, ''))).join('');

export function printResult(
  { invocation }: TaskCall,
  result: RunResult<TaskOutcome>,
  undoneText?: string,
  keptText?: string,
): number {
  const { terminal, json } = invocation;
  if (result.ok) {
    const { lines, data, ...outcome } = result.value;
    return succeed(invocation, { ...data, ...outcome }, () => paragraphs(lines, terminal.columns));
  }
  const { code, fields, rollback = 'none' } = result.problem;
  if (code === 'procedure-rebooting')
    return succeed(invocation, { outcome: 'rebooting' }, () =>
      wrap(describeWithAdvice(result.problem), terminal.columns, ''),
    );
  const exitCode = fail(invocation, { code, fields: { ...fields, rollback } });
  const text =
    (rollback === 'complete' ? undoneText : rollback === 'kept' ? keptText : undefined) ?? rollbackTexts[rollback];
  if (!json) terminal.error(wrap(text, terminal.columns, ''));
  return exitCode;
}
