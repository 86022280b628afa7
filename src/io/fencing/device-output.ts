/**
 * The one line of a device's output that logs and `status` may show: bounded, without control characters, and without
 * anything that the device was told in confidence.
 */
import { isIP } from 'node:net';
import { type FenceDevice, isSecretName } from '../../core/config/fencing/fence-device.ts';

const maximumBytes = 200;
/** Shorter values would blank out half of every line. */
const minimumSecretLength = 3;

/** Of a failure the last line that speaks of one (agents are written in Python, which warns at length), else the last. */
export function summarizeDeviceOutput(device: FenceDevice, output: string, errorOutput: string): string {
  const lines = [...withoutWarnings(output), ...withoutWarnings(errorOutput)].map(clean).filter((line) => line !== '');
  const errorLine = lines.findLast((line) =>
    /\b(error|err|crit|critical|fail(ed|ure)?|unable|refused|timed out)\b/i.test(line),
  );
  return shorten(withoutSecrets(device, errorLine ?? lines.at(-1) ?? ''));
}

/** What an interpreter says of the program, and not the program of the device: Python, Perl, the shell. */
const interpreterWarnings = [
  /^(\S+:\d+: )?\w*Warning: /,
  /^(perl|bash|sh|python3?): warning: /,
  /^(Use of uninitialized value|Unquoted string|Useless use|Possible ).* at \S+ line \d+/,
  /^\S+: line \d+: warning: /,
  /^(\S+: )?warning: setlocale: /,
];

/** Python shows the line of source behind it, indented. */
function withoutWarnings(text: string): string[] {
  let isWarning = false;
  return text.split('\n').filter((line) => {
    isWarning = interpreterWarnings.some((pattern) => pattern.test(line)) || (isWarning && /^\s/.test(line));
    return !isWarning;
  });
}

export function withoutSecrets({ parameters, pair }: FenceDevice, text: string): string {
  const values =
    parameters.form === 'named'
      ? Object.entries(parameters.values).flatMap(([name, value]) => (isSecretName(name) ? [value] : []))
      : parameters.text.split(/\s+/).filter((word) => !isHarmless(word, [pair?.self, pair?.peer]));
  return values
    .filter((value) => value.length >= minimumSecretLength)
    .sort((left, right) => right.length - left.length)
    .reduce((shown, value) => shown.replaceAll(value, '***'), text);
}

/** Positional parameters have no names here, and any word may be a password: but for addresses and the pair's own names. */
const isHarmless = (word: string, nodes: readonly (string | undefined)[]): boolean =>
  isIP(word) !== 0 || nodes.includes(word.toLowerCase());

/** Without the time that agents put before a line: the log has its own. */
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
  return `${bytes.toString('utf8', 0, maximumBytes - 4).replace(/\ufffd+$/, '')}...`;
}

function isControl(character: string): boolean {
  const code = character.codePointAt(0) ?? 0;
  return code < 0x20 || (code >= 0x7f && code < 0xa0);
}
