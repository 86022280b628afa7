/**
 * Splits a version file of the configuration store into parts for transfer to the peer, and reassembles it there.
 *
 * Each part has a number and a checksum, so a damaged or lost part can be requested by itself. Parts may arrive in any
 * order and more than once. A file is used only when it is complete and matches its digest. transfer.ts sends and
 * requests the parts.
 */
import { type Digest, entryBytesMax, type Sha256 } from './version-file.ts';

/**
 * The size of a part. With base64 encoding, field names and the transport's fields, a message stays well below 60,000
 * bytes.
 */
export const partBytes = 32 * 1024;
/** The number of parts that are sent for one request. They must fit into the socket's receive buffer. */
export const windowParts = 4;
/** The maximum size of a CIB. A configuration with 5,000 primitives takes about 5 MiB. */
export const documentBytesMax = 16 * 1024 * 1024;
/** A version file is the CIB followed by its entry, an XML comment with the facts about that version. */
export const fileBytesMax = documentBytesMax + entryBytesMax;
const sumDigits = 16;

export interface Part {
  /** Counted from 1. */
  readonly number: number;
  /** The checksum of `bytes`: the first digits of their SHA-256. */
  readonly sum: string;
  readonly bytes: Uint8Array;
}

/** Returns the number of parts for a file of this size. */
export function partsOf(bytes: number): number {
  return Math.ceil(bytes / partBytes);
}

export function cutPart(file: Uint8Array, number: number, sha256: Sha256): Part {
  const bytes = file.slice((number - 1) * partBytes, number * partBytes);
  return { number, sum: sumOf(bytes, sha256), bytes };
}

/** The parts of one file that have arrived. The size was announced in the offer, which bounds the memory used. */
export interface Reassembly {
  /** The SHA-256 of the whole file. */
  readonly file: Digest;
  /** The size of the whole file. */
  readonly bytes: number;
  readonly parts: (Uint8Array | undefined)[];
  missing: number;
}

/** Returns undefined if the announced size is zero or above the limit. */
export function beginReassembly(file: Digest, bytes: number): Reassembly | undefined {
  if (!Number.isSafeInteger(bytes) || bytes < 1 || bytes > fileBytesMax) return undefined;
  const count = partsOf(bytes);
  return { file, bytes, parts: Array.from({ length: count }, () => undefined), missing: count };
}

/** Stores a part. Returns false if it does not belong to this file, is damaged, or has already arrived. */
export function addPart(reassembly: Reassembly, part: Part, sha256: Sha256): boolean {
  const { parts } = reassembly;
  const index = part.number - 1;
  const length = index === parts.length - 1 ? reassembly.bytes - index * partBytes : partBytes;
  if (!(index in parts) || parts[index] !== undefined) return false;
  if (part.bytes.length !== length || sumOf(part.bytes, sha256) !== part.sum) return false;
  parts[index] = part.bytes;
  reassembly.missing -= 1;
  return true;
}

/**
 * Returns the range of parts to request next, beginning with the first missing one. Returns undefined if none is
 * missing.
 */
export function missingWindow({ parts }: Reassembly): { readonly from: number; readonly to: number } | undefined {
  const first = parts.indexOf(undefined);
  if (first < 0) return undefined;
  return { from: first + 1, to: Math.min(first + windowParts, parts.length) };
}

/** Returns the file, or undefined if parts are missing or it does not match the announced digest. */
export function assemble({ file, bytes, parts, missing }: Reassembly, sha256: Sha256): Uint8Array | undefined {
  if (missing > 0) return undefined;
  const whole = new Uint8Array(bytes);
  parts.forEach((part, index) => {
    whole.set(part!, index * partBytes);
  });
  return sha256(whole) === file ? whole : undefined;
}

function sumOf(bytes: Uint8Array, sha256: Sha256): string {
  return sha256(bytes).slice(0, sumDigits);
}
