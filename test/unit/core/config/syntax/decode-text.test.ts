import { describe, expect, it } from 'vitest';
import { decodeEscapedBytes, decodeText, readText } from '../../../../../src/core/config/syntax/decode-text.ts';

const latin1 = (text: string): Buffer => Buffer.from(text, 'latin1');

it('keeps a character whose second UTF-16 half looks like an escaped byte', () => {
  expect(readText(Buffer.from('# 💾 backup\n'))).toBe('# 💾 backup\n');
  expect(readText(Buffer.concat([Buffer.from('💾 '), latin1('für')]))).toBe('💾 für');
});

it('escapes exactly the bytes that are no valid UTF-8', () => {
  // These are an overlong form, a surrogate, a code point beyond U+10FFFF, and a sequence that is cut off.
  for (const bytes of [
    [0xc0, 0xaf],
    [0xed, 0xa0, 0x80],
    [0xf4, 0x90, 0x80, 0x80],
    [0xe2, 0x82],
  ])
    expect(decodeText(Buffer.concat([Buffer.from('aé€'), Buffer.from(bytes)]))).toBe(
      `aé€${String.fromCharCode(...bytes.map((byte) => 0xdc00 + byte))}`,
    );
});

describe('a file in several encodings', () => {
  it.each<[string, Buffer]>([
    ['lines of UTF-8 and of Latin-1', Buffer.concat([Buffer.from('# für\n'), latin1('# größer\n')])],
    ['one line of both', Buffer.concat([Buffer.from('# für '), latin1('größer'), Buffer.from(' €\n# größer\n')])],
  ])('%s: is decoded to the original text', (_, bytes) => {
    const text = decodeEscapedBytes(decodeText(bytes));
    expect(text).toContain('für');
    expect(text).toContain('größer');
    expect(text).not.toMatch(/[ÃÂ]/);
  });
});

it('converts the line endings of classic Mac OS', () => {
  expect(readText(Buffer.from('node a\rnode b\r'))).toBe('node a\nnode b\n');
  expect(readText(Buffer.from('node a\r\nnode b\r\n'))).toBe('node a\r\nnode b\r\n');
});
