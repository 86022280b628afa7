/**
 * Detects what administrators want to be alerted about: the peer joining or being lost, resource operations, fencing,
 * attribute changes and alarms. It wraps the driver's journal, the interface that records the daemon's activity, and so
 * sees every event that enters the core and every effect that leaves it. It changes nothing, and `alerts.ts` sends the
 * alerts.
 *
 * The core is the daemon's pure logic: it takes events and returns effects, and does no I/O. The driver is the loop
 * around it. An alarm is a lasting problem that the status shows.
 */
import type { Problem } from '../../core/base/result.ts';
import type { Engine, EngineEffect, EngineEvent } from '../../core/engine.ts';
import { describe } from '../../messages/catalogue.ts';
import type { Operation, OperationResult } from '../../ports/agents.ts';
import type { Alert, ResourceAlert } from '../../protocol/alerts.ts';
import type { DriverJournal, DriverPorts } from '../driver/driver-ports.ts';

/**
 * Limits the operations and fencing attempts that are remembered until their result arrives. A node never has more in
 * progress.
 */
const pendingMax = 2000;

export class AlertWatcher {
  readonly #engine: Engine;
  readonly #send: (alert: Alert) => void;
  readonly #operations = new Map<number, Operation>();
  readonly #attempts = new Map<number, { readonly action: string; readonly target: string; readonly device: string }>();
  /** The alarms that have been reported, kept so that their end can be reported with the same text. */
  readonly #alarms = new Map<string, Problem>();
  #lastPeerState = '';

  constructor(engine: Engine, send: (alert: Alert) => void) {
    this.#engine = engine;
    this.#send = send;
  }

  /**
   * Returns a journal that forwards every call and inspects it. The driver calls `settled` when no event is waiting.
   */
  wrapJournal(journal: DriverJournal): DriverJournal {
    return {
      milestone: (record) => journal.milestone(record),
      event: (nowUs, event) => {
        journal.event(nowUs, event);
        this.#onEvent(event);
      },
      effect: (nowUs, effect) => {
        journal.effect(nowUs, effect);
        this.#onEffect(effect);
      },
      settled: (nowUs) => {
        journal.settled(nowUs);
        this.#compareAlarms();
      },
    };
  }

  /**
   * Wraps the listener for attribute changes, which bypass the journal because they can be frequent. Names that begin
   * with `#` are internal, and cause no alert.
   */
  wrapAttributeListener(next: DriverPorts['attributeChanged']): DriverPorts['attributeChanged'] {
    return (attribute) => {
      next?.(attribute);
      const { node, name, value = '' } = attribute;
      if (name.startsWith('#')) return;
      this.#send({ kind: 'attribute', node, name, value, text: `${name} of ${node} is ${value || 'unset'}` });
    };
  }

  #onEvent({ event }: EngineEvent): void {
    if (event.type === 'operationResult') this.#onOperationResult(event.result);
    if (event.type === 'fenceResult') {
      const attempt = this.#attempts.get(event.attempt);
      this.#attempts.delete(event.attempt);
      if (attempt === undefined) return;
      const { action, target, device } = attempt;
      // `confirmed` means that the fence device reported success.
      const succeeded = event.outcome === 'confirmed';
      const text = `${device} ${succeeded ? 'has fenced' : 'could not fence'} ${target} (${action}): ${event.outcome}`;
      this.#send({ kind: 'fencing', node: target, action, succeeded, text });
    }
  }

  /** A `clusterEvent` has the fields of a Heartbeat message: `t` is its type, and `st` the node's status. */
  #onEffect(effect: EngineEffect): void {
    if (effect.type === 'operation' && isChange(effect.operation))
      remember(this.#operations, effect.operation.id, effect.operation);
    else if (effect.type === 'fence') {
      const { attempt, action, target, device } = effect;
      remember(this.#attempts, attempt, { action, target, device });
    } else if (effect.type === 'log') this.#onLog(effect.message);
    else if (effect.type === 'clusterEvent' && effect.event.fields['t'] === 'status')
      this.#onPeerStatus(effect.event.fields['st'] ?? '');
  }

  /**
   * Derives alerts from the core's log messages. The result of a resource's `status` operation alone is not enough,
   * because only the core knows whether an agent's status is reliable.
   */
  #onLog({ code, fields }: Problem): void {
    const { self: node } = this.#engine.node.options;
    const group = String(fields['group']);
    if (code === 'group-running' || code === 'group-restarted')
      this.#send({ kind: 'group', node, group, text: `${group} runs on ${node}` });
    else if (code === 'resource-failed') {
      const resource = String(fields['resource']);
      // `said` is the monitor's result. The OCF codes are 7 for "not running" and 1 for a generic error.
      const exitCode = fields['said'] === 'not-running' ? 7 : 1;
      const text = `${resource} on ${node} has failed`;
      this.#send({ kind: 'resource', node, resource, task: 'monitor', outcome: 'failed', exitCode, tookMs: 0, text });
    }
  }

  /**
   * Reports a change of the peer's membership. A joining node is `up` first and then `active`; only `active` causes an
   * alert.
   */
  #onPeerStatus(status: string): void {
    const { peer } = this.#engine.node.options;
    if (status !== 'dead' && status !== 'active') return;
    const now = status === 'dead' ? 'lost' : 'member';
    if (now === this.#lastPeerState) return;
    this.#lastPeerState = now;
    this.#send({
      kind: 'node',
      node: peer,
      state: now,
      text: now === 'lost' ? `${peer} is dead or has left` : `${peer} has joined`,
    });
  }

  #onOperationResult(result: OperationResult): void {
    const operation = this.#operations.get(result.id);
    this.#operations.delete(result.id);
    if (operation === undefined) return;
    this.#send(resourceAlert(this.#engine.node.options.self, operation, result));
  }

  /** Sends an alert for each alarm that the core has raised or cleared since the last call. */
  #compareAlarms(): void {
    const { alarms, options } = this.#engine.node;
    if (alarms.size === 0 && this.#alarms.size === 0) return;
    const send = (problem: Problem, isOver: boolean): void => {
      const { what, advice } = describe(problem);
      const text = isOver ? `resolved: ${what}` : `${what}${advice === '' ? '' : ` -> ${advice}`}`;
      this.#send({ kind: 'alarm', node: options.self, code: problem.code, isOver, text });
    };
    for (const [name, { problem }] of alarms) {
      if (this.#alarms.has(name)) continue;
      this.#alarms.set(name, problem);
      send(problem, false);
    }
    for (const [name, problem] of this.#alarms) {
      if (alarms.has(name)) continue;
      this.#alarms.delete(name);
      send(problem, true);
    }
  }
}

function remember<Value>(pending: Map<number, Value>, id: number, value: Value): void {
  const [oldest] = pending.keys();
  if (pending.size >= pendingMax && oldest !== undefined) pending.delete(oldest);
  pending.set(id, value);
}

const isChange = ({ action }: Operation): boolean => action === 'start' || action === 'stop';

function resourceAlert(node: string, { action, resource }: Operation, result: OperationResult): ResourceAlert {
  const { outcome, startedUs, finishedUs, reason } = result;
  const done = outcome === 'done';
  const why = reason === undefined || done ? '' : ` (${reason})`;
  return {
    kind: 'resource',
    node,
    // `written` is the resource as the configuration spells it, such as `IPaddr2::10.0.0.1`.
    resource: resource.written,
    task: action === 'stop' ? 'stop' : 'start',
    outcome: done || outcome === 'timeout' || outcome === 'unknown' ? outcome : 'failed',
    // A result without an exit code, as after a timeout, is reported with OCF's code for success or for a generic
    // error.
    exitCode: result.exitCode ?? (done ? 0 : 1),
    tookMs: Math.max(0, Math.round((finishedUs - startedUs) / 1000)),
    text: `${resource.written} on ${node}: ${action} ${outcome}${why}`,
  };
}
