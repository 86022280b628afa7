/** Judges whether this node's fence devices could protect the pair without its witness (core/lease/fallback.ts). */
import type { DeviceFitness } from '../lease/events.ts';
import { ownFencingReport } from './fencing/pair-rule.ts';
import type { NodeState } from './state.ts';
import { cutsOnlyStorage } from './storage-access.ts';

export function deviceFitness(state: NodeState): DeviceFitness {
  const { options } = state;
  if (options.awaitsCib === true) return 'unknown';
  // Such a device would confirm a fencing after which the peer still runs its resources.
  if (options.fencing?.devices.some(({ name }) => cutsOnlyStorage(state, name))) return 'unfit';
  const { ability } = ownFencingReport(state);
  if (ability === 'works') return 'working';
  if (ability === 'unasked') return 'unknown';
  return ability === 'failing' ? 'failing' : 'unfit';
}
