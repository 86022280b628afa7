/**
 * The daemon's side of the witness client: starts it as a child process, and passes requests to it (`messages.ts`). The
 * client does the name lookups, TLS and HTTP, so that none of them can delay a keepalive.
 *
 * The daemon does not depend on the client to be on time. This file ends each request at its timeout, drops an answer
 * that comes later, and replaces a client that exits or hangs.
 */

// The client is a supervised co-process, not a command that is awaited, so execa is not used.
import { type ChildProcess, spawn } from 'node:child_process';
import { failure, type Problem } from '../../core/base/result.ts';
import type { WitnessConfiguration } from '../../core/config/runtime/witness.ts';
import type { WitnessAnswer } from '../../core/lease/witness-request.ts';
import type { Witness, WitnessIdentity } from '../../ports/witness.ts';
import { createBackoff } from '../system/backoff.ts';
import { type HangWatch, hangLimits, samplerOf, watchForHang } from '../system/hang-watch.ts';
import { childEnvironment } from '../system/process-environment.ts';
import { productFile } from '../system/product-files.ts';
import { encodeLine, monotonicMs, parseFromClient, type WitnessContext } from './messages.ts';

export interface WitnessConnectionOptions {
  /** Called when the client has ended and will be started again. */
  readonly onExit?: (problem: Problem) => void;
  /** Where the client keeps the addresses of the witness's host names. */
  readonly stateDirectory?: string;
  /** Must return the same object while nothing has changed. */
  readonly context?: () => WitnessContext;
  /** The path of the client's program. */
  readonly entry?: string;
  /** How long after the end of a request a silent client counts as hung. */
  readonly hangMs?: number;
}

const defaultHangMs = 3000;
/** The client gets this much less time, so that its more exact problem arrives before the timeout here. */
const answerMargin = { share: 0.1, mostMs: 25 };
/** Limits both a line from the client and the requests that it has not read. */
const bufferBytesMax = 64 << 10;
/** The client does little work, so the optimizing compiler and a large heap would only cost memory. */
const nodeFlags = ['--single-threaded', '--no-opt', '--max-semi-space-size=1', '--no-warnings'];

export function connectWitness(
  configuration: WitnessConfiguration,
  identity: WitnessIdentity,
  {
    onExit,
    stateDirectory,
    context,
    entry = productFile('dist/bin/witness-client.js'),
    hangMs = defaultHangMs,
  }: WitnessConnectionOptions = {},
): Witness {
  /** The first restart is immediate. Further ones wait from 250 ms up to 8 s. */
  const backoff = createBackoff({ none: 0, first: 250, most: 8000, free: 1, quietMs: 30_000 });
  /** The functions that end the open requests, by request ID. */
  const pending = new Map<number, (answer: WitnessAnswer) => void>();
  let lastId = 0;
  let child: ChildProcess | undefined;
  let sentContext: WitnessContext | undefined;
  /** The answer to every request while no client runs. */
  let absence = failure('witness-closed');
  let restartTimer: NodeJS.Timeout | undefined;
  /** Set from a timeout until the client's next message. A working client answers even if the witness does not. */
  let hangWatch: HangWatch | undefined;

  const stopHangWatch = (): void => {
    hangWatch?.stop();
    hangWatch = undefined;
  };

  /** SIGKILL ensures that this client sends nothing to the witness once its successor does. */
  const endChild = (answer: typeof absence): void => {
    child?.kill('SIGKILL');
    child?.stdin?.destroy();
    child = undefined;
    absence = answer;
    stopHangWatch();
    for (const finish of [...pending.values()]) finish(answer);
  };

  const replaceChild = (target: ChildProcess | undefined, reason: string): void => {
    if (child !== target) return;
    endChild(failure('witness-client-ended', { reason }));
    backoff.recordFailure();
    restartTimer = setTimeout(startChild, backoff.value());
    onExit?.(absence.problem);
  };

  const readAnswers = (from: ChildProcess): void => {
    let rest = '';
    from.stdout?.setEncoding('utf8').on('data', (chunk: string) => {
      if (child !== from) return;
      const lines = (rest + chunk).split('\n');
      rest = lines.pop() ?? '';
      if (rest.length > bufferBytesMax) return replaceChild(from, 'its message exceeds the size limit');
      for (const line of lines) {
        const message = parseFromClient(line);
        if (!message.ok) return replaceChild(from, `it sent an invalid message: ${message.problem.reason}`);
        stopHangWatch();
        pending.get(message.value.id)?.(message.value.answer);
      }
    });
  };

  const startChild = (): void => {
    let started: ChildProcess;
    try {
      started = spawn(process.execPath, [...nodeFlags, entry], {
        cwd: '/',
        env: childEnvironment,
        stdio: ['pipe', 'pipe', 'inherit'],
      });
    } catch (error) {
      // Node.js throws some errors of fork(2), such as ENOMEM, and emits the others.
      replaceChild(undefined, (error as Error).message);
      return;
    }
    child = started;
    sentContext = context?.();
    started.on('error', (error) => replaceChild(started, error.message));
    started.once('exit', (code, signal) => replaceChild(started, signal ?? `exit code ${code}`));
    started.stdin
      ?.on('error', () => undefined)
      .write(encodeLine({ type: 'open', configuration, identity, stateDirectory, context: sentContext }));
    readAnswers(started);
  };

  const watchSilentChild = (silent: ChildProcess): void => {
    hangWatch ??= watchForHang({
      sample: samplerOf(silent.pid),
      limits: hangLimits(hangMs),
      hangs: (reason) => replaceChild(silent, `no answer within ${hangMs} ms: ${reason}`),
    });
  };

  startChild();
  return {
    ask(request, timeoutMs, agreedId) {
      if (child !== undefined && (child.stdin?.writableLength ?? 0) > bufferBytesMax)
        replaceChild(child, 'it does not read its requests');
      const asked = child;
      if (asked === undefined) return Promise.resolve(absence);
      const id = ++lastId;
      return new Promise((resolve) => {
        const finish = (answer: WitnessAnswer): void => {
          clearTimeout(timer);
          pending.delete(id);
          resolve(answer);
        };
        const timer = setTimeout(() => {
          finish(failure('witness-timeout', { address: configuration.addresses.join(', ') }));
          watchSilentChild(asked);
        }, timeoutMs);
        pending.set(id, finish);
        const deadlineMs = monotonicMs() + timeoutMs - Math.min(timeoutMs * answerMargin.share, answerMargin.mostMs);
        const current = context?.();
        const changed = current === sentContext ? undefined : current;
        sentContext = current;
        asked.stdin?.write(encodeLine({ type: 'ask', id, request, deadlineMs, agreedId, context: changed }));
      });
    },
    close() {
      clearTimeout(restartTimer);
      endChild(failure('witness-closed'));
    },
  };
}
