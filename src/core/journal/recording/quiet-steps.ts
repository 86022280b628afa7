/**
 * Packs and unpacks quiet steps for the journal (step-writer.ts, replay.ts). A step is quiet if it decides nothing:
 * most keepalives, timers and successful monitors. They are recorded exactly but compactly, with about a second of them
 * on one line, and each keepalive as its differences from the previous one.
 *
 * The journal is the daemon's flight recorder. A step is one event that the daemon's logic processes, with the effects
 * that it returns.
 */

import type { Microseconds } from '../../base/types.ts';
import type { NodeEffect } from '../../node/effects.ts';
import type { NodeEvent } from '../../node/events.ts';
import { type Field, type Message, textOf } from '../../transport/codec/message.ts';
import type { QuietStep } from '../records.ts';

type MessageEvent = Extract<NodeEvent, { type: 'message' }>;

/**
 * The last keepalive in the current segment, which is one file of the journal. The writer and the reader both track it,
 * because the next keepalive is recorded as its differences from this one.
 */
export interface LastStatus {
  event: MessageEvent | undefined;
}

/** Returns whether the event can be part of a quiet step. Its effects must also pass `areQuiet`. */
export function mayBeQuiet(event: NodeEvent): boolean {
  if (event.type === 'operationResult') return event.result.outcome === 'running';
  return event.type === 'timer' || event.type === 'pingAnswer' || isStatus(event);
}

/** Returns whether the effects are only pings and monitors. A monitor is a resource agent's `status` action. */
export function areQuiet(effects: readonly NodeEffect[]): boolean {
  return effects.every(
    (effect) => effect.type === 'ping' || (effect.type === 'operation' && effect.operation.action === 'status'),
  );
}

/** Remembers a keepalive as the base for the differences of the next one. Other events are ignored. */
export function noteStatus(last: LastStatus, event: NodeEvent): void {
  if (isStatus(event)) last.event = event;
}

/**
 * Packs a step, and updates `last` if it is a keepalive. The result has the time since `fromUs`, the packed event, and
 * the hash of the step's effects (`digest`) if it had any.
 */
export function packQuiet(last: LastStatus, event: NodeEvent, fromUs: Microseconds, digest?: string): QuietStep {
  const changes = isStatus(event) ? changesSince(last.event, event) : undefined;
  noteStatus(last, event);
  const { nowUs, ...rest } = event;
  const packed = changes ?? (event.type === 'timer' ? timer : rest);
  return digest === undefined ? [nowUs - fromUs, packed] : [nowUs - fromUs, packed, digest];
}

/** Restores the event, and updates `last` if it is a keepalive. Returns `undefined` for an invalid record. */
export function unpackQuiet(
  last: LastStatus,
  [sinceUs, packed]: QuietStep,
  fromUs: Microseconds,
): NodeEvent | undefined {
  const nowUs = fromUs + sinceUs;
  if (packed === timer) return { type: 'timer', nowUs };
  if (!Array.isArray(packed)) {
    if (typeof packed !== 'object' || packed === null) return undefined;
    const event = { ...packed, nowUs } as NodeEvent;
    noteStatus(last, event);
    return event;
  }
  if (last.event === undefined) return undefined;
  const event = { ...last.event, nowUs, message: changed(last.event.message, packed as readonly Change[]) };
  noteStatus(last, event);
  return event;
}

/** The packed form of a timer, the most common event. */
const timer = 0;

/** The index of a changed field in the message, and its new value. */
type Change = readonly [number, string];

/**
 * Returns the changed text fields, or `undefined` if anything else differs and the keepalive must be recorded whole.
 * `generation` numbers the runs of the sender, and `linkViewVersion` counts the changes in its liveness.
 */
function changesSince(before: MessageEvent | undefined, { message, ...event }: MessageEvent): Change[] | undefined {
  if (before === undefined || before.message.fields.length !== message.fields.length) return undefined;
  if (before.from !== event.from || before.generation !== event.generation) return undefined;
  if (before.linkViewVersion !== event.linkViewVersion) return undefined;
  const changes: Change[] = [];
  const { fields } = message;
  const formerFields = before.message.fields;
  for (let at = 0; at < fields.length; at++) {
    const field = fields[at]!;
    const former = formerFields[at]!;
    // The decoder returns an unchanged field as the same object (transport/codec/netstring.ts).
    if (field === former) continue;
    // `opaqueType` is the wire type of a field that is passed on without being decoded.
    if (field.name !== former.name || field.opaqueType !== former.opaqueType) return undefined;
    if (typeof field.value !== 'string') {
      if (!sameBytes(field, former)) return undefined;
    } else if (field.value !== former.value) {
      if (typeof former.value !== 'string') return undefined;
      changes.push([at, field.value]);
    }
  }
  return changes;
}

function sameBytes({ value }: Field, { value: former }: Field): boolean {
  if (typeof value === 'string' || typeof former === 'string' || value.length !== former.length) return false;
  return value.every((byte, at) => byte === former[at]);
}

function changed(message: Message, changes: readonly Change[]): Message {
  const fields = [...message.fields];
  for (const [at, value] of changes) if (fields[at] !== undefined) fields[at] = { ...fields[at], value };
  return { fields };
}

/** Returns whether the event is a keepalive: a Heartbeat message whose type field `t` is `status`. */
function isStatus(event: NodeEvent): event is MessageEvent {
  return event.type === 'message' && textOf(event.message, 't') === 'status';
}
