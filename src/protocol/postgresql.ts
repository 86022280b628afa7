/** The requests that commands send to the instance manager of a PostgreSQL resource: one line of JSON in each direction. */
import type { FromSchema } from 'json-schema-to-ts';
import { residentPath } from '../core/agent-kit/resident.ts';
import { jsonParser } from '../core/base/json.ts';

/** `resource` is the name that the agent receives. Only root can connect. */
export const managerSocket = (runDir: string, resource: string): string =>
  `${residentPath(runDir, 'postgresql', resource)}.sock`;

/** Returns the directory with the durable record of a data directory, whose path must have no symbolic links. */
export const recordDirectory = (stateDir: string, pgdata: string): string =>
  `${stateDir}/postgresql/${pgdata.slice(1).replace(/[%+]/g, encodeURIComponent).replaceAll('/', '+')}`;

const copySchema = {
  type: 'object',
  properties: {
    node: { type: 'string' },
    role: { enum: ['primary', 'replica'] },
    standing: { enum: ['alone', 'shared', 'replica', 'none'] },
    term: { type: 'number' },
    hasData: { type: 'boolean' },
    /** Whether the copy is known to have every acknowledged write. */
    eligible: { type: 'boolean' },
    systemId: { type: 'string' },
    timeline: { type: 'number' },
    /** The end of the copy's WAL, or its last checkpoint if the server does not run. */
    lsn: { type: 'string' },
  },
  required: ['node', 'role', 'standing', 'term', 'hasData', 'eligible'],
} as const;

const statusSchema = {
  type: 'object',
  properties: {
    own: copySchema,
    peer: copySchema,
    pgdata: { type: 'string' },
    sentence: { type: 'string' },
    /** Why `force` is refused, or would be. */
    refusal: { type: 'string' },
  },
  required: ['own', 'pgdata', 'sentence'],
} as const;

export type CopyStatus = FromSchema<typeof copySchema>;
export type ManagerStatus = FromSchema<typeof statusSchema>;

/** `force` declares this node's copy the current one. The scheduler then promotes it. */
export interface ManagerRequest {
  readonly type: 'status' | 'force';
}

export const parseManagerStatus = jsonParser(statusSchema);
export const parseManagerRequest = jsonParser({
  type: 'object',
  properties: { type: { enum: ['status', 'force'] } },
  required: ['type'],
});

/** The managers' attribute has the configured ID, because after a rename the two agents may receive different names. */
export const messageAttribute = (id: string): string => `pairbeat-postgresql-${id}`;
