/**
 * Executes the operations (start, stop, status and so on) that the daemon or the guardian submits to the agent host,
 * and records them in the inventory. Operations on one resource run in sequence, and different resources run in
 * parallel.
 *
 * Scripts and installed agents are child processes, of which only a few start at a time (`process-slots.ts`). Built-in
 * agents run in this process and need no slot.
 *
 * The agent host is the separate process that runs resource agents. It outlives the daemon, and its guardian stops the
 * resources if the daemon dies or hangs. The inventory is the agent host's list of the resources that it has started
 * and not stopped, which are called held. In a result, `gone` means that the resource certainly does not run, so that
 * it leaves the inventory without a stop.
 *
 * `builtIn.serves` is true for a resource that a built-in agent handles. `builtIn.isAddress` is true if that resource
 * is also an IP address.
 */

import { ocf } from '../../../resource-agents/context.ts';
import type { GroupKey } from '../../core/base/types.ts';
import { instanceOf } from '../../core/config/crm-configuration.ts';
import { leaseEndedReason } from '../../core/lease/host-lease.ts';
import { isNotRunningResult } from '../../core/node/agents.ts';
import { isRole, usesFallbackAgent } from '../../io/agents/built-in/lookup.ts';
import type { BuiltInResult, BuiltInRunner } from '../../io/agents/built-in/runner.ts';
import { checkFallbackOperation, removeFallbackMarker } from '../../io/agents/fallback-markers.ts';
import type { HostSettings } from '../../io/agents/host-settings.ts';
import { resetOutOfMemoryScore } from '../../io/process/oom-score.ts';
import { processRecord } from '../../io/process/process-identity.ts';
import type { Operation, OperationResult } from '../../ports/agents.ts';
import type { Clock } from '../../ports/clock.ts';
import type { Inventory } from '../inventory/inventory.ts';
import { createProcessSlots } from './process-slots.ts';
import { changedParameters } from './reload-runner.ts';
import { roleStatusFrom } from './role-runner.ts';
import { runScript, type ScriptResult, type ScriptRun } from './script-runner.ts';

export interface ExecutorSystem {
  readonly clock: Clock;
  readonly inventory: Inventory;
  readonly builtIn: BuiltInRunner;
  settings(): HostSettings;
  /**
   * Each operation gets a token, an ID by which the next host finds its processes after a crash. This prefix makes the
   * tokens unique across hosts.
   */
  readonly tokenPrefix: string;
  /** Called immediately before an operation runs, also after a wait. Returns the reason why it must not. */
  admit?(operation: Operation): string | undefined;
  /** After this time a running process gives up its slot, so that it no longer delays others. */
  readonly longAfterMs?: number;
}

export type ResultCallback = (result: OperationResult) => void;

export interface Executor {
  submit(operation: Operation, onResult: ResultCallback): void;
  /** Stops resources ahead of every other operation on them. Only for built-in agents. */
  release(operations: readonly Operation[], onResult: ResultCallback): void;
  /**
   * Refuses all waiting operations and kills the running ones. The guardian calls it after `release`, which is quicker.
   */
  killInFlight(): void;
  isBusy(): boolean;
  /** Returns the groups that have a waiting or running operation. */
  busyGroups(): ReadonlySet<GroupKey>;
  /** Like `busyGroups`, without the operations that neither start nor stop anything, such as probes. */
  changingGroups(): ReadonlySet<GroupKey>;
}

interface WaitingOperation {
  readonly operation: Operation;
  readonly answer: ResultCallback;
  /** The result of a role's probe, if the probe of its instance has given it while this one waited. */
  known?: ScriptResult | undefined;
}

interface ResourceQueue {
  readonly waiting: WaitingOperation[];
  current?: RunningOperation;
}

interface RunningOperation {
  readonly operation: Operation;
  /** The resource was already in the inventory when this operation began. */
  readonly heldBefore: boolean;
  /** The resource was only found running by a probe; this node has not started it. */
  readonly wasFound: boolean;
  script?: ScriptRun;
  /** An address release has taken precedence over this operation. */
  superseded: boolean;
  /**
   * Why the operation must not run any more if it is still waiting for a slot: the guardian has acted, or it is a
   * status query and a state change has precedence.
   */
  cancelled: string | undefined;
  /** Kills this status query once the notification of a stop or demotion has waited long enough for it. */
  graceTimer?: NodeJS.Timeout;
}

const maximumProcesses = 8;
const defaultLongAfterMs = 1000;
/** The limit on waiting operations per resource. A correct daemon has at most one outstanding. */
const maximumWaiting = 64;
/**
 * How long the notification of a stop or demotion waits for a running monitor. It is short because a takeover waits for
 * these notifications. The operation's own timeout only begins with its process.
 */
const monitorGraceMs = 2000;
const cancelledByGuardian = 'stopped by the guardian';
const cancelledByRelease = 'cancelled because the address is being released';
const cancelledByChange = 'cancelled in favour of another operation';

export function createExecutor(system: ExecutorSystem): Executor {
  const queues = new Map<string, ResourceQueue>();
  const slots = createProcessSlots(maximumProcesses, system.longAfterMs ?? defaultLongAfterMs);
  let tokenCount = 0;

  const queueOf = (operation: Operation): ResourceQueue => {
    const key = queueKey(operation);
    const queue = queues.get(key) ?? { waiting: [] };
    queues.set(key, queue);
    return queue;
  };

  const runQueue = async (queue: ResourceQueue, key: string): Promise<void> => {
    if (queue.current !== undefined) return;
    for (let next = queue.waiting.shift(); next !== undefined; next = queue.waiting.shift()) {
      const refusal = system.admit?.(next.operation);
      if (refusal === undefined) await perform(queue, next);
      else next.answer(refusedResult(system.clock, next.operation, refusal));
    }
    queues.delete(key);
  };

  const perform = async (queue: ResourceQueue, waiting: WaitingOperation): Promise<void> => {
    const { operation, answer: onResult, known } = waiting;
    const heldBefore = system.inventory.holds(operation);
    const wasFound = system.inventory.entryOf(operation)?.found === true;
    const current: RunningOperation = { operation, heldBefore, wasFound, superseded: false, cancelled: undefined };
    queue.current = current;
    const startedUs = system.clock.nowUs();
    tokenCount += 1;
    const token = `${system.tokenPrefix}.${tokenCount}`;
    // Announcements, clone notifications and the status queries of built-in agents do not change what is held, so they
    // are not recorded. The status query of a script is recorded, so that the next host can find its process.
    const isRecorded =
      !['announce', 'notify'].includes(operation.action) &&
      !(operation.action === 'status' && system.builtIn.serves(operation));
    if (isRecorded) system.inventory.begin(operation, token);
    const { gone, ...result } =
      known === undefined
        ? await catchingFaults(operation, () => runCheckingFallback(current, operation, token))
        : { ...known, gone: false };
    clearTimeout(current.graceTimer);
    const [next] = queue.waiting;
    if (next !== undefined && !system.builtIn.serves(operation) && areProbesOfOneInstance(operation, next.operation))
      next.known = roleStatusFrom(result);
    if (isRecorded && !current.superseded)
      // `endsHold` marks the status query after a failed stop: "not running" then counts as stopped.
      system.inventory.end(
        operation,
        result.outcome,
        gone || (operation.endsHold === true && isNotRunningResult(result)),
      );
    delete queue.current;
    const wasInterrupted = current.superseded && result.outcome !== 'done';
    const reported = wasInterrupted ? notRunResult(operation, cancelledByRelease) : result;
    onResult({ id: operation.id, ...reported, startedUs, finishedUs: system.clock.nowUs() });
  };

  /**
   * Calls the agent. A fallback agent, which replaces a missing haresources script, may only handle what it started
   * itself.
   */
  const runCheckingFallback = async (
    current: RunningOperation,
    operation: Operation,
    token: string,
  ): Promise<BuiltInResult> => {
    if (system.builtIn.isAddress(operation)) return callAgent(current, operation, token);
    const settings = system.settings();
    if (!usesFallbackAgent(operation.resource, settings)) return callAgent(current, operation, token);
    // A start by the fallback leaves a marker file. A resource that this node started without one was started by the
    // script that is now missing. The fallback would wrongly report it as stopped, so its stop and status are refused.
    const refused = checkFallbackOperation(settings.agentStateDir, operation, current.heldBefore && !current.wasFound);
    if (refused !== undefined) return { ...refused, gone: false };
    const result = await callAgent(current, operation, token);
    if (operation.action === 'stop' && result.outcome === 'done')
      removeFallbackMarker(settings.agentStateDir, operation);
    return result;
  };

  /**
   * Returns the names of the parameters that have changed since the start, or undefined if those of the start are not
   * known.
   */
  const changedSinceStart = (operation: Operation): readonly string[] | undefined => {
    const held = system.inventory.entryOf(operation);
    // In crm mode, a resource's first argument names its agent and parameters in `calls`. The inventory still has the
    // name from the start, and the operation has the new one.
    const { calls = {} } = system.settings();
    const former = calls[held?.resource.args[0] ?? ''];
    const next = calls[operation.resource.args[0] ?? ''];
    return held?.state !== 'running' || former === undefined || next === undefined
      ? undefined
      : changedParameters(former, next);
  };

  const callAgent = async (current: RunningOperation, operation: Operation, token: string): Promise<BuiltInResult> => {
    const changed = operation.action === 'reload-agent' ? changedSinceStart(operation) : [];
    if (changed === undefined)
      return { outcome: 'failed', reason: 'the parameters of the running resource are not known', gone: false };
    // No parameter has changed, so there is nothing to reload.
    if (operation.action === 'reload-agent' && changed.length === 0) return { outcome: 'done', gone: false };
    if (system.builtIn.serves(operation)) {
      if (operation.action === 'reload-agent' && !system.builtIn.canReload(operation, changed))
        return { outcome: 'failed', reason: `its agent cannot reload ${changed.join(', ')}`, gone: false };
      const result = adjustForInvalidParameters(current, await system.builtIn.run(operation));
      const wasCancelled = current.cancelled === cancelledByGuardian && result.reason === 'cancelled';
      return wasCancelled ? { ...result, ...notRunResult(operation, cancelledByGuardian) } : result;
    }
    // `announce` repeats the gratuitous ARP of a built-in address agent. Scripts have no such action.
    if (operation.action === 'announce') return { outcome: 'done', gone: false } as const;
    // A status query has low priority for a slot. A cancelled one is served next, because the operation that cancelled
    // it is queued behind it.
    const canWait = (): boolean => operation.action === 'status' && current.cancelled === undefined;
    const releaseSlot = await slots.acquire(canWait);
    try {
      if (current.superseded) return { outcome: 'failed', reason: 'superseded', gone: false } as const;
      const refusal = current.cancelled ?? system.admit?.(operation);
      if (refusal !== undefined) return { ...notRunResult(operation, refusal), gone: !current.heldBefore };
      // A script's "stopped" after a failed stop is trusted only if that script has reported "running" before.
      const statusSeenRunning = system.inventory.statusSeenRunning(operation);
      const started = (pid: number): void => {
        // The start time lets the next host tell this process from a later one with the same ID.
        const startTime = processRecord(pid)?.startTime ?? 0;
        // The host may be protected from the OOM killer, and agents must not inherit that protection.
        resetOutOfMemoryScore(pid);
        system.inventory.processStarted(operation, token, { pid, startTime });
      };
      current.script = runScript(operation, system.settings(), token, statusSeenRunning, started, changed);
      const result = adjustForMissingAgent(current, await current.script.result);
      // The script runner reports a killed script as a timeout, which would count as a failure of the resource.
      const wasKilled = current.cancelled === cancelledByGuardian && result.outcome === 'timeout';
      return wasKilled ? { ...result, ...notRunResult(operation, cancelledByGuardian) } : result;
    } finally {
      releaseSlot();
    }
  };

  const refuseWaiting = (queue: ResourceQueue, reason: string): void => {
    for (const { operation, answer: onResult } of queue.waiting.splice(0))
      onResult(refusedResult(system.clock, operation, reason));
  };

  /**
   * Cancels the waiting and running status queries of a script, so that an operation that changes its state does not
   * wait for a periodic monitor. A notification or a reload lets a running one finish, because it may be halfway through
   * setting promotion scores. Only the notification of a stop or demotion limits that wait, to `monitorGraceMs`.
   */
  const cancelMonitors = (queue: ResourceQueue, { action, metaAttributes }: Operation): void => {
    const statuses = queue.waiting.filter(({ operation }) => operation.action === 'status');
    queue.waiting.splice(0, queue.waiting.length, ...queue.waiting.filter((waiting) => !statuses.includes(waiting)));
    for (const { operation, answer: onResult } of statuses)
      onResult(refusedResult(system.clock, operation, cancelledByChange));
    const { current } = queue;
    if (current?.operation.action !== 'status') return;
    // Without `script`, the query is still waiting for a slot.
    const waits = current.script !== undefined && (action === 'notify' || action === 'reload-agent');
    if (!waits) cancel(current, cancelledByChange);
    else if (action === 'notify' && ['stop', 'demote'].includes(metaAttributes?.['notify_operation'] ?? ''))
      current.graceTimer ??= setTimeout(() => cancel(current, current.cancelled ?? cancelledByChange), monitorGraceMs);
  };

  const cancel = (current: RunningOperation, reason: string): void => {
    current.cancelled = reason;
    current.script?.kill();
  };

  return {
    submit(operation, onResult) {
      const queue = queueOf(operation);
      const isReadOnly = operation.action === 'status' || operation.action === 'announce';
      if (!isReadOnly && !system.builtIn.serves(operation)) cancelMonitors(queue, operation);
      if (queue.waiting.length >= maximumWaiting)
        return onResult(refusedResult(system.clock, operation, 'too many operations are waiting'));
      queue.waiting.push({ operation, answer: onResult });
      void runQueue(queue, queueKey(operation));
    },

    release(operations, onResult) {
      for (const operation of operations) {
        const queue = queueOf(operation);
        refuseWaiting(queue, cancelledByRelease);
        // The running operation is cancelled below, and must not overwrite the release's entry in the inventory when it
        // ends.
        if (queue.current !== undefined) queue.current.superseded = true;
        system.builtIn.cancel(operation);
        void releaseOne(queue, operation, onResult);
      }
    },

    killInFlight() {
      for (const queue of queues.values()) {
        refuseWaiting(queue, cancelledByGuardian);
        if (queue.current === undefined) continue;
        cancel(queue.current, cancelledByGuardian);
        // Addresses have already been released. Operations of the other built-in agents are cancelled here.
        const { operation } = queue.current;
        if (system.builtIn.serves(operation) && !system.builtIn.isAddress(operation)) system.builtIn.cancel(operation);
      }
    },

    isBusy: () => queues.size > 0,

    busyGroups: () => groupsWith(() => true),

    changingGroups: () => groupsWith(({ action }) => !['status', 'announce', 'notify'].includes(action)),
  };

  function groupsWith(counts: (operation: Operation) => boolean): Set<GroupKey> {
    const groups = new Set<GroupKey>();
    for (const { current, waiting } of queues.values())
      for (const { operation } of current === undefined ? waiting : [current, ...waiting])
        if (counts(operation)) groups.add(operation.group);
    return groups;
  }

  async function releaseOne(queue: ResourceQueue, operation: Operation, onResult: ResultCallback): Promise<void> {
    const startedUs = system.clock.nowUs();
    const overtook = queue.current !== undefined;
    // `true` makes the stop urgent: the agent waits for nothing.
    const { gone, ...result } = await catchingFaults(operation, () => system.builtIn.run(operation, true));
    system.inventory.end(operation, result.outcome, gone);
    onResult({ id: operation.id, ...result, startedUs, finishedUs: system.clock.nowUs() });
    // Without netlink, an `ip` command that was already running may have added the address after all. So the stop is
    // repeated after it.
    if (overtook) queue.waiting.unshift({ operation, answer: () => undefined });
    void runQueue(queue, queueKey(operation));
  }
}

/**
 * A clone instance and its Promoted role share one queue, so that their agent is never called twice at a time.
 * `instanceOf` maps the role's name to that of the instance, and `call` is the kind of all resources in crm mode.
 */
const queueKey = ({ group, resource }: Operation): string =>
  `${instanceOf(group)} ${resource.kind === 'call' ? instanceOf(resource.written) : resource.written}`;

/**
 * Returns whether two neighbours in a queue probe an instance and then its Promoted role, with the same parameters. A
 * probe is a status query without an interval, and the first argument names the agent and its parameters.
 */
function areProbesOfOneInstance(first: Operation, next: Operation): boolean {
  const areProbes = [first, next].every(({ action, intervalMs = 0 }) => action === 'status' && intervalMs === 0);
  return areProbes && !isRole(first) && isRole(next) && first.resource.args[0] === next.resource.args[0];
}

function refusedResult(clock: Clock, operation: Operation, reason: string): OperationResult {
  const nowUs = clock.nowUs();
  return { id: operation.id, ...notRunResult(operation, reason), startedUs: nowUs, finishedUs: nowUs };
}

/**
 * Returns the result of an operation that did not run. One that the guardian, a release or the end of the lease
 * prevented is `unknown`, so that it does not count as a failure of the resource.
 */
function notRunResult(operation: Operation, reason: string): Pick<OperationResult, 'outcome' | 'reason'> {
  const isBlameless = [cancelledByGuardian, cancelledByRelease, leaseEndedReason].includes(reason);
  return { outcome: operation.action === 'status' || isBlameless ? 'unknown' : 'failed', reason };
}

/** Turns an exception into the failure of this one operation, so that the others go on, above all address releases. */
async function catchingFaults(operation: Operation, work: () => Promise<BuiltInResult>): Promise<BuiltInResult> {
  try {
    return await work();
  } catch (error) {
    return { ...notRunResult(operation, `internal error in the agent host: ${String(error)}`), gone: false };
  }
}

/**
 * Adjusts the result if the agent is missing or its software is not installed (`notCalled`). If the resource was not
 * held before, nothing has been started, and a stop succeeds. If it was held, the stop stays failed: S9 (a failed stop
 * blocks every start).
 */
function adjustForMissingAgent(
  { operation, heldBefore }: RunningOperation,
  { notCalled, ...result }: ScriptResult,
): Omit<ScriptResult, 'notCalled'> & { readonly gone: boolean } {
  if (notCalled === undefined || heldBefore) return { ...result, gone: false };
  return { ...result, outcome: operation.action === 'stop' ? 'done' : result.outcome, gone: true };
}

/**
 * Adjusts the result of a built-in agent that has refused its parameters, which it does before it changes anything. If
 * the resource was not held before, it has never been started here, so the stop after the failed start succeeds.
 * Otherwise a typo would get both nodes fenced. If it was held, the stop stays failed.
 */
function adjustForInvalidParameters({ operation, heldBefore }: RunningOperation, result: BuiltInResult): BuiltInResult {
  if (heldBefore || result.exitCode !== ocf.configured) return result;
  if (operation.action === 'stop') return { outcome: 'done', exitCode: ocf.success, gone: true };
  return operation.action === 'start' ? { ...result, gone: true } : result;
}
