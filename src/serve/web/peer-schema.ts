/**
 * Validates the answer of the peer's server, as far as this server and the page rely on its shape. The peer may run
 * another release, so unknown fields pass.
 */
import type { JSONSchema } from 'json-schema-to-ts';
import { type JsonParser, jsonParser } from '../../core/base/json.ts';
import type { NodeView } from '../../protocol/web-api.ts';

type Properties = Readonly<Record<string, JSONSchema>>;

const text: JSONSchema = { type: 'string' };
const flag: JSONSchema = { type: 'boolean' };
const number: JSONSchema = { type: 'number' };
const list = (items: JSONSchema): JSONSchema => ({ type: 'array', items });
const byNode = (values: JSONSchema): JSONSchema => ({ type: 'object', additionalProperties: values });
const object = (required: Properties, optional: Properties = {}): JSONSchema => ({
  type: 'object',
  properties: { ...required, ...optional },
  required: Object.keys(required),
});

const reason = object({ state: text, code: text, text, advice: text });

const replication = object(
  { state: text, redundant: flag },
  { lagBytes: number, lagSeconds: number, progressPercent: number, detail: text, reportedBy: text },
);

const cluster = object({
  nodes: list(object({ name: text, online: flag, standby: flag, maintenance: flag })),
  resources: list(
    object(
      {
        id: text,
        key: text,
        agent: text,
        shouldRun: flag,
        managed: flag,
        servingOn: list(text),
        on: byNode(object({ state: text, failCount: number })),
        survivesLossOf: byNode(object({ answer: text })),
      },
      { replication },
    ),
  ),
  verdict: object({ state: { enum: ['ok', 'degraded', 'down'] }, canFailOver: flag, reasons: list(reason) }),
});

const status = object(
  {
    node: text,
    product: object({ version: text }),
    configuration: object({ digest: text }),
    protection: object({ state: text, reason: text }),
    nodes: list(object({ name: text, self: flag, status: text, links: list(object({ link: text, up: flag })) })),
    groups: list(object({ key: text, resources: list(text), holdings: byNode(text) })),
    alarms: list(object({ code: text, text })),
    weakAuthentication: list(text),
  },
  {
    cluster,
    condition: object({ state: text, troubles: list(reason) }),
    fencing: object({ devices: list(object({ name: text, state: text })) }),
    pingNodes: list(object({ name: text, status: text })),
    witness: object({}),
    quorum: object({}),
  },
);

export const parseNodeView: JsonParser<NodeView> = jsonParser<JSONSchema, NodeView>({
  allOf: [
    object({ ageMs: { type: 'number', minimum: 0 } }, { status, problem: object({ code: text, text, advice: text }) }),
    { anyOf: [object({ status: true }), object({ problem: true }), object({ summary: true })] },
  ],
});
