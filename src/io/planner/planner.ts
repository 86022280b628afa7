/**
 * The daemon's side of the planner: starts it as a child process, and exchanges the messages of `messages.ts` with it.
 * The planner is restarted if it exits or hangs, but not while it is merely slow (`hang-watch.ts`). Restarts back off,
 * so that a configuration that crashes it cannot use up the CPU.
 *
 * The planner is the process in crm mode that stores the CIB and runs the scheduler. The daemon sends it the state of
 * both nodes (a question), and gets back the actions to perform (a plan).
 */

// The planner is a supervised co-process, not a command that is awaited, so execa is not used.
import { type ChildProcess, spawn } from 'node:child_process';
import type { ClientAccess } from '../../core/config/runtime/client-access.ts';
import type { CrmQuestion } from '../../core/node/crm-plan.ts';
import type { PairState, PendingAttribute, Planner, PlannerHandlers } from '../../ports/planner.ts';
import { createBackoff } from '../system/backoff.ts';
import { type HangWatch, type HangWatchOptions, hangLimits, samplerOf, watchForHang } from '../system/hang-watch.ts';
import { childEnvironment } from '../system/process-environment.ts';
import { productFile } from '../system/product-files.ts';
import { raiseStartPriority } from '../system/start-priority.ts';
import { parseFromPlanner } from './message-schemas.ts';
import { encodePlannerLine, type FromPlanner, type ToPlanner } from './messages.ts';

export interface PlannerOptions {
  /** The directory of the configuration store. */
  readonly directory: string;
  readonly node: string;
  readonly peer: string | undefined;
  /** The directory for `cib.sock`, and who may use that socket. */
  readonly runDir: string;
  readonly access: ClientAccess;
  /** The path of the planner's program. */
  readonly entry?: string;
  readonly answerTimeoutMs?: number;
  readonly restartDelayMs?: number;
}

const defaultAnswerTimeoutMs = 20_000;
const defaultRestartDelayMs = 1000;
const shortRunMs = 10_000;
const longestPauseMs = 16_000;
/** A plan of the largest configuration has about 1 MB. */
const lineBytesMax = 64 << 20;
/** The planner works only occasionally, so the optimizing compiler would cost more time and memory than it saves. */
const nodeFlags = [
  '--single-threaded',
  '--no-opt',
  '--max-semi-space-size=1',
  '--expose-gc',
  '--compact-on-every-full-gc',
  '--initial-old-space-size=12',
  '--heap-growing-percent=25',
  '--no-warnings',
];

export function createPlanner(options: PlannerOptions): Planner {
  const { answerTimeoutMs = defaultAnswerTimeoutMs, restartDelayMs = defaultRestartDelayMs } = options;
  const entry = options.entry ?? productFile('dist/bin/planner.js');
  let handlers: PlannerHandlers | undefined;
  let child: ChildProcess | undefined;
  /** Set while a plan is outstanding. */
  let planWatch: HangWatch | undefined;
  /** Set while a planner runs. Commands and the peer's commits need the planner even when no plan is outstanding. */
  let pingWatch: HangWatch | undefined;
  /**
   * The pause before the restart of a planner that ran for less than `shortRunMs`. By default it is 1 s for the first
   * three such runs, and then 2, 4, 8 and 16 s. The count begins anew after 30 s without one.
   */
  const backoff = createBackoff({
    none: restartDelayMs,
    first: 2 * restartDelayMs,
    most: longestPauseMs,
    free: 3,
    quietMs: 30_000,
  });
  let restartTimer: NodeJS.Timeout | undefined;
  /**
   * Whether the peer is reachable or fenced, which the replication of the CIB depends on. It is repeated to each new
   * planner.
   */
  let pair: PairState | undefined;
  /** A request for a plan that was made while no planner was running. */
  let unsentQuestion: CrmQuestion | undefined;
  /**
   * The changes of permanent attributes that agents have requested. They are repeated to each new planner until it
   * reports them as `settled`, that is, committed or rejected.
   */
  let pendingAttributes: readonly PendingAttribute[] = [];
  let startedAtMs = 0;

  const send = (message: ToPlanner): void => {
    if (child?.stdin == null) return;
    child.stdin.write(encodePlannerLine(message));
    // A planner that leaves this much unread has stopped reading, and the buffer must not grow without limit. Its exit
    // event triggers the restart, in a later iteration of the event loop and so outside the caller's step.
    if (child.stdin.writableLength > lineBytesMax) child.kill('SIGKILL');
  };

  const stopWaiting = (): void => {
    planWatch?.stop();
    planWatch = undefined;
  };

  const watch = (target: ChildProcess, options: Pick<HangWatchOptions, 'ask'> = {}): HangWatch =>
    watchForHang({
      ...options,
      sample: samplerOf(target.pid),
      // The planner hangs once it has been stopped, has slept, or has used the CPU for this long without answering.
      limits: hangLimits(answerTimeoutMs),
      hangs: (reason) => killChild(target, `no answer within ${answerTimeoutMs} ms: ${reason}`),
    });

  const startChild = (): void => {
    restartTimer = undefined;
    startedAtMs = performance.now();
    const started = spawn(
      process.execPath,
      [...nodeFlags, entry, options.directory, options.node, ...(options.peer === undefined ? [] : [options.peer])],
      {
        cwd: '/',
        env: childEnvironment,
        stdio: ['pipe', 'pipe', 'inherit'],
      },
    );
    child = started;
    pingWatch = watch(started, { ask: () => send({ type: 'ping' }) });
    // The planner gets nice -20 and keeps it after its start, because a takeover can wait for a plan.
    if (started.pid !== undefined) raiseStartPriority(started.pid);
    started.stdin.on('error', () => undefined);
    started.once('error', (error) => onChildGone(started, error.message));
    started.once('exit', (code, signal) => onChildGone(started, signal ?? `exit code ${code}`));
    let rest = '';
    started.stdout.setEncoding('utf8').on('data', (chunk: string) => {
      const lines = (rest + chunk).split('\n');
      rest = lines.pop() ?? '';
      if (rest.length > lineBytesMax) return killChild(started, 'its message exceeds the size limit');
      for (const line of lines) if (child === started) parseLine(line, started);
    });
    // Tells the planner to open `cib.sock`, over which commands read and change the CIB.
    send({ type: 'serve', runDir: options.runDir, access: options.access });
    if (pair !== undefined) send({ type: 'pair', pair });
    if (pendingAttributes.length > 0) send({ type: 'pendingAttributes', attributes: pendingAttributes });
    if (unsentQuestion !== undefined) ask(unsentQuestion);
  };

  const ask = (question: CrmQuestion): void => {
    const current = child;
    unsentQuestion = current === undefined ? question : undefined;
    if (current === undefined) return;
    planWatch ??= watch(current);
    send({ type: 'ask', question });
  };

  const parseLine = (line: string, from: ChildProcess): void => {
    const message = parseFromPlanner(line);
    if (message.ok) dispatch(message.value);
    else killChild(from, `it sent an invalid message: ${message.problem.reason}`);
  };

  /**
   * Passes a message to its handler. `configured` carries the daemon's part of a newly active CIB. `toPeer` carries a
   * message that replicates the CIB, which the daemon forwards to the peer's planner.
   */
  const dispatch = (message: FromPlanner): void => {
    if (message.type === 'configured') handlers?.configured(message.configured);
    else if (message.type === 'problem') handlers?.problem(message.problem);
    else if (message.type === 'toPeer') handlers?.toPeer(Buffer.from(message.body, 'base64'));
    else if (message.type === 'assessed') handlers?.assessed(message.id, message.outlook);
    else if (message.type === 'pong') pingWatch?.answered();
    else if (message.type === 'settled') handlers?.attributesSettled(message.ids);
    else if (message.type === 'requestSituation') {
      // A command such as crm_mon has asked the planner for the status, and only the daemon knows what runs where.
      const situation = handlers?.situation();
      send({ type: 'situation', id: message.id, ...(situation === undefined ? {} : { situation }) });
    } else if (message.type === 'planned') {
      stopWaiting();
      handlers?.planned(message.plan);
    }
  };

  const killChild = (target: ChildProcess, reason: string): void => {
    target.kill('SIGKILL');
    onChildGone(target, reason);
  };

  const onChildGone = (target: ChildProcess, reason: string): void => {
    if (child !== target) return;
    child = undefined;
    stopWaiting();
    pingWatch?.stop();
    if (handlers === undefined) return;
    // A planner that has run for a while did not crash because of its configuration, so it is restarted at once.
    const wasShort = performance.now() - startedAtMs < shortRunMs;
    if (wasShort) backoff.recordFailure();
    restartTimer = setTimeout(startChild, wasShort ? backoff.value() : 0);
    // A question that was already sent is not repeated to the new planner, so the daemon must ask again.
    handlers.lost(reason);
  };

  return {
    open(newHandlers) {
      handlers = newHandlers;
      startChild();
    },
    requestPlan: ask,
    requestOutlook(question, isTwoNode) {
      if (child === undefined) handlers?.assessed(question.id, undefined);
      else send({ type: 'assess', question, isTwoNode });
    },
    // Makes the planner read the CIB from disk again.
    reload: () => send({ type: 'reload' }),
    setPairState(status) {
      pair = status;
      send({ type: 'pair', pair });
    },
    setPendingAttributes(list) {
      pendingAttributes = list;
      send({ type: 'pendingAttributes', attributes: pendingAttributes });
    },
    fromPeer: (body) => send({ type: 'fromPeer', body: Buffer.from(body).toString('base64') }),
    close() {
      handlers = undefined;
      clearTimeout(restartTimer);
      stopWaiting();
      pingWatch?.stop();
      // The planner exits at the end of its input, and the daemon does not wait for that.
      child?.stdin?.end();
      child?.unref();
      child = undefined;
    },
  };
}
