/** Finds the daemon that a request is about: this node's, or in the demo the first of the two that answers. */
import { accessSync, constants } from 'node:fs';
import { join } from 'node:path';
import { ask } from '../../client/connection.ts';
import { failure, type Result, success } from '../../core/base/result.ts';
import { controlSockets } from '../../protocol/sockets.ts';
import type { StatusReport } from '../../protocol/status.ts';
import { sharedReading } from './shared-reading.ts';

export interface AnsweringDaemon {
  readonly runDir: string;
  readonly status: StatusReport;
}

/** Requests within this time share one status. */
const cacheMs = 200;
/** The daemon may wait a second for the scheduler before it answers. */
const timeoutMs = 1600;

export class LocalDaemons {
  readonly #runDirs: readonly string[];
  #last: { readonly sinceMs: number; readonly reading: Promise<Result<AnsweringDaemon>> } | undefined;
  #hadRights = true;
  /** Returns a status that was asked for after this call. */
  readonly fresh = sharedReading(() => this.#read());

  constructor(runDirs: readonly string[]) {
    this.#runDirs = runDirs;
  }

  /** Returns a status that may be a moment old. */
  shared(): Promise<Result<AnsweringDaemon>> {
    const nowMs = performance.now();
    if (this.#last === undefined || nowMs - this.#last.sinceMs > cacheMs)
      this.#last = { sinceMs: nowMs, reading: this.#read() };
    return this.#last.reading;
  }

  async #read(): Promise<Result<AnsweringDaemon>> {
    let problem = failure('web-daemon-silent');
    for (const runDir of this.#runDirs) {
      const status = await ask(runDir, 'status', {}, { timeoutMs });
      if (status.ok) return success({ runDir, status: status.value });
      if (status.problem.code !== 'answer-timeout') problem = status;
    }
    return problem;
  }

  /** Whether this process may use the operators' socket. While there is none, the last answer stands. */
  hasRights(): boolean {
    try {
      accessSync(join(this.#runDirs[0] ?? '', controlSockets.operate.name), constants.W_OK);
      this.#hadRights = true;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'EACCES') this.#hadRights = false;
    }
    return this.#hadRights;
  }
}
