/**
 * Turns the results of resource operations into alerts, for `watcher.ts`.
 *
 * In crm mode they are those of Pacemaker: every start, stop, promotion, demotion, migration, reload and notification,
 * under the ID from the CIB. A recurring monitor is reported when its result changes, which includes its first result.
 * A probe is reported unless it finds the resource stopped. In haresources mode a resource is named as it is written,
 * and a monitor is reported only when the core declares it failed, because the `status` of a script may be unreliable.
 *
 * The core manages each resource of crm mode as a group, and its promoted role as another, whose start is the promotion.
 */
import { instanceOf, promotedSuffix } from '../../core/config/crm-configuration.ts';
import { notInstalled } from '../../core/node/agents.ts';
import { findGroup } from '../../core/node/groups/find-group.ts';
import type { NodeState } from '../../core/node/state.ts';
import type { Operation, OperationResult } from '../../ports/agents.ts';
import type { ResourceAlert } from '../../protocol/alerts.ts';
import { remember } from './pending.ts';

/** The exit codes of the OCF Resource Agent API. */
const ocf = { success: 0, error: 1, notRunning: 7, promoted: 8, degraded: 190, degradedPromoted: 191 } as const;

/** The last result of each of a resource's monitors, by its interval and expected exit code. */
type MonitorResults = Map<string, string>;

interface Pending {
  readonly operation: Operation;
  /** `check` is a monitor of a running resource, and `stoppedCheck` one with `role=Stopped`. */
  readonly purpose: 'action' | 'check' | 'stoppedCheck' | 'probe';
  /** The resource's monitor results when the operation began. A start or stop replaces this map. */
  readonly monitors: MonitorResults;
}

export class OperationAlerts {
  readonly #node: () => NodeState;
  readonly #pending = new Map<number, Pending>();
  readonly #monitors = new Map<string, MonitorResults>();
  /** Haresources mode: the alert for the last `status` of each resource, if that did not find it running. */
  readonly #suspected = new Map<string, ResourceAlert>();

  constructor(node: () => NodeState) {
    this.#node = node;
  }

  began(operation: Operation): void {
    const { action, group, id } = operation;
    // Announcing an address is not an operation of an agent.
    if (action === 'announce') return;
    const instance = instanceOf(group);
    const isChange = action !== 'status' && action !== 'notify';
    const monitors: MonitorResults = (isChange ? undefined : this.#monitors.get(instance)) ?? new Map();
    remember(this.#monitors, instance, monitors);
    remember(this.#pending, id, { operation, purpose: this.#purposeOf(operation), monitors });
  }

  /** Returns the alert for this result, if it causes one. */
  ended(result: OperationResult): ResourceAlert | undefined {
    const pending = this.#pending.get(result.id);
    this.#pending.delete(result.id);
    if (pending === undefined) return undefined;
    if (pending.purpose === 'action') return this.#alertFor(pending, result, ocf.success);
    if (this.#node().options.crm === undefined) return this.#noteStatus(pending, result);
    if (pending.purpose !== 'probe') return this.#monitorAlert(pending, result);
    // The instance's own probe also tells whether it is promoted.
    if (isRole(pending.operation) || result.outcome === 'not-running') return undefined;
    return this.#alertFor(pending, result, ocf.notRunning);
  }

  /** Haresources mode: returns the alert for a resource that the core has declared failed. */
  declaredFailed(resource: string, isStopped: boolean): ResourceAlert {
    const node = this.#node().options.self;
    const exitCode = isStopped ? ocf.notRunning : ocf.error;
    const { intervalMs = 0, tookMs = 0 } = this.#suspected.get(resource) ?? {};
    const text = `${resource} on ${node} has failed`;
    return { kind: 'resource', node, resource, task: 'monitor', outcome: 'failed', exitCode, intervalMs, tookMs, text };
  }

  #noteStatus(pending: Pending, result: OperationResult): undefined {
    if (result.outcome === 'running') return;
    remember(this.#suspected, pending.operation.resource.written, this.#alertFor(pending, result, ocf.success));
  }

  #purposeOf({ action, group: key, index, id }: Operation): Pending['purpose'] {
    if (action !== 'status') return 'action';
    const group = findGroup(this.#node(), key);
    if (group?.stoppedCheck?.operation === id) return 'stoppedCheck';
    return group?.monitor.watches[index]?.check?.id === id ? 'check' : 'probe';
  }

  #monitorAlert(pending: Pending, result: OperationResult): ResourceAlert | undefined {
    const { operation, purpose, monitors } = pending;
    const instance = instanceOf(operation.group);
    // The resource has been started, stopped, promoted or demoted since, so the result is not that of its present role.
    if (this.#monitors.get(instance) !== monitors) return undefined;
    const role = findGroup(this.#node(), `${instance}${promotedSuffix}`)?.ownership;
    if (role === 'starting' || role === 'stopping') return undefined;
    const running = role === 'running' ? ocf.promoted : ocf.success;
    const alert = this.#alertFor(pending, result, purpose === 'stoppedCheck' ? ocf.notRunning : running);
    const monitor = `${alert.intervalMs} ${alert.targetExitCode}`;
    const summary = `${alert.outcome} ${alert.exitCode}`;
    if (monitors.get(monitor) === summary) return undefined;
    monitors.set(monitor, summary);
    return alert;
  }

  #alertFor({ operation, purpose }: Pending, result: OperationResult, targetExitCode: number): ResourceAlert {
    const { self: node, crm } = this.#node().options;
    const resource = crm === undefined ? operation.resource.written : instanceOf(operation.group);
    const task = taskOf(operation);
    const exitCode = exitCodeOf(operation, result);
    const outcome = outcomeOf(purpose, result, exitCode, targetExitCode);
    const detail = result.reason ?? (result.outcome === 'not-running' ? 'not running' : undefined);
    const why = detail === undefined || outcome === 'done' ? '' : ` (${detail})`;
    return {
      kind: 'resource',
      node,
      resource,
      task,
      outcome,
      exitCode,
      targetExitCode,
      intervalMs: operation.intervalMs ?? 0,
      tookMs: Math.max(0, Math.round((result.finishedUs - result.startedUs) / 1000)),
      text: `${resource} on ${node}: ${task} ${outcome}${why}`,
    };
  }
}

const isRole = ({ group }: Operation): boolean => group.endsWith(promotedSuffix);

function taskOf(operation: Operation): ResourceAlert['task'] {
  const { action } = operation;
  if (action === 'status' || action === 'announce') return 'monitor';
  if (action === 'start' && isRole(operation)) return 'promote';
  return action === 'stop' && isRole(operation) ? 'demote' : action;
}

/** Returns the OCF exit code. Built-in agents have no exit code, and init scripts have other codes. */
function exitCodeOf(operation: Operation, { outcome, exitCode }: OperationResult): number {
  if (outcome === 'done') return ocf.success;
  // The runner of built-in agents reports a promoted role with 0.
  if (outcome === 'running') return exitCode || (isRole(operation) ? ocf.promoted : ocf.success);
  // For a role, `not-running` also covers an instance that runs unpromoted, which exits with 0.
  if (outcome === 'not-running') return isRole(operation) ? (exitCode ?? ocf.notRunning) : ocf.notRunning;
  return exitCode ?? ocf.error;
}

function outcomeOf(
  purpose: Pending['purpose'],
  { outcome }: OperationResult,
  exitCode: number,
  targetExitCode: number,
): ResourceAlert['outcome'] {
  if (outcome === 'timeout' || outcome === 'unknown') return outcome;
  if (purpose === 'action') return outcome === 'done' ? 'done' : 'failed';
  // A probe has not failed if it finds the resource running, or its software missing on this node.
  if (purpose === 'probe') return outcome === 'running' || exitCode === notInstalled ? 'done' : 'failed';
  if (outcome === 'failed') return 'failed';
  const withoutDegraded = { [ocf.degraded]: ocf.success, [ocf.degradedPromoted]: ocf.promoted }[exitCode] ?? exitCode;
  return withoutDegraded === targetExitCode ? 'done' : 'failed';
}
