/**
 * Runs built-in agents (`resource-agents/`) inside the calling process, and provides their `AgentContext`. The agent
 * host uses it for every operation of such an agent, and the daemon for releasing addresses without a host.
 *
 * An operation can be cancelled at any moment, by an address release or by its timeout. From then on the network tools
 * in its context, and those that would begin a command or a request, throw, so that a start that was waiting cannot add
 * an address after the release.
 *
 * A built-in agent is Pairbeat's own implementation of an agent such as IPaddr2. The agent host is the separate process
 * that runs resource agents and outlives the daemon. The inventory is the agent host's list of the resources that it
 * has started and not stopped, which are called held.
 */

import {
  type AgentContext,
  type AgentResult,
  type BuiltInAgent,
  type MachineTools,
  type NetworkTools,
  ocf,
  type PacketFilter,
} from '../../../../resource-agents/context.ts';
import { builtInAgent } from '../../../../resource-agents/registry.ts';
import type { Problem, Result } from '../../../core/base/result.ts';
import type {
  AddressConflict,
  InventoryEntry,
  Operation,
  OperationOutcome,
  OperationResult,
} from '../../../ports/agents.ts';
import type { LogLevel } from '../../../ports/log.ts';
import { createPacketFilter } from '../../netfilter/packet-filter.ts';
import { agentEnvironment } from '../agent-environment.ts';
import type { HostSettings } from '../host-settings.ts';
import { inventoryKey } from '../inventory-key.ts';
import { type AgentLookupSettings, builtInAgentFor, instanceOf, isRole, parametersOf } from './lookup.ts';
import { createMachineTools } from './machine-tools.ts';
import { createSharedAgentState, type SharedAgentState } from './shared-state.ts';
import { startDelayMsOf } from './start-delay.ts';

export interface BuiltInRunnerSystem {
  readonly net: NetworkTools;
  nowUs(): number;
  haDir(): string;
  /** If absent, the default directories are used. */
  settings?(): Pick<HostSettings, 'initDir' | 'ocfRoot' | 'agentStateDir' | 'environment' | 'calls'>;
  /** Returns whether the address agents check that no other machine uses an address. */
  conflictCheck(): boolean;
  readonly filter?: PacketFilter;
  /** Returns the inventory. If absent, no resource counts as held. */
  entries?(): readonly InventoryEntry[];
  peerAddresses?(): readonly string[];
  pingAddresses?(): readonly string[];
  log(level: LogLevel, message: Problem): void;
  conflict(conflict: AddressConflict): void;
}

export type BuiltInResult = Pick<
  OperationResult,
  'outcome' | 'reason' | 'exitCode' | 'announcedUs' | 'unannounced' | 'conflictWith'
> & {
  /**
   * The start failed and left nothing running, or the agent could not be called at all. The agent host then need not
   * keep the resource in its inventory.
   */
  readonly gone: boolean;
};

export interface BuiltInRunner {
  /** Returns whether a built-in agent handles the resource, and not a script or an installed agent. */
  serves(operation: Pick<Operation, 'resource'>): boolean;
  /**
   * Returns whether an address agent serves the resource. Addresses are released at once, before anything else is
   * stopped, because the network would otherwise see them on both nodes.
   */
  isAddress(operation: Pick<Operation, 'resource'>): boolean;
  /** Returns whether the agent can apply new values of the `changed` parameters without a restart. */
  canReload(operation: Pick<Operation, 'resource'>, changed: readonly string[]): boolean;
  /** `urgent` marks a stop that must not wait for anything. */
  run(operation: Operation, urgent?: boolean): Promise<BuiltInResult>;
  /** Cancels the running start or stop of the resource, and the background tasks that it scheduled. */
  cancel(operation: Pick<Operation, 'group' | 'resource'>): void;
  /**
   * Called when a running resource gets another `inventoryKey`. Its background tasks, and the record that its stop has
   * begun, move to the new key.
   */
  renamed(former: string, present: string): void;
  /** Returns whether the resource's agent must be called when the network changes. */
  wantsRefresh(entry: Pick<InventoryEntry, 'resource'>): boolean;
  /** Lets the agent adapt to a change of the network. A start or stop that arrives meanwhile cancels it. */
  refresh(entry: InventoryEntry): Promise<void>;
  /** Runs work under the lock that the agents hold while they change addresses. */
  readonly exclusive: AgentContext['exclusive'];
  /** Runs the agents' exit tasks, before this process exits normally. */
  end(): Promise<void>;
}

const refreshTimeoutMs = 20_000;

/** Thrown inside an agent whose operation has been cancelled. */
class Cancelled extends Error {
  override readonly name = 'Cancelled';
}

/** The cancellable work of one operation: its background `timers`, and in `wake` the functions that end its sleeps. */
interface Attempt {
  cancelled: boolean;
  readonly timers: Set<NodeJS.Timeout>;
  readonly wake: Set<() => void>;
}

export function createBuiltInRunner(system: BuiltInRunnerSystem): BuiltInRunner {
  const attempts = new Map<string, Attempt>();
  const lookupSettings = (): AgentLookupSettings => ({
    ...(system.settings?.() ?? defaultSettings),
    haDir: system.haDir(),
  });
  const shared = createSharedAgentState({ ...system, lookupSettings });

  const cancel = (operation: Pick<Operation, 'group' | 'resource'>): void => {
    const attempt = attempts.get(inventoryKey(operation));
    if (attempt === undefined) return;
    attempt.cancelled = true;
    for (const timer of attempt.timers) clearTimeout(timer);
    for (const wake of attempt.wake) wake();
    attempts.delete(inventoryKey(operation));
  };

  return {
    serves: ({ resource }) => builtInAgentFor(resource, lookupSettings()) !== undefined,
    isAddress({ resource }) {
      const agent = builtInAgentFor(resource, lookupSettings());
      return agent !== undefined && builtInAgent(agent.description.name) === agent;
    },
    canReload({ resource }, changed) {
      const parameters = builtInAgentFor(resource, lookupSettings())?.description.parameters ?? [];
      return changed.every((name) => parameters.some((parameter) => parameter.name === name && parameter.reloadable));
    },
    cancel,
    exclusive: shared.exclusive,
    async run(operation, urgent = false) {
      const agent = builtInAgentFor(operation.resource, lookupSettings());
      const parameters = agent === undefined ? undefined : parametersOf(operation.resource, agent, lookupSettings());
      if (agent === undefined || parameters === undefined || !parameters.ok)
        return refusedParameters(agent, operation, parameters);
      // Only a start or a stop cancels earlier work. A status query or an announcement leaves the repeated
      // announcements of a start in place.
      const changesState = operation.action === 'start' || operation.action === 'stop';
      if (changesState) cancel(operation);
      const attempt: Attempt = { cancelled: false, timers: new Set(), wake: new Set() };
      if (changesState) attempts.set(inventoryKey(operation), attempt);
      const delayMs = startDelayMsOf(operation, lookupSettings());
      // A resource in `released` does not count as held, so that a refresh neither restores it after a stop nor sets
      // it up during its start delay.
      if (operation.action === 'stop' || delayMs > 0) shared.released.add(inventoryKey(operation));
      if (delayMs > 0 && !(await waitOut(delayMs, attempt)))
        return { outcome: 'failed', reason: 'cancelled', gone: false };
      if (operation.action === 'start') shared.released.delete(inventoryKey(operation));
      const context = contextFor(system, operation, parameters.value, attempt, shared, urgent);
      return withDeadline(attempt, operation, context, agent);
    },
    renamed(former, present) {
      const attempt = attempts.get(former);
      if (attempt !== undefined) attempts.set(present, attempt);
      attempts.delete(former);
      if (shared.released.delete(former)) shared.released.add(present);
    },
    wantsRefresh: ({ resource }) => builtInAgentFor(resource, lookupSettings())?.refresh !== undefined,
    async refresh(entry) {
      const agent = builtInAgentFor(entry.resource, lookupSettings());
      // A context needs an operation, so the refresh poses as a status query.
      const operation: Operation = { id: 0, ...entry, action: 'status', timeoutMs: refreshTimeoutMs };
      const parameters = agent === undefined ? undefined : parametersOf(entry.resource, agent, lookupSettings());
      if (agent?.refresh === undefined || parameters?.ok !== true || !shared.isHeld(entry)) return;
      const key = inventoryKey(entry);
      const attempt = attempts.get(key) ?? { cancelled: false, timers: new Set(), wake: new Set() };
      attempts.set(key, attempt);
      const context = contextFor(system, operation, parameters.value, attempt, shared, false);
      await runLater(attempt, () => agent.refresh!(context), system);
    },
    async end() {
      await Promise.allSettled([...shared.exitTasks.values()].map((task) => task()));
    },
  };
}

/** A longer time would make Node's timer fire at once. */
const longestTimerMs = 2 ** 31 - 1;

/** Waits for a start delay, which does not count against the timeout. Returns false if the attempt was cancelled. */
async function waitOut(delayMs: number, attempt: Attempt): Promise<boolean> {
  // `sleep` fails only when it is cancelled.
  await sleep(Math.min(delayMs, longestTimerMs), attempt).catch(() => undefined);
  return !attempt.cancelled;
}

/**
 * Runs the action and cancels the attempt at its timeout. The agent is not interrupted: the cancellation ends its
 * sleep, or takes effect when it next uses a tool.
 */
async function withDeadline(
  attempt: Attempt,
  operation: Operation,
  context: AgentContext,
  agent: BuiltInAgent,
): Promise<BuiltInResult> {
  let timedOut = false;
  const timer = setTimeout(() => {
    timedOut = true;
    attempt.cancelled = true;
    for (const wake of attempt.wake) wake();
  }, operation.timeoutMs);
  try {
    const answer = await invoke(agent, operation, context);
    const gone = operation.action === 'start' && answer.exitCode !== ocf.success && (await leftNothing(agent, context));
    return { ...resultOf(operation, answer), gone };
  } catch (error) {
    // An exception in the agent becomes a failed result, because the caller may be releasing addresses and must go on.
    if (!(error instanceof Cancelled))
      return { outcome: 'failed', reason: `internal error in the built-in agent: ${error}`, gone: false };
    return { outcome: timedOut ? 'timeout' : 'failed', reason: 'cancelled', gone: false };
  } finally {
    clearTimeout(timer);
  }
}

async function invoke(agent: BuiltInAgent, operation: Operation, context: AgentContext): Promise<AgentResult> {
  const { action } = operation;
  // Most built-in agents ignore clone notifications, and support neither live migration nor reloading.
  if (action === 'notify') return agent.extraActions?.[action]?.(context) ?? { exitCode: ocf.success };
  if (action === 'migrate_to' || action === 'migrate_from' || action === 'reload-agent')
    return agent.extraActions?.[action]?.(context) ?? { exitCode: ocf.unimplemented };
  if (isRole(operation)) return invokeRole(agent, action, context);
  // What remains is `start`, `stop`, or `announce`, which repeats the gratuitous ARP of an address.
  return action === 'status' ? agent.monitor(context) : agent[action](context);
}

/**
 * Performs an operation on the Promoted role: a start promotes, a stop demotes, and the role counts as running if
 * `monitor` reports the instance as promoted.
 */
async function invokeRole(
  agent: BuiltInAgent,
  action: Exclude<Operation['action'], 'notify'>,
  context: AgentContext,
): Promise<AgentResult> {
  if (action === 'announce') return { exitCode: ocf.success };
  if (action !== 'status') {
    const change = agent.extraActions?.[action === 'start' ? 'promote' : 'demote'];
    const changed = (await change?.(context)) ?? {
      exitCode: ocf.unimplemented,
      reason: 'The agent has no Promoted role.',
    };
    if (action === 'start' || changed.exitCode === ocf.success) return changed;
    // As for installed agents, a demotion has succeeded if the instance does not have the role afterwards.
    const { exitCode } = await invokeRole(agent, 'status', context);
    return exitCode === ocf.notRunning ? { exitCode: ocf.success } : changed;
  }
  const answer = await agent.monitor(context);
  if (answer.exitCode === ocf.promoted) return { ...answer, exitCode: ocf.success };
  return answer.exitCode === ocf.success ? { ...answer, exitCode: ocf.notRunning } : answer;
}

async function leftNothing(agent: BuiltInAgent, context: AgentContext): Promise<boolean> {
  return (await agent.monitor(context)).exitCode === ocf.notRunning;
}

function resultOf(operation: Operation, answer: AgentResult): Omit<BuiltInResult, 'gone'> {
  // `announcedUs` is when the address was announced, for the failover timeline. `conflictWith` is the hardware address
  // of another machine that answers for it.
  const { exitCode, reason, announcedUs, announceError, conflictWith } = answer;
  const { group, index, resource } = operation;
  return {
    outcome: outcomeOf(operation, exitCode),
    exitCode,
    ...(reason === undefined ? {} : { reason }),
    ...(announcedUs === undefined ? {} : { announcedUs }),
    ...(announceError === undefined ? {} : { unannounced: { group, index, resource, reason: announceError } }),
    ...(conflictWith === undefined ? {} : { conflictWith }),
  };
}

function outcomeOf(operation: Operation, exitCode: number): OperationOutcome {
  if (neverStarted(operation, exitCode)) return 'done';
  if (operation.action !== 'status') return exitCode === ocf.success ? 'done' : 'failed';
  if (exitCode === ocf.success || exitCode === ocf.promoted) return 'running';
  return exitCode === ocf.notRunning ? 'not-running' : 'failed';
}

/**
 * Returns whether a stop was refused for invalid haresources arguments, such as `300.1.1.1`. No start can have
 * succeeded with the same arguments, so the stop counts as done and does not block the group. This does not apply to
 * OCF parameters, which are read from a file that may have changed since the start.
 */
function neverStarted({ action, resource }: Operation, exitCode: number): boolean {
  return action === 'stop' && resource.kind === 'script' && exitCode === ocf.configured;
}

/** Returns the result for a resource without an agent or with unreadable parameters. The agent was not called. */
function refusedParameters(
  agent: BuiltInAgent | undefined,
  operation: Operation,
  parameters: Result<unknown> | undefined,
): BuiltInResult {
  const problem = parameters?.ok === false ? parameters.problem : undefined;
  const reason = problem === undefined ? 'no such agent' : (agent?.explain(problem) ?? problem.code);
  return { outcome: outcomeOf(operation, ocf.configured), exitCode: ocf.configured, reason, gone: true };
}

function contextFor(
  system: BuiltInRunnerSystem,
  operation: Operation,
  parameters: Readonly<Record<string, string>>,
  attempt: Attempt,
  shared: SharedAgentState,
  urgent: boolean,
): AgentContext {
  // Both are created on first use. An address start needs neither, and it is time-critical.
  let machine: MachineTools | undefined;
  let filter: PacketFilter | undefined;
  return {
    parameters,
    get machine() {
      machine ??= cancellableMachine(machineFor(operation, system), attempt);
      return machine;
    },
    // The task runs after the result has been sent, because starting a command blocks this process for some
    // milliseconds.
    detach: async (task) => void setImmediate(() => void runLater(attempt, () => logTaskProblem(task, system), system)),
    // `careful` is set on a start outside a takeover. An address agent then checks for a conflict before it adds the
    // address, and not in parallel.
    careful: operation.careful === true,
    conflictCheck: system.conflictCheck(),
    get isStartedHere() {
      return shared.isHeld(operation);
    },
    urgent,
    timeoutMs: operation.timeoutMs,
    // The parameters of the held resources of this type, for agents whose resources share state.
    held: () => shared.heldParametersOfType(operation.resource.type),
    peerAddresses: () => system.peerAddresses?.() ?? [],
    pingAddresses: () => system.pingAddresses?.() ?? [],
    // Values that an agent keeps between operations.
    memory: shared.memory,
    // Registers a task that `end` runs, or removes the task of that name.
    beforeExit(name, task) {
      if (task === undefined) shared.exitTasks.delete(name);
      else shared.exitTasks.set(name, task);
    },
    net: cancellableNetwork(system.net, attempt),
    get filter() {
      filter ??= cancellableFilter(system.filter ?? createPacketFilter(), attempt);
      return filter;
    },
    // `exclusive` is one lock for all agents, and `withLock` has a lock for each name.
    exclusive: shared.exclusive,
    withLock: shared.withLock,
    nowUs: system.nowUs,
    sleep: (milliseconds) => sleep(milliseconds, attempt),
    background(delayMs, task) {
      const timer = setTimeout(() => void runLater(attempt, task, system), delayMs);
      attempt.timers.add(timer);
    },
    log: (level, problem) => system.log(level, problem),
    conflict(hardwareAddress) {
      const { id, group, resource } = operation;
      system.conflict({ operationId: id, group, resource, hardwareAddress });
    },
  };
}

/** The settings for callers that pass none: the daemon without a host, commands, and tests. */
const defaultSettings = {
  initDir: '/etc/init.d',
  ocfRoot: '/usr/lib/ocf',
  agentStateDir: '/run/heartbeat/agents',
  environment: {},
};

function machineFor({ resource }: Operation, system: BuiltInRunnerSystem): MachineTools {
  const settings = system.settings?.() ?? defaultSettings;
  return createMachineTools({
    directory: settings.agentStateDir,
    instance: instanceOf(resource),
    // `own` takes the place of the operation ID that marks the processes of external agents.
    environment: agentEnvironment({ ...settings, haDir: system.haDir() }, 'own'),
  });
}

async function logTaskProblem(task: () => Promise<Problem | undefined>, system: BuiltInRunnerSystem): Promise<void> {
  const problem = await task();
  if (problem !== undefined) system.log('warning', problem);
}

async function runLater(
  attempt: Attempt,
  task: () => void | Promise<void>,
  system: BuiltInRunnerSystem,
): Promise<void> {
  if (attempt.cancelled) return;
  try {
    await task();
  } catch (error) {
    if (!(error instanceof Cancelled))
      system.log('error', { code: 'agent-background-failed', fields: { reason: String(error) } });
  }
}

function sleep(milliseconds: number, attempt: Attempt): Promise<void> {
  return new Promise((resolve, reject) => {
    const finish = (): void => {
      clearTimeout(timer);
      attempt.wake.delete(finish);
      if (attempt.cancelled) reject(new Cancelled());
      else resolve();
    };
    const timer = setTimeout(finish, milliseconds);
    attempt.wake.add(finish);
  });
}

/**
 * Only the tools that begin something throw after a cancellation. Recording and terminating processes must still work,
 * so that a stop finds what was started.
 */
function cancellableMachine(machine: MachineTools, attempt: Attempt): MachineTools {
  const guarded = cancellationGuard(attempt);
  return { ...machine, run: guarded(machine.run), launch: guarded(machine.launch), httpGet: guarded(machine.httpGet) };
}

function cancellableFilter(filter: PacketFilter, attempt: Attempt): PacketFilter {
  const guarded = cancellationGuard(attempt);
  return {
    load: guarded(filter.load),
    show: guarded(filter.show),
    setReceiveAddress: guarded(filter.setReceiveAddress),
    connections: guarded(filter.connections),
  };
}

const cancellationGuard =
  (attempt: Attempt) =>
  <Args extends readonly unknown[], Value>(call: (...args: Args) => Value) =>
  (...args: Args): Value => {
    if (attempt.cancelled) throw new Cancelled();
    return call(...args);
  };

function cancellableNetwork(net: NetworkTools, attempt: Attempt): NetworkTools {
  const guarded = cancellationGuard(attempt);
  return {
    links: guarded(net.links),
    addresses: guarded(net.addresses),
    routes: guarded(net.routes),
    addAddress: guarded(net.addAddress),
    deleteAddress: guarded(net.deleteAddress),
    setLinkUp: guarded(net.setLinkUp),
    sourceRoutes: guarded(net.sourceRoutes),
    setSourceRoute: guarded(net.setSourceRoute),
    deleteSourceRoute: guarded(net.deleteSourceRoute),
    addRoute: guarded(net.addRoute),
    deleteRoute: guarded(net.deleteRoute),
    announce: guarded(net.announce),
    probe: guarded(net.probe),
  };
}
