/**
 * Parses authkeys, which lists the keys that this node accepts and selects the one that signs its packets:
 *
 *  auth 1
 *  1 sha256 SECRET
 *
 * The syntax is that of Heartbeat 3.0.6, with the additional methods sha256, sha512, aes256gcm and chacha20poly1305.
 * Weak keys get a warning. Lines are masked before they appear in a finding, so that keys are not shown.
 */
import { assert } from '../../base/assert.ts';
import type { Authentication, AuthenticationKey, AuthenticationMethod } from '../configuration.ts';
import type { Place, Reporter } from '../findings.ts';
import { wholeFile } from '../findings.ts';
import type { AuthkeysFile } from '../host-facts.ts';
import { weaknessTexts } from '../messages/findings/authkeys.ts';
import type { Line, Word } from '../syntax/lexer.ts';
import { maxLineLength, splitLines, splitWords } from '../syntax/lexer.ts';
import { nearestWord } from '../syntax/nearest.ts';
import { isReadable } from './ha-cf.ts';
import { placeholderKeys } from './placeholder-keys.ts';

const heartbeatMethods: readonly AuthenticationMethod[] = ['sha1', 'md5', 'crc'];
const methods: readonly AuthenticationMethod[] = [
  'sha256',
  'sha512',
  'aes256gcm',
  'chacha20poly1305',
  ...heartbeatMethods,
];

export const maxAuthkeysBytes = 4096;
const minSecretLength = 16;

interface ParseState {
  readonly keys: Map<number, { key: AuthenticationKey; place: Place }>;
  auth: { index: number; place: Place } | undefined;
  /** True if a key was defined below an `auth` line that selects it. Heartbeat requires this order. */
  hasSendKey: boolean;
  /** True once a line has had an error. A missing `auth` line or key may follow from that, and is then not reported. */
  failed: boolean;
}

export function parseAuthkeys(text: string, reporter: Reporter): Authentication | undefined {
  const parsed: ParseState = { keys: new Map(), auth: undefined, hasSendKey: false, failed: false };
  for (const line of splitLines('authkeys', text)) {
    const shown = masked(line);
    // `isReadable` reports a line that is too long or has a control character. The latter kind is still parsed.
    if (!isReadable({ ...line, source: shown.text }, reporter)) {
      parsed.failed = true;
      if (line.text.length > maxLineLength) continue;
    }
    parseLine(asScanned(line), masked(asScanned(line)), parsed, reporter);
  }
  const { auth } = parsed;
  if (auth === undefined) {
    if (!parsed.failed) reporter.report('authkeys-auth-missing', wholeFile('authkeys'));
    return undefined;
  }
  if (!parsed.hasSendKey || !parsed.keys.has(auth.index)) {
    // `above` means that the key exists, but is defined above the `auth` line.
    const fields = { index: auth.index, above: parsed.keys.has(auth.index) };
    if (!parsed.failed) reporter.report('authkeys-key-missing', auth.place, fields);
    return undefined;
  }
  const keys = [...parsed.keys.values()].sort((left, right) => left.key.index - right.key.index);
  // Heartbeat verifies packets only with its own sending key, so several keys do not allow a rotation there.
  if (keys.length > 1) reporter.report('authkeys-rotation', wholeFile('authkeys'));
  const weaknesses = keys.flatMap(({ key, place }) => reportWeaknesses(key, place, reporter));
  return { sendIndex: auth.index, keys: keys.map(({ key }) => key), weaknesses };
}

/** Returns the line as C's scanf sees it: a NUL ends the line, and a carriage return is a space. */
function asScanned(line: Line): Line {
  return { ...line, text: (line.text.split('\0', 1)[0] ?? '').replaceAll('\r', ' ') };
}

/**
 * Checks that authkeys is a regular file of at most 4 KiB, belongs to root or to this process's user, and grants
 * nothing to group and others.
 */
export function checkAuthkeysFile(file: AuthkeysFile, path: string, reporter: Reporter): void {
  const whole = wholeFile('authkeys');
  if (file.kind !== 'regular') {
    reporter.report('authkeys-not-regular', whole, {
      path,
      kind: file.kind === 'symlink' ? 'a symbolic link' : 'a special file or a directory',
    });
    return;
  }
  const mode = (file.mode & 0o777).toString(8).padStart(4, '0');
  if ((file.mode & 0o044) !== 0) reporter.report('authkeys-mode', whole, { mode, path });
  else if ((file.mode & 0o033) !== 0) reporter.report('authkeys-mode-writable', whole, { mode, path });
  if (file.ownerId !== 0 && file.ownerId !== file.runningId) {
    const expected = file.runningId === 0 ? 'root' : `root or user ${file.runningId}`;
    reporter.report('authkeys-owner', whole, { owner: file.ownerId, expected, path });
  }
  if (file.size > maxAuthkeysBytes)
    reporter.report('file-too-large', whole, { size: file.size, limit: maxAuthkeysBytes });
}

/**
 * Returns the line for display, keeping only numbers, `auth` and words that resemble a method. Any other word may be a
 * key, even in the wrong position, so it is replaced by a mask of fixed length.
 */
function masked(line: Line): Line {
  // Only ASCII white space separates words. A line of non-breaking spaces must keep a word for its finding to point at.
  const words = line.text.split(/[ \t\v\f\r]+/).filter((word) => word !== '');
  return { ...line, text: words.map((word, index) => (index < 2 && isHarmless(word) ? word : '********')).join(' ') };
}

function isHarmless(word: string): boolean {
  const bare = word.replace(/^[-+]?\d{1,4}/, '');
  return bare === '' || bare === '#' || /^auth\d{0,4}$/.test(bare) || nearestWord(bare, methods) !== undefined;
}

function parseLine(line: Line, shown: Line, parsed: ParseState, reporter: Reporter): void {
  const first = line.text.replace(/^[ \t\v\f\r]+/, '').charAt(0);
  if (first === '' || first === '#') return;
  const place = { ...splitWords(shown, 'blank')[0]! };
  if (first === 'a') parseAuthLine(line, place, parsed, reporter);
  else if (/^[ \t\v\f\r]*[-+]?\d/.test(line.text)) parseKeyLine(line, shown, parsed, reporter);
  else {
    reporter.report('authkeys-line', place);
    parsed.failed = true;
  }
}

/** Parses an `auth` line. As with C's scanf, `auth1` and `auth 1x` mean `auth 1`. */
function parseAuthLine(line: Line, place: Word, parsed: ParseState, reporter: Reporter): void {
  const match = /^[ \t\v\f\r]*auth[ \t\v\f\r]*([-+]?\d{1,9})/.exec(line.text);
  if (match === null) {
    reporter.report('authkeys-auth-line', place);
    parsed.failed = true;
    return;
  }
  const index = Number(match[1]);
  if (index < 0 || index > 15) {
    reporter.report('authkeys-index', place, { index });
    parsed.failed = true;
    return;
  }
  const key = parsed.keys.get(index);
  if (parsed.auth !== undefined) {
    reporter.report('authkeys-auth-again', place, { line: parsed.auth.place.line });
    // This line selects a key that is defined above it, which Heartbeat would interpret differently.
    if (key !== undefined && parsed.hasSendKey)
      reporter.report('authkeys-auth-late', place, { index, line: key.place.line });
  }
  parsed.auth = { index, place };
}

/**
 * Matches number, method, key and the rest. As in Heartbeat, only ASCII white space separates them; any other character
 * belongs to the key.
 */
const keyLine = /^[ \t\v\f\r]*([-+]?\d{1,9})[ \t\v\f\r]*([^ \t\v\f\r]*)[ \t\v\f\r]*([^ \t\v\f\r]*)[ \t\v\f\r]*(.*)$/s;

function parseKeyLine(line: Line, shown: Line, parsed: ParseState, reporter: Reporter): void {
  const match = keyLine.exec(line.text);
  assert(match !== null, 'a key line begins with a number');
  const index = Number(match[1]);
  const [method, secret, rest] = [match[2]!, match[3]!, match[4]!];
  const words = splitWords(shown, 'blank');
  const [first, second, last] = [words[0]!, words[1] ?? words[0]!, words.at(-1)!];
  const known = methods.find((name) => name === method);
  if (index < 0 || index > 15) {
    reporter.report('authkeys-index', first, { index });
  } else if (known === undefined) {
    const nearest = nearestWord(method, methods) ?? '';
    reporter.report('authkeys-method', second, { method: nearest === '' ? '********' : method, nearest });
  } else if (known === 'crc' && secret !== '') {
    reporter.report('authkeys-crc-key', last);
  } else if (known !== 'crc' && secret === '') {
    reporter.report('authkeys-secret-missing', last, { method });
  } else {
    if (rest !== '') reporter.report('authkeys-words-ignored', last);
    keepKey({ index, method: known, secret }, first, second, parsed, reporter);
    return;
  }
  parsed.failed = true;
}

function keepKey(key: AuthenticationKey, number: Place, method: Place, parsed: ParseState, reporter: Reporter): void {
  const { index } = key;
  if (!heartbeatMethods.includes(key.method)) {
    reporter.report('authkeys-unknown-to-heartbeat', method, { method: key.method });
  }
  // Number 0 works, but Heartbeat documents only 1 to 15.
  if (index === 0) reporter.report('authkeys-index-zero', number);
  const before = parsed.keys.get(index);
  if (before !== undefined) reporter.report('authkeys-index-again', number, { index, line: before.place.line });
  parsed.keys.set(index, { key, place: number });
  if (parsed.auth?.index === index) parsed.hasSendKey = true;
}

function reportWeaknesses(key: AuthenticationKey, place: Place, reporter: Reporter): string[] {
  const weaknesses: string[] = [];
  if (key.method === 'crc') weaknesses.push(weaknessTexts.crc(key.index));
  else {
    if (key.method === 'md5' || key.method === 'sha1') weaknesses.push(weaknessTexts.oldHash(key.index, key.method));
    // These keys come from examples and manuals, so anyone can know them.
    if (placeholderKeys.includes(key.secret.toLowerCase())) weaknesses.push(weaknessTexts.placeholder(key.index));
    else if (key.secret.length < minSecretLength) weaknesses.push(weaknessTexts.short(key.index));
  }
  for (const weakness of weaknesses) reporter.report('authkeys-weak', place, { weakness });
  return weaknesses;
}
