/** Performs and undoes the steps of a task, and keeps its record current. */
import { type Result, success } from '../../../core/base/result.ts';
import { attemptOn } from './node-steps.ts';
import type { Run, RunProblem, Step } from './run-procedure.ts';
import type { Notes, RecordedTask, Summary, TaskContext, TaskStep } from './task.ts';
import type { TaskRecord, TaskRecords } from './task-record.ts';
import { checkOnline, isNodeLoss, waitFor } from './wait.ts';

/** A server can need this long to boot. */
const peerWaitMs = 600_000;
const attemptsMax = 3;

export class TaskRun implements Run<Summary> {
  readonly steps: readonly Step[];
  readonly firstStep: number;
  readonly #task: RecordedTask<unknown>;
  readonly #context: TaskContext;
  readonly #records: TaskRecords;
  #record: TaskRecord;
  readonly #notes: Notes = {
    get: (name) => this.#record.notes[name],
    set: (name, value) => this.#note({ notes: { ...this.#record.notes, [name]: value } }),
  };

  constructor(task: RecordedTask<unknown>, record: TaskRecord, context: TaskContext, records: TaskRecords) {
    this.#task = task;
    this.#record = record;
    this.#context = context;
    this.#records = records;
    this.firstStep = Math.max(record.begun - 1, 0);
    this.steps = task.steps(record.plan, context).map((step, at) => ({
      title: step.title,
      perform: () =>
        this.#withPeer(step, async () => {
          this.#note({ begun: at + 1 });
          if (step.holdsService !== undefined) await records.watch?.();
          return step.perform(this.#notes);
        }),
    }));
  }

  get isReversible(): boolean {
    const { plan, begun } = this.#record;
    return !this.#task.steps(plan, this.#context).some((step, at) => at < begun && step.isIrreversible);
  }

  begin(): Promise<Result<unknown>> {
    return this.#attempt(async () => success(this.#note({})));
  }

  async undo(cause: RunProblem): Promise<RunProblem> {
    if (!this.isReversible) return { ...cause, rollback: 'kept' };
    this.#context.progress('Undoing the changes. Please wait ...');
    const undone = await this.undoSteps('at once');
    if (!undone.ok) this.#context.warn(undone.problem);
    return { ...cause, rollback: undone.ok ? 'complete' : 'incomplete' };
  }

  /** Stops at the first failure, because an earlier step may be safe to undo only after a later one. */
  async undoSteps(when: 'at once' | 'with the peer'): Promise<Result<unknown>> {
    const { plan, begun } = this.#record;
    const steps = this.#task.steps(plan, { ...this.#context, interrupted: new AbortController().signal });
    for (const [at, step] of [...steps.entries()].slice(0, begun).reverse()) {
      const noted = await this.#attempt(async () => success(this.#note({ direction: 'undo', begun: at + 1 })));
      // A full disk must not prevent the undo, but the former record would resume after steps that were undone.
      const cleared = noted.ok ? noted : await this.#attempt(async () => success(this.#records.remove()));
      if (!cleared.ok) return cleared;
      const undo = async (): Promise<Result<unknown>> => step.undo?.(this.#notes) ?? success(undefined);
      const undone = await (when === 'at once' || step.undo === undefined
        ? this.#attempt(undo)
        : this.#withPeer(step, undo));
      if (!undone.ok && !noted.ok)
        this.#context.warn({ code: 'procedure-undo-unrecorded', fields: { step: step.title } });
      if (!undone.ok) return undone;
    }
    return this.#attempt(async () => success(this.#records.remove()));
  }

  async finish(): Promise<Summary> {
    const summary = await this.#task.report(this.#record.plan, this.#context, this.#notes);
    const removed = await this.#attempt(async () => success(this.#records.remove()));
    if (!removed.ok) this.#context.warn(removed.problem);
    return summary;
  }

  #note(change: Partial<TaskRecord>): void {
    const record = { ...this.#record, ...change };
    this.#records.write(record);
    this.#record = record;
  }

  #attempt(action: () => Promise<Result<unknown>>): Promise<Result<unknown>> {
    return attemptOn(this.#record.nodes[0], action);
  }

  async #withPeer(step: TaskStep, action: () => Promise<Result<unknown>>): Promise<Result<unknown>> {
    if (step.worksWithoutPeer) return this.#attempt(action);
    const { pair, interrupted, progress } = this.#context;
    for (let attempt = 1; ; attempt += 1) {
      const before = await checkOnline(pair);
      if (!before.ok)
        progress(`Waiting up to ${peerWaitMs / 60_000} minutes for ${before.problem.fields['node']} to be online ...`);
      const online = before.ok ? before : await waitFor(this.#context, peerWaitMs, () => checkOnline(pair));
      if (!online.ok) return online;
      const result = await this.#attempt(action);
      if (result.ok || 'rollback' in result.problem || interrupted.aborted || attempt === attemptsMax) return result;
      if (!(await isNodeLoss(pair, result.problem))) return result;
      await pair.pause(1000);
    }
  }
}
