/**
 * Detects that a plan in progress no longer matches reality, so that the coordinator aborts it (manager.ts). A plan is
 * valid for the resources that ran when it was made, and for the changes that it has made itself. If anything else
 * started or stopped, for example after a split brain or a stall, the preconditions of its tasks may no longer hold.
 *
 * The coordinator is the node that runs the scheduler's plan (Pacemaker's DC). A stall means that the daemon did not
 * run for longer than the deadtime. A place is a resource on a node, as the text `RESOURCE NODE`.
 */
import { peerStatementOf } from '../ownership/facts.ts';
import type { NodeState } from '../state.ts';
import type { RunningPlan } from './crm-state.ts';
import { removedOnPeer } from './removed-resources.ts';

const placeOf = (resource: string, node: string): string => `${resource} ${node}`;
/** A failed stop is tracked too. The plan may fence a node for it, which is needless if the stop succeeds after all. */
const failedStopAt = (resource: string, node: string): string => `${resource} ${node} stuck`;

/** Returns the places where a resource runs or its stop has failed, by our own state and the peer's last report. */
export function runningNow(state: NodeState): ReadonlySet<string> {
  const { self, peer } = state.options;
  const places = new Set<string>();
  for (const group of state.groups) {
    const states = [
      [self, group.ownership],
      [peer, peerStatementOf(state, group)?.ownership],
    ] as const;
    for (const [node, ownership] of states) {
      if (ownership === 'running') places.add(placeOf(group.key, node));
      if (ownership === 'stopFailed') places.add(failedStopAt(group.key, node));
    }
    // After a rename, the peer may report the failed stop under another name, which the lookup above misses.
    // `stopFailedAtPeer` covers that case.
    if (group.stopFailedAtPeer) places.add(failedStopAt(group.key, peer));
  }
  for (const { key, ownership } of removedOnPeer(state))
    if (ownership === 'stopFailed') places.add(failedStopAt(key, peer));
  return places;
}

/**
 * Returns whether a resource has started or stopped, or a failed stop has appeared or ended, other than by the plan.
 * `ran` is the result of `runningNow` when the plan was made, and `begun` and `done` hold indexes into `tasks`. The
 * tasks `notify` and `forget` (clear failures) change no place, and `arrive` is the target's half of a migration.
 */
export function isPlanOutdated(state: NodeState, { tasks, ran, begun, done }: RunningPlan): boolean {
  const { self, peer } = state.options;
  const expected = new Set(ran);
  const changing = new Set(state.crm?.plannedAround?.map(({ resource, node }) => placeOf(resource, node)));
  for (const [at, { task, resource, node }] of tasks.entries()) {
    if (!begun.has(at) || task === 'notify' || task === 'forget') continue;
    const place = placeOf(resource, node);
    if (task === 'start' || task === 'arrive') expected.add(place);
    else expected.delete(place);
    // While a task is under way, the resource may or may not run there, so its place is not compared.
    if (!done.has(at)) changing.add(place);
    // Each node reports the progress of a migration in its own time, so both count as changing.
    if (task === 'migrate') for (const name of [self, peer]) changing.add(placeOf(resource, name));
  }
  const present = runningNow(state);
  const isSettled = (place: string): boolean => !changing.has(place);
  return (
    [...present].some((place) => !expected.has(place) && isSettled(place)) ||
    [...expected].some((place) => !present.has(place) && isSettled(place))
  );
}
