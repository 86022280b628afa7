/**
 * Which groups were taken on silence is written down: a daemon that is restarted in the middle of a split and adopts
 * what runs must know it, or it would claim at the heal what the other node had first.
 */

import { unpublished } from '../holdings/holding.ts';
import type { NodeState } from '../state.ts';
import type { GroupState } from './group-state.ts';
import { persistSticky } from './groups.ts';

export function adoptMarks(state: NodeState, keys: readonly string[]): void {
  state.persisted.takenUnfenced = keys.join(' ');
  for (const group of state.groups) {
    group.marked = group.ownership === 'running' && keys.includes(group.configuration.key);
    group.claimedAtVersion = unpublished;
  }
}

/** S9: a failed stop of the peer is remembered across a restart of this daemon, until the peer or an operator says more. */
export function adoptStuck(state: NodeState, keys: readonly string[]): void {
  state.persisted.stopFailedAtPeer = keys.join(' ');
  for (const group of state.groups) group.stuckAtPeer = keys.includes(group.configuration.key);
  if (state.options.unmanaged === true) state.stuckUnnamed = keys;
}

/** The configuration is known: what was remembered without one holds for its groups. */
export function nameStuck(state: NodeState): void {
  const { stuckUnnamed = none } = state;
  if (stuckUnnamed.length === 0 || state.options.unmanaged === true) return;
  for (const group of state.groups) if (stuckUnnamed.includes(group.configuration.key)) group.stuckAtPeer = true;
  state.stuckUnnamed = none;
}

/** A write failed, nobody knows which records are out of date: all of them once more, a little later. */
export function writeRecordsAgain(state: NodeState): void {
  persistSticky(state);
  persist(state, 'split.json', state.split?.groups ?? []);
  state.persisted.takenUnfenced = undefined;
  state.persisted.stopFailedAtPeer = undefined;
  state.persisted.unmanaged = '';
  if (state.crm !== undefined) state.crm.failuresRecorded = '';
  if (state.crm?.unmanagedAtPeerRecorded !== undefined) state.crm.unmanagedAtPeerRecorded = '';
  state.fencing.recorded = '';
  state.fencing.ruleRecorded = '';
  state.fencing.contactRecorded = '';
}

/** The last part of a step; nothing waits for the disk. */
export function recordMarks(state: NodeState): void {
  const marked = keysOf(state, isMarked);
  const markedText = textOf(marked);
  if (markedText !== state.persisted.takenUnfenced) {
    state.persisted.takenUnfenced = markedText;
    persist(state, 'taken-on-silence.json', marked);
  }
  const { stuckUnnamed = none } = state;
  const stuck = stuckUnnamed.length === 0 ? keysOf(state, isStuck) : stuckUnnamed;
  const stuckText = textOf(stuck);
  if (stuckText !== state.persisted.stopFailedAtPeer) {
    state.persisted.stopFailedAtPeer = stuckText;
    persist(state, 'stuck-at-peer.json', stuck);
  }
}

const isMarked = (group: GroupState): boolean => group.marked;
const isStuck = (group: GroupState): boolean => group.stuckAtPeer;
const none: readonly string[] = [];

/** Asked for in every step, and nearly always empty. */
function keysOf({ groups }: NodeState, wanted: (group: GroupState) => boolean): readonly string[] {
  return groups.some(wanted) ? groups.filter(wanted).map((group) => group.configuration.key) : none;
}

const textOf = (keys: readonly string[]): string => (keys.length === 0 ? '' : keys.join(' '));

function persist(state: NodeState, name: string, groups: readonly string[]): void {
  const recordId = state.nextRecordId++;
  state.effects.push({ type: 'persist', recordId, name, content: JSON.stringify({ groups }) });
}
