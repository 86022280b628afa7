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
  return readUtf8(bytes) ?? linesOf(bytes).map(decodeLine).join('\n');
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

function linesOf(bytes: Uint8Array): Uint8Array[] {
  const lines: Uint8Array[] = [];
  let from = 0;
  for (let end = bytes.indexOf(0x0a); end >= 0; end = bytes.indexOf(0x0a, from)) {
    lines.push(bytes.subarray(from, end));
    from = end + 1;
  }
  lines.push(bytes.subarray(from));
  return lines;
}

/**
 * Decodes one line. Different editors may have changed the same file, so each line, and if necessary each character, is
 * decoded separately.
 */
function decodeLine(bytes: Uint8Array): string {
  const whole = readUtf8(bytes);
  if (whole !== undefined) return whole;
  let text = '';
  for (let at = 0; at < bytes.length; ) {
    const length = lengthOfCharacter(bytes[at]!);
    const character = at + length <= bytes.length ? readUtf8(bytes.subarray(at, at + length)) : undefined;
    text += character ?? String.fromCharCode(escapedByteBase + bytes[at]!);
    at += character === undefined ? 1 : length;
  }
  return text;
}

/**
 * Returns the length of a UTF-8 sequence from its first byte. An invalid first byte gives 1, and then fails to decode.
 */
function lengthOfCharacter(first: number): number {
  if (first >= 0xf0) return 4;
  if (first >= 0xe0) return 3;
  return first >= 0xc0 ? 2 : 1;
}

/**
 * An invalid byte is escaped as this code plus the byte. The result is a lone surrogate, which no valid text contains.
 */
const escapedByteBase = 0xdc00;

export const escapedByte = /[\udc80-\udcff]/;

/** Replaces the escaped bytes by their characters in Windows-1252, which is the most likely encoding. */
export function decodeEscapedBytes(text: string): string {
  return text.replace(/[\udc80-\udcff]/g, (character) =>
    oneByte.decode(Uint8Array.of(character.charCodeAt(0) - escapedByteBase)),
  );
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
