/**
 * Low-level conversions between bytes, text and numbers for the packet codecs. Text on the wire is UTF-8 without NUL.
 * Nearly all of it is short ASCII, which has fast paths because these functions run for every keepalive. Nothing here
 * throws on hostile input.
 */
const utf8Decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });
const utf8Encoder = new TextEncoder();

/**
 * Returns `undefined` if the bytes are not UTF-8 or contain a NUL, because such a field could not be sent on unchanged.
 */
export function decodeText(bytes: Uint8Array, start: number, end: number): string | undefined {
  if (end - start > longText) return decodeUtf8(bytes.subarray(start, end));
  let text = '';
  let at = start;
  // Appends four characters at a time, since each append creates another rope node in the JavaScript engine.
  for (; at + 4 <= end; at += 4) {
    const first = bytes[at]!;
    const second = bytes[at + 1]!;
    const third = bytes[at + 2]!;
    const fourth = bytes[at + 3]!;
    if ((first | second | third | fourth) > 0x7f) return decodeUtf8(bytes.subarray(start, end));
    if (first === 0 || second === 0 || third === 0 || fourth === 0) return undefined;
    text += String.fromCharCode(first, second, third, fourth);
  }
  for (; at < end; at++) {
    const byte = bytes[at]!;
    if (byte === 0) return undefined;
    if (byte > 0x7f) return decodeUtf8(bytes.subarray(start, end));
    text += String.fromCharCode(byte);
  }
  return text;
}

/** Above this length, the built-in encoder and decoder are faster. */
const longText = 48;

function decodeUtf8(bytes: Uint8Array): string | undefined {
  if (bytes.includes(0)) return undefined;
  try {
    return utf8Decoder.decode(bytes);
  } catch {
    return undefined;
  }
}

/** A growing, reusable output buffer. Allocating one for each packet would cost more than encoding the packet. */
export class ByteBuilder {
  private bytes = new Uint8Array(512);
  private length = 0;

  clear(): this {
    this.length = 0;
    return this;
  }

  get size(): number {
    return this.length;
  }

  text(text: string): this {
    // One UTF-16 code unit takes at most three bytes in UTF-8.
    this.reserve(text.length * 3);
    const start = this.length;
    if (text.length > longText) {
      this.length = start + utf8Encoder.encodeInto(text, this.bytes.subarray(start)).written;
      return this;
    }
    for (let index = 0; index < text.length; index++) {
      const code = text.charCodeAt(index);
      if (code > 0x7f) {
        this.length = start + utf8Encoder.encodeInto(text, this.bytes.subarray(start)).written;
        return this;
      }
      this.bytes[start + index] = code;
    }
    this.length = start + text.length;
    return this;
  }

  /** Appends a non-negative integer of at most ten decimal digits. */
  number(value: number): this {
    this.reserve(10);
    let digits = 1;
    for (let limit = 10; value >= limit; limit *= 10) digits++;
    let rest = value;
    for (let at = this.length + digits - 1; at >= this.length; at--) {
      this.bytes[at] = 0x30 + (rest % 10);
      rest = Math.floor(rest / 10);
    }
    this.length += digits;
    return this;
  }

  raw(bytes: Uint8Array): this {
    this.reserve(bytes.length);
    this.bytes.set(bytes, this.length);
    this.length += bytes.length;
    return this;
  }

  /** Returns the content from `start` without copying. It is valid only until the next change. */
  view(start = 0): Uint8Array {
    return this.bytes.subarray(start, this.length);
  }

  /** Returns a copy of the content. */
  finish(): Uint8Array {
    return this.bytes.slice(0, this.length);
  }

  private reserve(more: number): void {
    if (this.length + more <= this.bytes.length) return;
    const larger = new Uint8Array(Math.max(this.bytes.length * 2, this.length + more));
    larger.set(this.bytes.subarray(0, this.length));
    this.bytes = larger;
  }
}

/** Returns the length of `text` in UTF-8 bytes. */
export function textLength(text: string): number {
  if (text.length > longText) return utf8Encoder.encode(text).length;
  for (let index = 0; index < text.length; index++) {
    if (text.charCodeAt(index) > 0x7f) return utf8Encoder.encode(text).length;
  }
  return text.length;
}

/** Returns whether the ASCII text occurs at `offset`. */
export function hasTextAt(bytes: Uint8Array, offset: number, text: string): boolean {
  if (offset < 0 || offset + text.length > bytes.length) return false;
  for (let index = 0; index < text.length; index++) {
    if (bytes[offset + index] !== text.charCodeAt(index)) return false;
  }
  return true;
}

export function hexOf(bytes: Uint8Array): string {
  let text = '';
  for (let at = 0; at < bytes.length; at++) text += hexPairs[bytes[at]!];
  return text;
}

const hexPairs: readonly string[] = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, '0'));

/** The caller must pass an even number of hexadecimal digits. */
export function bytesFromHex(text: string): Uint8Array {
  const bytes = new Uint8Array(text.length / 2);
  for (let index = 0; index < bytes.length; index++)
    bytes[index] = Number.parseInt(text.slice(2 * index, 2 * index + 2), 16);
  return bytes;
}

/**
 * Parses a counter of the wire format, which stays exact as a JavaScript number. Returns `undefined` unless it has 1 to
 * 12 hexadecimal digits, in either case.
 */
export function parseHexNumber(text: string | undefined): number | undefined {
  if (text === undefined || text.length < 1 || text.length > 12) return undefined;
  let value = 0;
  for (let at = 0; at < text.length; at++) {
    const digit = hexDigit(text.charCodeAt(at));
    if (digit < 0) return undefined;
    value = value * 16 + digit;
  }
  return value;
}

function hexDigit(code: number): number {
  if (code >= 0x30 && code <= 0x39) return code - 0x30;
  if (code >= 0x61 && code <= 0x66) return code - 0x57;
  return code >= 0x41 && code <= 0x46 ? code - 0x37 : -1;
}

/** Returns `undefined` unless the text has 1 to 14 decimal digits. */
export function parseDecimalNumber(text: string | undefined): number | undefined {
  return text !== undefined && /^[0-9]{1,14}$/.test(text) ? Number.parseInt(text, 10) : undefined;
}
