/** Runs a task as a procedure: anew, or from the record of a run that was interrupted. */
import { failure, type Result, success } from '../../../core/base/result.ts';
import { activitySteps } from './activity.ts';
import { attemptOn } from './node-steps.ts';
import {
  type Checked,
  type Dialogue,
  type Planned,
  type RunResult,
  runProcedure,
  type Unfinished,
} from './run-procedure.ts';
import {
  type Held,
  type RecordedTask,
  rebootNote,
  type Summary,
  type Task,
  type TaskContext,
  type TaskStep,
} from './task.ts';
import type { TaskRecord, TaskRecords } from './task-record.ts';
import { TaskRun } from './task-run.ts';
import { checkOnline } from './wait.ts';

export interface TaskParts extends Dialogue, TaskContext {
  readonly records: TaskRecords;
  showPlan(lines: readonly string[], steps: readonly string[]): void;
}

export interface TaskOutcome extends Summary {
  readonly outcome: 'done' | 'unchanged' | 'dry-run' | 'unfinished' | 'undone';
  readonly steps: readonly string[];
}

const codes = { interrupted: 'procedure-interrupted', notConfirmed: 'procedure-not-confirmed' } as const;

export const plainOutcome = (outcome: TaskOutcome['outcome'], line: string): TaskOutcome => ({
  outcome,
  lines: [line],
  data: {},
  steps: [],
});

const contextOf = ({ pair, interrupted, progress, warn, work }: TaskParts): TaskContext => ({
  pair,
  work,
  interrupted,
  warn,
  progress: (line) => progress(`  ${line}`),
});

export function runTask<Request, Plan>(
  task: Task<Request, Plan>,
  request: Request,
  parts: TaskParts,
): Promise<RunResult<TaskOutcome>> {
  return runProcedure({ codes, check: () => attemptOn(parts.pair.nodes[0], () => check(task, request, parts)) }, parts);
}

/** Continues the recorded run in its direction, unless `undoes` is set. */
export function resumeTask(
  task: RecordedTask<unknown>,
  undoes: boolean,
  parts: TaskParts,
): Promise<RunResult<TaskOutcome>> {
  const checkRecord = async (): Promise<Result<Checked<TaskOutcome>>> => {
    const record = parts.records.read();
    if (!record.ok) return record;
    if (record.value === undefined)
      return success({
        kind: 'unchanged',
        outcome: plainOutcome('undone', task.undoneText ?? `"pairbeat ${task.name}" was undone.`),
      });
    return undoes || record.value.direction === 'undo'
      ? toUndo(task, record.value, parts)
      : success(planned(task, record.value, parts));
  };
  return runProcedure({ codes, check: checkRecord }, parts);
}

export const currentStep = (
  task: RecordedTask<unknown>,
  { plan, begun }: TaskRecord,
  context: TaskContext,
): TaskStep | undefined => task.steps(plan, context)[Math.max(begun - 1, 0)];

/** Returns whether a service stays stopped until the recorded run continues. */
export const isServiceHeld = async (
  task: RecordedTask<unknown>,
  record: TaskRecord,
  context: TaskContext,
): Promise<Held> => record.begun > 0 && ((await currentStep(task, record, context)?.holdsService?.()) ?? false);

async function check<Request, Plan>(
  task: Task<Request, Plan>,
  request: Request,
  parts: TaskParts,
): Promise<Result<Checked<TaskOutcome>>> {
  const { nodes } = parts.pair;
  const read = parts.records.read();
  if (!read.ok) return read;
  const earlier = read.value;
  if (earlier !== undefined) {
    if (earlier.task !== task.name) return failure('procedure-unfinished', { node: nodes[0], task: earlier.task });
    const isRepeated = earlier.direction === 'perform' && JSON.stringify(earlier.request) === JSON.stringify(request);
    return isRepeated ? success(planned(task, earlier, parts)) : toUndo(task, earlier, parts);
  }
  parts.progress(`Checking ${nodes.join(' and ')} ...`);
  const idle = await checkPeer(task, parts);
  const checked = idle.ok ? await task.check(request, contextOf(parts)) : idle;
  if (!checked.ok) return checked;
  if ('unchanged' in checked.value)
    return success({ kind: 'unchanged', outcome: { outcome: 'unchanged', ...checked.value.unchanged, steps: [] } });
  const { plan } = checked.value;
  return success(
    planned(task, { task: task.name, nodes, request, plan, begun: 0, direction: 'perform', notes: {} }, parts),
  );
}

/** Each command takes its own node's lock first, so of two that begin at once, at least one sees the other. */
async function checkPeer({ worksWithoutPeer }: RecordedTask<unknown>, { pair }: TaskParts): Promise<Result<unknown>> {
  const online = await checkOnline(pair);
  if (!online.ok) return worksWithoutPeer ? success(undefined) : online;
  const [, node] = pair.nodes;
  const activity = await pair.on(node, activitySteps).read({});
  if (!activity.ok) return activity;
  const { isRunning, task } = activity.value;
  if (isRunning) return failure('procedure-busy', { node });
  return task === undefined ? activity : failure('procedure-unfinished', { node, task });
}

function planned(task: RecordedTask<unknown>, record: TaskRecord, parts: TaskParts): Planned<TaskOutcome> {
  const run = new TaskRun(task, record, contextOf(parts), parts.records);
  const steps = run.steps.map(({ title }) => title);
  const { lines, data } = task.describe(record.plan);
  const resumption =
    record.begun === 0 ? [] : [`An interrupted "pairbeat ${task.name}" continues at step ${record.begun}.`];
  return {
    kind: 'planned',
    question: task.question,
    show() {
      if (record.notes[rebootNote] && !parts.isDryRun)
        parts.progress(`"pairbeat ${task.name}" continues after the reboot of ${record.nodes[0]}.`);
      else parts.showPlan([...lines, ...resumption], steps);
      return { ...plainOutcome('dry-run', 'This was a dry run, so nothing was changed.'), data, steps };
    },
    run: {
      task: task.name,
      steps: run.steps,
      firstStep: run.firstStep,
      begin: () => run.begin(),
      undo: (cause) => run.undo(cause),
      async finish() {
        const report = await run.finish();
        const outcome = report.isUnchanged ? 'unchanged' : 'done';
        return { outcome, lines: report.lines, data: { ...data, ...report.data }, steps };
      },
    },
  };
}

function toUndo(task: RecordedTask<unknown>, record: TaskRecord, parts: TaskParts): Result<Unfinished<TaskOutcome>> {
  const run = new TaskRun(task, record, contextOf(parts), parts.records);
  if (!run.isReversible) return failure('procedure-irreversible', { task: task.name });
  const explanation = `An earlier "pairbeat ${task.name}" was interrupted at step ${record.begun}.`;
  return success({
    kind: 'unfinished',
    explanation,
    question: 'Undo that run?',
    dryOutcome: plainOutcome('unfinished', `${explanation} Without --dry-run, this command undoes that run.`),
    end: () => run.undoSteps('with the peer'),
  });
}
