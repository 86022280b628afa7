/**
 * Compresses and expands messages as Heartbeat 3 does above `compression_threshold`. There are two forms:
 *
 *  - The whole message (`traditional_compression yes`) is replaced by `_compressed_payload`, its compressed text
 *    with a trailing NUL, and `_compression_algorithm`.
 *  - A structure field (type 5) becomes type 4 with compressed text, and `_compression_algorithm` is added.
 *
 * The MAC covers the compressed form, so receive.ts expands only verified messages. The expanded size is limited.
 */

import type { CompressionConfiguration } from '../../config/configuration.ts';
import { bunzip2 } from './bunzip2.ts';
import { ByteBuilder, hasTextAt } from './bytes.ts';
import { classicStart, decodeClassic, encodeClassic } from './classic.ts';
import { wireLimits } from './limits.ts';
import { bytesOf, type Field, type Message, textOf } from './message.ts';
import { decodeNetstring, netstringStart } from './netstring.ts';

export interface Zlib {
  compress(bytes: Uint8Array): Uint8Array;
  /** Returns `undefined` if the data is damaged or expands beyond `limit`. */
  decompress(bytes: Uint8Array, limit: number): Uint8Array | undefined;
}

const payloadName = '_compressed_payload';
const algorithmName = '_compression_algorithm';

/** Returns the expanded message, or `undefined` if it is damaged, too large, or uses an unknown algorithm. */
export function expandMessage(message: Message, zlib: Zlib): Message | undefined {
  const algorithm = textOf(message, algorithmName);
  if (algorithm === undefined) return message;
  const decompress = (bytes: Uint8Array, limit: number): Uint8Array | undefined => {
    const expanded =
      algorithm === 'zlib' ? zlib.decompress(bytes, limit) : algorithm === 'bz2' ? bunzip2(bytes, limit) : undefined;
    // Heartbeat compresses a C string together with its terminating NUL, which is not part of the message.
    return expanded?.at(-1) === 0 ? expanded.subarray(0, -1) : expanded;
  };
  const payload = bytesOf(message, payloadName);
  if (payload === undefined) return expandFields(message, decompress);
  const text = decompress(payload, wireLimits.expandedBytes);
  return text === undefined ? undefined : decodeText(text);
}

/**
 * Expands the compressed fields. Structures (Heartbeat's nested messages) remain raw bytes. `opaqueType` is a field's
 * type on the wire, and all fields share one size limit.
 */
function expandFields(
  message: Message,
  decompress: (bytes: Uint8Array, limit: number) => Uint8Array | undefined,
): Message | undefined {
  const fields: Field[] = [];
  let remainingBytes = wireLimits.expandedBytes;
  for (const field of message.fields) {
    if (field.name === algorithmName) continue;
    if (field.opaqueType !== 4 || typeof field.value === 'string') {
      fields.push(field);
      continue;
    }
    const value = decompress(field.value, remainingBytes);
    if (value === undefined) return undefined;
    remainingBytes -= value.length;
    // Type 2 is a plain structure.
    fields.push({ name: field.name, value, opaqueType: 2 });
  }
  return { fields };
}

/** Decodes the payload, which is in the sender's `msgfmt`. A netstring message may be followed by its own signature. */
function decodeText(text: Uint8Array): Message | undefined {
  const isClassic = hasTextAt(text, 0, classicStart);
  const end = hasTextAt(text, 0, netstringStart) ? endOfNetstrings(text) : undefined;
  const decoded = isClassic ? decodeClassic(text) : end === undefined ? undefined : decodeNetstring(text, end);
  return decoded?.ok === true ? decoded.value : undefined;
}

function endOfNetstrings(text: Uint8Array): number | undefined {
  const delimiter = '%%%\n';
  for (let at = text.length - delimiter.length; at >= 0; at--)
    if (hasTextAt(text, at, delimiter)) return at + delimiter.length;
  return undefined;
}

/**
 * Compresses the message if that is configured, it exceeds the threshold, and it gets smaller. bz2 is only read.
 * Pairbeat sends no structures, so nothing is compressed without `traditional_compression`.
 */
export function compressMessage(message: Message, sending: CompressionConfiguration, zlib: Zlib): Message {
  if (!sending.wholeMessage || sending.algorithm !== 'zlib') return message;
  const text = encodeClassic(message);
  if (text.length <= sending.thresholdBytes) return message;
  const payload = zlib.compress(new ByteBuilder().raw(text).raw(new Uint8Array(1)).finish());
  if (payload.length >= text.length) return message;
  return {
    fields: [
      { name: payloadName, value: payload },
      { name: algorithmName, value: sending.algorithm },
    ],
  };
}
