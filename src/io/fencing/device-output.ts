/**
 * Picks the one line of a fence program's output that the log and the status show. The line is limited to 200 bytes,
 * and has no control characters and none of the device's passwords.
 */
import { isIP } from 'node:net';
import { maskText, secretsInSettings } from '../../core/base/secret.ts';
import type { FenceDevice } from '../../core/config/fencing/fence-device.ts';

const maximumBytes = 200;

/**
 * Returns the last line that mentions an error, or else the last line. Interpreter warnings are skipped, since fence
 * agents in Python print many.
 */
export function summarizeDeviceOutput(device: FenceDevice, output: string, errorOutput: string): string {
  const lines = [...withoutWarnings(output), ...withoutWarnings(errorOutput)].map(clean).filter((line) => line !== '');
  const errorLine = lines.findLast((line) =>
    /\b(error|err|crit|critical|fail(ed|ure)?|unable|refused|timed out)\b/i.test(line),
  );
  return shorten(withoutSecrets(device, errorLine ?? lines.at(-1) ?? ''));
}

/** Warnings of Python, Perl and the shell, which are about the program and not about the device. */
const interpreterWarnings = [
  /^(\S+:\d+: )?\w*Warning: /,
  /^(perl|bash|sh|python3?): warning: /,
  /^(Use of uninitialized value|Unquoted string|Useless use|Possible ).* at \S+ line \d+/,
  /^\S+: line \d+: warning: /,
  /^(\S+: )?warning: setlocale: /,
];

/** Also removes the indented source line that Python prints after a warning. */
function withoutWarnings(text: string): string[] {
  let isWarning = false;
  return text.split('\n').filter((line) => {
    isWarning = interpreterWarnings.some((pattern) => pattern.test(line)) || (isWarning && /^\s/.test(line));
    return !isWarning;
  });
}

export const withoutSecrets = (device: FenceDevice, text: string): string => maskText(text, secretsOfDevice(device));

/**
 * A device's parameters are either `named` (`name=value`) or one positional text, as in Heartbeat's `stonith_host` line.
 * `pair` has the names of the two nodes.
 */
export function secretsOfDevice({ parameters, pair }: FenceDevice): readonly string[] {
  if (parameters.form === 'named') return secretsInSettings(parameters.values);
  return parameters.text.split(/\s+/).filter((parameter) => !isHarmless(parameter, [pair?.self, pair?.peer]));
}

/**
 * Positional parameters have no names, so any of them may be a password. Only IP addresses and the two node names are
 * not masked.
 */
const isHarmless = (parameter: string, nodes: readonly (string | undefined)[]): boolean =>
  isIP(parameter) !== 0 || nodes.includes(parameter.toLowerCase());

/**
 * Removes control characters, and the timestamp and level that agents put before a line, because the log adds its own.
 */
function clean(line: string): string {
  const printable = Array.from(line, (character) => (isControl(character) ? ' ' : character)).join('');
  return printable
    .trim()
    .replace(/^\d{4}-\d\d-\d\d[ T][\d:.,]+\s*/, '')
    .replace(/^((error|err|critical|crit|warning|warn|info|notice|debug):\s*)+/i, '');
}

function shorten(text: string): string {
  const bytes = Buffer.from(text);
  if (bytes.length <= maximumBytes) return text;
  // The cut leaves room for the dots. A character that it splits decodes as U+FFFD, which is removed.
  return `${bytes.toString('utf8', 0, maximumBytes - 4).replace(/\ufffd+$/, '')}...`;
}

function isControl(character: string): boolean {
  const code = character.codePointAt(0) ?? 0;
  return code < 0x20 || (code >= 0x7f && code < 0xa0);
}
