/**
 * How the peer learns of attributes: in messages of their own, so that their number and length cost no keepalive anything. Changes
 * are numbered. A message tells how all that has changed since the last confirmed number is now, so it may come late, twice or not at
 * all; the answer says up to which number the peer has them.
 */

import { type BackOff, pauseAfter } from '../base/back-off.ts';
import { arm, disarm } from '../base/timers.ts';
import { type NodeName, usPerSecond } from '../base/types.ts';
import { type Message, messageOf, textOf } from '../transport/codec/message.ts';
import { changeAttribute, isAttributeName, releaseOwn } from './attributes.ts';
import type { AttributeStore, AttributeWish } from './attributes-state.ts';
import type { NodeEvent } from './events.ts';
import { quorumOf } from './quorum.ts';
import { isClassic, type NodeState } from './state.ts';

/** As the peer is to have it. */
interface Told {
  readonly name: string;
  readonly value?: string;
  /** What waits for its time; null: that it goes. */
  readonly waits?: string | null;
  readonly hidden?: true;
}

const charactersMax = 16_384;
const sayAgain: BackOff = { firstUs: usPerSecond, longestUs: 8 * usPerSecond, doublesEvery: 2 };
/** A release that does not know these messages will never answer. */
const attemptsMax = 8;
const timerName = 'tell attributes';
/** Only for tools (src/commands/quick.sh): a member has it; this node has the other one as long as it has quorum. */
const memberAttribute = '#member';
const quorumAttribute = '#quorum';

/** Called after every event. */
export function tellAttributes(state: NodeState): void {
  const { peer, timers, attributes } = state;
  const { telling, heard } = attributes;
  const isMember = peer.presence === 'up';
  if (telling.isThere !== isMember) tell(state, state.options.peer, memberAttribute, isMember ? '1' : undefined);
  const hasReturned = isMember && !telling.isThere && peer.returnedUs !== undefined;
  telling.isThere = isMember;
  const isQuorate = isMember || quorumOf(state).isQuorate;
  if (telling.isQuorate !== isQuorate) tell(state, state.options.self, quorumAttribute, isQuorate ? '1' : undefined);
  telling.isQuorate = isQuorate;
  const isThere = isMember && !isClassic(state);
  if (!isThere || telling.generation !== peer.generation)
    Object.assign(telling, { generation: peer.generation, confirmed: 0, said: 0, attempts: 0 });
  if (!isThere || heard.generation !== peer.generation) forgetPeer(state, peer.generation);
  // This node dropped the peer's attributes during the silence, which the peer may not have noticed.
  if (isThere && hasReturned) acknowledge(state);
  if (!isThere || telling.confirmed >= telling.lastChange) return disarm(timers, timerName);
  const isWaiting = timers.armed.has(timerName) || telling.attempts >= attemptsMax;
  if (telling.said <= telling.confirmed || !isWaiting) say(state);
}

/** True: the message was one of these. */
export function attributeMessage(state: NodeState, { message }: Extract<NodeEvent, { type: 'message' }>): boolean {
  switch (textOf(message, 't')) {
    case 'pbattrs':
      hear(state, message);
      return true;
    case 'pbattrsheard':
      confirm(state, numberOf(message, 'upto'));
      return true;
    case 'pbattrset':
      takeWish(state, message);
      return true;
    default:
      return false;
  }
}

/** Each node writes its own attributes: the peer is asked to. */
export function askPeerToChange(state: NodeState, wish: AttributeWish): void {
  const message = messageOf('pbattrset', { wish: JSON.stringify(wish) });
  state.effects.push({ type: 'send', message, dest: state.options.peer });
}

function takeWish(state: NodeState, message: Message): void {
  const wish = parsed(textOf(message, 'wish')) as Partial<AttributeWish> | undefined;
  const { name, value, delayMs, keepsDelay, isHidden } = wish ?? {};
  if (typeof name !== 'string' || !(value === undefined || typeof value === 'string')) return;
  changeAttribute(state, {
    name,
    ...(value === undefined ? {} : { value }),
    ...(typeof delayMs === 'number' && delayMs >= 0 ? { delayMs } : {}),
    ...(keepsDelay === true ? { keepsDelay } : {}),
    ...(isHidden === true ? { isHidden } : {}),
  });
}

function say(state: NodeState): void {
  const { attributes, timers, nowUs, options } = state;
  const { telling } = attributes;
  const told: Told[] = [];
  let characters = 0;
  let upTo = telling.confirmed;
  const open = [...telling.changes].filter(([, number]) => number > telling.confirmed);
  for (const [name, number] of open.sort(([, one], [, other]) => one - other)) {
    const one = toldOf(attributes, name);
    characters += JSON.stringify(one).length;
    if (told.length > 0 && characters > charactersMax) break;
    told.push(one);
    upTo = number;
  }
  // Confirmed deletions are no longer listed. If the last change was one, the peer must still confirm its number: otherwise
  // every acknowledgement would cause another update.
  if (told.length === open.length) upTo = telling.lastChange;
  const numbers = { after: String(telling.confirmed), upto: String(upTo) };
  const message = messageOf('pbattrs', { ...numbers, told: JSON.stringify(told) });
  state.effects.push({ type: 'send', message, dest: options.peer });
  telling.attempts = telling.said === upTo ? telling.attempts + 1 : 1;
  telling.said = upTo;
  arm(timers, timerName, nowUs + pauseAfter(telling.attempts, sayAgain));
}

function toldOf({ own, pending, hidden }: AttributeStore, name: string): Told {
  const secret = hidden.get(name);
  if (secret !== undefined) return { name, value: secret, hidden: true };
  const value = own.get(name);
  const waiting = pending.get(name);
  return {
    name,
    ...(value === undefined ? {} : { value }),
    ...(waiting === undefined ? {} : { waits: waiting.value ?? null }),
  };
}

function confirm(state: NodeState, upTo: number): void {
  const { telling, own, pending, hidden } = state.attributes;
  // It has forgotten what it knew: everything from the beginning, when the timer says so.
  telling.confirmed = upTo === 0 ? 0 : Math.max(telling.confirmed, Math.min(upTo, telling.lastChange));
  if (telling.said > telling.confirmed) return;
  telling.attempts = 0;
  disarm(state.timers, timerName);
  for (const [name, number] of telling.changes)
    if (number <= telling.confirmed && !own.has(name) && !pending.has(name) && !hidden.has(name))
      telling.changes.delete(name);
}

function hear(state: NodeState, message: Message): void {
  const { attributes, peer } = state;
  if (attributes.heard.generation !== peer.generation) forgetPeer(state, peer.generation);
  const after = numberOf(message, 'after');
  const upTo = numberOf(message, 'upto');
  // An earlier release can repeat an empty update in reply to every acknowledgement, without end.
  if (after === upTo && upTo === attributes.heard.upTo) return;
  if (after <= attributes.heard.upTo && upTo > attributes.heard.upTo) {
    const told = parsed(textOf(message, 'told'));
    if (Array.isArray(told)) {
      // The first that it says replaces what keepalives have said.
      if (attributes.heard.upTo === 0) attributes.peer = new Map();
      note(state, told.filter(isTold));
      attributes.heard = { generation: peer.generation, upTo };
    }
  }
  acknowledge(state);
}

function acknowledge({ attributes, effects, options }: NodeState): void {
  const message = messageOf('pbattrsheard', { upto: String(attributes.heard.upTo) });
  effects.push({ type: 'send', message, dest: options.peer });
}

function note(state: NodeState, told: readonly Told[]): void {
  const { attributes, options } = state;
  const peer = new Map(attributes.peer);
  const peerPending = new Map(attributes.peerPending);
  const peerHidden = new Map(attributes.peerHidden);
  const nowCounting: string[] = [];
  for (const { name, value, waits, hidden } of told) {
    if (hidden !== true && peer.get(name) !== value) nowCounting.push(name);
    setOrDelete(hidden === true ? peerHidden : peer, name, value);
    (hidden === true ? peer : peerHidden).delete(name);
    if (waits === undefined) peerPending.delete(name);
    else peerPending.set(name, waits ?? undefined);
    tell(state, options.peer, name, waits === undefined ? value : (waits ?? undefined), hidden === true);
  }
  Object.assign(attributes, { peer, peerPending, peerHidden });
  for (const name of nowCounting) releaseOwn(state, name);
}

/** Another incarnation of it knows nothing of what the last one has said. */
function forgetPeer(state: NodeState, generation: number): void {
  const { attributes, options } = state;
  if (attributes.heard.upTo > 0) {
    for (const known of [attributes.peer, attributes.peerPending, attributes.peerHidden])
      for (const name of known.keys()) tell(state, options.peer, name, undefined);
    Object.assign(attributes, { peer: new Map(), peerPending: new Map(), peerHidden: new Map() });
  }
  if (attributes.heard.upTo > 0 || attributes.heard.generation !== generation)
    attributes.heard = { generation, upTo: 0 };
}

function tell(state: NodeState, node: NodeName, name: string, value: string | undefined, isHidden = false): void {
  const more = { ...(value === undefined ? {} : { value }), ...(isHidden ? { isHidden } : {}) };
  state.effects.push({ type: 'attribute', node, name, ...more });
}

function setOrDelete(values: Map<string, string>, name: string, value: string | undefined): void {
  if (value === undefined) values.delete(name);
  else values.set(name, value);
}

function isTold(one: unknown): one is Told {
  const { name, value, waits } = (one ?? {}) as Partial<Record<keyof Told, unknown>>;
  const isText = (text: unknown): boolean => text === undefined || typeof text === 'string';
  return typeof name === 'string' && isAttributeName(name) && isText(value) && (waits === null || isText(waits));
}

function numberOf(message: Message, name: string): number {
  const number = Number(textOf(message, name));
  return Number.isSafeInteger(number) && number >= 0 ? number : 0;
}

function parsed(text: string | undefined): unknown {
  try {
    return JSON.parse(text ?? '');
  } catch {
    return undefined;
  }
}
