/**
 * Takes operations in, gives results out. Operations on one resource run one after another, resources run beside each
 * other, and no more than a few processes begin at a time. Own agents run in this process and wait for nobody.
 */

import type { GroupKey } from '../../core/base/types.ts';
import { instanceOf } from '../../core/config/crm-configuration.ts';
import { saysGone } from '../../core/node/agents.ts';
import type { Operation, OperationResult } from '../../ports/agents.ts';
import type { Clock } from '../../ports/clock.ts';
import type { HostSettings } from './host-settings.ts';
import type { Inventory } from './inventory.ts';
import { normalOutOfMemoryScore } from './oom-score.ts';
import { isStandIn } from './own-agents.ts';
import type { OwnResult, OwnRunner } from './own-runner.ts';
import { processRecord } from './process-identity.ts';
import { changedParameters } from './reload-runner.ts';
import { runScript, type ScriptResult, type ScriptRun } from './script-runner.ts';
import { forgetStandIn, standInRefusal } from './stand-in-marks.ts';
import { createTurns } from './turns.ts';

export interface ExecutorSystem {
  readonly clock: Clock;
  readonly inventory: Inventory;
  readonly own: OwnRunner;
  settings(): HostSettings;
  /** Prefix that makes operation tokens unique beyond this process. */
  readonly tokenPrefix: string;
  /** A process that has run for so long holds up no other. */
  readonly longAfterMs?: number;
}

export type Answer = (result: OperationResult) => void;

export interface Executor {
  submit(operation: Operation, answer: Answer): void;
  /** Overtakes everything else on these resources; own agents only. */
  release(operations: readonly Operation[], answer: Answer): void;
  /** Drops what waits and kills what runs (`releaseAll` of own agents goes first, it is quicker). */
  killInFlight(): void;
  isBusy(): boolean;
  /** Groups of which anything waits or runs. */
  busyGroups(): ReadonlySet<GroupKey>;
}

interface Waiting {
  readonly operation: Operation;
  readonly answer: Answer;
}

interface Lane {
  readonly waiting: Waiting[];
  current?: Current;
}

interface Current {
  readonly operation: Operation;
  /** The resource was held already as this operation began. */
  readonly heldBefore: boolean;
  /** By its status alone: nothing has started it here. */
  readonly wasFound: boolean;
  script?: ScriptRun;
  /** A release has overtaken it. */
  superseded: boolean;
  /** Why what still waits for a process must not run any more: the guardian has acted (S2), or a change goes first. */
  cancelled: string | undefined;
}

const maximumProcesses = 8;
const defaultLongAfterMs = 1000;
/** Bounds a mad caller; a real daemon has at most one operation a resource outstanding. */
const maximumWaiting = 64;
const byGuardian = 'stopped by the guardian';
const byChange = 'overtaken by another call';

export function createExecutor(system: ExecutorSystem): Executor {
  const lanes = new Map<string, Lane>();
  const turns = createTurns(maximumProcesses, system.longAfterMs ?? defaultLongAfterMs);
  let tokens = 0;

  const laneOf = (operation: Operation): Lane => {
    const key = laneKey(operation);
    const lane = lanes.get(key) ?? { waiting: [] };
    lanes.set(key, lane);
    return lane;
  };

  const advance = async (lane: Lane, key: string): Promise<void> => {
    if (lane.current !== undefined) return;
    for (let next = lane.waiting.shift(); next !== undefined; next = lane.waiting.shift()) {
      await perform(lane, next);
    }
    lanes.delete(key);
  };

  const perform = async (lane: Lane, { operation, answer }: Waiting): Promise<void> => {
    const heldBefore = system.inventory.holds(operation);
    const wasFound = system.inventory.entryOf(operation)?.found === true;
    const current: Current = { operation, heldBefore, wasFound, superseded: false, cancelled: undefined };
    lane.current = current;
    const startedUs = system.clock.nowUs();
    tokens += 1;
    const token = `${system.tokenPrefix}.${tokens}`;
    const records =
      !['announce', 'notify'].includes(operation.action) &&
      !(operation.action === 'status' && system.own.serves(operation));
    if (records) system.inventory.begin(operation, token);
    const { gone, ...result } = await answered(operation, () => carryOut(current, operation, token));
    if (records && !current.superseded)
      system.inventory.end(operation, result.outcome, gone || (operation.endsHold === true && saysGone(result)));
    delete lane.current;
    answer({ id: operation.id, ...result, startedUs, finishedUs: system.clock.nowUs() });
  };

  const carryOut = async (current: Current, operation: Operation, token: string): Promise<OwnResult> => {
    if (system.own.releasesAtOnce(operation)) return callAgent(current, operation, token);
    const settings = system.settings();
    if (!isStandIn(operation.resource, settings)) return callAgent(current, operation, token);
    const refused = standInRefusal(settings.agentStateDir, operation, current.heldBefore && !current.wasFound);
    if (refused !== undefined) return { ...refused, gone: false };
    const result = await callAgent(current, operation, token);
    if (operation.action === 'stop' && result.outcome === 'done') forgetStandIn(settings.agentStateDir, operation);
    return result;
  };

  /** `undefined`: nobody knows with which parameters it runs. */
  const changedSinceStart = (operation: Operation): readonly string[] | undefined => {
    const held = system.inventory.entryOf(operation);
    const { calls = {} } = system.settings();
    const former = calls[held?.resource.args[0] ?? ''];
    const next = calls[operation.resource.args[0] ?? ''];
    return held?.state !== 'running' || former === undefined || next === undefined
      ? undefined
      : changedParameters(former, next);
  };

  const callAgent = async (current: Current, operation: Operation, token: string): Promise<OwnResult> => {
    const changed = operation.action === 'reload-agent' ? changedSinceStart(operation) : [];
    if (changed === undefined) return { outcome: 'failed', reason: 'it is not known what runs', gone: false };
    // The configuration says the same in other words.
    if (operation.action === 'reload-agent' && changed.length === 0) return { outcome: 'done', gone: false };
    if (system.own.serves(operation)) return system.own.run(operation);
    if (operation.action === 'announce') return { outcome: 'done', gone: false } as const;
    // One that was overtaken has nothing left to do, and what overtook it waits behind it.
    const canWait = (): boolean => operation.action === 'status' && current.cancelled === undefined;
    const endTurn = await turns.take(canWait);
    try {
      if (current.superseded) return { outcome: 'failed', reason: 'superseded', gone: false } as const;
      if (current.cancelled !== undefined)
        return { ...notRun(operation, current.cancelled), gone: !current.heldBefore };
      const proven = system.inventory.statusSeenRunning(operation);
      const started = (pid: number): void => {
        const startTime = processRecord(pid)?.startTime ?? 0;
        normalOutOfMemoryScore(pid);
        system.inventory.processStarted(operation, token, { pid, startTime });
      };
      current.script = runScript(operation, system.settings(), token, proven, started, changed);
      const result = withoutAgent(current, await current.script.result);
      const wasKilled = current.cancelled === byGuardian && result.outcome === 'timeout';
      return wasKilled ? { ...result, ...notRun(operation, byGuardian) } : result;
    } finally {
      endTurn();
    }
  };

  const refuseWaiting = (lane: Lane, reason: string): void => {
    for (const { operation, answer } of lane.waiting.splice(0)) answer(refusal(system.clock, operation, reason));
  };

  /** Nobody waits for a script's status that is asked now and then: whatever else its agent is called for goes first. */
  const overtakeStatus = (lane: Lane): void => {
    const statuses = lane.waiting.filter(({ operation }) => operation.action === 'status');
    lane.waiting.splice(0, lane.waiting.length, ...lane.waiting.filter((each) => !statuses.includes(each)));
    for (const { operation, answer } of statuses) answer(refusal(system.clock, operation, byChange));
    if (lane.current?.operation.action === 'status') cancel(lane.current, byChange);
  };

  const cancel = (current: Current, reason: string): void => {
    current.cancelled = reason;
    current.script?.kill();
  };

  return {
    submit(operation, answer) {
      const lane = laneOf(operation);
      const isQuestion = operation.action === 'status' || operation.action === 'announce';
      if (!isQuestion && !system.own.serves(operation)) overtakeStatus(lane);
      if (lane.waiting.length >= maximumWaiting)
        return answer(refusal(system.clock, operation, 'too many operations are waiting'));
      lane.waiting.push({ operation, answer });
      void advance(lane, laneKey(operation));
    },

    release(operations, answer) {
      for (const operation of operations) {
        const lane = laneOf(operation);
        refuseWaiting(lane, 'overtaken by a release');
        // What is under way can no longer touch the network, and must not write its end over that of the release.
        if (lane.current !== undefined) lane.current.superseded = true;
        system.own.cancel(operation);
        void releaseOne(lane, operation, answer);
      }
    },

    killInFlight() {
      for (const lane of lanes.values()) {
        refuseWaiting(lane, byGuardian);
        if (lane.current === undefined) continue;
        cancel(lane.current, byGuardian);
        // Addresses have been released by now; what of the others still starts must not go on.
        const { operation } = lane.current;
        if (system.own.serves(operation) && !system.own.releasesAtOnce(operation)) system.own.cancel(operation);
      }
    },

    isBusy: () => lanes.size > 0,

    busyGroups() {
      const groups = new Set<GroupKey>();
      for (const { current, waiting } of lanes.values())
        for (const { operation } of current === undefined ? waiting : [current, ...waiting])
          groups.add(operation.group);
      return groups;
    },
  };

  async function releaseOne(lane: Lane, operation: Operation, answer: Answer): Promise<void> {
    const startedUs = system.clock.nowUs();
    const overtook = lane.current !== undefined;
    const { gone, ...result } = await answered(operation, () => system.own.run(operation, true));
    system.inventory.end(operation, result.outcome, gone);
    answer({ id: operation.id, ...result, startedUs, finishedUs: system.clock.nowUs() });
    // A command that was already running (fallback without netlink) may have configured the address after all.
    if (overtook) lane.waiting.unshift({ operation, answer: () => undefined });
    void advance(lane, laneKey(operation));
  }
}

/** An agent is called once at a time, for an instance and for its role. */
const laneKey = ({ group, resource }: Operation): string =>
  `${instanceOf(group)} ${resource.kind === 'call' ? instanceOf(resource.written) : resource.written}`;

function refusal(clock: Clock, operation: Operation, reason: string): OperationResult {
  const nowUs = clock.nowUs();
  return { id: operation.id, ...notRun(operation, reason), startedUs: nowUs, finishedUs: nowUs };
}

/** An operation that the guardian has ended is `unknown`: it is no failure of the resource, and must not be counted as one. */
function notRun(operation: Operation, reason: string): Pick<OperationResult, 'outcome' | 'reason'> {
  return { outcome: operation.action === 'status' || reason === byGuardian ? 'unknown' : 'failed', reason };
}

/** A fault in one operation is that operation's failure: everything else here must go on, above all releases. */
async function answered(operation: Operation, work: () => Promise<OwnResult>): Promise<OwnResult> {
  try {
    return await work();
  } catch (error) {
    return { ...notRun(operation, `fault in the agent host: ${String(error)}`), gone: false };
  }
}

/**
 * An agent that could not be called started nothing: the resource is not held, and a stop of what is not held has
 * nothing to do. A missing agent of something that runs is another matter: that stop has failed (S9).
 */
function withoutAgent(
  { operation, heldBefore }: Current,
  { notCalled, ...result }: ScriptResult,
): Omit<ScriptResult, 'notCalled'> & { readonly gone: boolean } {
  if (notCalled === undefined || heldBefore) return { ...result, gone: false };
  return { ...result, outcome: operation.action === 'stop' ? 'done' : result.outcome, gone: true };
}
