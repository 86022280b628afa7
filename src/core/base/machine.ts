/**
 * The core's adapter for xstate. The life cycles of the node, a group, a handover and a fence request are xstate
 * machines, and this file runs them as pure functions. A snapshot is plain data, and `advance` returns the next
 * snapshot with a list of named actions for the caller to perform. No actor, timer or promise ever runs.
 */

import { type AnyStateMachine, createActor, type EventFromLogic, type SnapshotFrom } from 'xstate';
import { derived } from './derived.ts';

/** A machine's state as it is kept in `NodeState` and in checkpoints. */
export interface StoredSnapshot<Context> {
  readonly value: string;
  readonly context: Context;
}

export interface MachineAction {
  readonly type: string;
  readonly params: unknown;
}

export interface Advance<Context> {
  readonly snapshot: StoredSnapshot<Context>;
  readonly actions: readonly MachineAction[];
  readonly changed: boolean;
}

export function begin<Context, Machine extends AnyStateMachine>(
  machine: Machine,
  input: unknown,
): StoredSnapshot<Context> {
  return store<Context>(machine.getInitialSnapshot(scopeOf(machine), input as never));
}

/** Applies an event. One that the current state does not handle changes nothing and yields no action. */
export function advance<Context, Machine extends AnyStateMachine>(
  machine: Machine,
  stored: StoredSnapshot<Context>,
  event: EventFromLogic<Machine>,
): Advance<Context> {
  const known = advancesOf(machine);
  const key = `${textOf(stored)} ${JSON.stringify(event)}`;
  const answer = (known.get(key) as Advance<Context> | undefined) ?? transit(machine, stored, event);
  if (known.size >= advancesMax) known.clear();
  known.set(key, answer);
  return answer;
}

/**
 * A cache of transitions, which depend only on the immutable snapshot and event. Hundreds of resource groups make the
 * same few transitions, and the daemon's warm-up at startup fills the cache before a failover needs it.
 */
const advancesOf = derived((_: AnyStateMachine) => new Map<string, Advance<unknown>>());
const advancesMax = 512;
const textOf = derived((snapshot: StoredSnapshot<unknown>) => JSON.stringify(snapshot));

function transit<Context, Machine extends AnyStateMachine>(
  machine: Machine,
  stored: StoredSnapshot<Context>,
  event: EventFromLogic<Machine>,
): Advance<Context> {
  const before = machine.resolveState({
    value: stored.value,
    context: stored.context,
  } as never) as SnapshotFrom<Machine>;
  const actions: MachineAction[] = [];
  const scope = scopeOf(machine);
  scope.actionExecutor = ({ type, params }) => {
    actions.push({ type, params });
  };
  const next = machine.transition(before, event, scope);
  const snapshot = store<Context>(next);
  return { snapshot, actions, changed: snapshot.value !== stored.value || actions.length > 0 };
}

function store<Context>(snapshot: unknown): StoredSnapshot<Context> {
  const { value, context } = snapshot as { value: string; context: Context };
  return { value, context };
}

type Scope = Parameters<AnyStateMachine['transition']>[2];

const scopes = new WeakMap<AnyStateMachine, Scope>();

/**
 * Returns the actor scope that xstate's `transition()` would create for every call. Our machines never spawn, send or
 * emit, so one scope for each is enough. A transition then takes 5 µs instead of 24.
 */
function scopeOf(machine: AnyStateMachine): Scope {
  const known = scopes.get(machine);
  if (known !== undefined) return known;
  const self = createActor(machine, { input: {} });
  const ignored = (): void => {};
  const scope: Scope = {
    self,
    system: self.system,
    id: '',
    sessionId: '',
    logger: ignored,
    defer: ignored,
    emit: ignored,
    stopChild: ignored,
    actionExecutor: ignored,
  };
  scopes.set(machine, scope);
  return scope;
}
