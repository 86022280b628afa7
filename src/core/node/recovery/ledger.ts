/**
 * Counts the moves that faults have caused, so that a fault which follows a service cannot keep moving it. Each node
 * publishes its copy as an attribute, so the counts survive a fencing or a restart of one node.
 */

import { type BackOff, pauseAfter } from '../../base/back-off.ts';
import { type JsonParser, jsonParser } from '../../base/json.ts';
import { type Microseconds, usPerSecond } from '../../base/types.ts';
import { ledgerAttribute } from '../../health/report.ts';
import { attributeLimits, changeAttribute } from '../attributes/attributes.ts';
import type { NodeState } from '../state.ts';
import { createRecovery, type LedgerEntry, type RecoveryState } from './recovery-state.ts';
import { serviceOf } from './services.ts';

export const freeMoves: number = 2;
const pauses: BackOff = { firstUs: 600 * usPerSecond, longestUs: 86_400 * usPerSecond, doublesEvery: 1 };

/** Returns the pause after that many moves. The first ones count as if they had a pause too. */
export const pauseUsAfter = (count: number): Microseconds => pauseAfter(count - freeMoves + 1, pauses);

const hasExpired = ({ count, lastUs }: LedgerEntry, atUs: Microseconds): boolean =>
  atUs - lastUs >= 2 * pauseUsAfter(count);

export const entryOf = ({ recovery }: NodeState, key: string): LedgerEntry | undefined => recovery?.ledger.get(key);

/** The moves of an earlier fault do not count. */
export function countOf(state: NodeState, key: string, atUs: Microseconds = state.nowUs): number {
  const entry = entryOf(state, key);
  return entry === undefined || hasExpired(entry, atUs) ? 0 : entry.count;
}

export function nextMoveUs(state: NodeState, key: string): Microseconds {
  const count = countOf(state, key);
  return count < freeMoves ? 0 : entryOf(state, key)!.lastUs + pauseUsAfter(count);
}

/** A failback at the end of each pause would double the moves of a fault's first hour. */
const failbackUsAfter = ({ count, lastUs }: LedgerEntry): Microseconds =>
  count < freeMoves ? 0 : lastUs + Math.max(pauseUsAfter(count), 3600 * usPerSecond);

export function nextFailbackUs(state: NodeState, key: string): Microseconds {
  const entry = entryOf(state, key);
  return entry === undefined ? 0 : failbackUsAfter(entry);
}

export function writeEntry(state: NodeState, key: string, entry: Omit<LedgerEntry, 'serial'>): void {
  state.recovery ??= createRecovery();
  const { recovery } = state;
  recovery.ledger.set(key, { ...entry, serial: (recovery.ledger.get(key)?.serial ?? 0) + 1 });
  recovery.exchanged = { ...recovery.exchanged, isChanged: true };
}

/** It keeps the serial, so that it cannot outrank a move that the peer has just counted. */
export function forgetLeft(state: NodeState, recovery: RecoveryState, key: string): void {
  const { left, ...entry } = recovery.ledger.get(key) ?? { serial: 0, count: 0, lastUs: 0 };
  if (left === undefined) return;
  // An expired entry would be dropped before the peer has seen it.
  const isExpired = !isCurrent(entry, state.nowUs);
  recovery.ledger.set(
    key,
    isExpired ? { serial: entry.serial + 1, count: 0, lastUs: state.nowUs - pauses.firstUs } : entry,
  );
  recovery.exchanged = { ...recovery.exchanged, isChanged: true };
}

/** `nowUs` lets the reader convert the times to its own clock. */
interface Published {
  readonly nowUs: Microseconds;
  readonly entries: readonly (LedgerEntry & { readonly key: string })[];
}

const [number, string] = [{ type: 'number' }, { type: 'string' }] as const;
const parsePublished: JsonParser<Published> = jsonParser({
  type: 'object',
  required: ['nowUs', 'entries'],
  properties: {
    nowUs: number,
    entries: {
      type: 'array',
      items: {
        type: 'object',
        required: ['key', 'serial', 'count', 'lastUs'],
        properties: {
          key: string,
          serial: number,
          count: number,
          lastUs: number,
          left: {
            type: 'object',
            required: ['node', 'generation', 'cause'],
            properties: { node: string, generation: number, cause: string },
          },
        },
      },
    },
  },
});

const isCurrent = (entry: LedgerEntry, nowUs: Microseconds): boolean =>
  entry.left !== undefined || !hasExpired(entry, nowUs) || nowUs < failbackUsAfter(entry);

/** Both nodes may write an entry at the same moment, and must then agree on one. */
const isNewer = (one: LedgerEntry, other: LedgerEntry): boolean =>
  (one.serial - other.serial || one.count - other.count || Number(!one.left) - Number(!other.left)) > 0;

/** Takes the newer entries of the peer, and those that the previous daemon of this boot has left. */
export function readLedgers({ attributes, nowUs }: NodeState, recovery: RecoveryState): void {
  const merge = (text: string | undefined, isOwnClock: boolean): void => {
    const parsed = parsePublished(text ?? '');
    if (!parsed.ok) return;
    for (const { key, ...entry } of parsed.value.entries) {
      const lastUs = entry.lastUs + (isOwnClock ? 0 : nowUs - parsed.value.nowUs);
      const known = recovery.ledger.get(key);
      if (known !== undefined && isCurrent(known, nowUs) && !isNewer(entry, known)) continue;
      recovery.ledger.set(key, { ...entry, lastUs });
      recovery.exchanged = { ...recovery.exchanged, isChanged: true };
    }
  };
  if (recovery.ledger.size === 0 && attributes.hidden.has(ledgerAttribute))
    merge(attributes.hidden.get(ledgerAttribute), true);
  const read = attributes.peerHidden.get(ledgerAttribute);
  if (read === recovery.exchanged.read) return;
  recovery.exchanged = { ...recovery.exchanged, read };
  merge(read, false);
}

/** The key of an entry is the name of one member, so it can change with the configuration. */
export function followNewKeys(state: NodeState, recovery: RecoveryState): void {
  for (const [former, entry] of [...recovery.ledger]) {
    const key = serviceOf(state, former)?.ledgerKey ?? former;
    if (key === former) continue;
    const known = recovery.ledger.get(key);
    recovery.ledger.delete(former);
    if (known === undefined || isNewer(entry, known)) recovery.ledger.set(key, entry);
    recovery.exchanged = { ...recovery.exchanged, isChanged: true };
  }
}

/** A peer that has joined gets a new text, because it takes `nowUs` for the present. */
export function publishLedger(state: NodeState, recovery: RecoveryState): void {
  const { nowUs, peer } = state;
  const { ledger, exchanged } = recovery;
  const peerRun = peer.presence === 'up' ? peer.generation : undefined;
  if (!exchanged.isChanged && peerRun === exchanged.peerRun) return;
  recovery.exchanged = { ...exchanged, peerRun, isChanged: false };
  for (const [key, entry] of ledger) if (!isCurrent(entry, nowUs)) ledger.delete(key);
  let room = attributeLimits.value - 64;
  const entries = [...ledger]
    .map(([key, entry]) => ({ key, ...entry }))
    .sort((one, other) => other.lastUs - one.lastUs)
    .filter((entry) => {
      room -= JSON.stringify(entry).length + 1;
      return room >= 0;
    });
  const value = entries.length === 0 ? {} : { value: JSON.stringify({ nowUs, entries }) };
  changeAttribute(state, { name: ledgerAttribute, isHidden: true, ...value });
}
