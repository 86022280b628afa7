/**
 * Removes the invisible characters that editors, web pages and word processors leave in a configuration file:
 * byte-order marks, non-breaking and zero-width spaces, foreign line endings, and bytes of legacy encodings. It runs
 * before each file is parsed.
 *
 * In comments such characters are ignored silently. Elsewhere the text is read as it looks on the screen, and each
 * affected line gets a warning. In authkeys they are an error instead, because a key must be identical on both nodes
 * and must not be guessed.
 */

import type { ConfigurationFile, Reporter } from '../findings.ts';
import { byteOrderMark, decodeEscapedBytes, escapedByte } from './decode-text.ts';
import { maxLineLength, sourceOf } from './lexer.ts';
import { withoutSecrets } from './mask-secrets.ts';

export interface NormalizedText {
  /** The text as it looks on the screen. Pairbeat parses this. */
  readonly text: string;
  /** The text as Heartbeat would read it, which still contains the characters that Heartbeat cannot handle. */
  readonly heartbeatText: string;
}

const unusualSpace = /[\u0085\u00a0\u1680\u2000-\u200a\u2028\u2029\u202f\u205f\u3000]/g;
const invisible = /[\u00ad\u200b-\u200f\u2060\ufeff]/g;
const unusualCharacter = new RegExp(`${unusualSpace.source}|${invisible.source}`);
const control = /[\u0000-\u0008\u000e-\u001f\u007f-\u009f\ufffd]/g;

export function normalizeText(file: ConfigurationFile, saved: string, reporter: Reporter): NormalizedText {
  const plain = saved.startsWith(byteOrderMark) ? saved.slice(1) : saved;
  // A file without any line feed has the line endings of classic Mac OS.
  const text = plain.includes('\n') ? plain : plain.replace(/\r(?!$)/g, '\n');
  if (/^[\t\n\r\x20-\x7e]*$/.test(text)) return { text, heartbeatText: saved };
  const lines = text.split('\n').map((line, index) => normalizeLine(file, line, index + 1, reporter));
  const written = lines.map(([, line]) => line).join('\n');
  return {
    text: lines.map(([line]) => line).join('\n'),
    // Heartbeat would also see the byte-order mark, and unconverted line endings.
    heartbeatText: text === plain ? saved.slice(0, saved.length - plain.length) + written : saved,
  };
}

/** Returns the line as Pairbeat reads it, and the line as Heartbeat reads it. */
function normalizeLine(file: ConfigurationFile, line: string, number: number, reporter: Reporter): [string, string] {
  // The parser rejects an overlong line anyway.
  if (line.length > maxLineLength) return [line, line];
  const [content, comment] = splitOffComment(file, line);
  const cleanComment = decodeEscapedBytes(comment).replace(control, '?');
  const unusual = firstUnusualCharacter(content);
  const decoded = decodeEscapedBytes(content);
  if (unusual === undefined) return [decoded + cleanComment, decoded + cleanComment];
  const normalized = file === 'authkeys' ? decoded : decoded.replace(unusualSpace, ' ').replace(invisible, '');
  const source = displayedLine(file, number, (normalized + cleanComment).replace(control, '?'));
  const column = Math.min(unusual.index, source.length) + 1;
  const place = { file, line: number, column: file === 'authkeys' ? 1 : column, length: 1, source };
  if (file === 'authkeys') reporter.report('authkeys-character', place, { character: unusual.name });
  else if (unusual.isNotUtf8) reporter.report('text-not-utf8', place, { character: decoded.charAt(unusual.index) });
  else reporter.report('text-strange-blank', place, { character: unusual.name });
  return [normalized + cleanComment, decoded + cleanComment];
}

function displayedLine(file: ConfigurationFile, number: number, text: string): string {
  if (file === 'authkeys') return '********';
  return file === 'haresources' ? text : sourceOf(withoutSecrets({ file, number, text }));
}

interface UnusualCharacter {
  readonly index: number;
  readonly isNotUtf8: boolean;
  readonly name: string;
}

function firstUnusualCharacter(content: string): UnusualCharacter | undefined {
  const [byteIndex, spaceIndex] = [content.search(escapedByte), content.search(unusualCharacter)];
  if (spaceIndex >= 0 && (byteIndex < 0 || spaceIndex < byteIndex)) {
    const code = content.charCodeAt(spaceIndex).toString(16).toUpperCase().padStart(4, '0');
    return { index: spaceIndex, isNotUtf8: false, name: `U+${code}` };
  }
  if (byteIndex < 0) return undefined;
  return { index: byteIndex, isNotUtf8: true, name: `byte 0x${(content.charCodeAt(byteIndex) - 0xdc00).toString(16)}` };
}

/**
 * Splits a line into content and comment. In authkeys, `#` starts a comment only at the beginning of a line, because a
 * key may contain it.
 */
function splitOffComment(file: ConfigurationFile, line: string): [content: string, comment: string] {
  if (file === 'authkeys') return /^[ \t\ufeff]*#/.test(line) ? ['', line] : [line, ''];
  const at = line.indexOf('#');
  return at < 0 ? [line, ''] : [line.slice(0, at), line.slice(at)];
}
