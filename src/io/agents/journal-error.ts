/** Picks the lines of a unit's journal that best explain its last failure. */
import { stripVTControlCharacters } from 'node:util';
import { jsonParser } from '../../core/base/json.ts';

const text = { type: 'string' } as const;
const parseEntry = jsonParser({
  type: 'object',
  properties: {
    // A message with colours is an array of bytes.
    MESSAGE: { anyOf: [text, { type: 'array', items: { type: 'integer' } }] },
    _PID: text,
    PRIORITY: text,
    _TRANSPORT: text,
    _SYSTEMD_INVOCATION_ID: text,
  },
  required: ['MESSAGE'],
});

/** Warnings often contain the words of the second pattern too. */
const errorPatterns = [
  /\b(emerg|alert|crit|critical|fatal|panic)\b|(error|exception)\b(?![.(])/i,
  /fail|cannot|can't|could not|unable|denied|invalid|unknown|missing|no such|not found|\bbad\b/i,
];

/** A server may log its options, such as `--enable-warn-error`. */
const option = /(?<![^\s'"=])--?[a-z]\S*/gi;
const errorPriority = 3;

/** Returns the first error among the lines of a log file, which is usually the cause, and the last, which is surely new. */
export function errorInLog(lines: readonly string[]): string {
  const errors = lines.filter((line) => errorPatterns[0]!.test(line)).map((line) => line.slice(0, 200));
  return [...new Set([errors[0], errors.at(-1)])].join(' | ');
}

/** `output` is that of `journalctl --reverse --output=json`. systemd's own warnings count only if the service is silent. */
export function errorInJournal(output: string): string {
  const entries = output
    .split('\n')
    .map((line) => parseEntry(line))
    .flatMap((entry) => (entry.ok ? [entry.value] : []));
  const own = entries.filter(({ _PID }) => _PID !== '1');
  const last = own.find((entry) => entry._SYSTEMD_INVOCATION_ID !== undefined)?._SYSTEMD_INVOCATION_ID;
  const chosen =
    own.length > 0
      ? own.filter(({ _SYSTEMD_INVOCATION_ID: id = last }) => id === last)
      : entries.filter(({ PRIORITY }) => Number(PRIORITY) <= 5).slice(0, 3);
  const messages = chosen.map(({ MESSAGE }) =>
    typeof MESSAGE === 'string' ? MESSAGE : Buffer.from(MESSAGE).toString(),
  );
  // Python names the error only after the frames of its stack.
  const hasFrames = messages.some((line) => line.startsWith('Traceback (most recent'));
  const lines = messages
    .map((message, at) => {
      const { PRIORITY, _TRANSPORT } = chosen[at]!;
      // Standard output has no priorities.
      const isPrinted = _TRANSPORT === 'stdout' && errorPatterns[0]!.test(message.replace(option, ''));
      return { message, isError: isPrinted || Number(PRIORITY) <= errorPriority };
    })
    .filter(({ message }) => !hasFrames || !/^(\s|Traceback \(most recent)/.test(message))
    .map(({ message, isError }) => ({ line: stripVTControlCharacters(message).replace(/\s+/g, ' ').trim(), isError }))
    .filter(({ line }) => line !== '')
    .reverse();
  // The first error is usually the cause, and the next lines often complete it.
  const firstErrors = [
    lines.findIndex(({ isError }) => isError),
    ...errorPatterns.map((pattern) => lines.findIndex(({ line }) => pattern.test(line.replace(option, '')))),
  ];
  return lines
    .slice(firstErrors.find((at) => own.length > 0 && at >= 0) ?? -3)
    .slice(0, 3)
    .map(({ line }) => line)
    .join(' | ');
}
