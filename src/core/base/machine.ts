/**
 * The one place that knows xstate. Life cycles that a diagram explains are xstate machines; here they become plain
 * functions: a snapshot is data (`value` and `context`), an event gives the next snapshot and a list of actions that
 * are nothing but names with parameters. No actor ever runs, no timer, no promise: the core stays pure.
 */

import { type AnyStateMachine, createActor, type EventFromLogic, type SnapshotFrom } from 'xstate';
import { derived } from './derived.ts';

/** What is kept in the core's state and in checkpoints. */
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

/** Events that the present state does not know change nothing and give no action. */
export function advance<Context, Machine extends AnyStateMachine>(
  machine: Machine,
  stored: StoredSnapshot<Context>,
  event: EventFromLogic<Machine>,
): Advance<Context> {
  const known = advancesOf(machine);
  const question = `${textOf(stored)} ${JSON.stringify(event)}`;
  const answer = (known.get(question) as Advance<Context> | undefined) ?? transit(machine, stored, event);
  if (known.size >= advancesMax) known.clear();
  known.set(question, answer);
  return answer;
}

/**
 * A transition depends on nothing but snapshot and event, and neither it nor they ever change. Hundreds of groups make the same
 * few, and a move makes those that were rehearsed.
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
 * What xstate's own `transition()` makes anew for every call: an actor that never runs, for a machine to refer to. Ours
 * neither spawn nor send nor emit, so one for each machine is enough. A transition then takes 5 µs instead of 24.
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
