/**
 * Sees what goes into the core and what comes out of it, like the journal, and finds in it what people want to be told. It
 * changes nothing, and what it finds is sent by others.
 */
import type { Problem } from '../../core/base/result.ts';
import type { Engine, EngineEffect, EngineEvent } from '../../core/engine.ts';
import { describe } from '../../messages/catalogue.ts';
import type { Operation, OperationResult } from '../../ports/agents.ts';
import type { Alert, ResourceAlert } from '../../protocol/alerts.ts';
import type { DriverJournal, DriverPorts } from '../driver.ts';

/** Answers that are still to come; a node never waits for more. */
const pendingMax = 2000;

export class AlertWatcher {
  readonly #engine: Engine;
  readonly #tell: (alert: Alert) => void;
  readonly #operations = new Map<number, Operation>();
  readonly #attempts = new Map<number, { readonly action: string; readonly target: string; readonly device: string }>();
  /** Alarms that were told, with their texts for the day on which they end. */
  readonly #alarms = new Map<string, Problem>();
  #peerWas = '';

  constructor(engine: Engine, tell: (alert: Alert) => void) {
    this.#engine = engine;
    this.#tell = tell;
  }

  watching(journal: DriverJournal): DriverJournal {
    return {
      milestone: (record) => journal.milestone(record),
      event: (nowUs, event) => {
        journal.event(nowUs, event);
        this.#takeEvent(event);
      },
      effect: (nowUs, effect) => {
        journal.effect(nowUs, effect);
        this.#takeEffect(effect);
      },
      settled: (nowUs) => {
        journal.settled(nowUs);
        this.#compareAlarms();
      },
    };
  }

  /** Attributes pass by the journal: there may be many of them. Names with a mark of ours are for scripts alone. */
  alsoHearing(next: DriverPorts['attributeSaid']): DriverPorts['attributeSaid'] {
    return (said) => {
      next?.(said);
      const { node, name, value = '' } = said;
      if (name.startsWith('#')) return;
      this.#tell({ kind: 'attribute', node, name, value, text: `${name} of ${node} is ${value || 'gone'}` });
    };
  }

  #takeEvent({ event }: EngineEvent): void {
    if (event.type === 'operationResult') this.#takeResult(event.result);
    if (event.type === 'fenceResult') {
      const attempt = this.#attempts.get(event.attempt);
      this.#attempts.delete(event.attempt);
      if (attempt === undefined) return;
      const { action, target, device } = attempt;
      const succeeded = event.outcome === 'confirmed';
      const text = `${device} ${succeeded ? 'has switched' : 'could not switch'} ${target} off (${action}): ${event.outcome}`;
      this.#tell({ kind: 'fencing', node: target, action, succeeded, text });
    }
  }

  #takeEffect(effect: EngineEffect): void {
    if (effect.type === 'operation' && isChange(effect.operation))
      remember(this.#operations, effect.operation.id, effect.operation);
    else if (effect.type === 'fence') {
      const { attempt, action, target, device } = effect;
      remember(this.#attempts, attempt, { action, target, device });
    } else if (effect.type === 'log') this.#takeLog(effect.message);
    else if (effect.type === 'clusterEvent' && effect.event.fields['t'] === 'status')
      this.#takeStatus(effect.event.fields['st'] ?? '');
  }

  /** What a status says is no news by itself: the core knows which of them can be relied upon. */
  #takeLog({ code, fields }: Problem): void {
    const { self: node } = this.#engine.node.options;
    const group = String(fields['group']);
    if (code === 'group-running' || code === 'group-restarted')
      this.#tell({ kind: 'group', node, group, text: `${group} runs on ${node}` });
    else if (code === 'resource-failed') {
      const resource = String(fields['resource']);
      const exitCode = fields['said'] === 'not-running' ? 7 : 1;
      const text = `${resource} on ${node} has failed by itself`;
      this.#tell({ kind: 'resource', node, resource, task: 'monitor', outcome: 'failed', exitCode, tookMs: 0, text });
    }
  }

  /** On its way up a node is `up` first, then `active`: that is told once. */
  #takeStatus(status: string): void {
    const { peer } = this.#engine.node.options;
    const now = status === 'dead' ? 'lost' : status === 'active' ? 'member' : '';
    if (now === '' || now === this.#peerWas) return;
    this.#peerWas = now;
    this.#tell({
      kind: 'node',
      node: peer,
      state: now,
      text: now === 'lost' ? `${peer} is dead or has left` : `${peer} is there`,
    });
  }

  #takeResult(result: OperationResult): void {
    const operation = this.#operations.get(result.id);
    this.#operations.delete(result.id);
    if (operation === undefined) return;
    this.#tell(resourceAlert(this.#engine.node.options.self, operation, result));
  }

  #compareAlarms(): void {
    const { alarms, options } = this.#engine.node;
    if (alarms.size === 0 && this.#alarms.size === 0) return;
    const tell = (problem: Problem, isOver: boolean): void => {
      const { what, advice } = describe(problem);
      const text = isOver ? `over: ${what}` : `${what}${advice === '' ? '' : ` -> ${advice}`}`;
      this.#tell({ kind: 'alarm', node: options.self, code: problem.code, isOver, text });
    };
    for (const [name, { problem }] of alarms) {
      if (this.#alarms.has(name)) continue;
      this.#alarms.set(name, problem);
      tell(problem, false);
    }
    for (const [name, problem] of this.#alarms) {
      if (alarms.has(name)) continue;
      this.#alarms.delete(name);
      tell(problem, true);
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
    resource: resource.written,
    task: action === 'stop' ? 'stop' : 'start',
    outcome: done || outcome === 'timeout' || outcome === 'unknown' ? outcome : 'failed',
    exitCode: result.exitCode ?? (done ? 0 : 1),
    tookMs: Math.max(0, Math.round((finishedUs - startedUs) / 1000)),
    text: `${resource.written} on ${node}: ${action} ${outcome}${why}`,
  };
}
