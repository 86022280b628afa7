/**
 * Runs `crm` as a child process for the web page, with limits on its time, its output and the number of processes. So a
 * visitor can neither exhaust the node nor block the server.
 */
import { execa } from 'execa';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { commandText, type Words } from './command-lines.ts';

export type Environment = Readonly<Record<string, string | undefined>>;

export interface CommandLimits {
  readonly running: number;
  readonly waiting: number;
  readonly outputBytes: number;
  readonly questionMs: number;
  readonly actionMs: number;
}

/** `crm resource move` waits up to 300 s for the resource, and then removes its constraint. */
export const defaultLimits: CommandLimits = {
  running: 2,
  waiting: 8,
  outputBytes: 1 << 20,
  questionMs: 30_000,
  actionMs: 330_000,
};

/** After SIGTERM, an action gets the 30 s in which `crm` undoes its temporary changes. */
const killDelayMs = { question: 1000, action: 31_000 } as const;

export interface CommandOutput {
  readonly exitCode: number;
  readonly stdout: string;
  readonly stderr: string;
}

export class CommandRunner {
  readonly #program: Words;
  readonly #limits: CommandLimits;
  readonly #waiting: (() => void)[] = [];
  #running = 0;

  /** @param program - the executable and the arguments that start `crm`. */
  constructor(program: Words, limits: CommandLimits) {
    this.#program = program;
    this.#limits = limits;
  }

  async run(kind: 'question' | 'action', words: Words, environment: Environment): Promise<Result<CommandOutput>> {
    if (this.#running < this.#limits.running) this.#running += 1;
    else if (this.#waiting.length >= this.#limits.waiting) return failure('page-commands-busy');
    // An action goes first, because its preview has just been checked.
    else await new Promise<void>((start) => this.#waiting[kind === 'action' ? 'unshift' : 'push'](start));
    try {
      return await this.#spawn(kind, words, environment);
    } finally {
      // A waiting command inherits the place.
      const next = this.#waiting.shift();
      if (next === undefined) this.#running -= 1;
      else next();
    }
  }

  async #spawn(kind: 'question' | 'action', words: Words, environment: Environment): Promise<Result<CommandOutput>> {
    const [file = '', ...start] = this.#program;
    const timeoutMs = kind === 'action' ? this.#limits.actionMs : this.#limits.questionMs;
    const result = await execa(file, [...start, ...words], {
      env: environment,
      extendEnv: false,
      stdin: 'ignore',
      timeout: timeoutMs,
      forceKillAfterDelay: killDelayMs[kind],
      maxBuffer: this.#limits.outputBytes,
      reject: false,
    });
    const command = commandText(words);
    if (result.timedOut) return failure('page-command-timeout', { command, seconds: Math.ceil(timeoutMs / 1000) });
    if (result.isMaxBuffer) return failure('page-command-broke', { command, reason: 'its output is too long' });
    const { exitCode, stdout, stderr } = result;
    if (exitCode !== undefined) return success({ exitCode, stdout, stderr });
    return failure('page-command-broke', { command, reason: result.signal ?? result.code ?? 'it did not start' });
  }
}
