/**
 * The part of the configuration store that transfers version files between the nodes, in the parts that parts.ts
 * defines.
 *
 * The sender offers a file and sends its first window of parts. The receiver requests the remaining windows one by one,
 * and requests lost parts again. It gives up if nothing more arrives. There is at most one transfer for each purpose
 * and direction, which bounds the memory that a peer can make this node use.
 *
 * The purposes are a new `version`, a `proposal` that the receiver should commit, and a `copy` that it asked for.
 * `file` is the digest of the whole file, `digest` that of the version in it, and `base` the receiver's current version
 * as far as the sender knows. A window is the `windowParts` parts that are sent for one request.
 */

import { type BackOff, pauseAfter } from '../../base/back-off.ts';
import { usPerMs, usPerSecond } from '../../base/types.ts';
import { fileOfVersion, readVersion } from './history.ts';
import type { LoadedVersion } from './load.ts';
import type { Purpose, StoreMessage } from './messages.ts';
import {
  addPart,
  assemble,
  beginReassembly,
  cutPart,
  missingWindow,
  type Part,
  partsOf,
  windowParts,
} from './parts.ts';
import { type Incoming, type Outgoing, type StoreStep, send } from './state.ts';
import type { Digest } from './version-file.ts';

type Offer = StoreMessage & { readonly kind: 'offer' };

export const purposes: readonly Purpose[] = ['version', 'proposal', 'copy'];
const askAgainUs = 150 * usPerMs;
export const requestBackOff: BackOff = { firstUs: askAgainUs, longestUs: 4 * askAgainUs, doublesEvery: 10 };
/** The number of requests without a new part after which a transfer is abandoned. */
const asksMax = 40;
/** The rate limit for sending, which equals 32 MiB per second. */
const partsPerSecond = 1024;

/**
 * Handles the peer's request for a copy. The current version is offered at once, and an older one after it has been
 * read from disk.
 */
export function onWant(step: StoreStep, digest: Digest): void {
  const { state, effects } = step;
  const name = fileOfVersion(state, digest);
  // A copy does not replace the receiver's version, so its `base` is empty.
  if (state.current?.entry.digest === digest) offer(step, 'copy', state.current, '');
  else if (state.outgoing.copy?.digest === digest) resendOffer(step, 'copy');
  else if (name !== undefined) effects.push({ type: 'read', name, digest });
}

/** Returns false if the file is missing or damaged. */
export function onRead(step: StoreStep, digest: Digest, bytes: Uint8Array | undefined): boolean {
  const file = bytes === undefined ? undefined : readVersion(bytes, digest, step.state.options.sha256);
  if (bytes !== undefined && file !== undefined) offer(step, 'copy', { ...file, bytes }, '');
  return file !== undefined;
}

/** Starts sending a version file, and returns the digest of the file. */
export function offer(step: StoreStep, purpose: Purpose, { bytes, entry }: LoadedVersion, base: Digest): Digest {
  const file = step.state.options.sha256(bytes);
  step.state.outgoing[purpose] = { file, bytes, digest: entry.digest, base };
  resendOffer(step, purpose);
  return file;
}

export function resendOffer(step: StoreStep, purpose: Purpose): void {
  const outgoing = step.state.outgoing[purpose];
  if (outgoing === undefined) return;
  const { file, bytes, digest, base } = outgoing;
  const first = cutPart(bytes, 1, step.state.options.sha256);
  // The offer carries the first part with its checksum (`sum`), so a small file needs only one message.
  send(step, { kind: 'offer', purpose, file, bytes: bytes.length, digest, base, sum: first.sum, data: first.bytes });
  sendParts(step, outgoing, 2, windowParts);
}

export function onAsk(step: StoreStep, file: Digest, from: number, to: number): void {
  const outgoing = purposes.map((purpose) => step.state.outgoing[purpose]).find((item) => item?.file === file);
  if (outgoing !== undefined && from >= 1) sendParts(step, outgoing, from, Math.min(to, from + windowParts - 1));
}

/** Starts or continues receiving an offered file. The caller has checked that the file is wanted. */
export function onOffer(step: StoreStep, message: Offer): void {
  prepareIncoming(step, message);
  onPart(step, message.file, { number: 1, sum: message.sum, bytes: message.data });
}

function prepareIncoming({ state, nowUs }: StoreStep, { purpose, file, bytes, digest, base }: Offer): void {
  const known = state.incoming[purpose];
  if (known?.reassembly.file === file) {
    known.base = base;
    return;
  }
  const reassembly = beginReassembly(file, bytes);
  if (reassembly === undefined) return;
  // `windowEnd` is the last part that is on its way. The first window comes without a request.
  const windowEnd = Math.min(windowParts, reassembly.parts.length);
  const askAtUs = nowUs + askAgainUs;
  state.incoming[purpose] = { reassembly, digest, base, asked: 0, windowEnd, askAtUs, completeFile: undefined };
}

export function onPart(step: StoreStep, file: Digest, part: Part): void {
  const { state, nowUs } = step;
  const { sha256 } = state.options;
  const purpose = purposes.find((item) => state.incoming[item]?.reassembly.file === file);
  const incoming = purpose === undefined ? undefined : state.incoming[purpose];
  // `addPart` returns false for a part that is damaged or has already arrived.
  if (purpose === undefined || incoming === undefined || !addPart(incoming.reassembly, part, sha256)) return;
  incoming.askAtUs = nowUs + askAgainUs;
  incoming.asked = 0;
  const window = missingWindow(incoming.reassembly);
  if (window === undefined) {
    // `assemble` returns undefined if the whole file does not match its digest. A later offer then starts anew.
    incoming.completeFile = assemble(incoming.reassembly, sha256);
    if (incoming.completeFile === undefined) delete state.incoming[purpose];
  } else if (window.from > incoming.windowEnd) requestNextWindow(step, incoming);
}

/** Requests the missing parts of each transfer whose timeout has expired. */
export function requestMissingParts(step: StoreStep): void {
  const { state, nowUs } = step;
  for (const purpose of purposes) {
    const incoming = state.incoming[purpose];
    if (incoming === undefined || incoming.completeFile !== undefined || nowUs < incoming.askAtUs) continue;
    incoming.asked += 1;
    if (incoming.asked > asksMax) delete state.incoming[purpose];
    else requestNextWindow(step, incoming);
  }
}

export function forgetTransfers(step: StoreStep): void {
  step.state.outgoing = {};
  step.state.incoming = {};
}

function requestNextWindow(step: StoreStep, incoming: Incoming): void {
  const window = missingWindow(incoming.reassembly);
  if (window === undefined) return;
  incoming.windowEnd = window.to;
  incoming.askAtUs = step.nowUs + pauseAfter(incoming.asked, requestBackOff);
  send(step, { kind: 'ask', file: incoming.reassembly.file, ...window });
}

function sendParts(step: StoreStep, { file, bytes }: Outgoing, from: number, to: number): void {
  const { state, nowUs } = step;
  const { sent } = state;
  if (nowUs - sent.sinceUs >= usPerSecond) state.sent = { sinceUs: nowUs, parts: 0 };
  const last = Math.min(to, partsOf(bytes.length));
  // Parts above the rate limit are not sent. The receiver requests them again, as if they had been lost.
  for (let number = from; number <= last && state.sent.parts < partsPerSecond; number++) {
    state.sent.parts += 1;
    const part = cutPart(bytes, number, state.options.sha256);
    send(step, { kind: 'part', file, number, sum: part.sum, data: part.bytes });
  }
}
