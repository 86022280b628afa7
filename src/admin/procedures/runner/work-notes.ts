/** Tells both daemons of a run (`daemon/alerts/planned-work.ts`). A note that does not arrive costs only some mails. */
import { ask } from '../../../client/connection.ts';
import { withinMs } from '../../../io/system/within.ts';
import { type WorkNote, workRenewalMs } from '../../../protocol/planned-work.ts';
import type { NodeStep, StepTable } from './node-steps.ts';
import type { RunningPair } from './running-pair.ts';
import { checkOnline } from './wait.ts';

const retryMs = 2000;
const waitMs = 10_000;

export const workSteps: StepTable<{ readonly note: NodeStep<WorkNote, unknown> }> = {
  name: 'work',
  on: ({ runDir }) => ({ note: (note) => ask(runDir, 'plannedWork', note, { timeoutMs: waitMs }) }),
};

export class WorkNotes {
  readonly #pair: RunningPair;
  #note: WorkNote | undefined;
  /** When each node needs the note again. */
  readonly #dueMs = new Map<string, number>();
  #sending: Promise<unknown> = Promise.resolve();
  #timer: NodeJS.Timeout | undefined;

  constructor(pair: RunningPair) {
    this.#pair = pair;
  }

  /** Called before each step. An absence that an earlier step has announced is over. */
  async running(task: string): Promise<void> {
    if (this.#note === undefined || this.#note.away !== undefined)
      await this.#change({ task, owner: this.#pair.nodes[0], phase: 'running' });
  }

  /** A step calls this before it stops the daemon of a node, or reboots or resets its host. */
  async expectAbsence(away: string, isReset = false): Promise<void> {
    if (this.#note?.phase === 'running') await this.#change({ ...this.#note, away, isReset });
  }

  async end(phase: Exclude<WorkNote['phase'], 'running'>, step?: string): Promise<void> {
    if (this.#note === undefined) return;
    const { task, owner } = this.#note;
    await this.#change({ task, owner, phase, ...(step !== undefined && { step }) });
    clearInterval(this.#timer);
  }

  #change(note: WorkNote): Promise<unknown> {
    this.#timer ??= setInterval(() => void this.#sendDue(), retryMs).unref();
    this.#note = note;
    this.#dueMs.clear();
    return this.#sendDue();
  }

  /** The notes go in sequence, so that a renewal cannot overtake the end. */
  #sendDue(): Promise<unknown> {
    this.#sending = this.#sending.then(() => Promise.all(this.#pair.nodes.map((node) => this.#send(node))));
    return withinMs(waitMs, this.#sending);
  }

  async #send(node: string): Promise<void> {
    const note = this.#note!;
    const isHere = node === note.owner;
    if (performance.now() < (this.#dueMs.get(node) ?? 0) || !(isHere || (await checkOnline(this.#pair)).ok)) return;
    const sent = await this.#pair.on(node, workSteps).note(note);
    const isAnswered = sent.ok || sent.problem.code === 'procedure-node-too-old';
    if (isAnswered && note === this.#note) this.#dueMs.set(node, isHere ? Infinity : performance.now() + workRenewalMs);
  }
}
