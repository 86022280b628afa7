/**
 * Tracks the operator commands that the driver has passed to the core, and turns the core's replies into promises. The
 * core may reply twice: when it accepts a command, and when the command has finished.
 *
 * The driver is the daemon's main loop: it feeds events to the pure core, and executes the effects that the core
 * returns.
 */
import { failure, type Problem } from '../../core/base/result.ts';
import type { EngineEffect } from '../../core/engine.ts';

export interface CommandProgress {
  /**
   * Resolves with undefined when the command is accepted, or with the reason for its refusal. `finished` resolves with
   * the final outcome.
   */
  readonly accepted: Promise<Problem | undefined>;
  readonly finished: Promise<Problem | undefined>;
}

type Reply = Extract<EngineEffect, { type: 'reply' }>;

/**
 * If this many commands are pending, the oldest is abandoned, so that commands that never finish cannot fill the
 * memory.
 */
const requestsMax = 256;

export class PendingCommands {
  readonly #open = new Map<number, (reply: Reply) => void>();
  #nextId = 1;

  /** Registers a command. The driver passes `requestId` to the core, which repeats it in each reply. */
  begin(): { readonly requestId: number; readonly progress: CommandProgress } {
    const requestId = this.#nextId++;
    if (this.#open.size >= requestsMax) this.#forgetOldest();
    let accept: (problem: Problem | undefined) => void = () => {};
    let finish: (problem: Problem | undefined) => void = () => {};
    const accepted = new Promise<Problem | undefined>((resolve) => {
      accept = resolve;
    });
    const finished = new Promise<Problem | undefined>((resolve) => {
      finish = resolve;
    });
    this.#open.set(requestId, (reply) => {
      // Only the first reply decides `accepted`, because a promise ignores later attempts to resolve it.
      accept(reply.ok ? undefined : reply.problem);
      if (!reply.final) return;
      this.#open.delete(requestId);
      finish(reply.ok ? undefined : reply.problem);
    });
    return { requestId, progress: { accepted, finished } };
  }

  /** Passes a reply to its command. A reply to a command that has been abandoned is ignored. */
  answer(reply: Reply): void {
    this.#open.get(reply.requestId)?.(reply);
  }

  /** Abandons the oldest command with an error, because its client may still be waiting. */
  #forgetOldest(): void {
    const [oldest] = this.#open.keys();
    const { problem } = failure('request-forgotten', { limit: requestsMax });
    if (oldest !== undefined) this.answer({ type: 'reply', requestId: oldest, ok: false, problem, final: true });
  }
}
