/** Carries the steps of a procedure to the peer, encrypted, so that the command needs no ssh. */

import { randomUUID } from 'node:crypto';
import { type JsonParser, jsonParser } from '../../core/base/json.ts';
import { failure, type Result } from '../../core/base/result.ts';
import { bytesOf, type Message } from '../../core/transport/codec/message.ts';
import {
  type SetupAnswer,
  type SetupRequest,
  setupCapability,
  setupRequestSchema,
  stepTimeoutMs,
} from '../../protocol/postgresql-setup.ts';
import {
  procedureCapability,
  type StepRequest,
  stepRequestSchema,
  stepSerialCapability,
} from '../../protocol/procedures.ts';
import type { PeerChannel } from '../peer/channel.ts';
import { StepReplays, type StepStamp } from './step-replays.ts';

export type RelayedRequest = SetupRequest | StepRequest;

/** `pairbeat add postgresql` was released with a capability and problem codes of its own. */
const postgresqlNames = {
  capability: setupCapability,
  unavailable: 'postgresql-node-unavailable',
  tooOld: 'postgresql-node-too-old',
  weakKey: 'postgresql-weak-key',
  needsCrm: 'postgresql-needs-crm',
  failed: 'postgresql-step-failed',
};
const taskNames = {
  capability: procedureCapability,
  unavailable: 'procedure-node-unavailable',
  tooOld: 'procedure-node-too-old',
  weakKey: 'procedure-weak-key',
  needsCrm: 'procedure-needs-crm',
  failed: 'procedure-step-failed',
};

export const namesFor = (request: RelayedRequest): typeof taskNames =>
  'table' in request ? taskNames : postgresqlNames;

export interface RelayParts {
  readonly channel: PeerChannel;
  readonly ownGeneration: () => number;
  readonly perform: (request: RelayedRequest) => Promise<Result<SetupAnswer>>;
}

type Body = { readonly id: string } & (
  | { readonly request: RelayedRequest; readonly stamp?: StepStamp }
  | { readonly answer: Result<SetupAnswer> }
);

const parseBody: JsonParser<Body> = jsonParser({
  type: 'object',
  required: ['id'],
  properties: {
    id: { type: 'string', maxLength: 36 },
    request: { anyOf: [setupRequestSchema, stepRequestSchema] },
    stamp: { type: 'object', required: ['node', 'generation', 'sender', 'serial'] },
    answer: { type: 'object', required: ['ok'] },
  },
  anyOf: [{ required: ['request'] }, { required: ['answer'] }],
});

export class SetupRelay {
  readonly #parts: RelayParts;
  readonly #replays = new StepReplays();
  readonly #sender = randomUUID();
  #serial = 0;

  constructor(parts: RelayParts) {
    this.#parts = parts;
    parts.channel.listen('pgsetup', (_, message) => this.#receive(message));
  }

  async run(request: RelayedRequest): Promise<Result<SetupAnswer>> {
    const { channel, perform } = this.#parts;
    if (request.onPeer !== true) return perform(request);
    const names = namesFor(request);
    const { peer: node, generation } = channel;
    if (!channel.isOnline) return failure(names.unavailable, { node, state: 'offline' });
    if (generation === undefined || !channel.has(names.capability)) return failure(names.tooOld, { node });
    if (!channel.canSeal) return failure(names.weakKey);
    this.#serial += 1;
    const stamp = { node, generation, sender: this.#sender, serial: this.#serial };
    const answer = await channel.call<Result<SetupAnswer>>(stepTimeoutMs, (id) => this.#send({ id, request, stamp }));
    return answer ?? failure(names.unavailable, { node, state: 'not answering' });
  }

  #receive(message: Message): void {
    const { channel, perform } = this.#parts;
    const parsed = parseBody(Buffer.from(channel.unseal(bytesOf(message, 'data')) ?? []).toString());
    if (!parsed.ok) return;
    const body = parsed.value;
    if ('answer' in body) channel.answered(body.id, body.answer);
    else if (this.#isNew(body.id, body.stamp))
      void perform(body.request).then((answer) => this.#send({ id: body.id, answer }));
  }

  #isNew(id: string, stamp: StepStamp | undefined): boolean {
    const { channel, ownGeneration } = this.#parts;
    if (stamp === undefined) return !channel.has(stepSerialCapability) && this.#replays.admitUnstamped(id);
    return stamp.node === channel.self && stamp.generation === ownGeneration() && this.#replays.admit(stamp);
  }

  #send(body: Body): void {
    const { channel } = this.#parts;
    const data = channel.seal(Buffer.from(JSON.stringify(body)));
    if (data !== undefined) channel.send('pgsetup', '1', { data });
  }
}
