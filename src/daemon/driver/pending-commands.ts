/** Commands that were fed to the core, until it has answered each for good. */
import { failure, type Problem } from '../../core/base/result.ts';
import type { EngineEffect } from '../../core/engine.ts';

export interface CommandProgress {
  /** The request was taken; `finished` tells how it went. */
  readonly accepted: Promise<Problem | undefined>;
  readonly finished: Promise<Problem | undefined>;
}

type Reply = Extract<EngineEffect, { type: 'reply' }>;

/** Beyond this many the oldest is given up. */
const requestsMax = 256;

export class PendingCommands {
  readonly #open = new Map<number, (reply: Reply) => void>();
  #nextId = 1;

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
      accept(reply.ok ? undefined : reply.problem);
      if (!reply.final) return;
      this.#open.delete(requestId);
      finish(reply.ok ? undefined : reply.problem);
    });
    return { requestId, progress: { accepted, finished } };
  }

  answer(reply: Reply): void {
    this.#open.get(reply.requestId)?.(reply);
  }

  /** Its tool may still wait: it is told. */
  #forgetOldest(): void {
    const [oldest] = this.#open.keys();
    const { problem } = failure('request-forgotten', { limit: requestsMax });
    if (oldest !== undefined) this.answer({ type: 'reply', requestId: oldest, ok: false, problem, final: true });
  }
}
