/**
 * Exchanges the readiness reports with the peer. Each message names the reports that its sender has, so a report travels
 * only when it has changed or was lost. A program's output travels only encrypted.
 */

import { createHash } from 'node:crypto';
import { deflateRawSync, inflateRawSync } from 'node:zlib';
import { type JsonParser, jsonParser } from '../../core/base/json.ts';
import { findingLevels } from '../../core/findings/report.ts';
import { bytesOf, type Message } from '../../core/transport/codec/message.ts';
import { type Acceptance, acceptanceSchema, sealedCapability, withoutOutput } from '../../protocol/readiness.ts';
import type { PeerChannel } from '../peer/channel.ts';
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

interface Body extends Progress {
  /** The digests of the sender's own report, and of its copy of the receiver's report. */
  readonly own: string;
  readonly copy: string;
  readonly report?: Report | undefined;
}

const text = { type: 'string' } as const;
const list = { type: 'array', items: { type: 'object' } } as const;
const files = { type: 'object', required: ['paths', 'versions'], properties: { paths: list, versions: list } } as const;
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
          items: { type: 'object', required: ['what'], properties: { what: text, resource: text, files } },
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
  readonly #channel: PeerChannel;
  #received: Body | undefined;
  #copy: { readonly digest: string; readonly report: Report } | undefined;
  #sent = '';

  constructor(channel: PeerChannel) {
    this.#channel = channel;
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
    const channel = this.#channel;
    const isSealed = channel.has(sealedCapability) && channel.canSeal;
    const report = isSealed ? complete : complete && { ...complete, findings: complete.findings.map(withoutOutput) };
    const head = { ...progress, own: digestOf(report), copy: this.#copy?.digest ?? digestOf() };
    if (!repeats && this.#sent === JSON.stringify(head)) return;
    this.#sent = JSON.stringify(head);
    const value = deflateRawSync(
      JSON.stringify({ ...head, report: this.#received?.copy === head.own ? undefined : report }),
    );
    const sealed = isSealed && channel.seal(value);
    channel.send('readiness', '1', sealed ? { sealed } : { data: value });
  }

  receive(message: Message): void {
    const body = decode(this.#channel.unseal(bytesOf(message, 'sealed')) ?? bytesOf(message, 'data'));
    if (body === undefined) return;
    // A peer that has dropped its copy needs the report again.
    if (body.copy === digestOf() && this.#received?.copy !== body.copy) this.#sent = '';
    this.#received = body;
    if (body.report !== undefined) this.#copy = { digest: body.own, report: body.report };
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
