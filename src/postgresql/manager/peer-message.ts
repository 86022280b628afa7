/** The private attribute through which the two instance managers talk. They may be of different releases. */
import type { JSONSchema } from 'json-schema-to-ts';
import type { InstanceFacts, PairFacts } from '../../core/agent-kit/resident.ts';
import { jsonParser } from '../../core/base/json.ts';
import type { Copy } from '../eligibility/first-record.ts';
import type { Message } from '../eligibility/rules.ts';

export interface PeerMessage extends Message {
  /** These two identify the run of the sender's instance. */
  readonly generation: number;
  readonly heldAtVersion: number;
  /** The port of a primary. A replica without data may have no settings from which to read it. */
  readonly port?: number | undefined;
  readonly copy: Copy;
  /** The older of the agent's and the manager's `residentRevision`. */
  readonly revision?: number;
  /** The sender's server is down or about to stop, so commits need not wait for the timeout. */
  readonly isOff: boolean;
}

export { messageAttribute } from '../../protocol/postgresql.ts';

const text = { type: 'string' } as const;
const flag = { type: 'boolean' } as const;
const count = { type: 'integer', minimum: 0 } as const;
const position = { type: 'string', pattern: '^[0-9]{1,20}$' } as const;

const parse = jsonParser<JSONSchema, PeerMessage>({
  type: 'object',
  properties: {
    generation: count,
    heldAtVersion: count,
    port: count,
    isPromoted: flag,
    isGranted: flag,
    isOff: flag,
    nonce: text,
    challenge: text,
    answered: text,
    grant: { type: 'object', properties: { nonce: text, position }, required: ['nonce', 'position'] },
    record: {
      type: 'object',
      properties: { term: count, period: text, standing: { enum: ['alone', 'shared', 'replica'] } },
      required: ['term', 'standing'],
    },
    copy: {
      anyOf: [
        { type: 'object', properties: { kind: { enum: ['empty', 'unusable'] } }, required: ['kind'] },
        {
          type: 'object',
          properties: {
            kind: { enum: ['primary', 'standby'] },
            systemId: text,
            timeline: count,
            checkpoint: position,
            end: position,
          },
          required: ['kind', 'systemId', 'timeline', 'checkpoint'],
        },
      ],
    },
  },
  required: ['generation', 'heldAtVersion', 'isPromoted', 'isGranted', 'isOff', 'copy'],
});

export interface PeerKnowledge {
  readonly message: PeerMessage | undefined;
  readonly hasEnded: boolean;
}

/** Attributes and reports travel separately, so either can be the newer one. The message's run decides. */
export function peerKnowledge(pair: PairFacts, instance: InstanceFacts, attribute: string | undefined): PeerKnowledge {
  const parsed = attribute === undefined ? undefined : parse(attribute);
  if (parsed?.ok === false) return { message: undefined, hasEnded: pair.peerIs === 'ended' };
  const message = parsed?.value;
  if (message !== undefined && message.generation > pair.peerGeneration) return { message: undefined, hasEnded: false };
  if (pair.peerIs !== 'up') return { message: undefined, hasEnded: pair.peerIs === 'ended' };
  const stoppedAt = instance.peerStoppedAtVersion;
  const isCurrent = message?.generation === pair.peerGeneration && message.heldAtVersion > (stoppedAt ?? -1);
  return isCurrent ? { message, hasEnded: false } : { message: undefined, hasEnded: stoppedAt !== undefined };
}
