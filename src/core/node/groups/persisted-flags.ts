/**
 * Which groups were taken on silence is written down: a daemon that is restarted in the middle of a split and adopts
 * what runs must know it, or it would claim at the heal what the other node had first.
 */

import { unpublished } from '../ownership/ownership-record.ts';
import type { NodeState } from '../state.ts';
import { traitsOf } from '../traits.ts';
import { persistFailedStops } from './group-driver.ts';
import type { GroupState } from './group-state.ts';

export function adoptTakenUnfenced(state: NodeState, keys: readonly string[]): void {
  state.persisted.takenUnfenced = keys.join(' ');
  for (const group of state.groups) {
    group.takenUnfenced = group.ownership === 'running' && keys.includes(group.configuration.key);
    group.heldAtVersion = unpublished;
  }
}

/** S9: a failed stop of the peer is remembered across a restart of this daemon, until the peer or an operator says more. */
export function adoptStopFailedAtPeer(state: NodeState, keys: readonly string[]): void {
  state.persisted.stopFailedAtPeer = keys.join(' ');
  for (const group of state.groups) group.stopFailedAtPeer = keys.includes(group.configuration.key);
  if (state.options.awaitsCib === true) state.stuckUnnamed = keys;
}

/** The configuration is known: what was remembered without one holds for its groups. */
export function applyDeferredFailedStops(state: NodeState): void {
  const { stuckUnnamed = none } = state;
  if (stuckUnnamed.length === 0 || state.options.awaitsCib === true) return;
  for (const group of state.groups) if (stuckUnnamed.includes(group.configuration.key)) group.stopFailedAtPeer = true;
  state.stuckUnnamed = none;
}

/** A write failed, nobody knows which records are out of date: all of them once more, a little later. */
export function writeRecordsAgain(state: NodeState): void {
  persistFailedStops(state);
  persist(state, 'split.json', state.split?.groups ?? []);
  state.persisted.takenUnfenced = undefined;
  state.persisted.stopFailedAtPeer = undefined;
  state.persisted.unmanaged = '';
  traitsOf(state).invalidatePersisted(state);
  state.fencing.recorded = '';
  state.fencing.ruleRecorded = '';
  state.fencing.contactRecorded = '';
}

/** The last part of a step; nothing waits for the disk. */
export function persistGroupFlags(state: NodeState): void {
  const takenUnfenced = keysOf(state, isTakenUnfenced);
  const takenUnfencedText = textOf(takenUnfenced);
  if (takenUnfencedText !== state.persisted.takenUnfenced) {
    state.persisted.takenUnfenced = takenUnfencedText;
    persist(state, 'taken-on-silence.json', takenUnfenced);
  }
  const { stuckUnnamed = none } = state;
  const stopFailed = stuckUnnamed.length === 0 ? keysOf(state, hasStopFailedAtPeer) : stuckUnnamed;
  const stopFailedText = textOf(stopFailed);
  if (stopFailedText !== state.persisted.stopFailedAtPeer) {
    state.persisted.stopFailedAtPeer = stopFailedText;
    persist(state, 'stuck-at-peer.json', stopFailed);
  }
}

const isTakenUnfenced = (group: GroupState): boolean => group.takenUnfenced;
const hasStopFailedAtPeer = (group: GroupState): boolean => group.stopFailedAtPeer;
const none: readonly string[] = [];

/** Asked for in every step, and nearly always empty. */
function keysOf({ groups }: NodeState, predicate: (group: GroupState) => boolean): readonly string[] {
  return groups.some(predicate) ? groups.filter(predicate).map((group) => group.configuration.key) : none;
}

const textOf = (keys: readonly string[]): string => (keys.length === 0 ? '' : keys.join(' '));

function persist(state: NodeState, name: string, groups: readonly string[]): void {
  const recordId = state.nextRecordId++;
  state.effects.push({ type: 'persist', recordId, name, content: JSON.stringify({ groups }) });
}
