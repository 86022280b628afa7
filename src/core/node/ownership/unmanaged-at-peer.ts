/**
 * Remembers the unmanaged resources that the peer last held in crm mode, so that the ownership gate does not start them
 * here. They outlive the peer's daemon, so neither a clean leave, nor the guardian's last report, nor silence is
 * evidence that they have stopped (S2, evidence). The record is kept on disk, and does not depend on the configuration
 * of this node. Only a newer report of the peer, fencing, or the administrator's confirmation ends it.
 *
 * Terms:
 * - The gate is the check that every start passes; it demands evidence that the peer does not run the group.
 * - A node's guardian is a separate process that stops its resources if its daemon dies or hangs.
 * - A report holds the group states that a node sends in every keepalive.
 * - In the record, `groups` are those resources, and `others` all the rest that the peer listed.
 * - The store is the part of the state that holds the record. Only crm mode has one. Its `unmanagedAtPeerRecorded` is
 *   the text last written to disk, and is absent until there is something to write.
 * - A report flags an unmanaged resource as `staysRunning`.
 */

import { derived } from '../../base/derived.ts';
import { isUnmanagedIn } from '../../config/crm-configuration.ts';
import { dependenciesOf } from '../../config/resources/dependencies.ts';
import { endAlarm, raiseAlarm } from '../alarms.ts';
import type { NodeState } from '../state.ts';
import { traitsOf } from '../traits.ts';
import type { OwnershipRecord } from './ownership-record.ts';
import type { GroupStatement, Report, UnmanagedAtPeer, UnmanagedAtPeerStore } from './report-state.ts';

export const unmanagedAtPeerFile = 'unmanaged-at-peer.json';
const none: readonly string[] = [];

const storeOf = (state: NodeState): UnmanagedAtPeerStore | undefined => traitsOf(state).unmanagedAtPeerStore(state);

export const unmanagedAtPeer = (state: NodeState): readonly string[] => storeOf(state)?.unmanagedAtPeer?.groups ?? none;

const findGroup = ({ groups }: NodeState, name: string): NodeState['groups'][number] | undefined =>
  groups.find(({ key }) => key === name);

/** Returns the keys of the unmanaged resources in a report. `derived` caches the result for each argument. */
const keysIn = derived((groups: readonly GroupStatement[]) =>
  groups.filter(({ staysRunning }) => staysRunning === true).map(({ key }) => key),
);

/**
 * Updates the record from a report of the peer. If the peer announces its shutdown (`shutdone`) without a report, the
 * record is cleared.
 */
export function noteUnmanagedIn(state: NodeState, report: Report | undefined): void {
  noteUnmanaged(state, report === undefined ? none : keysIn(report.groups), report);
}

/** Extends the record from a report that was not written for this node. Such a report can block a start, but frees nothing. */
export function addUnmanagedIn(state: NodeState, report: Report): void {
  const known = unmanagedAtPeer(state);
  const all = new Set([...known, ...keysIn(report.groups)]);
  if (all.size > known.length) noteUnmanaged(state, [...all], report);
}

/**
 * Replaces the record with `groups`. The other resources in `report` are stored too, so that a name that the peer never
 * listed can be told from one that it did not leave running.
 */
export function noteUnmanaged(state: NodeState, groups: readonly string[], report = state.peer.report): void {
  const { options } = state;
  const store = storeOf(state);
  if (store === undefined || (groups.length === 0 && store.unmanagedAtPeer === undefined)) return;
  const held = new Set(groups);
  const others = (report?.groups ?? []).flatMap(({ key }) => (held.has(key) ? [] : [key]));
  store.unmanagedAtPeer = groups.length === 0 ? undefined : { node: options.peer, groups, others };
  // The empty text differs from every record, so `recordUnmanagedAtPeer` writes the file for the first time.
  store.unmanagedAtPeerRecorded ??= '';
}

const setsOf = derived(({ groups, others }: UnmanagedAtPeer) => ({ held: new Set(groups), free: new Set(others) }));

/**
 * Returns whether the absent peer may still run the group as an unmanaged resource. A clone instance may run on both
 * nodes, so the peer's instance does not block the one here.
 */
export function mayRunUnmanagedAtPeer(state: NodeState, { key, isShared }: OwnershipRecord): boolean {
  const record = storeOf(state)?.unmanagedAtPeer;
  if (record === undefined || isShared || state.peer.presence === 'up') return false;
  const { held, free } = setsOf(record);
  // `exclusiveWith` lists the other Promoted roles of a clone that may have only one promoted instance.
  const { exclusiveWith: exclusiveKeys = [] } = findGroup(state, key)?.configuration ?? {};
  if (held.has(key) || exclusiveKeys.some((exclusiveKey) => held.has(exclusiveKey))) return true;
  // A resource that the peer never listed may be one of the held ones under a new name, if a held name is no longer
  // configured (`wanted`).
  return !free.has(key) && record.groups.some((name) => findGroup(state, name)?.wanted === undefined);
}

/** Returns whether the configuration of this node leaves the resource unmanaged on the peer. */
export function isUnmanagedOnPeer({ options }: NodeState, key: string): boolean {
  const { crm: configuration, peer } = options;
  // Until a configuration arrives, nothing shows that the maintenance has ended.
  if (configuration === undefined) return true;
  const { maintenance } = configuration;
  if (maintenance?.nodes.includes(peer) === true) return true;
  // `onlyHere` lists the resources that are unmanaged only because this node is in maintenance, which does not affect
  // the peer.
  return maintenance?.onlyHere?.includes(key) !== true && isUnmanagedIn(configuration, key);
}

/** Returns the resources that the peer left running, except those that are still unmanaged and their dependencies. */
export function managedAgainAtPeer(state: NodeState): string[] {
  const unmanaged = unmanagedAtPeer(state).filter((key) => isUnmanagedOnPeer(state, key));
  const needed = dependenciesOf(unmanaged, state.options.crm?.stopOrder, 'anyNode');
  return unmanagedAtPeer(state)
    .filter((key) => !isUnmanagedOnPeer(state, key))
    .filter((key) => !needed.has(key));
}

/**
 * Restores the record at boot. It also applies to a peer with another name, because a renamed machine still runs what
 * it left running.
 */
export function adoptUnmanagedAtPeer(state: NodeState, record: UnmanagedAtPeer | undefined): void {
  const { options } = state;
  const store = storeOf(state);
  if (store === undefined || record === undefined || record.groups.length === 0) return;
  store.unmanagedAtPeer = { ...record, node: options.peer };
  store.unmanagedAtPeerRecorded = textOf(record);
}

const textOf = derived((record: UnmanagedAtPeer) => JSON.stringify(record));

/** Updates the alarm and the file. This runs at the end of a step. */
export function recordUnmanagedAtPeer(state: NodeState): void {
  const { options } = state;
  const store = storeOf(state);
  if (store?.unmanagedAtPeerRecorded === undefined) return;
  settleAlarm(state);
  const content = textOf(store.unmanagedAtPeer ?? { node: options.peer, groups: none, others: none });
  if (content === store.unmanagedAtPeerRecorded) return;
  store.unmanagedAtPeerRecorded = content;
  state.effects.push({ type: 'persist', recordId: state.nextRecordId++, name: unmanagedAtPeerFile, content });
}

/**
 * Raises an alarm for resources that are to be managed again, but cannot start because the absent peer may still run
 * them.
 */
function settleAlarm(state: NodeState): void {
  const code = 'may-run-on-absent-peer';
  const { presence } = state.peer;
  const keys = presence === 'up' ? none : managedAgainAtPeer(state);
  const groups = keys.filter((key) => findGroup(state, key)?.isShared !== true).join(' ');
  if (groups === '') return endAlarm(state, code);
  if (state.alarms.get(code)?.problem.fields['groups'] === groups) return;
  const problem = { code, fields: { peer: state.options.peer, groups } };
  raiseAlarm(state, problem);
  state.effects.push({ type: 'log', level: 'warning', message: problem });
}
