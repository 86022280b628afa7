/**
 * Performs one operation on a resource that an external program serves: a Heartbeat resource script ("R1"), an LSB init
 * script, an OCF agent or a systemd unit. The executor calls it. It finds the program, runs it, and interprets the
 * result, all within the operation's timeout. As in Heartbeat, the status of an R1 or LSB script is queried before a
 * start, and a running resource is not started again.
 *
 * `token` is the operation's unique ID, which marks its processes. `statusSeenRunning` means that the resource's status
 * has reported "running" before. In crm mode a resource has the kind `call`, and its first argument names its agent and
 * parameters in the table `calls`. A fallback agent is an installed OCF agent that replaces a missing haresources
 * script.
 */
import { basename } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { failure, type Problem, type Result, success } from '../../core/base/result.ts';
import { agentEnvironment, ocfEnvironment } from '../../io/agents/agent-environment.ts';
import { isRole } from '../../io/agents/built-in/lookup.ts';
import { startDelayMsOf } from '../../io/agents/built-in/start-delay.ts';
import type { HostSettings } from '../../io/agents/host-settings.ts';
import { explainLookupFailure } from '../../io/agents/lookup-failures.ts';
import { readOcfParameters } from '../../io/agents/ocf-parameters.ts';
import { type AgentFile, findAgentFile, findCalledAgent } from '../../io/agents/script-lookup.ts';
import { explainShebangFault } from '../../io/agents/shebang.ts';
import { markerOf, setMarker } from '../../io/agents/start-markers.ts';
import { createSystemctl } from '../../io/agents/systemctl.ts';
import { containerUnits, engineStarters } from '../../io/agents/unit-drop-in.ts';
import { type AgentProcess, type ProcessResult, runAgentProcess } from '../../io/process/agent-process.ts';
import { summarizeOutput } from '../../io/process/output-summary.ts';
import { productFile } from '../../io/system/product-files.ts';
import type { Operation, OperationOutcome } from '../../ports/agents.ts';
import type { AgentCall } from '../../ports/planner.ts';
import { maskedUnitOf } from './masked-unit.ts';
import { runReload } from './reload-runner.ts';
import { verdictForScriptVersion } from './replaced-script.ts';
import { runRole } from './role-runner.ts';
import { RunningUnits } from './running-units.ts';
import { judgeStatus, type StatusVerdict } from './script-status.ts';
import { runUnit, stopUnitOfScript } from './unit-runner.ts';

export interface ScriptResult {
  readonly outcome: OperationOutcome;
  readonly exitCode?: number;
  readonly reason?: string;
  /** Nothing was done: the agent is missing or cannot be run, or it reports that its software is not installed. */
  readonly notCalled?: true;
}

export interface ScriptRun {
  readonly result: Promise<ScriptResult>;
  /** Kills the running program with its process group. */
  kill(): void;
}

const retryDelayMs = 100;
/** The OCF exit codes OCF_RUNNING_PROMOTED and OCF_ERR_INSTALLED. */
const runningPromoted = 8;
const notInstalled = 5;

interface Agent {
  /** The program, and the `convention` by which it is called. For a `unit`, `file` is the unit's name. */
  readonly found: AgentFile;
  readonly environment: Readonly<Record<string, string>>;
  readonly operation: Operation;
  /** The arguments before the action, for R1 scripts. */
  readonly args: readonly string[];
}

export function runScript(
  operation: Operation,
  settings: HostSettings,
  token: string,
  statusSeenRunning: boolean,
  /** Called for each process that the operation starts, so that the executor can record it. */
  started: (pid: number) => void,
  /** For `reload-agent`: the names of the changed parameters. */
  changed: readonly string[] = [],
): ScriptRun {
  let current: AgentProcess | undefined;
  let killed = false;
  const beginMs = performance.now() + startDelayMsOf(operation, settings);
  let deadline = beginMs + operation.timeoutMs;

  /**
   * Runs the agent. If the machine temporarily cannot create a process, every action but a status query is retried
   * until the timeout.
   */
  const call: Call = async (agent, action) => {
    for (;;) {
      const end = await callOnce(agent, action);
      const isLast = killed || deadline - performance.now() < retryDelayMs;
      if (end.kind !== 'not-started') return end;
      // The system's error is misleading if the `#!` line names a missing interpreter or has a Windows line ending.
      if (!end.isTransient) return { ...end, reason: explainShebangFault(agent.found.file) ?? end.reason };
      if (operation.action === 'status' || isLast) return end;
      await delay(retryDelayMs);
    }
  };

  const callOnce: Call = async (agent, action) => {
    // The start delay passes in short steps, so that `kill` ends it soon.
    while (!killed && performance.now() < beginMs) await delay(Math.min(retryDelayMs, beginMs - performance.now()));
    // After `kill`, no further process is started. The result is that of a process that was killed.
    if (killed) return { kind: 'timeout', output: '', errorOutput: '' };
    current = runAgentProcess({
      // `systemctl` is searched for in the agents' PATH.
      file: agent.found.convention === 'unit' ? 'systemctl' : agent.found.file,
      args: typeof action === 'string' ? argumentsFor(agent, action) : action,
      environment: agent.environment,
      timeoutMs: Math.max(1, deadline - performance.now()),
      started,
    });
    return current.ended;
  };

  const uncounted: Uncounted = async (work) => {
    const sinceMs = performance.now();
    const result = await work();
    deadline += performance.now() - sinceMs;
    return result;
  };

  return {
    result: perform(operation, settings, token, statusSeenRunning, changed, call, uncounted),
    kill() {
      killed = true;
      current?.kill();
    },
  };
}

/** `action` is an action of the agent, or the complete argument list for systemctl. */
type Call = (agent: Agent, action: string | readonly string[]) => Promise<ProcessResult>;

/** Runs `work` within the time that the operation has left, and then gives the operation that time back. */
type Uncounted = <Value>(work: () => Promise<Value>) => Promise<Value>;

async function perform(
  operation: Operation,
  settings: HostSettings,
  token: string,
  statusSeenRunning: boolean,
  changed: readonly string[],
  call: Call,
  uncounted: Uncounted,
): Promise<ScriptResult> {
  const lookedUp = callOf(operation, settings);
  if (!lookedUp.ok) return notCallable(operation, lookedUp.problem);
  const agentCall = lookedUp.value;
  const found =
    agentCall === undefined
      ? findAgentFile(operation.resource, settings)
      : findCalledAgent(operation.resource, agentCall, settings);
  if (!found.ok) return notCallable(operation, found.problem);
  const environment = environmentFor(found.value, operation, settings, token, agentCall);
  if ('problem' in environment) return notCallable(operation, environment.problem);
  const args = agentCall === undefined ? operation.resource.args : positional(agentCall);
  const agent: Agent = { found: found.value, environment: environment.variables, operation, args };
  const { convention } = agent.found;
  if (operation.action === 'reload-agent') {
    if (convention !== 'ocf') return { outcome: 'failed', reason: 'its script cannot reload parameters' };
    // This runs `reload-agent` only if the agent's meta-data offer it and mark every changed parameter as reloadable.
    return runReload(
      changed,
      (action) => call(agent, action),
      (end) => actionResult(operation, end),
    );
  }
  const { systemd } = settings;
  const marker = markerOf(operation.resource);
  if (systemd !== undefined && marker !== undefined && ['start', 'stop'].includes(operation.action))
    setMarker(systemd.runDir, marker, operation.action === 'start');
  const systemctl = createSystemctl((args) => call({ ...agent, found: { file: '', convention: 'unit' } }, args));
  // The timeout is meant for the unit. A slow reload of systemd must not fail its stop, for which a node is fenced.
  const manager = { ...systemctl, reload: () => uncounted(systemctl.reload) };
  const running = systemd && new RunningUnits(systemd.runtimeUnitDir, systemd.runDir, manager);
  if (convention === 'unit') {
    const result = await runUnit(operation, found.value.file, manager, running);
    if (operation.action !== 'stop' || result.outcome !== 'done' || !systemd) return result;
    const markers = [...engineStarters.keys()].flatMap((engine) => [
      ...containerUnits(systemd.runDir, engine).values(),
    ]);
    if (!markers.flat().includes(marker ?? '')) return result;
    // Containers run outside their unit's control group, so its stop may have left them running.
    const node: Agent = { ...agent, found: { file: process.execPath, convention: 'lsb' } };
    const rest = actionResult(
      operation,
      await call(node, [productFile('dist/bin/stray-containers.js'), systemd.runDir]),
    );
    return rest.outcome === 'done' ? result : rest;
  }
  if (convention === 'lsb') {
    // If its systemd unit is masked, Debian's init script does nothing and exits with 0. So systemctl is asked
    // directly.
    const unit = maskedUnitOf(found.value.file);
    if (unit !== undefined) return runUnit(operation, unit, manager);
  }
  if (convention === 'ocf' && isRole(operation)) {
    // The Promoted role is managed like a resource of its own: start is `promote`, and stop is `demote`.
    return runRole(
      operation,
      (action) => call(agent, action),
      (end) => actionResult(operation, end),
    );
  }
  if (operation.action === 'status') return statusOf(agent, call);
  // Only OCF agents have the `notify` action.
  if (operation.action === 'notify' && convention !== 'ocf') return { outcome: 'done' };
  // A service that a reload adds to a line of haresources has had no probe. Its start is `careful`: no client waits.
  const mayRunAlready = operation.careful === true && operation.resource.kind !== 'call';
  if (operation.action === 'start' && (convention !== 'ocf' || mayRunAlready)) {
    const before = await statusOf(agent, call);
    if (before.outcome === 'running') return { outcome: 'done', reason: 'it was running already' };
    if (before.outcome === 'timeout')
      return { ...before, reason: `its status action timed out. ${before.reason ?? ''}`.trim() };
  }
  const result = actionResult(operation, await call(agent, operation.action));
  if (convention === 'ocf' && result.exitCode === notInstalled) return { ...result, notCalled: true };
  if (convention === 'lsb' && operation.action === 'stop' && result.outcome === 'done' && running !== undefined) {
    const rest = await stopUnitOfScript(`${basename(found.value.file, '.sh')}.service`, manager, running);
    if (rest.outcome !== 'done') return rest;
  }
  const mayCheckStatus = operation.action === 'stop' && convention !== 'ocf' && statusSeenRunning;
  return mayCheckStatus && result.outcome === 'failed' ? recheckFailedStop(agent, result, call) : result;
}

/**
 * Queries the status after a failed stop, because many scripts fail to stop a service that has already died. Heartbeat
 * always trusts that status. Pairbeat does so only if the status has reported "running" before, to uphold S9 (a failed
 * stop blocks every start).
 */
async function recheckFailedStop(agent: Agent, failed: ScriptResult, call: Call): Promise<ScriptResult> {
  const status = await statusOf(agent, call);
  if (status.outcome !== 'not-running') return failed;
  const suffix = failed.reason === undefined ? '' : `: ${failed.reason}`;
  return { ...failed, outcome: 'done', reason: `its stop action failed, but its status is "stopped"${suffix}` };
}

async function statusOf(agent: Agent, call: Call): Promise<ScriptResult> {
  const { convention } = agent.found;
  const end = await call(agent, convention === 'ocf' ? 'monitor' : 'status');
  if (end.kind === 'not-started') return { outcome: 'unknown', reason: end.reason };
  const reason = summarizeOutput(end.output, end.errorOutput, end.secrets);
  if (end.kind === 'timeout') return withReason({ outcome: 'timeout' }, reason);
  if (end.kind === 'signalled') return { outcome: 'unknown', reason: `ended by ${end.signal}` };
  const { exitCode, output } = end;
  // R1 scripts are judged by their output and the others mainly by their exit code. If a script was replaced while the
  // resource ran, `verdictForScriptVersion` turns a doubtful "not running" into `unknown`.
  const rawVerdict: StatusVerdict = judgeStatus(convention, exitCode, output, end.errorOutput);
  const answer = { verdict: rawVerdict, exitCode, output: `${output}\n${end.errorOutput}` };
  const verdict =
    convention === 'ocf' ? rawVerdict : verdictForScriptVersion(agent.found.file, agent.operation, answer);
  if (verdict !== rawVerdict)
    return {
      outcome: verdict,
      exitCode,
      reason: `its script has been replaced, and the new status output is not recognized: ${reason ?? 'none'}`,
    };
  return withReason({ outcome: verdict, exitCode: end.exitCode }, reason);
}

function actionResult(operation: Operation, end: ProcessResult): ScriptResult {
  if (end.kind === 'not-started') {
    const result = { outcome: 'failed', reason: `it could not be run: ${end.reason}` } as const;
    return end.isTransient ? result : { ...result, notCalled: true };
  }
  const reason = summarizeOutput(end.output, end.errorOutput, end.secrets);
  if (end.kind === 'signalled') return { outcome: 'failed', reason: `ended by ${end.signal}` };
  if (end.kind === 'timeout') {
    const suffix = reason === undefined ? '' : ` Last output: ${reason}`;
    return { outcome: 'timeout', reason: `${operation.action} timed out after ${operation.timeoutMs} ms.${suffix}` };
  }
  const { exitCode } = end;
  // A start also succeeds if the instance is already running promoted.
  const isDone = exitCode === 0 || (exitCode === runningPromoted && operation.action === 'start');
  return withReason({ outcome: isDone ? 'done' : 'failed', exitCode }, reason);
}

/**
 * Returns the result for an agent that cannot be called. The resource's status is then unknown, and every other action
 * fails.
 */
function notCallable(operation: Operation, problem: Problem): ScriptResult {
  const outcome = operation.action === 'status' ? 'unknown' : 'failed';
  return { outcome, reason: explainLookupFailure(problem), notCalled: true };
}

function argumentsFor({ found, args }: Agent, action: string): string[] {
  return found.convention === 'r1' ? [...args, action] : [action];
}

/**
 * Looks up the agent and parameters of a crm-mode resource. The value is undefined for a haresources entry, which
 * contains its own arguments.
 */
function callOf({ resource }: Operation, { calls }: HostSettings): Result<AgentCall | undefined> {
  if (resource.kind !== 'call') return success(undefined);
  const call = calls?.[resource.args[0] ?? ''];
  return call === undefined ? failure('agent-call-unknown', { resource: resource.written }) : success(call);
}

/** Returns the arguments of a `heartbeat` class script, which are configured as parameters named `1`, `2` and so on. */
function positional({ parameters }: AgentCall): string[] {
  const args: string[] = [];
  for (let number = 1; parameters[number] !== undefined; number++) args.push(parameters[number]!);
  return args;
}

function environmentFor(
  found: AgentFile,
  operation: Operation,
  settings: HostSettings,
  token: string,
  agentCall: AgentCall | undefined,
): { readonly variables: Record<string, string> } | { readonly problem: Problem } {
  if (found.convention !== 'ocf') return { variables: agentEnvironment(settings, token) };
  const call = agentCall ?? fallbackCall(found, operation);
  if (call !== undefined) return { variables: ocfEnvironment(settings, token, operation, call.parameters, call) };
  // This is a haresources entry `OCF::type::instance`, whose parameters are in a file named after the instance.
  const parameters = readOcfParameters(settings.haDir, basename(found.file), operation.resource.args[0] ?? '');
  if (!parameters.ok) return { problem: parameters.problem };
  return { variables: ocfEnvironment(settings, token, operation, parameters.value) };
}

/**
 * Builds the call of a fallback OCF agent. The instance name is sanitized, because agents use it in file names and a
 * haresources entry may contain a path.
 */
function fallbackCall({ file, parameters }: AgentFile, { resource }: Operation): AgentCall | undefined {
  // Only a fallback agent comes with `parameters`. They are derived from the arguments of the missing script.
  if (parameters === undefined) return undefined;
  const instance = resource.written.replace(/[^A-Za-z0-9_.-]+/g, '_');
  return { resource: instance, class: 'ocf', type: basename(file), parameters };
}

function withReason(result: ScriptResult, reason: string | undefined): ScriptResult {
  return reason === undefined ? result : { ...result, reason };
}
