/** Runs a task on a pair in memory, and ends it at a chosen step as Ctrl-C or a power cut would. */
import { stepsThrough } from '../../src/admin/procedures/runner/node-steps.ts';
import { runTask, type TaskParts } from '../../src/admin/procedures/runner/run-task.ts';
import type { RunningPair } from '../../src/admin/procedures/runner/running-pair.ts';
import type { Task } from '../../src/admin/procedures/runner/task.ts';
import type { TaskRecord } from '../../src/admin/procedures/runner/task-record.ts';
import { type Problem, success } from '../../src/core/base/result.ts';

const copy = <T>(value: T): T => JSON.parse(JSON.stringify(value));

export class TaskRuns {
  record: TaskRecord | undefined;
  peerActivity: { isRunning: boolean; task?: string } = { isRunning: false };
  readonly lines: string[] = [];
  readonly warnings: Problem[] = [];
  readonly #pair: RunningPair;

  constructor(pair: RunningPair) {
    const on: RunningPair['on'] = (node, table) =>
      table.name === 'activity' ? stepsThrough(async () => success(this.peerActivity)) : pair.on(node, table);
    this.#pair = { ...pair, on };
  }

  parts(changes: Partial<TaskParts> = {}): TaskParts {
    const keep = (record?: TaskRecord): void => {
      this.record = record && copy(record);
    };
    return {
      pair: this.#pair,
      records: { read: () => success(this.record), write: keep, remove: keep },
      isDryRun: false,
      interrupted: new AbortController().signal,
      progress: (line) => this.lines.push(line),
      warn: (problem) => this.warnings.push(problem),
      showPlan: (lines) => this.lines.push(...lines),
      confirm: async () => true,
      ...changes,
    };
  }

  run<Request, Plan>(
    task: Task<Request, Plan>,
    request: Request,
    changes?: Partial<TaskParts>,
  ): ReturnType<typeof runTask> {
    return runTask(task, request, this.parts(changes));
  }

  /** Steps count from 1. */
  pressCtrlC<Request, Plan>(task: Task<Request, Plan>, request: Request, step: number): ReturnType<typeof runTask> {
    const key = new AbortController();
    return this.run(task, request, {
      interrupted: key.signal,
      progress: (line) => line.startsWith(`[${step}/`) && key.abort(),
    });
  }

  /** The run never continues after this step has done its work, so the next run repeats the step. */
  cutPower<Request, Plan>(task: Task<Request, Plan>, request: Request, step: number): Promise<void> {
    return new Promise((resolve, reject) => {
      const hang = (): Promise<never> => new Promise(() => resolve());
      const steps: typeof task.steps = (plan, context) =>
        task
          .steps(plan, context)
          .map((one, at) => (at + 1 === step ? { ...one, perform: (notes) => one.perform(notes).then(hang) } : one));
      this.run({ ...task, steps }, request).then(
        (result) => reject(new Error(`step ${step} never began: ${JSON.stringify(result)}`)),
        reject,
      );
    });
  }
}
