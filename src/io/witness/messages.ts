/**
 * The messages between the daemon and the witness client, the process that talks to the witness for it. Each is one line
 * of JSON on the client's standard input or output. After an upgrade the two processes may belong to different releases,
 * so unknown properties are accepted.
 */
import { type JsonParser, jsonParser } from '../../core/base/json.ts';
import type { WitnessConfiguration } from '../../core/config/runtime/witness.ts';
import { trialVotes, type WitnessAnswer, type WitnessRequest } from '../../core/lease/witness-request.ts';
import type { WitnessIdentity } from '../../ports/witness.ts';

/** The settings that can change without a new client. */
export interface WitnessContext {
  readonly deadtimeMs: number;
  readonly serviceAddresses: readonly string[];
}

export type ToClient =
  /** The first message. */
  | {
      readonly type: 'open';
      readonly configuration: WitnessConfiguration;
      readonly identity: WitnessIdentity;
      readonly stateDirectory?: string | undefined;
      readonly context?: WitnessContext | undefined;
    }
  /** `deadlineMs` is a time of `monotonicMs`, so that a request that waited in the pipe is not carried out late. */
  | {
      readonly type: 'ask';
      readonly id: number;
      readonly request: WitnessRequest;
      readonly deadlineMs: number;
      readonly agreedId?: string | undefined;
      /** Present only if it has changed. */
      readonly context?: WitnessContext | undefined;
    };

export interface FromClient {
  readonly id: number;
  readonly answer: WitnessAnswer;
}

/** Reads the monotonic clock, which is the same in all processes of a machine. */
export const monotonicMs = (): number => Number(process.hrtime.bigint() / 1000n) / 1000;

export const encodeLine = (message: ToClient | FromClient): string => `${JSON.stringify(message)}\n`;

const text = { type: 'string' } as const;
const context = {
  type: 'object',
  properties: { deadtimeMs: { type: 'number' }, serviceAddresses: { type: 'array', items: text } },
  required: ['deadtimeMs', 'serviceAddresses'],
} as const;

export const parseToClient: JsonParser<ToClient> = jsonParser({
  anyOf: [
    {
      type: 'object',
      properties: {
        type: { const: 'open' },
        configuration: {
          type: 'object',
          properties: {
            kind: { enum: ['etcd', 'qnetd'] },
            addresses: { type: 'array', items: text },
            name: text,
            credentialsDirectory: text,
          },
          required: ['kind', 'addresses', 'name', 'credentialsDirectory'],
        },
        identity: { type: 'object', properties: { self: text, peer: text }, required: ['self', 'peer'] },
        stateDirectory: text,
        context,
      },
      required: ['type', 'configuration', 'identity'],
    },
    {
      type: 'object',
      properties: {
        type: { const: 'ask' },
        id: { type: 'integer' },
        request: { enum: ['check', 'claim', 'release', 'create', 'seize'] },
        deadlineMs: { type: 'number' },
        agreedId: text,
        context,
      },
      required: ['type', 'id', 'request', 'deadlineMs'],
    },
  ],
});

export const parseFromClient: JsonParser<FromClient> = jsonParser({
  type: 'object',
  properties: {
    id: { type: 'integer' },
    answer: {
      anyOf: [
        {
          type: 'object',
          properties: {
            ok: { const: true },
            holder: { enum: ['self', 'peer', 'nobody', 'unrecorded'] },
            isUnbroken: { type: 'boolean' },
            source: {
              type: 'object',
              properties: { id: text, formerId: text, trial: { enum: trialVotes } },
              required: ['id'],
            },
          },
          required: ['ok', 'holder'],
        },
        {
          type: 'object',
          properties: {
            ok: { const: false },
            problem: {
              type: 'object',
              properties: {
                code: text,
                fields: {
                  type: 'object',
                  additionalProperties: { anyOf: [text, { type: 'number' }, { type: 'boolean' }] },
                },
              },
              required: ['code', 'fields'],
            },
          },
          required: ['ok', 'problem'],
        },
      ],
    },
  },
  required: ['id', 'answer'],
});
