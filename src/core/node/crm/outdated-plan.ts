/**
 * A plan holds for what ran when it was made and for what it has changed itself. Where a split was settled meanwhile, or a node has
 * slept, what its tasks wait for need not be so any more.
 */
import { peerStatementOf } from '../ownership/facts.ts';
import type { NodeState } from '../state.ts';
import type { RunningPlan } from './crm-state.ts';

const placeOf = (resource: string, node: string): string => `${resource} ${node}`;
/** A node may have to be fenced for it: when the stop succeeds in the end, nobody needs that any more. */
const failedStopAt = (resource: string, node: string): string => `${resource} ${node} stuck`;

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
    // There it may have another name.
    if (group.stopFailedAtPeer) places.add(failedStopAt(group.key, peer));
  }
  return places;
}

/** Something has been started or stopped that the plan knows nothing of. */
export function isPlanOutdated(state: NodeState, { tasks, ran, begun, done }: RunningPlan): boolean {
  const { self, peer } = state.options;
  const expected = new Set(ran);
  const changing = new Set<string>();
  for (const [at, { task, resource, node }] of tasks.entries()) {
    if (!begun.has(at) || task === 'notify' || task === 'forget') continue;
    const place = placeOf(resource, node);
    if (task === 'start' || task === 'arrive') expected.add(place);
    else expected.delete(place);
    if (!done.has(at)) changing.add(place);
    // How far it has got each node tells when it can.
    if (task === 'migrate') for (const name of [self, peer]) changing.add(placeOf(resource, name));
  }
  const present = runningNow(state);
  const isSettled = (place: string): boolean => !changing.has(place);
  return (
    [...present].some((place) => !expected.has(place) && isSettled(place)) ||
    [...expected].some((place) => !present.has(place) && isSettled(place))
  );
}
