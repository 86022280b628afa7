/**
 * The JSON schemas of the messages between the daemon and its planner (crm mode), and of the configuration that the
 * planner sends. After an upgrade the two processes may belong to different releases, so unknown message types and
 * unknown properties are accepted.
 *
 * The planner is the process in crm mode that stores the CIB and runs the scheduler. `messages.ts` describes each
 * message.
 */

import type { JSONSchema } from 'json-schema-to-ts';
import { translatingParser } from '../../core/base/format-names.ts';
import { type JsonParser, type JsonValidator, jsonValidator } from '../../core/base/json.ts';
import { plannerMessageNames } from './message-names.ts';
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
      // Either the message has another type, or it must have the properties of this one.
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
    // These two reflect the cluster options `stonith-enabled` and `start-failure-is-fatal`.
    requiresFencing: boolean,
    isStartFailureFatal: boolean,
  }),
  // The agent and parameters of each resource, by the name in its `call`.
  calls: {
    type: 'object',
    additionalProperties: objectWith({ resource: text, class: text, type: text, parameters: { type: 'object' } }),
  },
  fencing: objectWith({ devices: arrayOf(objectWith({ name: text, type: text })), peerCanFence: boolean }),
  alerts: arrayOf(objectWith({ file: text })),
});

/** A question is the state of both nodes, from which the planner computes a plan. */
const questionSchema = objectWith({ id: number, nodes: arrayOf(objectWith({ name: text })) });

const validateFromPlanner: JsonValidator<FromPlanner> = jsonValidator(
  messageSchema({
    configured: { configured: configuredSchema },
    planned: {
      plan: objectWith({
        id: number,
        tasks: arrayOf(objectWith({ task: text, resource: text, node: text })),
        // The resources that the plan leaves stopped.
        idle: arrayOf(objectWith({ resource: text })),
      }),
    },
    assessed: { id: number },
    // The planner asks for the current state of both nodes. The answer is `situation`, with the same `id`.
    requestSituation: { id: number },
    // The IDs of the agents' attribute changes that have been committed or finally rejected.
    settled: { ids: arrayOf(number) },
    // A message to the peer's planner, in Base64.
    toPeer: { body: text },
    problem: { problem: objectWith({ code: text, fields: { type: 'object' } }) },
  }),
);

const validateToPlanner: JsonValidator<ToPlanner> = jsonValidator(
  messageSchema({
    ask: { question: questionSchema },
    assess: { question: questionSchema, isTwoNode: boolean },
    // `peerIncarnation` identifies the run of the peer's daemon, `isStrong` means that the keys are strong enough to
    // accept a configuration from it, and `held` counts the resources that run here.
    pair: { pair: objectWith({ peerIncarnation: text, isStrong: boolean, hasFenced: boolean, held: number }) },
    fromPeer: { body: text },
    // The changes of permanent attributes that agents have requested and that are not committed yet.
    pendingAttributes: { attributes: arrayOf(objectWith({ id: number })) },
    // Where to open `cib.sock`, and who may use it.
    serve: { runDir: text, access: { type: 'object' } },
    situation: { id: number },
  }),
);

// Some types and properties have other names in the pipe. Both parsers translate them to the names that are used above.
export const parseFromPlanner: JsonParser<FromPlanner> = translatingParser(plannerMessageNames, validateFromPlanner);
export const parseToPlanner: JsonParser<ToPlanner> = translatingParser(plannerMessageNames, validateToPlanner);
