/** Continues, undoes or forgets the recorded task. */
import { existsSync, statSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { isLocked } from '../../../admin/procedures/runner/activity.ts';
import type { RunResult } from '../../../admin/procedures/runner/run-procedure.ts';
import {
  currentStep,
  isServiceHeld,
  plainOutcome,
  resumeTask,
  type TaskOutcome,
  type TaskParts,
} from '../../../admin/procedures/runner/run-task.ts';
import type { RecordedTask, TaskStep } from '../../../admin/procedures/runner/task.ts';
import type { TaskRecord } from '../../../admin/procedures/runner/task-record.ts';
import { tasks } from '../../../admin/procedures/tasks.ts';
import { failure, success } from '../../../core/base/result.ts';
import { replaceDurably } from '../../../durable/files.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import { taskFailureName, taskRecordName } from '../../../protocol/procedures.ts';
import { printResult, withTaskParts } from './perform-task.ts';
import type { TaskCall } from './task-command.ts';

export interface ResumeFlags {
  readonly undo?: boolean;
  readonly abandon?: boolean;
  readonly peerLost?: boolean;
  readonly atBoot?: boolean;
}

/** An older record may come from a backup, and the administrator no longer expects its steps. */
const unattendedAgeMsMax = 3_600_000;
const idleSeconds = { first: 30, later: 120 };
/** The attempts never end while a service is held, but they slow down after this many. */
const quickAttemptsMax = 30;

const shortName = (name: string): string => name.toLowerCase().replace(/\..*/, '');

async function abandon({ isDryRun, confirm, records }: TaskParts, step?: TaskStep): Promise<RunResult<TaskOutcome>> {
  if (isDryRun) return success(plainOutcome('dry-run', 'Without --dry-run, the interrupted run would be forgotten.'));
  if (!(await confirm('Forget the interrupted run, and keep its changes so far?')))
    return failure('procedure-not-confirmed');
  await step?.abandon?.();
  records.remove();
  return success(plainOutcome('done', 'The run is forgotten, and its changes so far stay. Check "pairbeat status".'));
}

/** A record with a damaged plan can still be abandoned. */
function stepOf(task: RecordedTask<unknown>, record: TaskRecord, parts: TaskParts): TaskStep | undefined {
  try {
    return currentStep(task, record, parts);
  } catch {
    return undefined;
  }
}

interface Attempt {
  readonly exitCode: number;
  /** A service may stay stopped until another attempt succeeds. */
  readonly isUrgent: boolean;
}

/** `hasDied` means that the command has ended without a boot. */
async function attempt(call: TaskCall<ResumeFlags>, hasDied = false): Promise<Attempt> {
  const { flags, directories } = call;
  let undoneText: string | undefined;
  let isUrgent = false;
  const result = await withTaskParts(
    flags.atBoot ? { ...call, flags: { ...flags, yes: true } } : call,
    async (parts) => {
      if (flags.peerLost) return (await import('../../../admin/procedures/postgresql/interrupted.ts')).undoAlone(parts);
      const [node] = parts.pair.nodes;
      const record = parts.records.read();
      if (!record.ok) return flags.abandon ? abandon(parts) : record;
      if (record.value === undefined) {
        if (flags.atBoot) parts.records.remove();
        const line = `No interrupted command is recorded on ${node}. If one has continued after a boot, "journalctl -u pairbeat-resume" shows its result.`;
        return success(plainOutcome('unchanged', line));
      }
      const task = await tasks[record.value.task]?.();
      const step = task && stepOf(task, record.value, parts);
      if (flags.abandon) return abandon(parts, step);
      // A clone has the record of its original, and at boot its daemon may not tell its name yet.
      const isOwn =
        record.value.nodes[0] === node &&
        (!flags.atBoot || shortName(hostname()) === shortName(record.value.host ?? node));
      if (task === undefined || !isOwn) return failure('procedure-record-unusable');
      const isOutdated = flags.atBoot && !hasDied && (await step?.isOutdated?.(record.value.notes));
      if (isOutdated === true) return failure('procedure-outdated', { node, task: task.name });
      const { mtimeMs } = statSync(join(directories.stateDir, taskRecordName));
      const ageMs = Math.max(...[mtimeMs, record.value.writtenMs ?? mtimeMs].map((ms) => Math.abs(Date.now() - ms)));
      const needsReason = flags.atBoot && (hasDied || ageMs > unattendedAgeMsMax);
      const held = isOutdated || !needsReason || (await isServiceHeld(task, record.value, parts));
      isUrgent = held === 'unknown';
      if (held !== true)
        return hasDied
          ? success(plainOutcome('unfinished', `"pairbeat ${task.name}" has not finished. Run "pairbeat resume".`))
          : failure('procedure-too-old', { node, task: task.name });
      undoneText = task.undoneText;
      const resumed = await resumeTask(task, flags.undo === true, parts);
      const left = parts.records.read();
      if (flags.atBoot && left.ok && left.value) isUrgent = (await isServiceHeld(task, left.value, parts)) !== false;
      return resumed;
    },
    existsSync(join(directories.stateDir, taskRecordName)) ? 'both modes' : undefined,
  );
  // Nobody sees the output at boot, so the status must show a failure. A remaining record does that by itself.
  if (flags.atBoot && !result.ok && result.problem.rollback === 'complete')
    replaceDurably(join(directories.stateDir, taskFailureName), '', 0o644);
  isUrgent ||= !result.ok && result.problem.code === 'procedure-busy';
  return { exitCode: printResult(call, result, undoneText), isUrgent };
}

/** systemd also starts this with `--at-boot` beside a running command, before a step that stops a service. */
export async function runResume(call: TaskCall<ResumeFlags>): Promise<number> {
  if (!call.flags.atBoot) return (await attempt(call)).exitCode;
  const { runDir, stateDir } = call.directories;
  const isAwaited = (): boolean =>
    !call.invocation.terminal.interrupted.aborted && existsSync(join(stateDir, taskRecordName));
  /** Returns whether the record is left after a time in which the administrator could have continued it. */
  async function isLeft(seconds: number): Promise<boolean> {
    for (let idleS = 0; idleS < seconds && isAwaited(); idleS = (await isLocked(runDir)) ? 0 : idleS + 1)
      await delay(1000);
    return isAwaited();
  }
  const hasDied = await isLocked(runDir);
  if (hasDied && !(await isLeft(idleSeconds.first))) return exitCodes.ok;
  for (let attempts = 1; ; attempts += 1) {
    const { exitCode, isUrgent } = await attempt(call, hasDied);
    const seconds = attempts < quickAttemptsMax ? idleSeconds.first : idleSeconds.later;
    if (!isUrgent || !(await isLeft(seconds))) return exitCode;
  }
}
