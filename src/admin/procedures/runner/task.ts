/** A procedure for a running pair in crm mode. Its plan is data, which `run-task.ts` records, resumes and undoes. */
import type { Problem, Result } from '../../../core/base/result.ts';
import type { RunningPair } from './running-pair.ts';
import type { WorkNotes } from './work-notes.ts';

export interface TaskContext {
  readonly pair: RunningPair;
  /** Ctrl-C aborts it, except during an undo. */
  readonly interrupted: AbortSignal;
  readonly work?: WorkNotes | undefined;
  /** Prints a line below the title of the step. */
  progress(line: string): void;
  warn(problem: Problem): void;
}

/** Facts that a step has found and that must outlast a power cut, such as the boot ID before a reboot. */
export interface Notes {
  get(name: string): string | undefined;
  set(name: string, value: string): void;
}

/** This note has a text from the reboot of the command's own host until the run has continued. */
export const rebootNote: string = 'rebooting';

/** `perform` and `undo` may each be repeated, and may find the other's work half done or not begun. */
export interface TaskStep {
  readonly title: string;
  perform(notes: Notes): Promise<Result<unknown>>;
  undo?(notes: Notes): Promise<Result<unknown>>;
  /** Once this step has begun, nothing is undone. A later run continues at the step that failed. */
  readonly isIrreversible?: true;
  /** Any other step waits until both nodes are online, and is repeated if the peer is lost meanwhile. */
  readonly worksWithoutPeer?: true;
  /**
   * A step that can leave a service stopped returns whether the pair still shows that. The run then continues unattended,
   * whatever its age, so the answer must not come from the record, which may be from a backup.
   */
  holdsService?(): Promise<Held>;
  /** Returns whether the pair shows that the run has ended. Even a recent record is then not continued at boot. */
  isOutdated?(notes: Readonly<Record<string, string>>): Promise<Held>;
  /** Runs before the record is forgotten. A failure does not prevent that. */
  abandon?(): Promise<unknown>;
}

/** While the pair cannot be read, an unattended run neither continues nor gives up. */
export type Held = boolean | 'unknown';

/** Paragraphs for the terminal, and the same facts for `--json`. */
export interface Summary {
  readonly lines: readonly string[];
  readonly data: object;
  /** Set by a report if the steps have found nothing to do. */
  readonly isUnchanged?: true;
}

export type TaskCheck<Plan> = { readonly plan: Plan } | { readonly unchanged: Summary };

/** `Plan` must survive JSON. Only root can read its record, so it may hold secrets. */
export interface RecordedTask<Plan> {
  /** The words after `pairbeat`, and the key in `tasks.ts`. */
  readonly name: string;
  readonly question: string;
  /** The task may begin while the peer is offline. */
  readonly worksWithoutPeer?: true;
  /** Replaces the sentence that all changes were undone. */
  readonly undoneText?: string;
  /** What the user should know before the question, apart from the titles of the steps. */
  describe(plan: Plan): Summary;
  /** The list may depend only on the plan. */
  steps(plan: Plan, context: TaskContext): readonly TaskStep[];
  report(plan: Plan, context: TaskContext, notes: Notes): Promise<Summary>;
}

export interface Task<Request, Plan> extends RecordedTask<Plan> {
  /** Changes nothing. A request that equals that of an interrupted run resumes it instead. */
  check(request: Request, context: TaskContext): Promise<Result<TaskCheck<Plan>>>;
}
