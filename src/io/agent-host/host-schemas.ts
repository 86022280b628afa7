/**
 * The JSON schemas of the messages between the daemon and the agent host (`host-messages.ts`), and of the inventory entries that
 * messages and the inventory file contain.
 *
 * An invalid message ends the connection, and the other end may be of another release. So a schema requires only what every
 * release has sent, and allows unknown properties. A message of an unknown type is valid too, and its receiver ignores it.
 */
import type { JSONSchema } from 'json-schema-to-ts';
import { type JsonParser, type JsonValidator, jsonParser, jsonValidator } from '../../core/base/json.ts';
import type { MessageFromHost, MessageToHost } from './host-messages.ts';

const string = { type: 'string' } as const;
const number = { type: 'number' } as const;
const boolean = { type: 'boolean' } as const;
const anyObject = { type: 'object' } as const;

const arrayOf = (items: JSONSchema): JSONSchema => ({ type: 'array', items });

function objectWith(required: Record<string, JSONSchema>, optional: Record<string, JSONSchema> = {}): JSONSchema {
  return { type: 'object', properties: { ...required, ...optional }, required: Object.keys(required) };
}

const resource = objectWith({ written: string, kind: string, type: string, args: arrayOf(string) });
const operation = objectWith({ id: number, group: string, index: number, resource, action: string, timeoutMs: number });
const guardianSettings = objectWith({ deadtimeMs: number, marginMs: number });
const hostSettings = objectWith(
  { haDir: string, initDir: string, ocfRoot: string, agentStateDir: string, environment: anyObject },
  { fenceDevices: arrayOf(anyObject), calls: anyObject, lettingGo: anyObject },
);
const credentials = objectWith({ incarnation: string, authentication: anyObject, links: arrayOf(anyObject) });

export const inventoryEntrySchema = objectWith({ group: string, index: number, resource, state: string });

const toHostSchemas: Record<MessageToHost['type'], JSONSchema> = {
  hello: objectWith({ version: number, terms: guardianSettings, settings: hostSettings }, { voice: credentials }),
  voice: objectWith({ voice: credentials }),
  run: objectWith({ operation }),
  keep: objectWith({ operations: arrayOf(operation) }),
  release: objectWith({ operations: arrayOf(operation) }),
  hook: objectWith({ call: objectWith({ file: string, args: arrayOf(string), timeoutMs: number }) }, { number }),
  outdate: objectWith({ call: objectWith({ id: number, resource: string }) }),
  fence: objectWith({
    call: objectWith({ attempt: number, device: string, action: string, target: string, timeoutMs: number }),
  }),
  endFence: objectWith({ attempt: number }),
  probeFenceDevice: objectWith({ probe: objectWith({ device: string, target: string, timeoutMs: number }) }),
  services: objectWith({ services: arrayOf(objectWith({ file: string, args: arrayOf(string), user: string })) }),
  retryServices: anyObject,
  terms: objectWith({ terms: guardianSettings, settings: hostSettings }),
  order: objectWith({ group: string, resources: arrayOf(string) }),
  rename: objectWith({ renamed: objectWith({ from: string, group: string, resources: arrayOf(resource) }) }),
  beat: objectWith({ sentUs: number }),
  ping: objectWith({ number }),
  guardianSeen: anyObject,
  logSaved: anyObject,
  dismiss: objectWith({ keep: boolean }),
};

const fromHostSchemas: Record<MessageFromHost['type'], JSONSchema> = {
  hello: objectWith(
    { version: number, hello: objectWith({ hostPid: number, inventory: arrayOf(inventoryEntrySchema) }) },
    { beats: objectWith({ path: string, inode: number }) },
  ),
  result: objectWith({ result: objectWith({ id: number, outcome: string, startedUs: number, finishedUs: number }) }),
  guardianActed: objectWith({ inventory: arrayOf(inventoryEntrySchema) }),
  outdated: objectWith({ id: number }, { exitCode: number }),
  fenced: objectWith({ result: objectWith({ attempt: number, outcome: string, verified: boolean, detail: string }) }),
  fenceDeviceProbed: objectWith({ result: objectWith({ device: string, ok: boolean, detail: string }) }),
  conflict: objectWith({ conflict: objectWith({ group: string, resource, hardwareAddress: string }) }),
  services: objectWith({ services: arrayOf(anyObject) }),
  watchdog: objectWith({}, { watchdog: objectWith({ device: string, state: string }) }),
  log: objectWith({ level: string, message: objectWith({ code: string, fields: anyObject }) }),
  saveLog: anyObject,
  superseded: anyObject,
  hookEnded: objectWith({ number }),
  pong: objectWith({ number }),
};

const parseEnvelope = jsonParser({ type: 'object', properties: { type: string }, required: ['type'] });

/** Returns a parser that validates each message against the schema for its type. */
function messageParser<Message>(schemas: Record<string, JSONSchema>): JsonParser<Message> {
  const validators = new Map<string, JsonValidator<Message>>();
  for (const [type, schema] of Object.entries(schemas))
    validators.set(type, jsonValidator<JSONSchema, Message>(schema));
  return (line) => {
    const envelope = parseEnvelope(line);
    if (!envelope.ok) return envelope;
    const validate = validators.get(envelope.value.type);
    return validate === undefined ? { ok: true, value: envelope.value as Message } : validate(envelope.value);
  };
}

export const parseMessageToHost = messageParser<MessageToHost>(toHostSchemas);
export const parseMessageFromHost = messageParser<MessageFromHost>(fromHostSchemas);
