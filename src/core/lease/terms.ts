/**
 * The terms of a node's lease: what it promises the peer about the end of its resources. A node announces them in every
 * lease message. The peer stores them on disk and derives its wait before a takeover from them, never from its own
 * configuration.
 */
import { asOneCountdownMs, type Enforcement, leaseTiming, takeoverWaitMs } from '../config/runtime/lease-timing.ts';

export interface LeaseTerms {
  /** The ID of the witness whose vote the node uses. */
  readonly witness: string;
  /** The deadtime from which the length of its lease follows. */
  readonly deadtimeMs: number;
  readonly enforcement: Enforcement;
}

/** Returns the time from a renewal of the lease until the node's resources are surely gone. */
export const waitMsOf = ({ deadtimeMs, enforcement }: LeaseTerms): number =>
  takeoverWaitMs(enforcement, leaseTiming(deadtimeMs).leaseMs);

/** Returns the terms as they are sent: `DEADTIME ENFORCEMENT WITNESS`, where a watchdog is written as its timeout. */
export function encodeTerms(terms: LeaseTerms | undefined): string {
  if (terms === undefined) return '-';
  const { witness, deadtimeMs, enforcement } = terms;
  return `${deadtimeMs} ${enforcement.kind === 'watchdog' ? enforcement.timeoutMs : enforcement.kind} ${witness}`;
}

/** Release 1.0.0 waits for only one countdown of a watchdog. So `terms` has a longer timeout, and `watchdog` the real one. */
export function termsFields(terms: LeaseTerms | undefined): Record<string, string> {
  if (terms?.enforcement.kind !== 'watchdog') return { terms: encodeTerms(terms) };
  const { timeoutMs } = terms.enforcement;
  const enforcement: Enforcement = { kind: 'watchdog', timeoutMs: asOneCountdownMs(timeoutMs) };
  return { terms: encodeTerms({ ...terms, enforcement }), watchdog: String(timeoutMs) };
}

/** Returns `undefined` for a node that promises nothing, and for terms that this release cannot read. */
export function decodeTerms(text: string, watchdog: string): LeaseTerms | undefined {
  const match = /^(\d{1,9}) (lifetime|none|\d{1,9}) (.+)$/.exec(text);
  if (match === null) return undefined;
  const kind = match[2]!;
  const timeoutMs = Number(/^\d{1,9}$/.test(watchdog) ? watchdog : kind);
  const enforcement: Enforcement = kind === 'lifetime' || kind === 'none' ? { kind } : { kind: 'watchdog', timeoutMs };
  return { witness: match[3]!, deadtimeMs: Number(match[1]), enforcement };
}
