/**
 * The status section of a CIB while something happens to it: results of operations come in, nodes come and go, failures are
 * counted and forgotten. What has not changed stays the same object.
 */
import { pairId } from '../../cib/ids.ts';
import type { Attributes, Cib, NodeState, RecordedOperation, ResourceHistory } from '../../cib/model.ts';

export interface Outcome {
  /** Name of the node. */
  readonly node: string;
  /** Under which name the node knows the resource: an instance of an anonymous clone without its number. */
  readonly resource: string;
  readonly agent: { readonly class?: string; readonly provider?: string; readonly type?: string };
  readonly task: string;
  readonly intervalMs: number;
  readonly rc: number;
  /** What the cluster expects: another result is a failure. 0 unless said. */
  readonly expected?: number;
  /** It has begun, and `rc` means nothing yet. */
  readonly isPending?: boolean;
  /** More attributes of the record, such as `op-digest` or `migrate_target`. */
  readonly more?: Attributes;
}

/** In records of steps that were played; real ones name the transition that asked for them. */
const transition = (expected: number): string => `-1:${expected}:00000000-0000-0000-0000-000000000000`;

/** As Pacemaker records an operation before its result is there. */
const pendingStatus = -1;
const noResult = 193;

interface HistoryDraft {
  readonly history: ResourceHistory;
  readonly operations: Map<string, RecordedOperation>;
  lastCall: number;
}

interface NodeDraft {
  state: NodeState;
  /** Taken apart as soon as something is recorded there. */
  histories?: Map<string, HistoryDraft>;
}

export class StatusDraft {
  readonly #cib: Cib;
  readonly #nowS: number;
  readonly #nodes = new Map<string, NodeDraft>();

  constructor(cib: Cib, nowS: number) {
    this.#cib = cib;
    this.#nowS = nowS;
    const names = new Map(cib.configuration.nodes.map(({ id, uname }) => [id, uname]));
    for (const state of cib.status.nodes) this.#nodes.set(state.uname ?? names.get(state.id) ?? state.id, { state });
  }

  /** The node says of itself what is in `attributes` (`in_ccm`, `crmd`, ...). */
  node(name: string, attributes: Attributes): void {
    const draft = this.#node(name);
    draft.state = { ...draft.state, attributes: { ...draft.state.attributes, ...attributes } };
  }

  /** It is down for good: what was known of what it runs, and what holds until it starts anew, is gone. */
  nodeDown(name: string): void {
    this.node(name, { in_ccm: 'false', crmd: 'offline', join: 'down', expected: 'down' });
    const draft = this.#node(name);
    draft.state = { ...draft.state, ...nothing };
    delete draft.histories;
  }

  record(outcome: Outcome): void {
    const { task, intervalMs, expected = 0, resource, node, isPending = false, more } = outcome;
    const [status, rc] = isPending ? [pendingStatus, noResult] : [0, outcome.rc];
    const { class: standard, provider, type } = outcome.agent;
    const agent = Object.fromEntries(Object.entries({ class: standard, provider, type }).filter(([, part]) => part));
    const histories = this.#histories(node);
    const known = histories.get(resource) ?? draftOf({ id: resource, ...agent, attributes: {}, operations: [] });
    histories.set(resource, known);
    known.lastCall += 1;
    const key = `${known.lastCall}:${transition(expected)}`;
    const attributes = {
      operation_key: `${resource}_${task}_${intervalMs}`,
      operation: task,
      crm_feature_set: this.#cib.attributes['crm_feature_set'] ?? '3.16.1',
      'transition-key': key,
      'transition-magic': `${status}:${rc};${key}`,
      on_node: node,
      'call-id': String(known.lastCall),
      'rc-code': String(rc),
      'op-status': String(status),
      interval: String(intervalMs),
      'last-rc-change': String(this.#nowS),
      'exec-time': '0',
      'queue-time': '0',
      ...more,
    };
    const put = (id: string): unknown => known.operations.set(id, { id, attributes });
    // What it was before stays known until the result is there.
    if (isPending) return void put(`${resource}_${task}_${intervalMs}`);
    if (rc !== expected) put(`${resource}_last_failure_0`);
    if (intervalMs === 0) put(`${resource}_last_0`);
    else if (rc === expected) put(`${resource}_${task}_${intervalMs}`);
  }

  countFailure({ node, resource, task, intervalMs }: Pick<Outcome, 'node' | 'resource' | 'task' | 'intervalMs'>): void {
    const name = `${resource}#${task}_${intervalMs}`;
    const pairs = this.#node(node).state.transientAttributes.flatMap((set) => set.pairs);
    const before = pairs.find((pair) => pair.name === `fail-count-${name}`)?.value;
    const count = before === 'INFINITY' ? before : String(Number(before ?? 0) + 1);
    this.#setTransient(node, { [`fail-count-${name}`]: count, [`last-failure-${name}`]: String(this.#nowS) });
  }

  /** As after a cleanup: counts and the record of the last failure. */
  clearFailures(node: string, resource: string): void {
    this.#dropTransient(node, (name) => /^(?:fail-count|last-failure)-(.*?)(?:#.*)?$/.exec(name)?.[1] === resource);
    this.#histories(node).get(resource)?.operations.delete(`${resource}_last_failure_0`);
  }

  /** Everything that the node remembers of it. */
  forget(node: string, resource: string): void {
    this.#histories(node).delete(resource);
  }

  finish(): Cib {
    const nodes = [...this.#nodes.values()].map(({ state, histories }) => {
      if (histories === undefined) return state;
      const history = [...histories.values()].map((each) => ({
        ...each.history,
        operations: [...each.operations.values()],
      }));
      return { ...state, history };
    });
    return { ...this.#cib, status: { ...this.#cib.status, nodes } };
  }

  #node(name: string): NodeDraft {
    let draft = this.#nodes.get(name);
    if (draft === undefined) {
      const id = this.#cib.configuration.nodes.find(({ uname }) => uname === name)?.id ?? name;
      draft = { state: { id, uname: name, attributes: {}, ...nothing } };
      this.#nodes.set(name, draft);
    }
    return draft;
  }

  #histories(node: string): Map<string, HistoryDraft> {
    const draft = this.#node(node);
    draft.histories ??= new Map(draft.state.history.map((history) => [history.id, draftOf(history)]));
    return draft.histories;
  }

  #setTransient(node: string, values: Readonly<Record<string, string>>): void {
    this.#dropTransient(node, (name) => Object.hasOwn(values, name));
    const { state } = this.#node(node);
    const [first = { id: `status-${state.id}`, pairs: [] }, ...others] = state.transientAttributes;
    const added = Object.entries(values).map(([name, value]) => {
      const id = pairId(first.id ?? 'status', name.replaceAll(/[#:]/g, '.'));
      return { id, name, value };
    });
    this.#node(node).state = {
      ...state,
      transientAttributes: [{ ...first, pairs: [...first.pairs, ...added] }, ...others],
    };
  }

  #dropTransient(node: string, isGone: (name: string) => boolean): void {
    const draft = this.#node(node);
    const transientAttributes = draft.state.transientAttributes.map((set) => {
      const pairs = set.pairs.filter(({ name = '' }) => !isGone(name));
      return pairs.length === set.pairs.length ? set : { ...set, pairs };
    });
    draft.state = { ...draft.state, transientAttributes };
  }
}

const nothing = { transientAttributes: [], transientUtilization: [], history: [] };

function draftOf(history: ResourceHistory): HistoryDraft {
  const calls = history.operations.map(({ attributes }) => Number(attributes['call-id']) || 0);
  const operations = new Map(history.operations.map((each) => [each.id, each]));
  return { history, operations, lastCall: Math.max(0, ...calls) };
}
