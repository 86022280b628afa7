/**
 * Runs hooks for the daemon: the administrator's scripts in `rc.d`, and alert programs. Hooks of one queue run in
 * sequence, in parallel with other queues and with agents, so a slow hook delays only its own queue. The result of a
 * hook is logged and never affects a resource.
 *
 * It is part of the agent host, the separate process that runs external programs for the daemon.
 */
import { setTimeout as delay } from 'node:timers/promises';
import type { Problem } from '../../core/base/result.ts';
import { agentEnvironment } from '../../io/agents/agent-environment.ts';
import type { HostSettings } from '../../io/agents/host-settings.ts';
import { type ProcessResult, runAgentProcess } from '../../io/process/agent-process.ts';
import { resetOutOfMemoryScore } from '../../io/process/oom-score.ts';
import { summarizeOutput } from '../../io/process/output-summary.ts';
import type { HookCall } from '../../ports/agents.ts';
import type { LogLevel } from '../../ports/log.ts';

export interface HookRunner {
  /** Queues the hook in the queue that `call.queue` names. `ended` is also called if the hook is dropped. */
  submit(call: HookCall, ended?: () => void): void;
  /** Resolves when no hook is running or waiting, or when the time is up. */
  idleWithin(milliseconds: number): Promise<void>;
}

/** The limit on waiting hooks per queue. A takeover produces fewer than ten. */
export const hooksWaitingMax = 64;
/** The limit for the queue of an alert recipient, which in crm mode gets several alerts for each resource at once. */
export const alertsWaitingMax = 1024;
const idlePollMs = 20;

interface WaitingHook {
  readonly call: HookCall;
  readonly ended: (() => void) | undefined;
}

export function createHookRunner(
  settings: () => HostSettings,
  log: (level: LogLevel, message: Problem) => void,
): HookRunner {
  /** The waiting hooks of each queue. A queue is in the map only while one of its hooks is running. */
  const queues = new Map<string, WaitingHook[]>();

  const runQueue = async (name: string, waiting: WaitingHook[]): Promise<void> => {
    for (let next = waiting.shift(); next !== undefined; next = waiting.shift()) {
      logResult(next.call, await runHook(next.call, settings()), log);
      next.ended?.();
    }
    queues.delete(name);
  };

  return {
    submit(call, ended) {
      // Hooks that name no queue share one.
      const name = call.queue ?? '';
      const waiting = queues.get(name);
      const limit = name.startsWith('alert ') ? alertsWaitingMax : hooksWaitingMax;
      if (waiting !== undefined && waiting.length >= limit) {
        log('warning', { code: 'hook-dropped', fields: { hook: call.name ?? call.file, limit } });
        ended?.();
      } else if (waiting !== undefined) waiting.push({ call, ended });
      else {
        const first = [{ call, ended }];
        queues.set(name, first);
        void runQueue(name, first);
      }
    },
    async idleWithin(milliseconds) {
      for (let waitedMs = 0; queues.size > 0 && waitedMs < milliseconds; waitedMs += idlePollMs)
        await delay(idlePollMs);
    },
  };
}

function runHook(call: HookCall, settings: HostSettings): Promise<ProcessResult> {
  return runAgentProcess({
    file: call.file,
    args: call.args,
    // `hook` takes the place of the operation ID that marks an agent's processes.
    environment: { ...agentEnvironment(settings, 'hook'), ...call.environment },
    timeoutMs: call.timeoutMs,
    // The agent host may be protected from the OOM killer, and hooks must not inherit that protection.
    started: resetOutOfMemoryScore,
  }).ended;
}

function logResult(call: HookCall, result: ProcessResult, log: (level: LogLevel, message: Problem) => void): void {
  const hook = call.name ?? call.file;
  if (result.kind === 'exited' && result.exitCode === 0) return log('debug', { code: 'hook-done', fields: { hook } });
  const output =
    result.kind === 'not-started'
      ? result.reason
      : (summarizeOutput(result.output, result.errorOutput, result.secrets) ?? '');
  const how =
    result.kind === 'exited'
      ? `exit code ${result.exitCode}`
      : result.kind === 'signalled'
        ? `ended by ${result.signal}`
        : result.kind === 'timeout'
          ? `timed out after ${call.timeoutMs} ms and was killed`
          : 'it could not be run';
  // `said` is the most relevant line of the hook's output.
  log('warning', { code: 'hook-failed', fields: { hook, how, said: output } });
}
