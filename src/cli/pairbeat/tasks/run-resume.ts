/** Continues, undoes or forgets the recorded task. */
import { statSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import type { RunResult } from '../../../admin/procedures/runner/run-procedure.ts';
import {
  plainOutcome,
  resumeTask,
  type TaskOutcome,
  type TaskParts,
} from '../../../admin/procedures/runner/run-task.ts';
import { tasks } from '../../../admin/procedures/tasks.ts';
import { failure, success } from '../../../core/base/result.ts';
import { replaceDurably } from '../../../durable/files.ts';
import { taskFailureName, taskRecordName } from '../../../protocol/procedures.ts';
import { printResult, withTaskParts } from './perform-task.ts';
import type { TaskCall } from './task-command.ts';

export interface ResumeFlags {
  readonly undo?: boolean;
  readonly abandon?: boolean;
  readonly atBoot?: boolean;
}

/** An older record may come from a backup, and the administrator no longer expects its steps. */
const unattendedAgeMsMax = 3_600_000;

const shortName = (name: string): string => name.toLowerCase().replace(/\..*/, '');

async function abandon({ isDryRun, confirm, records }: TaskParts): Promise<RunResult<TaskOutcome>> {
  if (isDryRun) return success(plainOutcome('dry-run', 'Without --dry-run, the interrupted run would be forgotten.'));
  if (!(await confirm('Forget the interrupted run, and keep its changes so far?')))
    return failure('procedure-not-confirmed');
  records.remove();
  return success(plainOutcome('done', 'The run is forgotten, and its changes so far stay. Check "pairbeat status".'));
}

export async function runResume(call: TaskCall<ResumeFlags>): Promise<number> {
  const { flags, directories } = call;
  let undoneText: string | undefined;
  const result = await withTaskParts(
    flags.atBoot ? { ...call, flags: { ...flags, yes: true } } : call,
    async (parts) => {
      const [node] = parts.pair.nodes;
      const record = parts.records.read();
      if (!record.ok) return flags.abandon ? abandon(parts) : record;
      if (record.value === undefined) {
        if (flags.atBoot) parts.records.remove();
        const line = `No interrupted command is recorded on ${node}. If one has continued after a boot, "journalctl -u pairbeat-resume" shows its result.`;
        return success(plainOutcome('unchanged', line));
      }
      if (flags.abandon) return abandon(parts);
      const task = await tasks[record.value.task]?.();
      // A clone has the record of its original, and at boot its daemon may not tell its name yet.
      const isOwn =
        record.value.nodes[0] === node &&
        (!flags.atBoot || shortName(hostname()) === shortName(record.value.host ?? node));
      if (task === undefined || !isOwn) return failure('procedure-record-unusable');
      const ageMs = Math.abs(Date.now() - statSync(join(directories.stateDir, taskRecordName)).mtimeMs);
      if (flags.atBoot && ageMs > unattendedAgeMsMax) return failure('procedure-unfinished', { node, task: task.name });
      undoneText = task.undoneText;
      return resumeTask(task, flags.undo === true, parts);
    },
  );
  // Nobody sees the output at boot, so the status must show a failure. A remaining record does that by itself.
  if (flags.atBoot && !result.ok && result.problem.rollback === 'complete')
    replaceDurably(join(directories.stateDir, taskFailureName), '', 0o644);
  return printResult(call, result, undoneText);
}
