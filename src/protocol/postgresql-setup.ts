/** The request with which root has one step of `pairbeat add postgresql` performed on either node. */
import type { FromSchema } from 'json-schema-to-ts';

/** The entry in `pbcaps` of a node that performs the steps. Other nodes are sent none. */
export const setupCapability: string = 'pgsetup';

export const setupSteps = [
  'survey',
  'describe',
  'checkReplica',
  'checkAddress',
  'testPort',
  'readSettings',
  'begin',
  'create',
  'createRole',
  'setAside',
  'writeSettings',
  'takeOver',
  'finish',
  'undo',
] as const;

export type SetupStep = (typeof setupSteps)[number];

/** The input and the result of a step each fit into one message to the peer. */
export const packedLengthMax: number = 56_000;
export const stepTimeoutMs: number = 900_000;

/** The daemon passes `packed` on without reading it. */
export const setupRequestSchema = {
  type: 'object',
  properties: {
    step: { enum: setupSteps },
    onPeer: { type: 'boolean' },
    packed: { type: 'string', maxLength: packedLengthMax, pattern: '^[A-Za-z0-9+/=]*$' },
  },
  required: ['step', 'packed'],
  additionalProperties: false,
} as const;

export type SetupRequest = FromSchema<typeof setupRequestSchema>;

export interface SetupAnswer {
  readonly packed: string;
}
