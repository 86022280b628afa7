/**
 * A worker process that runs one mutation job at a time. If a job hangs or the process dies, a new process replaces it.
 */
import { type ChildProcess, fork } from 'node:child_process';
import { cpuTimeMs } from './cpu-time.ts';
import type { JobResult } from './worker.ts';

export interface WorkerOptions {
  /** The timeout of a job. No job takes a tenth of it, even on a busy machine. */
  readonly timeoutMs: number;
  /** The timeout is one of CPU time. That suits only jobs that never wait. */
  readonly countsCpuTime?: boolean;
  /** Whether the process sends a first message when it is ready for jobs. */
  readonly saysReady?: boolean;
  readonly variables?: Readonly<Record<string, string>>;
}

export class Worker<Job extends object> {
  readonly #file: string;
  readonly #options: WorkerOptions;
  #child: ChildProcess | undefined;
  #ready: Promise<void> = Promise.resolve();

  constructor(file: string, options: WorkerOptions) {
    this.#file = file;
    this.#options = options;
  }

  /** Runs a job. A hang or a crash counts as catching the mutant, like a checker's violation. */
  async run(job: Job): Promise<JobResult> {
    const child = this.#started();
    await this.#ready;
    return new Promise((resolve) => {
      const nowMs = (): number => (this.#options.countsCpuTime === true ? cpuTimeMs(child.pid) : performance.now());
      const limitMs = nowMs() + this.#options.timeoutMs;
      const timer = setInterval(() => {
        if (nowMs() >= limitMs) end({ objection: 'hangs', reached: [] });
      }, 1000);
      const onMessage = (result: unknown): void => end(result as JobResult);
      const onExit = (): void => end({ objection: 'dies', reached: [] });
      const end = (result: JobResult): void => {
        clearInterval(timer);
        child.off('message', onMessage);
        child.off('exit', onExit);
        if (result.objection === 'hangs' || result.objection === 'dies') this.end();
        resolve(result);
      };
      child.on('message', onMessage);
      child.on('exit', onExit);
      child.send(job);
    });
  }

  end(): void {
    this.#child?.kill('SIGKILL');
    this.#child = undefined;
  }

  #started(): ChildProcess {
    if (this.#child !== undefined) return this.#child;
    const child = fork(this.#file, {
      execArgv: ['--max-old-space-size=1024'],
      env: { ...process.env, ...this.#options.variables },
      stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
    });
    this.#child = child;
    if (this.#options.saysReady === true)
      this.#ready = new Promise((resolve, reject) => {
        child.once('message', () => resolve());
        child.once('exit', (code) => reject(new Error(`${this.#file} ends with status ${code}`)));
      });
    return child;
  }
}

/** Runs `work` on each item, `width` at a time. */
export async function inParallel<Item>(
  items: readonly Item[],
  width: number,
  work: (item: Item, lane: number) => Promise<void>,
): Promise<void> {
  const waiting = [...items];
  const lane = async (_: unknown, index: number): Promise<void> => {
    for (let next = waiting.shift(); next !== undefined; next = waiting.shift()) await work(next, index);
  };
  await Promise.all(Array.from({ length: width }, lane));
}
