/** Judges whether this node's fence devices could protect the pair without its witness (core/lease/fallback.ts). */
import type { DeviceFitness } from '../lease/events.ts';
import { ownFencingReport } from './fencing/pair-rule.ts';
import type { NodeState } from './state.ts';
import { cutsOnlyStorage } from './storage-access.ts';

export function deviceFitness(state: NodeState): DeviceFitness {
  const { options, fencing } = state;
  if (options.awaitsCib === true) return 'unknown';
  // These devices would confirm a fencing after which the peer still runs its resources.
  const leavesPeerRunning = (name: string): boolean =>
    cutsOnlyStorage(state, name) || fencing.wrongOutlets?.has(name) === true;
  if (options.fencing?.devices.some(({ name }) => leavesPeerRunning(name))) return 'unfit';
  const { ability } = ownFencingReport(state);
  if (ability === 'works') return 'working';
  if (ability === 'unasked') return 'unknown';
  return ability === 'failing' ? 'failing' : 'unfit';
}
