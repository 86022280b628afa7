/** The request to the program `contact-probe`, and the observations that it leaves in a file for diagnosis.ts. */
import type { FromSchema } from 'json-schema-to-ts';
import { type JsonParser, jsonParser } from '../../core/base/json.ts';

const text = { type: 'string' } as const;
const whole = { type: 'integer' } as const;

const requestSchema = {
  type: 'object',
  properties: {
    peer: text,
    links: {
      type: 'array',
      items: {
        type: 'object',
        properties: { kind: text, device: text, port: whole, peerAddress: text },
        required: ['kind', 'device', 'port'],
      },
    },
    detourPort: whole,
    listenMs: whole,
    resultFile: text,
  },
  required: ['peer', 'links', 'listenMs', 'resultFile'],
} as const;

/** An address that a link or the peer's name gives. `udp` is the reaction to a datagram for the cluster's port. */
const targetSchema = {
  type: 'object',
  properties: {
    address: text,
    device: text,
    ownAddress: text,
    port: whole,
    answersPing: { type: 'boolean' },
    udp: { enum: ['silent', 'closed', 'rejected', 'not-sent'] },
  },
  required: ['address', 'device', 'ownAddress', 'port', 'answersPing', 'udp'],
} as const;

/** A packet of the peer that reached a device, before any firewall. It is not authenticated, so it only guides advice. */
const arrivalSchema = {
  type: 'object',
  properties: { device: text, source: text, destination: text, port: whole },
  required: ['device', 'source', 'destination', 'port'],
} as const;

const evidenceSchema = {
  type: 'object',
  properties: {
    targets: { type: 'array', items: targetSchema },
    arrivals: { type: 'array', items: arrivalSchema },
    devicesDown: { type: 'array', items: text },
    firewall: {
      type: 'object',
      properties: { firewall: text, zone: text, port: whole, command: text },
      required: ['firewall', 'zone', 'port', 'command'],
    },
  },
  required: ['targets', 'arrivals', 'devicesDown'],
} as const;

export type ProbeRequest = FromSchema<typeof requestSchema>;
export type Target = FromSchema<typeof targetSchema>;
export type Arrival = FromSchema<typeof arrivalSchema>;
export type ContactEvidence = FromSchema<typeof evidenceSchema>;

export const parseProbeRequest: JsonParser<ProbeRequest> = jsonParser(requestSchema);
export const parseContactEvidence: JsonParser<ContactEvidence> = jsonParser(evidenceSchema);
