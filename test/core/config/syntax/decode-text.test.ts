import { describe, expect, it } from 'vitest';
import { decodeEscapedBytes, decodeText, readText } from '../../../../src/core/config/syntax/decode-text.ts';

const latin1 = (text: string): Buffer => Buffer.from(text, 'latin1');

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
