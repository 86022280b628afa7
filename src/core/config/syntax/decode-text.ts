/**
 * Bytes of a configuration file as text, however an editor saved them: UTF-8, UTF-16, or any single-byte encoding of old.
 * Never fails. What this could not read as UTF-8 stays recognisable, so that a comment in Latin-1 harms nobody, and a
 * value in it can be pointed at.
 */

/** Keeps a byte-order mark: the parsers know what Heartbeat makes of one. */
const utf8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });
const oneByte = new TextDecoder('windows-1252');

export const byteOrderMark = '\ufeff';

export function decodeText(bytes: Uint8Array): string {
  const wide = wideEncoding(bytes);
  if (wide !== undefined) return byteOrderMark + new TextDecoder(wide).decode(bytes);
  return readUtf8(bytes) ?? linesOf(bytes).map(decodeLine).join('\n');
}

/** By its mark, or because every other byte of the first characters is zero. */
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

/** Several people edit a file with several editors: each line, and where they share one each character, is read for itself. */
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

/** In UTF-8, by its first byte. What cannot be a first byte does not decode alone either. */
function lengthOfCharacter(first: number): number {
  if (first >= 0xf0) return 4;
  if (first >= 0xe0) return 3;
  return first >= 0xc0 ? 2 : 1;
}

/** Half of a surrogate pair, which no text has: stands for the byte that is left of it when this is taken away. */
const escapedByteBase = 0xdc00;

export const escapedByte = /[\udc80-\udcff]/;

/** What the bytes most likely meant. */
export function decodeEscapedBytes(text: string): string {
  return text.replace(/[\udc80-\udcff]/g, (character) =>
    oneByte.decode(Uint8Array.of(character.charCodeAt(0) - escapedByteBase)),
  );
}

/**
 * For files that are read whole by somebody else than the parsers here: without a mark, every character a real one, and
 * in lines also where an old Mac has saved them.
 */
export function readText(bytes: Uint8Array): string {
  const marked = decodeEscapedBytes(decodeText(bytes));
  const text = marked.startsWith(byteOrderMark) ? marked.slice(1) : marked;
  return text.includes('\n') ? text : text.replaceAll('\r', '\n');
}
