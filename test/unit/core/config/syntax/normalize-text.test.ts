/**
 * Tests that files saved by other editors, or pasted from web pages, are read as they look or get a finding with the
 * position.
 */
import { describe, expect, test } from 'vitest';
import { decodeText, readText } from '../../../../../src/core/config/syntax/decode-text.ts';
import { baseHaCf, baseTexts, parse, spots } from '../parsing.ts';

const utf16 = (text: string, mark = true): Uint8Array => Buffer.from(`${mark ? '\ufeff' : ''}${text}`, 'utf16le');
const swapped = (bytes: Uint8Array): Uint8Array => Buffer.from(bytes).swap16();
const plain = parse();
const groups = 'node1 IPaddr::192.168.1.100/24/eth0 # café\n';

describe('a file in another encoding or with other line endings gives the same configuration', () => {
  test.each([
    ['with a byte-order mark', (text: string) => Buffer.from(`\ufeff${text}`)],
    ['as UTF-16', (text: string) => utf16(text)],
    ['as UTF-16, big-endian', (text: string) => swapped(utf16(text))],
    ['as UTF-16 without a mark', (text: string) => utf16(text, false)],
    ['in Latin-1', (text: string) => Buffer.from(text, 'latin1')],
    ['with line ends of Windows', (text: string) => Buffer.from(text.replaceAll('\n', '\r\n'))],
    ['with line ends of old Macs', (text: string) => Buffer.from(text.replaceAll('\n', '\r'))],
  ])('%s', (_form, save) => {
    const parsed = parse({
      haCf: decodeText(save(`# müde\n${baseHaCf}`)),
      haresources: decodeText(save(groups)),
      authkeys: decodeText(save(`# clé\n${baseTexts.authkeys}`)),
    });
    expect(spots(parsed)).toEqual(spots(plain));
    expect(parsed.configuration?.digest).toBe(plain.configuration?.digest);
    expect(parsed.configuration?.authentication).toEqual(plain.configuration?.authentication);
  });
});

test('bytes in comments never matter', () => {
  const noise = '# \u0000\u0007\u001b[31m \u00a0 \ufffd \udce9\n';
  const parsed = parse({
    haCf: noise + baseHaCf,
    authkeys: noise + baseTexts.authkeys,
    haresources: `${noise}${groups}`,
  });
  expect(spots(parsed)).toEqual(spots(plain));
});

test('an unusual space separates words, and gets a warning with its position', () => {
  const parsed = parse({ haresources: 'node1\u00a0IPaddr::192.168.1.100/24/eth0\u202fhttpd\n' });
  expect(spots(parsed)).toEqual(['haresources:1:6 text-strange-blank']);
  expect(parsed.configuration?.groups[0]?.resources.map(({ type }) => type)).toEqual(['IPaddr', 'httpd']);
});

test('a character in a legacy encoding outside a comment is decoded and reported', () => {
  const parsed = parse({ haresources: decodeText(Buffer.from('node1 Filesystem::/dev/x::/srv/b\xfcro\n', 'latin1')) });
  expect(spots(parsed)).toEqual(['haresources:1:33 text-not-utf8']);
  expect(parsed.configuration?.groups[0]?.resources[0]?.args).toEqual(['/dev/x', '/srv/büro']);
});

test('an invisible character in authkeys is an error, and the key is not shown', () => {
  for (const line of [
    '1 sha256 0123456789abcdef\u00a0',
    '1 sha256\u200b 0123456789abcdef',
    '1 sha256 0123456789abcde\udce9',
  ]) {
    const parsed = parse({ authkeys: `auth 1\n${line}\n` });
    expect(parsed.configuration).toBeUndefined();
    const named = parsed.findings.find(({ code }) => code === 'authkeys-character');
    expect(named).toMatchObject({ line: 2 });
    expect(JSON.stringify(parsed.findings)).not.toContain('0123456789abcde');
  }
});

test('readText returns no byte-order mark and no lone surrogates', () => {
  for (const bytes of [Buffer.from('\ufeffmüde=1'), Buffer.from('müde=1', 'latin1'), utf16('müde=1')])
    expect(readText(bytes)).toBe('müde=1');
});

describe('a finding about a line with a secret', () => {
  test.each([
    ['a non-breaking space', { haCf: `${baseHaCf}stonith_host *\u00a0fence_ipmilan ip=10.0.0.1 password=HUNTER2\n` }],
    ['a misspelt directive', { haCf: `${baseHaCf}stoneth_host *\u00a0fence_ipmilan password=HUNTER2\n` }],
    ['a malformed webhook', { pairbeatConf: 'alert_webhook htps://example.org/HUNTER2\n' }],
    ['a pasted webhook', { pairbeatConf: 'alert_webhook\u00a0https://example.org/HUNTER2\n' }],
  ])('does not show the secret: %s', (_case, files) => {
    const { findings } = parse(files);
    expect(findings.length).toBeGreaterThan(plain.findings.length);
    expect(JSON.stringify(findings)).not.toContain('HUNTER2');
  });
});
