/**
 * The scheduler's last step: sorts the scheduled actions topologically by their `after` and `requires` dependencies,
 * the only two kinds that impose an order. Contradictory orders, such as `a` before `b` and `b` before `a`, form a
 * cycle. The actions in and behind a cycle are left out of the transition, and the cycle is reported.
 */

import { compareText } from '../../base/types.ts';
import type { Action, Decision, Dependency, Resolution } from '../model.ts';

type SortedTransition = Pick<Decision, 'transition' | 'after' | 'cycles'>;

export function sortTransition(
  actions: readonly Action[],
  dependencies: readonly Dependency[],
  resolutions: ReadonlyMap<Action, Resolution>,
): SortedTransition {
  const scheduled = actions.filter((action) => resolutions.get(action)?.outcome === 'scheduled');
  const prerequisites = new Map<Action, Set<Action>>(scheduled.map((action) => [action, new Set()]));
  for (const { kind, action, others } of dependencies) {
    if (kind !== 'after' && kind !== 'requires') continue;
    const earlier = prerequisites.get(action);
    if (earlier === undefined) continue;
    for (const other of others) if (prerequisites.has(other) && other !== action) earlier.add(other);
  }
  return sortTopologically(scheduled, prerequisites);
}

/**
 * Takes the actions in rounds: all whose prerequisites are complete, sorted by key. Actions that remain are in or
 * behind a cycle.
 */
function sortTopologically(
  scheduled: readonly Action[],
  prerequisites: ReadonlyMap<Action, ReadonlySet<Action>>,
): SortedTransition {
  const successors = new Map<Action, Action[]>(scheduled.map((action) => [action, []]));
  const unmetCount = new Map<Action, number>();
  for (const [action, earlier] of prerequisites) {
    unmetCount.set(action, earlier.size);
    for (const other of earlier) successors.get(other)?.push(action);
  }
  const transition: Action[] = [];
  let ready = scheduled.filter((action) => unmetCount.get(action) === 0);
  while (ready.length > 0) {
    ready.sort(byKey);
    for (const action of ready) transition.push(action);
    const next: Action[] = [];
    for (const action of ready)
      for (const successor of successors.get(action) ?? []) {
        const remaining = (unmetCount.get(successor) as number) - 1;
        unmetCount.set(successor, remaining);
        if (remaining === 0) next.push(successor);
      }
    ready = next;
  }
  const after = new Map([...prerequisites].map(([action, earlier]) => [action, [...earlier].sort(byKey)]));
  const unsorted = new Set(
    transition.length === scheduled.length ? [] : scheduled.filter((action) => (unmetCount.get(action) as number) > 0),
  );
  return { transition, after, cycles: findCycles(unsorted, prerequisites) };
}

const byKey = (left: Action, right: Action): number => compareText(left.key, right.key);

/**
 * Follows the prerequisites of each unsorted action until an action repeats. The path between the two visits is a
 * cycle.
 */
function findCycles(
  unsorted: ReadonlySet<Action>,
  prerequisites: ReadonlyMap<Action, ReadonlySet<Action>>,
): Action[][] {
  const cycles: Action[][] = [];
  const seen = new Set<Action>();
  for (const begin of [...unsorted].sort(byKey)) {
    const path: Action[] = [];
    let action: Action | undefined = begin;
    while (action !== undefined && !seen.has(action)) {
      seen.add(action);
      path.push(action);
      action = [...(prerequisites.get(action) ?? [])].filter((other) => unsorted.has(other)).sort(byKey)[0];
    }
    const from = action === undefined ? -1 : path.indexOf(action);
    if (from >= 0) cycles.push(path.slice(from).reverse());
  }
  return cycles;
}
