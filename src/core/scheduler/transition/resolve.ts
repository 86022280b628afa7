/**
 * Decides which actions of the graph are scheduled, by propagating two flags along the dependencies (see `Dependency`).
 *
 * An action is *needed* if it is required or a dependency triggers it. It is *prevented* if it is impossible or a
 * dependency rules it out. A needed action is scheduled, unless it is also prevented; then it is blocked. For example,
 * `web` is ordered after `db`, and `db` has no node. The start of `db` is needed and prevented, so it is blocked. That
 * prevents the start of `web` (`requires`), and makes the stop of `web` needed (`if-blocked`).
 *
 * Flags are only ever set, so the computation terminates, and the order of the dependencies does not matter. Flags
 * spread in rounds. The recorded cause of a flag is the one from the earliest round, and within a round the one with
 * the smallest key.
 *
 * A dependency of action A on action B reads as a sentence: A `after` B only orders them; A `requires` B orders them,
 * and blocks A if B cannot run; A `blocked-with` B blocks A if B cannot run, without ordering them; A `triggered-by` B
 * makes A needed if B is needed; A `if-blocked` B makes A needed if B cannot run; A `unless` B drops A if B is needed.
 */

import type { Action, Dependency, Reason, Resolution } from '../model.ts';

type Flag = 'needed' | 'prevented';

type Cause = Dependency | Reason | undefined;

interface FlagSetting {
  readonly round: number;
  cause: Cause;
}

interface ActionState {
  readonly action: Action;
  needed?: FlagSetting;
  prevented?: FlagSetting;
  /** The watchers to notify when this action becomes needed. */
  readonly whenNeeded: Watcher[];
  /** The watchers to notify when this action becomes blocked, that is, both needed and prevented. */
  readonly whenBlocked: Watcher[];
}

/** A dependency that waits for its `others` to change, and then sets `flag` on `target`. */
interface Watcher {
  readonly dependency: Dependency;
  readonly target: ActionState;
  readonly flag: Flag;
  /** How many more of the other actions may be blocked before the dependency fires. */
  tolerance: number;
}

interface FlagUpdate {
  readonly target: ActionState;
  readonly flag: Flag;
  readonly cause: Cause;
}

export function resolveActions(
  actions: readonly Action[],
  dependencies: readonly Dependency[],
): Map<Action, Resolution> {
  const states = new Map<Action, ActionState>();
  for (const action of actions) states.set(action, { action, whenNeeded: [], whenBlocked: [] });
  let updates: FlagUpdate[] = [];
  for (const dependency of dependencies) if (dependency.kind !== 'after') addWatcher(dependency, states, updates);
  for (const target of states.values()) {
    const { required, impossible, why } = target.action;
    if (required) updates.push({ target, flag: 'needed', cause: why });
    if (impossible !== undefined) updates.push({ target, flag: 'prevented', cause: impossible });
  }
  for (let round = 0; updates.length > 0; round += 1) updates = applyUpdates(updates, round);
  return new Map(actions.map((action) => [action, resolutionOf(states.get(action) as ActionState)]));
}

/**
 * Registers a dependency with the actions that it watches. It fires at once if it has fewer `others` than its
 * `minimum`.
 */
function addWatcher(dependency: Dependency, states: ReadonlyMap<Action, ActionState>, updates: FlagUpdate[]): void {
  const { kind, others, minimum = 1 } = dependency;
  const flag = kind === 'triggered-by' || kind === 'if-blocked' ? 'needed' : 'prevented';
  const target = states.get(dependency.action) as ActionState;
  const watcher: Watcher = { dependency, target, flag, tolerance: others.length - minimum };
  const watchesBlocked = kind !== 'triggered-by' && kind !== 'unless';
  for (const other of others) {
    const state = states.get(other) as ActionState;
    (watchesBlocked ? state.whenBlocked : state.whenNeeded).push(watcher);
  }
  if (watchesBlocked && watcher.tolerance < 0) updates.push(updateFrom(watcher));
}

const updateFrom = ({ target, flag, dependency }: Watcher): FlagUpdate => ({ target, flag, cause: dependency });

/** Sets the flags of one round, and returns the updates that follow from them. */
function applyUpdates(updates: readonly FlagUpdate[], round: number): FlagUpdate[] {
  const changed = new Set<ActionState>();
  for (const { target, flag, cause } of updates) {
    const existing = target[flag];
    if (existing === undefined) {
      target[flag] = { round, cause };
      changed.add(target);
    } else if (existing.round === round && causeKey(cause) < causeKey(existing.cause)) existing.cause = cause;
  }
  const next: FlagUpdate[] = [];
  for (const { needed, prevented, whenNeeded, whenBlocked } of changed) {
    if (needed?.round === round) for (const watcher of whenNeeded) next.push(updateFrom(watcher));
    if (needed === undefined || prevented === undefined) continue;
    for (const watcher of whenBlocked) {
      watcher.tolerance -= 1;
      if (watcher.tolerance < 0) next.push(updateFrom(watcher));
    }
  }
  return next;
}

/** Returns a sort key that makes the choice among simultaneous causes independent of the order of the dependencies. */
function causeKey(cause: Cause): string {
  if (cause === undefined) return '';
  if ('rule' in cause) return `0 ${cause.rule} ${cause.by ?? ''}`;
  if (cause.others.length === 0) return `- ${cause.why.by ?? ''}`;
  return `1 ${cause.others.map(({ key }) => key).join(' ')} ${cause.kind} ${cause.why.rule} ${cause.why.by ?? ''}`;
}

function resolutionOf({ needed, prevented, action }: ActionState): Resolution {
  const cause = prevented?.cause ?? needed?.cause;
  const resolved = (outcome: Resolution['outcome']): Resolution =>
    cause === undefined ? { outcome } : { outcome, cause };
  if (isDropped(action, prevented?.cause)) return resolved('unneeded');
  if (needed === undefined) return { outcome: 'unneeded' };
  return resolved(prevented === undefined ? 'scheduled' : 'blocked');
}

/**
 * Returns whether a prevented action is dropped silently rather than reported as blocked. That is so if another action
 * replaces it, or if it requires an action that does not exist, such as the start of an interleaved instance on its
 * node.
 */
function isDropped(action: Action, cause: Cause): boolean {
  if (cause === undefined || !('kind' in cause)) return false;
  if (cause.why.rule === 'pinned') return false;
  return cause.kind === 'unless' || (cause.others.length === 0 && action.task !== 'pseudo');
}
