/**
 * Edits the status section of a CIB in Pacemaker's format: it records operation results, changes node states, and
 * counts or clears failures. Simulations use it to apply events and transitions, and the planner (the process that
 * stores the CIB) uses it to build the status from the daemon's data. The original CIB is not modified; `finish`
 * returns a new one that shares the unchanged parts.
 */
import { pairId } from '../../cib/ids.ts';
import type { Attributes, Cib, NodeState, RecordedOperation, ResourceHistory } from '../../cib/model.ts';

export interface OperationResult {
  /** The name of the node. */
  readonly node: string;
  /** The name under which the node records the resource. An anonymous instance has no number. */
  readonly resource: string;
  readonly agent: { readonly class?: string; readonly provider?: string; readonly type?: string };
  readonly task: string;
  readonly intervalMs: number;
  readonly rc: number;
  /** The exit code that the cluster expects, 0 by default. Any other is a failure. */
  readonly expected?: number;
  /** The operation has begun and has no result yet, so `rc` is ignored. */
  readonly isPending?: boolean;
  /** Further attributes of the record, such as `op-digest` or `migrate_target`. */
  readonly extraAttributes?: Attributes;
}

/**
 * The end of the transition key of a generated record. In Pacemaker, it identifies the transition that requested the
 * operation.
 */
const transitionKeySuffix = (expected: number): string => `-1:${expected}:00000000-0000-0000-0000-000000000000`;

/** The status and exit code with which Pacemaker records a pending operation. */
const pendingStatus = -1;
const noResult = 193;

interface EditableHistory {
  readonly history: ResourceHistory;
  readonly operations: Map<string, RecordedOperation>;
  lastCall: number;
}

interface EditableNode {
  state: NodeState;
  /** The histories by resource. They are copied from `state` on the first change. */
  histories?: Map<string, EditableHistory>;
}

export class StatusEditor {
  readonly #cib: Cib;
  readonly #nowS: number;
  readonly #nodes = new Map<string, EditableNode>();

  constructor(cib: Cib, nowS: number) {
    this.#cib = cib;
    this.#nowS = nowS;
    const names = new Map(cib.configuration.nodes.map(({ id, uname }) => [id, uname]));
    for (const state of cib.status.nodes) this.#nodes.set(state.uname ?? names.get(state.id) ?? state.id, { state });
  }

  /** Sets attributes of the `<node_state>`, such as `in_ccm` and `crmd`. */
  setNodeAttributes(name: string, attributes: Attributes): void {
    const editable = this.#node(name);
    editable.state = { ...editable.state, attributes: { ...editable.state.attributes, ...attributes } };
  }

  /** Marks a node as cleanly down, and drops its history and transient attributes. */
  nodeDown(name: string): void {
    this.setNodeAttributes(name, { in_ccm: 'false', crmd: 'offline', join: 'down', expected: 'down' });
    const editable = this.#node(name);
    editable.state = { ...editable.state, ...emptyNodeStatus };
    delete editable.histories;
  }

  /** Adds a result to the resource's history on its node. It changes no fail count; `countFailure` does that. */
  record(result: OperationResult): void {
    const { task, intervalMs, expected = 0, resource, node, isPending = false, extraAttributes } = result;
    const [status, rc] = isPending ? [pendingStatus, noResult] : [0, result.rc];
    const { class: standard, provider, type } = result.agent;
    const agent = Object.fromEntries(Object.entries({ class: standard, provider, type }).filter(([, part]) => part));
    const histories = this.#histories(node);
    const known =
      histories.get(resource) ?? editableHistoryOf({ id: resource, ...agent, attributes: {}, operations: [] });
    histories.set(resource, known);
    known.lastCall += 1;
    const key = `${known.lastCall}:${transitionKeySuffix(expected)}`;
    const attributes = {
      operation_key: `${resource}_${task}_${intervalMs}`,
      operation: task,
      crm_feature_set: this.#cib.attributes['crm_feature_set'] ?? '3.16.1',
      'transition-key': key,
      // Pacemaker repeats the execution status (0 means completed) and the exit code here, before the transition key.
      'transition-magic': `${status}:${rc};${key}`,
      on_node: node,
      'call-id': String(known.lastCall),
      'rc-code': String(rc),
      'op-status': String(status),
      interval: String(intervalMs),
      'last-rc-change': String(this.#nowS),
      'exec-time': '0',
      'queue-time': '0',
      ...extraAttributes,
    };
    const put = (id: string): unknown => known.operations.set(id, { id, attributes });
    // A pending operation gets its own record, so that the previous result stays known.
    if (isPending) return void put(`${resource}_${task}_${intervalMs}`);
    // Like Pacemaker, keep one record for the last failure, one for the last non-recurring operation, and one for each
    // recurring operation.
    if (rc !== expected) put(`${resource}_last_failure_0`);
    if (intervalMs === 0) put(`${resource}_last_0`);
    else if (rc === expected) put(`${resource}_${task}_${intervalMs}`);
  }

  /** Raises the operation's fail count by one, unless it is INFINITY, and sets the time of its last failure to now. */
  countFailure({
    node,
    resource,
    task,
    intervalMs,
  }: Pick<OperationResult, 'node' | 'resource' | 'task' | 'intervalMs'>): void {
    const name = `${resource}#${task}_${intervalMs}`;
    const pairs = this.#node(node).state.transientAttributes.flatMap((set) => set.pairs);
    const before = pairs.find((pair) => pair.name === `fail-count-${name}`)?.value;
    const count = before === 'INFINITY' ? before : String(Number(before ?? 0) + 1);
    this.#setTransient(node, { [`fail-count-${name}`]: count, [`last-failure-${name}`]: String(this.#nowS) });
  }

  /** Removes the fail counts and the record of the last failure, as a cleanup does. */
  clearFailures(node: string, resource: string): void {
    this.#dropTransient(node, (name) => /^(?:fail-count|last-failure)-(.*?)(?:#.*)?$/.exec(name)?.[1] === resource);
    this.#histories(node).get(resource)?.operations.delete(`${resource}_last_failure_0`);
  }

  /** Removes the resource's whole history on that node. */
  deleteHistory(node: string, resource: string): void {
    this.#histories(node).delete(resource);
  }

  finish(): Cib {
    const nodes = [...this.#nodes.values()].map(({ state, histories }) => {
      if (histories === undefined) return state;
      const history = [...histories.values()].map((entry) => ({
        ...entry.history,
        operations: [...entry.operations.values()],
      }));
      return { ...state, history };
    });
    return { ...this.#cib, status: { ...this.#cib.status, nodes } };
  }

  #node(name: string): EditableNode {
    let editable = this.#nodes.get(name);
    if (editable === undefined) {
      const id = this.#cib.configuration.nodes.find(({ uname }) => uname === name)?.id ?? name;
      editable = { state: { id, uname: name, attributes: {}, ...emptyNodeStatus } };
      this.#nodes.set(name, editable);
    }
    return editable;
  }

  #histories(node: string): Map<string, EditableHistory> {
    const editable = this.#node(node);
    editable.histories ??= new Map(editable.state.history.map((history) => [history.id, editableHistoryOf(history)]));
    return editable.histories;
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

  #dropTransient(node: string, shouldDrop: (name: string) => boolean): void {
    const editable = this.#node(node);
    const transientAttributes = editable.state.transientAttributes.map((set) => {
      const pairs = set.pairs.filter(({ name = '' }) => !shouldDrop(name));
      return pairs.length === set.pairs.length ? set : { ...set, pairs };
    });
    editable.state = { ...editable.state, transientAttributes };
  }
}

const emptyNodeStatus = { transientAttributes: [], transientUtilization: [], history: [] };

function editableHistoryOf(history: ResourceHistory): EditableHistory {
  const calls = history.operations.map(({ attributes }) => Number(attributes['call-id']) || 0);
  const operations = new Map(history.operations.map((entry) => [entry.id, entry]));
  return { history, operations, lastCall: Math.max(0, ...calls) };
}
