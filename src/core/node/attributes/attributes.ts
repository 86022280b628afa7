/**
 * Changes this node's transient attributes, for commands such as `attrd_updater` and for the built-in pingd.
 * attribute-exchange.ts sends them to the peer.
 *
 * A change may be dampened: it takes effect only after a delay, and is dropped if the former value returns in time.
 * When a change takes effect on one node, a pending change of the same attribute takes effect on the peer too.
 * Otherwise resources would move back and forth when both nodes lose the same router a moment apart.
 *
 * In the attribute store, `own` holds the effective values, `pending` the dampened changes, and `hidden` the private
 * attributes, which are never dampened and are not in the cluster status. `delaysUs` holds each attribute's default
 * delay, which a change with `keepsDelay` sets.
 */

import { applyIncrement } from '../../base/increment.ts';
import { failure, type Problem, type Result, success } from '../../base/result.ts';
import { arm, disarm } from '../../base/timers.ts';
import { compareText, type Microseconds, usPerMs } from '../../base/types.ts';
import { isInternalCheckAttribute } from '../../checks/report.ts';
import { awaitedAttribute, ledgerAttribute, reliefAttribute, sicknessAttribute } from '../../health/report.ts';
import type { Field, Message } from '../../transport/codec/message.ts';
import { textOf } from '../../transport/codec/message.ts';
import type { NodeState } from '../state.ts';
import type { AttributeChange } from './attributes-state.ts';
import { updateCheckAlarms } from './check-alarms.ts';

/** The limits of one node's attributes. Lengths are in characters. */
export const attributeLimits = { count: 4096, name: 128, value: 8192, total: 1 << 20 } as const;

/** Sets an attribute after the given delay. Returns false if the name or value is invalid, or a limit is reached. */
export function setDampenedAttribute(state: NodeState, name: string, value: string, dampenUs: Microseconds): boolean {
  return changeAttribute(state, { name, value, delayMs: dampenUs / usPerMs }).ok;
}

/** Applies a change, or makes it pending. Fails with `attribute-unusable` or `attributes-full`. */
export function changeAttribute(state: NodeState, change: AttributeChange): Result<void> {
  const { own, pending, hidden, delaysUs } = state.attributes;
  const { name } = change;
  if (change.endsLifetime === true && !pending.has(name)) return success(undefined);
  const known = latestOwn(state, name);
  // A change without a value is a deletion. `applyIncrement` computes values such as `value++` from the latest one.
  const value = change.value === undefined ? undefined : applyIncrement(name, change.value, known);
  const problem = checkAttribute(state, name, value);
  if (problem !== undefined) return { ok: false, problem };
  // `#check-NAME` is published just before `check-NAME`, which anyone could set until the check was configured.
  if (name.startsWith('#check-')) forgetSettings(state, name.slice(1));
  const givenUs = change.delayMs === undefined ? undefined : change.delayMs * usPerMs;
  if (change.keepsDelay === true) delaysUs.set(name, givenUs ?? 0);
  const dampenUs = givenUs ?? delaysUs.get(name) ?? 0;
  // An attribute stays private or public for as long as it has a value, whatever a later change asks for.
  if (hidden.has(name) || (change.isHidden === true && !own.has(name))) applyHidden(state, name, value);
  else if (change.lifetimeMs !== undefined) applyTemporarily(state, name, value, change.lifetimeMs);
  else if (own.get(name) === value) cancelPending(state, name);
  else if (dampenUs === 0) applyValue(state, name, value);
  else {
    // A further change replaces the pending value but keeps its due time, so that frequent changes cannot postpone it
    // forever. The timer only wakes the daemon, which then calls `settleAttributes`.
    const waiting = pending.get(name);
    if (waiting === undefined) {
      const dueUs = state.nowUs + dampenUs;
      pending.set(name, { value, dueUs });
      arm(state.timers, timerOf(name), dueUs);
    } else if (waiting.value === value) return success(undefined);
    else waiting.value = value;
    noteChange(state, name);
  }
  return success(undefined);
}

/** Drops all that could hide, delay or later overwrite the next value of an attribute. */
function forgetSettings(state: NodeState, name: string): void {
  state.attributes.delaysUs.delete(name);
  applyHidden(state, name, undefined);
  cancelPending(state, name);
}

/** Applies the value at once, and makes the return to the former value a pending change. */
function applyTemporarily(state: NodeState, name: string, value: string | undefined, lifetimeMs: number): void {
  const former = latestOwn(state, name);
  applyValue(state, name, value);
  if (former === value) return;
  const dueUs = state.nowUs + lifetimeMs * usPerMs;
  state.attributes.pending.set(name, { value: former, dueUs });
  arm(state.timers, timerOf(name), dueUs);
  noteChange(state, name);
}

/**
 * Restores the attributes of a previous daemon of this boot. They are still valid, because its resources kept running.
 */
export function adoptAttributes(state: NodeState, left: readonly AttributeChange[]): void {
  for (const change of left) changeAttribute(state, change);
}

/** Returns the most recently set value of one of this node's attributes, even if it is still pending. */
export function latestOwn({ attributes: { own, pending, hidden } }: NodeState, name: string): string | undefined {
  const waiting = pending.get(name);
  return waiting === undefined ? (own.get(name) ?? hidden.get(name)) : waiting.value;
}

/** Applies the pending changes whose delay has passed. Called after the daemon has handled an event. */
export function settleAttributes(state: NodeState): void {
  for (const [name, { value, dueUs }] of state.attributes.pending)
    if (dueUs <= state.nowUs) applyValue(state, name, value);
}

/** Applies a pending change at once, because the same attribute has just changed on the peer. */
export function applyOwnPending(state: NodeState, name: string): void {
  const waiting = state.attributes.pending.get(name);
  if (waiting !== undefined) applyValue(state, name, waiting.value);
}

/** Older releases read attributes only from keepalives, and within these limits. */
const keepaliveNames = /^[A-Za-z0-9_.-]{1,64}$/;
const keepaliveMax = 64;
const keepaliveValueMax = 256;

/**
 * Returns the `pbattr` field for keepalives, which lists the attributes as `NAME=VALUE` for older releases. It is
 * omitted if there are no attributes, or once the peer has acknowledged a `pbattrs` message (`confirmed`), the newer
 * way to replicate them.
 */
export function attributeFields({ attributes: { own, hidden, outgoing }, recovery }: NodeState): Field[] {
  if (outgoing.confirmed > 0) return [];
  const hasHolds =
    [...(recovery?.cases.values() ?? [])].some(({ side }) => side === 'self') ||
    [ledgerAttribute, reliefAttribute, sicknessAttribute].some((name) => hidden.has(name));
  if (own.size === 0 && !hasHolds) return [];
  const entries = [...(hasHolds ? new Map(own).set(awaitedAttribute, '1') : own)]
    .filter(([name, value]) => keepaliveNames.test(name) && /^[ -~]*$/.test(value) && value.length <= keepaliveValueMax)
    .sort(([left], [right]) => compareText(left, right))
    .slice(0, keepaliveMax);
  if (entries.length === 0) return [];
  return [{ name: 'pbattr', value: entries.map(([name, value]) => `${name}=${escaped(value)}`).join(' ') }];
}

/** Returns the value of the `pbattr` field, or an empty text if keepalives omit it. */
export function attributeText(state: NodeState): string {
  return attributeFields(state)
    .map((field) => field.value)
    .join('');
}

/**
 * Returns whether the `pbattr` field differs from the one last published. `published` describes the keepalives that are
 * being sent.
 */
export function attributesChanged(state: NodeState): boolean {
  return attributeText(state) !== state.published.attributes;
}

/** Reads the peer's attributes from a keepalive, unless the peer sends them in `pbattrs` messages. */
export function readAttributes({ attributes }: NodeState, message: Message): void {
  // `upTo` is the number of the peer's last change that arrived in a `pbattrs` message, or 0.
  if (attributes.incoming.upTo > 0) return;
  const text = textOf(message, 'pbattr') ?? '';
  const read = new Map<string, string>();
  for (const entry of text.split(' ').slice(0, keepaliveMax)) {
    const at = entry.indexOf('=');
    const name = entry.slice(0, at);
    if (at > 0 && keepaliveNames.test(name)) read.set(name, unescaped(entry.slice(at + 1)).slice(0, keepaliveValueMax));
  }
  attributes.peer = read;
}

function applyValue(state: NodeState, name: string, value: string | undefined): void {
  const { own, peerPending } = state.attributes;
  const former = own.get(name);
  cancelPending(state, name);
  if (value === former) return;
  if (value === undefined) own.delete(name);
  else own.set(name, value);
  noteChange(state, name);
  const fields = { name, value: value ?? '', former: former ?? '' };
  if (isInternalCheckAttribute(name)) updateCheckAlarms(state);
  else state.effects.push({ type: 'log', level: 'notice', message: { code: 'attribute-changed', fields } });
  // `peerPending` is our copy of the peer's dampened changes.
  if (peerPending.has(name)) applyPeerPending(state, name);
}

/** Applies the peer's pending change to our copy. The peer does the same when it receives our change. */
function applyPeerPending({ attributes }: NodeState, name: string): void {
  const peer = new Map(attributes.peer);
  const peerPending = new Map(attributes.peerPending);
  const value = peerPending.get(name);
  if (value === undefined) peer.delete(name);
  else peer.set(name, value);
  peerPending.delete(name);
  attributes.peer = peer;
  attributes.peerPending = peerPending;
}

function applyHidden(state: NodeState, name: string, value: string | undefined): void {
  const { hidden } = state.attributes;
  if (hidden.get(name) === value) return;
  if (value === undefined) hidden.delete(name);
  else hidden.set(name, value);
  noteChange(state, name);
}

function cancelPending(state: NodeState, name: string): void {
  if (!state.attributes.pending.delete(name)) return;
  disarm(state.timers, timerOf(name));
  noteChange(state, name);
}

/** Numbers the change for replication, and publishes the latest value for local commands to read. */
function noteChange(state: NodeState, name: string): void {
  const { outgoing } = state.attributes;
  outgoing.lastChange += 1;
  outgoing.changes.set(name, outgoing.lastChange);
  const value = latestOwn(state, name);
  const node = state.options.self;
  const isHidden = state.attributes.hidden.has(name);
  state.effects.push({
    type: 'attribute',
    node,
    name,
    ...(value === undefined ? {} : { value }),
    ...(isHidden ? { isHidden } : {}),
  });
}

function checkAttribute({ attributes }: NodeState, name: string, value: string | undefined): Problem | undefined {
  const unusable = (reason: string): Problem => failure('attribute-unusable', { name, reason }).problem;
  if (!isAttributeName(name)) return unusable('name');
  if (value === undefined) return undefined;
  if (value.length > attributeLimits.value || value.includes('\0')) return unusable('value');
  const { own, pending, hidden } = attributes;
  const isKnown = own.has(name) || pending.has(name) || hidden.has(name);
  if (!isKnown && own.size + pending.size + hidden.size >= attributeLimits.count)
    return { code: 'attributes-full', fields: { name } };
  // Small values cannot add up to the total limit, so the total is computed only for a large one.
  if (value.length <= attributeLimits.total / attributeLimits.count) return undefined;
  let total = value.length;
  for (const values of [own, hidden]) for (const [other, { length }] of values) if (other !== name) total += length;
  return total > attributeLimits.total ? { code: 'attributes-full', fields: { name } } : undefined;
}

/** Returns whether the name is printable ASCII without spaces, quotes, `<` or `=`. */
export function isAttributeName(name: string): boolean {
  return name.length <= attributeLimits.name && /^[!#-&(-;>-~]+$/.test(name);
}

const timerOf = (name: string): string => `attribute ${name}`;

/** Escapes spaces, which separate the attributes in `pbattr`. */
function escaped(value: string): string {
  return value.replace(/[% ]/g, (character) => (character === ' ' ? '%20' : '%25'));
}

function unescaped(value: string): string {
  return value.replace(/%(20|25)/g, (_, code: string) => (code === '20' ? ' ' : '%'));
}
