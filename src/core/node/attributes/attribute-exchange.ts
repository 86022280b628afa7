/**
 * Replicates node attributes to the peer, at the end of each step. They travel in their own messages, so that their
 * number and size do not burden keepalives.
 *
 * Changes are numbered. A `pbattrs` message carries the current value of every attribute changed since the last
 * acknowledged number, so it may be delayed, duplicated or lost. Its fields `after` and `upto` give the range of
 * numbers. The reply, `pbattrsheard`, carries the highest number received.
 *
 * An incarnation is one run of a daemon, and its generation is the increasing number of that run. A step is the
 * handling of one event by the daemon.
 *
 * In the attribute store, `own` and `peer` hold each node's effective values. `pending` and `peerPending` hold dampened
 * values whose delay has not passed, and `hidden` and `peerHidden` private attributes, which the cluster status omits.
 * `outgoing.confirmed` is the highest of our change numbers that the peer has acknowledged, and `incoming.upTo` the
 * highest of the peer's that we have applied.
 */

import { type BackOff, pauseAfter } from '../../base/back-off.ts';
import { jsonParser } from '../../base/json.ts';
import { arm, disarm } from '../../base/timers.ts';
import { type NodeName, usPerSecond } from '../../base/types.ts';
import { type Message, messageOf, textOf } from '../../transport/codec/message.ts';
import { quorumOf } from '../quorum.ts';
import { isHeartbeat3Peer, type NodeState } from '../state.ts';
import { applyOwnPending, changeAttribute, isAttributeName } from './attributes.ts';
import type { AttributeChange, AttributeStore } from './attributes-state.ts';
import { attributeRefusal } from './reserved-attributes.ts';

/**
 * Checks the `wish` of a `pbattrset` message. `receiveChangeRequest` checks the optional fields that are not listed.
 */
const parseChangeRequest = jsonParser({
  type: 'object',
  properties: { name: { type: 'string' }, value: { type: 'string' } },
  required: ['name'],
});
/** Each update is checked separately, so that an invalid one does not discard the others. */
const parseUpdates = jsonParser({ type: 'array' });

/** One attribute as it is sent in the `told` field of `pbattrs`. */
interface AttributeUpdate {
  readonly name: string;
  readonly value?: string;
  /** A dampened value that is not effective yet. `null` is a pending deletion. */
  readonly waits?: string | null;
  readonly hidden?: true;
}

/** The limit for the updates in one message. The rest follows after the acknowledgement. */
const charactersMax = 16_384;
const resendBackOff: BackOff = { firstUs: usPerSecond, longestUs: 8 * usPerSecond, doublesEvery: 2 };
const timerName = 'tell attributes';
/**
 * Pseudo-attributes for the commands that agents call (src/commands/quick.sh). The peer has `#member` while it is a
 * member, and this node has `#quorum` while it has quorum.
 */
const memberAttribute = '#member';
const quorumAttribute = '#quorum';

/**
 * Updates the pseudo-attributes and sends unacknowledged changes. Called at the end of every full step. A full step is
 * one that runs the rules, which routine events of an idle node skip.
 */
export function publishAttributes(state: NodeState): void {
  const { peer, timers, attributes } = state;
  const { outgoing, incoming } = attributes;
  const isMember = peer.presence === 'up';
  if (outgoing.isPeerMember !== isMember)
    emitAttribute(state, state.options.peer, memberAttribute, isMember ? '1' : undefined);
  // `returnedUs` is set if the peer came back after a silence, without a restart.
  const hasReturned = isMember && !outgoing.isPeerMember && peer.returnedUs !== undefined;
  outgoing.isPeerMember = isMember;
  const isQuorate = isMember || quorumOf(state).isQuorate;
  if (outgoing.isQuorate !== isQuorate)
    emitAttribute(state, state.options.self, quorumAttribute, isQuorate ? '1' : undefined);
  outgoing.isQuorate = isQuorate;
  // Heartbeat 3 does not know these messages. A peer that is absent or has restarted has to be sent everything again.
  const isPairbeatPeerUp = isMember && !isHeartbeat3Peer(state);
  if (!isPairbeatPeerUp || outgoing.generation !== peer.generation) {
    outgoing.generation = peer.generation;
    outgoing.confirmed = 0;
    outgoing.sent = 0;
    outgoing.attempts = 0;
  }
  if (!isPairbeatPeerUp || incoming.generation !== peer.generation) forgetPeer(state, peer.generation);
  // This node dropped the peer's attributes during the silence, which the peer may not have noticed.
  if (isPairbeatPeerUp && hasReturned) acknowledge(state);
  if (!isPairbeatPeerUp || outgoing.confirmed >= outgoing.lastChange) return disarm(timers, timerName);
  // `outgoing.sent` is the highest change number sent. Resending lasts as long as the peer is a member.
  const isWaiting = timers.armed.has(timerName);
  // New changes go out at once if nothing is unacknowledged. Otherwise they wait for the resend timer.
  if (outgoing.sent <= outgoing.confirmed || !isWaiting) sendUpdates(state);
}

/** Handles a `pbattrsheard` message, in which the peer acknowledges changes. */
export function receiveAttributeAcknowledgement(state: NodeState, message: Message): void {
  receiveAcknowledgement(state, numberOf(message, 'upto'));
}

/**
 * Asks the peer to change one of its attributes. Only a node itself writes its attributes. The field `wish` holds the
 * change.
 */
export function askPeerToChange(state: NodeState, change: AttributeChange): void {
  const message = messageOf('pbattrset', { wish: JSON.stringify(change) });
  state.effects.push({ type: 'send', message, dest: state.options.peer });
}

/** Handles a `pbattrset` message, in which the peer asks this node to change one of its own attributes. */
export function receiveChangeRequest(state: NodeState, message: Message): void {
  const change = parseChangeRequest(textOf(message, 'wish') ?? '');
  if (!change.ok) return;
  // `delayMs` is the dampening delay, and `keepsDelay` makes it the attribute's default.
  const { name, value, delayMs, keepsDelay, lifetimeMs, endsLifetime, isHidden } = change.value;
  // The peer has checked the user's rights, but an older release reserves no names.
  const refusal = attributeRefusal(state, { name, ...(value === undefined ? {} : { value }) }, true);
  if (refusal !== undefined) {
    state.effects.push({ type: 'log', level: 'warning', message: refusal });
    return;
  }
  changeAttribute(state, {
    name,
    ...(value === undefined ? {} : { value }),
    ...(typeof delayMs === 'number' && delayMs >= 0 ? { delayMs } : {}),
    ...(typeof lifetimeMs === 'number' && lifetimeMs > 0 ? { lifetimeMs } : {}),
    ...(endsLifetime === true ? { endsLifetime } : {}),
    ...(keepsDelay === true ? { keepsDelay } : {}),
    ...(isHidden === true ? { isHidden } : {}),
  });
}

function sendUpdates(state: NodeState): void {
  const { attributes, timers, nowUs, options } = state;
  const { outgoing } = attributes;
  const updates: AttributeUpdate[] = [];
  let characters = 0;
  let upTo = outgoing.confirmed;
  const unacknowledged = [...outgoing.changes].filter(([, number]) => number > outgoing.confirmed);
  for (const [name, number] of unacknowledged.sort(([, one], [, other]) => one - other)) {
    const one = updateOf(attributes, name);
    characters += JSON.stringify(one).length;
    if (updates.length > 0 && characters > charactersMax) break;
    updates.push(one);
    upTo = number;
  }
  // If everything fitted, the range ends at the newest change number, even if no entry has that number any more (the
  // entry of an acknowledged deletion is dropped). Otherwise the peer could never acknowledge it, and updates would
  // repeat forever.
  if (updates.length === unacknowledged.length) upTo = outgoing.lastChange;
  const numbers = { after: String(outgoing.confirmed), upto: String(upTo) };
  const message = messageOf('pbattrs', { ...numbers, told: JSON.stringify(updates) });
  state.effects.push({ type: 'send', message, dest: options.peer });
  outgoing.attempts = outgoing.sent === upTo ? outgoing.attempts + 1 : 1;
  outgoing.sent = upTo;
  arm(timers, timerName, nowUs + pauseAfter(outgoing.attempts, resendBackOff));
}

function updateOf({ own, pending, hidden }: AttributeStore, name: string): AttributeUpdate {
  const hiddenValue = hidden.get(name);
  if (hiddenValue !== undefined) return { name, value: hiddenValue, hidden: true };
  const value = own.get(name);
  const waiting = pending.get(name);
  return {
    name,
    ...(value === undefined ? {} : { value }),
    ...(waiting === undefined ? {} : { waits: waiting.value ?? null }),
  };
}

function receiveAcknowledgement(state: NodeState, upTo: number): void {
  const { outgoing, own, pending, hidden } = state.attributes;
  // 0 means that the peer has lost its copy. Everything is sent again when the timer expires.
  outgoing.confirmed = upTo === 0 ? 0 : Math.max(outgoing.confirmed, Math.min(upTo, outgoing.lastChange));
  if (outgoing.sent > outgoing.confirmed) return;
  outgoing.attempts = 0;
  disarm(state.timers, timerName);
  // The entry of a deleted attribute was needed only until the peer knew of the deletion.
  for (const [name, number] of outgoing.changes)
    if (number <= outgoing.confirmed && !own.has(name) && !pending.has(name) && !hidden.has(name))
      outgoing.changes.delete(name);
}

/** Handles a `pbattrs` message, which carries changes of the peer's attributes. */
export function receiveUpdates(state: NodeState, message: Message): void {
  const { attributes, peer } = state;
  if (attributes.incoming.generation !== peer.generation) forgetPeer(state, peer.generation);
  const after = numberOf(message, 'after');
  const upTo = numberOf(message, 'upto');
  // An earlier release can repeat an empty update in reply to every acknowledgement, without end.
  if (after === upTo && upTo === attributes.incoming.upTo) return;
  // A range that would leave a gap, or has nothing new, is not applied. The acknowledgement tells the peer where to
  // continue.
  if (after <= attributes.incoming.upTo && upTo > attributes.incoming.upTo) {
    const updates = parseUpdates(textOf(message, 'told') ?? '');
    if (updates.ok) {
      // The first update replaces the attributes that were read from keepalives.
      if (attributes.incoming.upTo === 0) attributes.peer = new Map();
      applyUpdates(state, updates.value.filter(isAttributeUpdate));
      attributes.incoming = { generation: peer.generation, upTo };
    }
  }
  acknowledge(state);
}

function acknowledge({ attributes, effects, options }: NodeState): void {
  const message = messageOf('pbattrsheard', { upto: String(attributes.incoming.upTo) });
  effects.push({ type: 'send', message, dest: options.peer });
}

function applyUpdates(state: NodeState, updates: readonly AttributeUpdate[]): void {
  const { attributes, options } = state;
  const peer = new Map(attributes.peer);
  const peerPending = new Map(attributes.peerPending);
  const peerHidden = new Map(attributes.peerHidden);
  const nowEffective: string[] = [];
  for (const { name, value, waits, hidden } of updates) {
    if (hidden !== true && peer.get(name) !== value) nowEffective.push(name);
    setOrDelete(hidden === true ? peerHidden : peer, name, value);
    (hidden === true ? peer : peerHidden).delete(name);
    if (waits === undefined) peerPending.delete(name);
    else peerPending.set(name, waits ?? undefined);
    emitAttribute(state, options.peer, name, waits === undefined ? value : (waits ?? undefined), hidden === true);
  }
  Object.assign(attributes, { peer, peerPending, peerHidden });
  // A change that has taken effect on the peer ends the dampening of the same attribute here, so that both nodes change
  // together.
  for (const name of nowEffective) applyOwnPending(state, name);
}

/** Discards the peer's attributes, which belong to one incarnation of it. */
function forgetPeer(state: NodeState, generation: number): void {
  const { attributes, options } = state;
  if (attributes.incoming.upTo > 0) {
    for (const known of [attributes.peer, attributes.peerPending, attributes.peerHidden])
      for (const name of known.keys()) emitAttribute(state, options.peer, name, undefined);
    Object.assign(attributes, { peer: new Map(), peerPending: new Map(), peerHidden: new Map() });
  }
  if (attributes.incoming.upTo > 0 || attributes.incoming.generation !== generation)
    attributes.incoming = { generation, upTo: 0 };
}

/** Publishes a value on this machine, for local commands to read. Nothing is sent to the peer. */
function emitAttribute(
  state: NodeState,
  node: NodeName,
  name: string,
  value: string | undefined,
  isHidden = false,
): void {
  const more = { ...(value === undefined ? {} : { value }), ...(isHidden ? { isHidden } : {}) };
  state.effects.push({ type: 'attribute', node, name, ...more });
}

function setOrDelete(values: Map<string, string>, name: string, value: string | undefined): void {
  if (value === undefined) values.delete(name);
  else values.set(name, value);
}

function isAttributeUpdate(one: unknown): one is AttributeUpdate {
  const { name, value, waits } = (one ?? {}) as Partial<Record<keyof AttributeUpdate, unknown>>;
  const isText = (text: unknown): boolean => text === undefined || typeof text === 'string';
  return typeof name === 'string' && isAttributeName(name) && isText(value) && (waits === null || isText(waits));
}

function numberOf(message: Message, name: string): number {
  const number = Number(textOf(message, name));
  return Number.isSafeInteger(number) && number >= 0 ? number : 0;
}
