/**
 * The JSON schemas of the messages between the daemon and its planner (crm mode), and of the configuration that the planner sends.
 * After an upgrade the two processes may belong to different releases, so unknown message types and unknown properties are accepted.
 */
import type { JSONSchema } from 'json-schema-to-ts';
import { type JsonParser, jsonParser } from '../../core/base/json.ts';
import type { FromPlanner, ToPlanner } from './messages.ts';

const text = { type: 'string' } as const;
const number = { type: 'number' } as const;
const boolean = { type: 'boolean' } as const;

type Schema = Exclude<JSONSchema, boolean>;

/** Returns the schema of an object that has all of these properties, and may have others. */
const objectWith = (properties: Record<string, Schema>): Schema => ({
  type: 'object',
  properties,
  required: Object.keys(properties),
});

const arrayOf = (items: Schema): Schema => ({ type: 'array', items });

/** Returns the schema of a message. `types` gives the required properties for each known value of `type`. */
function messageSchema(types: Record<string, Record<string, Schema>>): Schema {
  return {
    ...objectWith({ type: text }),
    allOf: Object.entries(types).map(([type, properties]) => ({
      anyOf: [objectWith({ type: { not: { const: type } } }), objectWith(properties)],
    })),
  };
}

/** The schema of `Configured`. The daemon also keeps this value in a file (`last-configured.ts`). */
export const configuredSchema = objectWith({
  configuration: objectWith({
    digest: text,
    resources: arrayOf(
      objectWith({ id: text, agent: text, call: text, startTimeoutMs: number, stopTimeoutMs: number }),
    ),
    requiresFencing: boolean,
    isStartFailureFatal: boolean,
  }),
  calls: {
    type: 'object',
    additionalProperties: objectWith({ resource: text, class: text, type: text, parameters: { type: 'object' } }),
  },
  fencing: objectWith({ devices: arrayOf(objectWith({ name: text, type: text })), peerCanFence: boolean }),
  alerts: arrayOf(objectWith({ file: text })),
});

const questionSchema = objectWith({ id: number, nodes: arrayOf(objectWith({ name: text })) });

export const parseFromPlanner: JsonParser<FromPlanner> = jsonParser(
  messageSchema({
    configured: { configured: configuredSchema },
    planned: {
      plan: objectWith({
        id: number,
        tasks: arrayOf(objectWith({ task: text, resource: text, node: text })),
        idle: arrayOf(objectWith({ resource: text })),
      }),
    },
    look: { id: number },
    settled: { ids: arrayOf(number) },
    toPeer: { body: text },
    problem: { problem: objectWith({ code: text, fields: { type: 'object' } }) },
  }),
);

export const parseToPlanner: JsonParser<ToPlanner> = jsonParser(
  messageSchema({
    ask: { question: questionSchema },
    pair: { pair: objectWith({ peerLife: text, isStrong: boolean, hasFenced: boolean, held: number }) },
    fromPeer: { body: text },
    owed: { owed: arrayOf(objectWith({ id: number })) },
    serve: { runDir: text, access: { type: 'object' } },
    situation: { id: number },
  }),
);
