/** The course of every command that changes both hosts: check, show the plan, ask, perform the steps, and undo them if one fails. */
import { failure, type Problem, type Result, success } from '../../../core/base/result.ts';
import type { WorkNotes } from './work-notes.ts';

/** What became of the changes of a failed run. After `kept`, they stay, and a later run continues. */
export type Rollback = 'complete' | 'incomplete' | 'kept';

export interface RunProblem extends Problem {
  readonly node?: string;
  /** Absent if nothing was changed. */
  readonly rollback?: Rollback;
}

export type RunResult<Value> = Result<Value, RunProblem>;

/** A step returns this when the command's own host goes down. The record stays, so the next boot repeats the step. */
export const rebooting = (node: string): RunResult<never> => ({
  ok: false,
  problem: { code: 'procedure-rebooting', fields: { node }, rollback: 'kept' },
});

export interface Dialogue {
  readonly isDryRun: boolean;
  readonly interrupted: AbortSignal;
  /** It is absent while no daemon runs. */
  readonly work?: WorkNotes | undefined;
  progress(line: string): void;
  confirm(question: string): Promise<boolean>;
}

export interface Step {
  readonly title: string;
  perform(): Promise<RunResult<unknown>>;
}

export interface Run<Outcome> {
  /** The words after `pairbeat`, by which the alerts name the run. */
  readonly task?: string;
  readonly steps: readonly Step[];
  /** The index at which a resumed run continues. */
  readonly firstStep?: number;
  /** Opens the record from which the run is resumed or undone. */
  begin(): Promise<RunResult<unknown>>;
  undo(cause: RunProblem): Promise<RunProblem>;
  finish(): Promise<Outcome>;
}

export interface Planned<Outcome> {
  readonly kind: 'planned';
  readonly question: string;
  readonly run: Run<Outcome>;
  /** Shows the plan, and returns the outcome of a dry run. */
  show(): Outcome;
}

/** An earlier run that has to end before the hosts can be checked again. */
export interface Unfinished<Outcome> {
  readonly kind: 'unfinished';
  readonly explanation: string;
  readonly question: string;
  readonly dryOutcome: Outcome;
  end(): Promise<RunResult<unknown>>;
}

export type Checked<Outcome> =
  Planned<Outcome> | Unfinished<Outcome> | { readonly kind: 'unchanged'; readonly outcome: Outcome };

export interface Procedure<Outcome> {
  /** Each released command keeps its own problem codes. */
  readonly codes: { readonly interrupted: string; readonly notConfirmed: string };
  /** Examines both hosts, and changes nothing. */
  check(): Promise<RunResult<Checked<Outcome>>>;
}

export async function runProcedure<Outcome>(
  procedure: Procedure<Outcome>,
  dialogue: Dialogue,
): Promise<RunResult<Outcome>> {
  const { codes } = procedure;
  let checked = await procedure.check();
  if (checked.ok && checked.value.kind === 'unfinished') {
    const earlier = checked.value;
    if (dialogue.isDryRun) return success(earlier.dryOutcome);
    dialogue.progress(earlier.explanation);
    if (!(await dialogue.confirm(earlier.question))) return failure(codes.notConfirmed);
    const ended = await earlier.end();
    if (!ended.ok) return { ok: false, problem: { ...ended.problem, rollback: 'incomplete' } };
    checked = await procedure.check();
  }
  if (!checked.ok)
    return dialogue.interrupted.aborted && checked.problem.rollback === undefined
      ? failure(codes.interrupted)
      : checked;
  const found = checked.value;
  if (found.kind === 'unchanged') return success(found.outcome);
  if (found.kind === 'unfinished' || dialogue.interrupted.aborted) return failure(codes.interrupted);
  const dryOutcome = found.show();
  if (dialogue.isDryRun) return success(dryOutcome);
  if (!(await dialogue.confirm(found.question))) return failure(codes.notConfirmed);
  return perform(found.run, dialogue, codes.interrupted);
}

async function perform<Outcome>(
  run: Run<Outcome>,
  dialogue: Dialogue,
  interruptedCode: string,
): Promise<RunResult<Outcome>> {
  const { interrupted, progress, work } = dialogue;
  const interruption: RunProblem = { code: interruptedCode, fields: {} };
  const begun = await run.begin();
  if (!begun.ok) return begun;
  for (const [at, step] of [...run.steps.entries()].slice(run.firstStep)) {
    const fail = async (problem: RunProblem): Promise<RunResult<never>> => {
      if (problem.code !== 'procedure-rebooting') await work?.end('failed', step.title);
      return { ok: false, problem };
    };
    if (run.task !== undefined) await work?.running(run.task);
    if (interrupted.aborted) return fail(await run.undo(interruption));
    progress(`[${at + 1}/${run.steps.length}] ${step.title} ...`);
    const acknowledge = (): void => progress('Interrupted. Waiting for this step to end ...');
    interrupted.addEventListener('abort', acknowledge);
    const result = await step.perform().finally(() => interrupted.removeEventListener('abort', acknowledge));
    if (!result.ok && result.problem.rollback === 'kept') return fail(result.problem);
    // Ctrl-C also ends the programs of a step, whose errors then explain nothing.
    if (!result.ok) return fail(await run.undo(interrupted.aborted ? interruption : result.problem));
  }
  const outcome = await run.finish();
  await work?.end('done');
  return success(outcome);
}

/** Performs actions until one fails. */
export async function inOrder(...actions: readonly (() => Promise<Result<unknown>>)[]): Promise<Result<unknown>> {
  for (const action of actions) {
    const result = await action();
    if (!result.ok) return result;
  }
  return success(undefined);
}
