/**
 * Saves and restores two flags of each group that must survive a restart of the daemon. The node machine restores them
 * at boot, and saves changes at the end of each step.
 *
 * - `takenUnfenced` (taken-on-silence.json): the group was taken over without fencing. A daemon that restarts during a
 *   split brain must still know that it is the one to yield.
 * - `stopFailedAtPeer` (stuck-at-peer.json): the peer reported that it could not stop the group, so it must not start
 *   here.
 *
 * `state.persisted` holds what was last written to each file, so that only changes are written. The node machine is the
 * daemon's pure state machine, which takes events and returns effects. A group is a line of haresources, or one
 * resource or Promoted role in crm mode.
 */

import { unpublished } from '../ownership/ownership-record.ts';
import type { NodeState } from '../state.ts';
import { traitsOf } from '../traits.ts';
import { persistFailedStops } from './group-driver.ts';
import type { GroupState } from './group-state.ts';

/**
 * Restores `takenUnfenced` for those of `keys` that still run here. Setting `heldAtVersion` to `unpublished` means that
 * the peer has to acknowledge our next report before it counts as knowing what runs here.
 */
export function adoptTakenUnfenced(state: NodeState, keys: readonly string[]): void {
  state.persisted.takenUnfenced = keys.join(' ');
  for (const group of state.groups) {
    group.takenUnfenced = group.ownership === 'running' && keys.includes(group.configuration.key);
    group.heldAtVersion = unpublished;
  }
}

/**
 * Restores the peer's failed stops, which hold until the peer reports otherwise or an administrator confirms the stop.
 * Before the first CIB (`awaitsCib`) there are no groups to flag, so the keys are kept in the state.
 */
export function adoptStopFailedAtPeer(state: NodeState, keys: readonly string[]): void {
  state.persisted.stopFailedAtPeer = keys.join(' ');
  for (const group of state.groups) group.stopFailedAtPeer = keys.includes(group.configuration.key);
  if (state.options.awaitsCib === true) state.deferredFailedStops = keys;
}

/** Applies the failed stops that were restored before the configuration was known to the groups that it has added. */
export function applyDeferredFailedStops(state: NodeState): void {
  const { deferredFailedStops = none } = state;
  if (deferredFailedStops.length === 0 || state.options.awaitsCib === true) return;
  for (const group of state.groups)
    if (deferredFailedStops.includes(group.configuration.key)) group.stopFailedAtPeer = true;
  state.deferredFailedStops = none;
}

/**
 * Has all state files written again. A timer calls this after a failed write, because it is unknown which files are
 * outdated. This node's own failed stops and the record of a past split brain are written at once. For the other files
 * (the flags above, `pairbeat unmanage`, those of crm mode, and three on fencing) the remembered content is erased, so
 * the end of the step writes them.
 */
export function writeRecordsAgain(state: NodeState): void {
  persistFailedStops(state);
  persist(state, 'split.json', state.split?.groups ?? []);
  // Each value below differs from all real content. For the two flags, an empty string is real: it means no group.
  state.persisted.takenUnfenced = undefined;
  state.persisted.stopFailedAtPeer = undefined;
  state.persisted.unmanaged = '';
  if (state.persisted.standby !== undefined) state.persisted.standby = 'unknown';
  traitsOf(state).invalidatePersisted(state);
  state.fencing.recorded = '';
  state.fencing.ruleRecorded = '';
  state.fencing.contactRecorded = '';
}

/** Writes each file whose content has changed. This runs at the end of a step, and nothing waits for the disk. */
export function persistGroupFlags(state: NodeState): void {
  const takenUnfenced = keysOf(state, isTakenUnfenced);
  const takenUnfencedText = textOf(takenUnfenced);
  if (takenUnfencedText !== state.persisted.takenUnfenced) {
    state.persisted.takenUnfenced = takenUnfencedText;
    persist(state, 'taken-on-silence.json', takenUnfenced);
  }
  const { deferredFailedStops = none } = state;
  // Restored keys that still wait for the first CIB are on no group yet, and must not vanish from the file.
  const stopFailed = deferredFailedStops.length === 0 ? keysOf(state, hasStopFailedAtPeer) : deferredFailedStops;
  const stopFailedText = textOf(stopFailed);
  if (stopFailedText !== state.persisted.stopFailedAtPeer) {
    state.persisted.stopFailedAtPeer = stopFailedText;
    persist(state, 'stuck-at-peer.json', stopFailed);
  }
}

const isTakenUnfenced = (group: GroupState): boolean => group.takenUnfenced;
const hasStopFailedAtPeer = (group: GroupState): boolean => group.stopFailedAtPeer;
const none: readonly string[] = [];

/** This runs in every step and the result is nearly always empty, so that case allocates nothing. */
function keysOf({ groups }: NodeState, predicate: (group: GroupState) => boolean): readonly string[] {
  return groups.some(predicate) ? groups.filter(predicate).map((group) => group.configuration.key) : none;
}

const textOf = (keys: readonly string[]): string => (keys.length === 0 ? '' : keys.join(' '));

function persist(state: NodeState, name: string, groups: readonly string[]): void {
  const recordId = state.nextRecordId++;
  state.effects.push({ type: 'persist', recordId, name, content: JSON.stringify({ groups }) });
}
