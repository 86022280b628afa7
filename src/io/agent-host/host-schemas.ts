/**
 * The JSON schemas of the messages between the daemon and the agent host (`host-messages.ts`), and of the inventory
 * entries that messages and the inventory file contain.
 *
 * An invalid message ends the connection, and the other end may be of another release. So a schema requires only what
 * every release has sent, and allows unknown properties. A message of an unknown type is valid too, and its receiver
 * ignores it.
 *
 * The agent host is the separate process that runs resource agents. It outlives the daemon, and its guardian stops the
 * resources if the daemon dies or hangs. The inventory is the agent host's list of the resources that it has started
 * and not stopped.
 */

import type { JSONSchema } from 'json-schema-to-ts';
import { type JsonParser, type JsonValidator, jsonParser, jsonValidator } from '../../core/base/json.ts';
import type { MessageFromHost, MessageToHost } from './host-messages.ts';
import { hostMessageNames } from './host-names.ts';

const string = { type: 'string' } as const;
const number = { type: 'number' } as const;
const boolean = { type: 'boolean' } as const;
const anyObject = { type: 'object' } as const;

const arrayOf = (items: JSONSchema): JSONSchema => ({ type: 'array', items });

function objectWith(required: Record<string, JSONSchema>, optional: Record<string, JSONSchema> = {}): JSONSchema {
  return { type: 'object', properties: { ...required, ...optional }, required: Object.keys(required) };
}

/** `written` is the resource as it is spelt in haresources, or its name in crm mode. */
const resource = objectWith({ written: string, kind: string, type: string, args: arrayOf(string) });
/** One call of an agent. `group` is the key of the resource's group, and `index` its position in that group. */
const operation = objectWith({ id: number, group: string, index: number, resource, action: string, timeoutMs: number });
/** The guardian acts when the daemon has sent no keepalive for the deadtime minus the margin. */
const guardianSettings = objectWith({ deadtimeMs: number, marginMs: number });
/**
 * In crm mode, `calls` has the agent and parameters of each resource, and `stopOrder` the order and timeouts with which
 * the guardian stops them.
 */
const hostSettings = objectWith(
  { haDir: string, initDir: string, ocfRoot: string, agentStateDir: string, environment: anyObject },
  { fenceDevices: arrayOf(anyObject), calls: anyObject, stopOrder: anyObject },
);
/**
 * What the guardian needs to report to the peer in place of a dead daemon: the random name of that daemon's run
 * (`incarnation`), the cluster's keys, and the links.
 */
const credentials = objectWith({ incarnation: string, authentication: anyObject, links: arrayOf(anyObject) });

export const hostLeaseSchema = objectWith(
  { untilUs: number, limitsAddresses: boolean, exemptGroups: arrayOf(string) },
  { reliedOn: objectWith({ limitsAddresses: boolean }, { watchdogMs: number }) },
);
const leaseOrder = objectWith({}, { lease: hostLeaseSchema });

/** `state` is `running`, `stop-failed`, or `unknown` if a host died while it held the resource. */
export const inventoryEntrySchema = objectWith({ group: string, index: number, resource, state: string });

const toHostSchemas: Record<MessageToHost['type'], JSONSchema> = {
  hello: objectWith({ version: number, guardianSettings, settings: hostSettings }, { credentials, leaseOrder }),
  lease: leaseOrder,
  testWatchdog: objectWith({ isTesting: boolean }),
  resetByWatchdog: objectWith({}),
  credentials: objectWith({ credentials }),
  run: objectWith({ operation }),
  // Adds resources that already run to the inventory.
  keep: objectWith({ operations: arrayOf(operation) }),
  // Removes IP addresses at once.
  release: objectWith({ operations: arrayOf(operation) }),
  // Runs an rc.d script or an alert program. With `number`, the host answers with `hookEnded`.
  hook: objectWith({ call: objectWith({ file: string, args: arrayOf(string), timeoutMs: number }) }, { number }),
  hookAsUser: objectWith(
    {
      call: objectWith({ file: string, args: arrayOf(string), timeoutMs: number, runAs: objectWith({ user: string }) }),
    },
    { number },
  ),
  // Runs `drbdadm outdate`.
  outdate: objectWith({ call: objectWith({ id: number, resource: string }) }),
  fence: objectWith({
    call: objectWith({ attempt: number, device: string, action: string, target: string, timeoutMs: number }),
  }),
  endFence: objectWith({ attempt: number }),
  probeFenceDevice: objectWith({ probe: objectWith({ device: string, target: string, timeoutMs: number }) }),
  // The programs of the `respawn` and `failfast` lines of ha.cf.
  services: objectWith({ services: arrayOf(objectWith({ file: string, args: arrayOf(string), user: string })) }),
  retryServices: anyObject,
  settings: objectWith({ guardianSettings, settings: hostSettings }),
  // The new order of a group's resources after a reload.
  order: objectWith({ group: string, resources: arrayOf(string) }),
  // The running resources of the group `from` now belong to `group`.
  rename: objectWith({ renamed: objectWith({ from: string, group: string, resources: arrayOf(resource) }) }),
  // The daemon has sent a keepalive to the peer.
  beat: objectWith({ sentUs: number }),
  ping: objectWith({ number }),
  // Acknowledges `guardianActed`, after which the host accepts starts again.
  guardianSeen: anyObject,
  logSaved: anyObject,
  // The daemon exits in order. With `keep`, the host stays for the next daemon.
  dismiss: objectWith({ keep: boolean }),
};

const fromHostSchemas: Record<MessageFromHost['type'], JSONSchema> = {
  hello: objectWith(
    { version: number, hello: objectWith({ hostPid: number, inventory: arrayOf(inventoryEntrySchema) }) },
    // Where the daemon can write the time of each keepalive, in place of a `beat` message.
    { beats: objectWith({ path: string, inode: number }) },
  ),
  result: objectWith({ result: objectWith({ id: number, outcome: string, startedUs: number, finishedUs: number }) }),
  // The guardian has begun to stop the resources.
  guardianActed: objectWith({ inventory: arrayOf(inventoryEntrySchema) }),
  outdated: objectWith({ id: number }, { exitCode: number }),
  // `verified` means that the device reported the target's power as off afterwards.
  fenced: objectWith({ result: objectWith({ attempt: number, outcome: string, verified: boolean, detail: string }) }),
  fenceDeviceProbed: objectWith({ result: objectWith({ device: string, ok: boolean, detail: string }) }),
  // Another machine answers for one of this node's addresses.
  conflict: objectWith({ conflict: objectWith({ group: string, resource, hardwareAddress: string }) }),
  services: objectWith({ services: arrayOf(anyObject) }),
  watchdog: objectWith({}, { watchdog: objectWith({ device: string, state: string }) }),
  enforcement: objectWith({
    enforcement: objectWith({ limitsAddresses: boolean }, { watchdogMs: number, armedMs: number }),
  }),
  log: objectWith({ level: string, message: objectWith({ code: string, fields: anyObject }) }),
  // Asks the daemon to write its log to disk before a reset. The answer is `logSaved`.
  saveLog: anyObject,
  // Another daemon has connected, and this one is no longer served.
  superseded: anyObject,
  hookEnded: objectWith({ number }, { outcome: objectWith({ kind: string, how: string }, { said: string }) }),
  pong: objectWith({ number }),
};

const parseEnvelope = jsonParser({ type: 'object', properties: { type: string }, required: ['type'] });

/**
 * Returns a parser that translates each message to the names of the code, and validates it against the schema for its
 * type.
 */
function messageParser<Message>(schemas: Record<string, JSONSchema>): JsonParser<Message> {
  const validators = new Map<string, JsonValidator<Message>>();
  for (const [type, schema] of Object.entries(schemas))
    validators.set(type, jsonValidator<JSONSchema, Message>(schema));
  return (line) => {
    const envelope = parseEnvelope(line);
    if (!envelope.ok) return envelope;
    // Some names on the socket differ from those in the code, because older releases must still understand them.
    const message = hostMessageNames.decode(envelope.value) as typeof envelope.value;
    const validate = validators.get(message.type);
    return validate === undefined ? { ok: true, value: message as Message } : validate(message);
  };
}

export const parseMessageToHost = messageParser<MessageToHost>(toHostSchemas);
export const parseMessageFromHost = messageParser<MessageFromHost>(fromHostSchemas);
