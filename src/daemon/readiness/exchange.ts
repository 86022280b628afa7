/**
 * Exchanges the readiness reports with the peer. Each message names the reports that its sender has, so a report travels
 * only when it has changed or was lost. The messages bypass the node machine, and so cannot influence a takeover.
 * A program's output travels only encrypted.
 */
import { createHash, randomBytes } from 'node:crypto';
import { deflateRawSync, inflateRawSync } from 'node:zlib';
import { type JsonParser, jsonParser } from '../../core/base/json.ts';
import type { Authentication } from '../../core/config/configuration.ts';
import { findingLevels } from '../../core/findings/report.ts';
import { type NonceSequence, nextNonce } from '../../core/transport/auth/encryption.ts';
import { hasStrongSendingKey, unwrapStoreMessage, wrapStoreMessage } from '../../core/transport/auth/store-messages.ts';
import { historyMessageType } from '../../core/transport/codec/history-message.ts';
import { bytesOf, type Message, messageOf, textOf } from '../../core/transport/codec/message.ts';
import { nodeHashes } from '../../io/system/hashes.ts';
import {
  type Acceptance,
  acceptanceSchema,
  readinessCapability,
  sealedCapability,
  withoutOutput,
} from '../../protocol/readiness.ts';
import type { Report } from './own-report.ts';

/** A command's request that both nodes check at once. */
export interface Order {
  readonly id: string;
  readonly acceptance?: Acceptance | undefined;
}

export interface Progress {
  readonly order?: Order | undefined;
  /** The ID of the receiver's last order that the sender has carried out, and whether every check finished. */
  readonly done?: { readonly id: string; readonly isComplete: boolean } | undefined;
  /** The digest of the receiver's `forPeer` that the sender's last run has used. */
  readonly basis?: string | undefined;
}

export interface ExchangeParts {
  readonly send: (message: Message) => void;
  readonly authentication: () => Authentication;
  readonly canPeerDecrypt: () => boolean;
}

interface Body extends Progress {
  /** The digests of the sender's own report, and of its copy of the receiver's report. */
  readonly own: string;
  readonly copy: string;
  readonly report?: Report | undefined;
}

const text = { type: 'string' } as const;
const parseBody: JsonParser<Body> = jsonParser({
  type: 'object',
  required: ['own', 'copy'],
  properties: {
    own: text,
    copy: text,
    basis: text,
    done: { type: 'object', required: ['id', 'isComplete'] },
    order: { type: 'object', required: ['id'], properties: { id: text, acceptance: acceptanceSchema } },
    report: {
      type: 'object',
      required: ['checked', 'findings', 'forPeer'],
      properties: {
        checked: {
          type: 'array',
          items: { type: 'object', required: ['what'], properties: { what: text, resource: text } },
        },
        findings: {
          type: 'array',
          items: {
            type: 'object',
            required: ['level', 'text'],
            properties: {
              level: { enum: findingLevels },
              text,
              code: text,
              subject: text,
              resource: text,
              output: text,
              summary: text,
              folder: text,
              differences: { type: 'array', items: text },
            },
          },
        },
        forPeer: { type: 'object', additionalProperties: text },
      },
    },
  },
});

const sentBytesMax = 40_000;
const expandedBytesMax = 1 << 20;

export const digestOf = (value: object = {}): string =>
  createHash('sha256').update(JSON.stringify(value)).digest('base64url').slice(0, 16);

export class ReportExchange {
  readonly #parts: ExchangeParts;
  readonly #nonces: NonceSequence = { salt: randomBytes(16), counter: 0 };
  #received: Body | undefined;
  #copy: { readonly digest: string; readonly report: Report } | undefined;
  #sent = '';

  constructor(parts: ExchangeParts) {
    this.#parts = parts;
  }

  get report(): Report | undefined {
    return this.#copy?.report;
  }

  /** It is undefined while the copy of the peer's report is outdated. */
  get progress(): Progress | undefined {
    return this.#received?.own === (this.#copy?.digest ?? digestOf()) ? this.#received : undefined;
  }

  /** Sends a message if the previous one said something else, or if `repeats` is set. */
  announce(complete: Report | undefined, progress: Progress, repeats: boolean): void {
    const { send, authentication, canPeerDecrypt } = this.#parts;
    const isSealed = canPeerDecrypt() && hasStrongSendingKey(authentication());
    const report = isSealed ? complete : complete && { ...complete, findings: complete.findings.map(withoutOutput) };
    const head = { ...progress, own: digestOf(report), copy: this.#copy?.digest ?? digestOf() };
    if (!repeats && this.#sent === JSON.stringify(head)) return;
    this.#sent = JSON.stringify(head);
    const { fields } = messageOf(historyMessageType, { [readinessCapability]: '1' });
    const value = deflateRawSync(
      JSON.stringify({ ...head, report: this.#received?.copy === head.own ? undefined : report }),
    );
    const wrapped = isSealed && wrapStoreMessage(value, authentication(), nodeHashes, nextNonce(this.#nonces));
    const field = wrapped ? { name: sealedCapability, value: bytesOf(wrapped, 'data')! } : { name: 'data', value };
    send({ fields: [...fields, field] });
  }

  /** Returns false for a message that belongs to another component. */
  receive(message: Message): boolean {
    if (textOf(message, readinessCapability) === undefined) return false;
    const sealed = bytesOf(message, sealedCapability);
    const body = decode(
      sealed === undefined
        ? bytesOf(message, 'data')
        : unwrapStoreMessage({ fields: [{ name: 'data', value: sealed }] }, this.#parts.authentication(), nodeHashes),
    );
    if (body === undefined) return true;
    // A peer that has dropped its copy needs the report again.
    if (body.copy === digestOf() && this.#received?.copy !== body.copy) this.#sent = '';
    this.#received = body;
    if (body.report !== undefined) this.#copy = { digest: body.own, report: body.report };
    return true;
  }
}

/** Returns the report, or the part of it that fits into a message. */
export function sendable(report: Report): Report {
  const whole = JSON.stringify(report);
  if (Buffer.byteLength(whole) <= sentBytesMax || deflateRawSync(whole).length <= sentBytesMax) return report;
  const text = 'The readiness report is too large for a message, so the hosts are not compared.';
  const findings = report.findings.filter(({ differences, edits }) => !differences && !edits);
  return { checked: [], findings: [...findings, { level: 'warning', text }], forPeer: {} };
}

function decode(bytes: Uint8Array = new Uint8Array()): Body | undefined {
  try {
    const body = parseBody(inflateRawSync(bytes, { maxOutputLength: expandedBytesMax }).toString());
    return body.ok ? body.value : undefined;
  } catch {
    return undefined;
  }
}
