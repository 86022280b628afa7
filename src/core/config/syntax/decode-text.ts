/**
 * Decodes the bytes of a configuration file, whether the editor saved it as UTF-8, UTF-16 or a legacy single-byte
 * encoding. Decoding never fails. A byte that is not valid UTF-8 is escaped as a lone surrogate (U+DC80 to U+DCFF), so
 * that `normalize-text.ts` can ignore it in a comment and point at it in a value.
 */

/** This decoder keeps a byte-order mark, because the parsers report how Heartbeat would react to one. */
const utf8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });
const oneByte = new TextDecoder('windows-1252');

export const byteOrderMark = '\ufeff';

export function decodeText(bytes: Uint8Array): string {
  const wide = wideEncoding(bytes);
  if (wide !== undefined) return byteOrderMark + new TextDecoder(wide).decode(bytes);
  return readUtf8(bytes) ?? decodeMixed(bytes);
}

/** Detects UTF-16 by its byte-order mark, or by zero bytes in every second position of the first two characters. */
function wideEncoding(bytes: Uint8Array): 'utf-16le' | 'utf-16be' | undefined {
  const [first, second, third, fourth] = bytes;
  if ((first === 0xff && second === 0xfe) || (second === 0 && fourth === 0 && first !== 0 && third !== 0))
    return 'utf-16le';
  if ((first === 0xfe && second === 0xff) || (first === 0 && third === 0 && second !== 0 && fourth !== 0))
    return 'utf-16be';
  return undefined;
}

function readUtf8(bytes: Uint8Array): string | undefined {
  try {
    return utf8.decode(bytes);
  } catch {
    return undefined;
  }
}

/** Decodes each character separately, because different editors may have changed the same file. */
function decodeMixed(bytes: Uint8Array): string {
  const parts: string[] = [];
  for (let at = 0; at < bytes.length;) {
    const codes: number[] = [];
    while (at < bytes.length && codes.length < charactersPerPart) {
      const code = codePointAt(bytes, at);
      codes.push(code ?? escapedByteBase + bytes[at]!);
      at += code === undefined ? 1 : lengthOfCharacter(bytes[at]!);
    }
    parts.push(String.fromCodePoint(...codes));
  }
  return parts.join('');
}

/** A function call takes only a limited number of arguments. */
const charactersPerPart = 4096;

/** The lowest code point for each length of a UTF-8 sequence. A longer form of a lower one is invalid. */
const lowestCodePoints = [0, 0, 0x80, 0x800, 0x10000];

/** Returns undefined if no valid UTF-8 sequence begins here. */
function codePointAt(bytes: Uint8Array, at: number): number | undefined {
  const first = bytes[at]!;
  if (first < 0x80) return first;
  if (first < 0xc0 || first > 0xf4) return undefined;
  const length = lengthOfCharacter(first);
  let code = first & (0x7f >> length);
  for (let offset = 1; offset < length; offset++) {
    const next = bytes[at + offset] ?? 0;
    if ((next & 0xc0) !== 0x80) return undefined;
    code = (code << 6) | (next & 0x3f);
  }
  const isSurrogate = code >= 0xd800 && code <= 0xdfff;
  return code < lowestCodePoints[length]! || code > 0x10ffff || isSurrogate ? undefined : code;
}

/** Returns the length of a UTF-8 sequence from its first byte. */
function lengthOfCharacter(first: number): number {
  if (first >= 0xf0) return 4;
  if (first >= 0xe0) return 3;
  return first >= 0xc0 ? 2 : 1;
}

/**
 * An invalid byte is escaped as this code plus the byte. The result is a lone surrogate, which no valid text contains.
 */
const escapedByteBase = 0xdc00;

export const escapedByte = /[\udc80-\udcff]/u;

/** Replaces the escaped bytes by their characters in Windows-1252, which is the most likely encoding. */
export function decodeEscapedBytes(text: string): string {
  if (!escapedByte.test(text)) return text;
  const upperHalf = oneByte.decode(Uint8Array.from({ length: 0x80 }, (_, at) => 0x80 + at));
  const parts: string[] = [];
  for (let at = 0; at < text.length;) {
    const codes: number[] = [];
    while (at < text.length && codes.length < charactersPerPart) {
      // The second half of a surrogate pair may look like an escaped byte, so a pair is read as one code point.
      const code = text.codePointAt(at)!;
      const byte = code - escapedByteBase;
      codes.push(byte >= 0x80 && byte <= 0xff ? upperHalf.charCodeAt(byte - 0x80) : code);
      at += code > 0xffff ? 2 : 1;
    }
    parts.push(String.fromCodePoint(...codes));
  }
  return parts.join('');
}

/**
 * Decodes a file for readers other than the parsers in this folder. The result has no byte-order mark and no escaped
 * bytes, and the line endings of classic Mac OS are converted.
 */
export function readText(bytes: Uint8Array): string {
  const decoded = decodeEscapedBytes(decodeText(bytes));
  const text = decoded.startsWith(byteOrderMark) ? decoded.slice(1) : decoded;
  return text.includes('\n') ? text : text.replaceAll('\r', '\n');
}
