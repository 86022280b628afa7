/** Writes and reads the keepalive field `pbintent`, which carries the statements of intent-state.ts. */
import { type Field, type Message, textOf } from '../../transport/codec/message.ts';
import type { NodeState } from '../state.ts';
import { lateEffectUs } from './cancelled-attempt.ts';
import { type Intent, type IntentStatement, mayTakeEffect, noStatement } from './intent-state.ts';

/** The entry in `pbcaps` of a node that acknowledges `pbintent`. Other nodes are sent none. */
export const intentCapability = 'intent';

export function intentText({ intent, mayActLate }: Pick<IntentStatement, 'intent' | 'mayActLate'>): string {
  return `${intent.kind} ${intent.kind === 'wants' ? intent.attempts : 0} ${mayActLate ? 1 : 0}`;
}

export function intentFields({ fencing: { intents } }: NodeState): Field[] {
  if (intents?.peer === undefined) return [];
  const { published, peer } = intents;
  if (published.version === 0 && peer.statement.version === 0) return [];
  const value = `${published.version} ${intentText(published)} ${peer.generation} ${peer.statement.version}`;
  return [{ name: 'pbintent', value }];
}

/** Reads a status of the peer's current incarnation. */
export function readIntent(state: NodeState, status: Message): void {
  const { fencing, nowUs } = state;
  if (textOf(status, 'pbcaps')?.split(',').includes(intentCapability) !== true) {
    if (fencing.intents !== undefined) fencing.intents.peer = undefined;
    return;
  }
  fencing.intents ??= {
    own: { kind: 'idle' },
    published: noStatement,
    // This node may have tried to fence the peer before it first heard it.
    actsLateUntilUs: fencing.cancelled?.untilUs ?? 0,
    peer: undefined,
    peerActsLateUntilUs: 0,
  };
  const { intents } = fencing;
  const { uuid, generation } = state.peer;
  const statement = decode(textOf(status, 'pbintent') ?? '', state.generation);
  const last = intents.peer;
  if (last?.uuid === uuid && last.generation === generation) {
    if (statement.version < last.statement.version) return;
    if (statement.version === last.statement.version && statement.ack <= last.statement.ack) return;
  } else if (last !== undefined && mayTakeEffect(last.statement)) intents.peerActsLateUntilUs = nowUs + lateEffectUs;
  intents.peer = { uuid, generation, statement };
}

function decode(text: string, ownGeneration: number): IntentStatement {
  const match = /^(\d{1,15}) (none|wants|acts) (\d{1,15}) ([01]) (\d{1,15}) (\d{1,15})(?: |$)/.exec(text);
  if (match === null) return noStatement;
  const [, version, kind, attempts, late, generation, ack] = match;
  const intent: Intent =
    kind === 'wants' ? { kind, attempts: Number(attempts) } : { kind: kind === 'acts' ? kind : 'none' };
  return {
    version: Number(version),
    intent,
    mayActLate: late === '1',
    // A new daemon counts its versions from the beginning.
    ack: Number(generation) === ownGeneration ? Number(ack) : 0,
  };
}
