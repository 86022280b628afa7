/**
 * Detects what administrators want to be alerted about: the peer joining or being lost, resource operations, fencing,
 * attribute changes, the witness's vote and alarms. It wraps the driver's journal, the interface that records the daemon's activity, and so
 * sees every event that enters the core and every effect that leaves it. It changes nothing, and `alerts.ts` sends the
 * alerts.
 *
 * The core is the daemon's pure logic: it takes events and returns effects, and does no I/O. The driver is the loop
 * around it. An alarm is a lasting problem that the status shows.
 */

import type { Problem } from '../../core/base/result.ts';
import { maskValue } from '../../core/base/secret.ts';
import { type Microseconds, usPerMs } from '../../core/base/types.ts';
import { instanceOf, promotedSuffix } from '../../core/config/crm-configuration.ts';
import type { Engine, EngineEffect, EngineEvent } from '../../core/engine.ts';
import type { AttributeValue } from '../../core/node/effects.ts';
import { describe } from '../../messages/catalogue.ts';
import type { Alert, WitnessAlert } from '../../protocol/alerts.ts';
import type { DriverJournal, DriverPorts } from '../driver/driver-ports.ts';
import { OperationAlerts } from './operation-alerts.ts';
import { remember } from './pending.ts';

interface Raised {
  readonly problem: Problem;
}

/** By the code of the log message. */
const witnessEvents: ReadonlyMap<string, WitnessAlert['event']> = new Map([
  ['witness-vote-won', 'won'],
  ['witness-vote-lost', 'outvoted'],
  ['lease-ended', 'expired'],
]);

export class AlertWatcher {
  readonly #engine: Engine;
  readonly #send: (alert: Alert) => void;
  readonly #operations: OperationAlerts;
  readonly #reports = new Set<string>();
  readonly #attempts = new Map<number, { readonly action: string; readonly target: string; readonly device: string }>();
  /** The alarms that have been reported, kept so that their end can be reported with the same text. */
  readonly #alarms = new Map<string, Problem>();
  #lastPeerState = '';

  constructor(engine: Engine, send: (alert: Alert) => void) {
    this.#engine = engine;
    this.#send = send;
    this.#operations = new OperationAlerts(() => engine.node);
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
        this.#compareAlarms(nowUs);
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
      const { node, name } = attribute;
      const value = attribute.value === undefined ? '' : maskValue(name, attribute.value);
      if (name.startsWith('#') || this.#isReport(attribute)) return;
      this.#send({ kind: 'attribute', node, name, value, text: `${name} of ${node} is ${value || 'unset'}` });
    };
  }

  /** Agents use private attributes named `pairbeat-...` for frequent reports. A deletion is not marked as private. */
  #isReport({ node, name, isHidden }: AttributeValue): boolean {
    const key = `${node} ${name}`;
    if (isHidden !== true || !/^(pairbeat|#host)-/.test(name)) return this.#reports.delete(key);
    this.#reports.add(key);
    return true;
  }

  #onEvent({ event }: EngineEvent): void {
    if (event.type === 'operationResult') {
      const alert = this.#operations.ended(event.result);
      if (alert !== undefined) this.#send(alert);
    }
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

  /** A `clusterEvent` has the fields of a Heartbeat message: `t` is its type, `st` the node's status, and `info` marks a ping node. */
  #onEffect(effect: EngineEffect): void {
    if (effect.type === 'operation') this.#operations.began(effect.operation);
    else if (effect.type === 'fence') {
      const { attempt, action, target, device } = effect;
      remember(this.#attempts, attempt, { action, target, device });
    } else if (effect.type === 'log') this.#onLog(effect.message);
    else if (
      effect.type === 'clusterEvent' &&
      effect.event.fields['t'] === 'status' &&
      effect.event.fields['info'] !== 'ping'
    )
      this.#onPeerStatus(effect.event.fields['st'] ?? '');
  }

  /**
   * Derives alerts from the core's log messages. The result of a resource's `status` operation alone is not enough,
   * because only the core knows whether an agent's status is reliable.
   */
  #onLog({ code, fields }: Problem): void {
    const { self: node } = this.#engine.node.options;
    const event = witnessEvents.get(code);
    if (event !== undefined) this.#send({ kind: 'witness', node, event, text: describe({ code, fields }).what });
    else if (code === 'group-running' || code === 'group-restarted') {
      // In crm mode, the promoted role of a resource is a group of its own.
      const key = String(fields['group']);
      const group = instanceOf(key);
      // Otherwise the return of a replica reads like a failback.
      const isCopy = this.#engine.node.groups.some((one) => one.configuration.key === key + promotedSuffix);
      const news = group === key ? `${isCopy ? 'an instance of ' : ''}${group} runs` : `${group} is promoted`;
      this.#send({ kind: 'group', node, group, text: `${news} on ${node}` });
    } else if (code === 'resource-failed') {
      // `said` is the monitor's result.
      this.#send(this.#operations.declaredFailed(String(fields['resource']), fields['said'] === 'not-running'));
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

  /** Sends an alert for each alarm that the core has raised or cleared since the last call. */
  #compareAlarms(nowUs: Microseconds): void {
    const { node, lease, transport } = this.#engine;
    const { options } = node;
    const lost = lease.witness.problem && { problem: { code: 'witness-lost', fields: { node: options.self } } };
    const alarms: ReadonlyMap<string, Raised> =
      lost === undefined ? node.alarms : new Map<string, Raised>(node.alarms).set(lost.problem.code, lost);
    if (alarms.size === 0 && this.#alarms.size === 0) return;
    const send = (problem: Problem, isOver: boolean): void => {
      const { what, advice } = describe(problem);
      const text = isOver ? `resolved: ${what}` : `${what}${advice === '' ? '' : ` -> ${advice}`}`;
      this.#send({ kind: 'alarm', node: options.self, code: problem.code, isOver, text });
    };
    // A keepalive that the peer sent before it heard this daemon looks like a one-way link.
    const isStarting = nowUs - transport.startedUs < options.deadtimeMs * usPerMs;
    for (const [name, { problem }] of alarms) {
      if (this.#alarms.has(name) || (isStarting && problem.code === 'peer-does-not-hear-us')) continue;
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
