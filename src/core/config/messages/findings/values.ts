/**
 * The texts of the findings about unreadable files, encodings, and the syntax of single values in ha.cf and
 * pairbeat.conf. They are part of the table in `../finding-texts.ts`.
 *
 * `heartbeat` is how Heartbeat 3.0.6 reacts to the same file; `misreads` means that it starts but behaves differently.
 * A finding with `onlyAsHeartbeat` is shown only by `pairbeat check --as-heartbeat`.
 */
import type { FindingText } from '../finding-texts.ts';

export const valueTexts = {
  'too-many-findings': {
    severity: 'error',
    heartbeat: 'refuses',
    problem: ({ limit }) => `more than ${limit} findings; the rest are not shown`,
    advice: () => 'Check that this is the right file, correct the first findings, and check again.',
  },
  'file-missing': {
    severity: 'error',
    heartbeat: 'refuses',
    problem: ({ path }) => `${path} does not exist`,
    advice: ({ file, examples }) =>
      file === 'authkeys'
        ? 'Create it with `pairbeat keygen --write`, and copy it to the peer.'
        : `Create it${examples ? ` (an example is ${examples}/${file})` : ''}, or name the directory with --ha-dir.`,
  },
  'file-unreadable': {
    severity: 'error',
    heartbeat: 'refuses',
    problem: ({ path, reason }) => `${path} cannot be read: ${reason}`,
    advice: ({ reason }) =>
      String(reason).includes('not a directory')
        ? 'Name the directory that holds the files, not a file.'
        : 'Run as root, or correct the owner and mode of the file.',
  },
  'file-too-large': {
    severity: 'error',
    heartbeat: 'accepts',
    problem: ({ size, limit }) => `the file has ${size} bytes; at most ${limit} are read`,
    advice: () => 'A file of this size is probably not a configuration file. Check its contents.',
  },
  'masked-secret': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: () => 'the line has stars in the place of a secret',
    advice: () =>
      'Write the real value: a fence device with stars is not used, and a reload that adds stars is refused. The files in a report have their secrets masked, so restore from a backup instead.',
  },
  'line-too-long': {
    severity: 'error',
    heartbeat: 'refuses',
    problem: ({ length, limit }) => `the line has ${length} characters; at most ${limit} are read`,
    advice: () =>
      'Split the line. This also applies to comments, because Heartbeat reads the rest of a long comment as a directive.',
  },
  'control-character': {
    severity: 'error',
    heartbeat: 'misreads',
    problem: ({ code }) =>
      `this line contains a control character (code ${code}): the file is damaged or in another encoding`,
    advice: () => 'Retype the line and save the file as plain UTF-8 text.',
  },
  'text-strange-blank': {
    severity: 'warning',
    heartbeat: 'misreads',
    problem: ({ character }) =>
      `this line contains an invisible character or an unusual space (${character}), probably copied from a web page or a word processor; the line is read as it looks`,
    advice: () => 'Retype this part of the line, because Heartbeat treats the character as a letter.',
  },
  'text-not-utf8': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ character }) => `the file is not in UTF-8; this character is read as "${character}"`,
    advice: () => 'Save the file as UTF-8. A path or argument with such a character may not match the bytes on disk.',
  },
  'saved-form-unknown-to-heartbeat': {
    severity: 'warning',
    heartbeat: 'refuses',
    onlyAsHeartbeat: true,
    problem: ({ reason }) => `the file's encoding or line endings prevent Heartbeat from reading this line: ${reason}`,
    advice: () => 'Save the file as plain UTF-8 text with Unix line endings and without a byte-order mark.',
  },
  'value-missing': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ directive }) => `${directive} has no value, so the line has no effect`,
    advice: ({ usage, directive }) => `Write \`${directive} ${usage}\`, or remove the line.`,
  },
  'value-time': {
    severity: 'error',
    heartbeat: 'refuses',
    problem: ({ directive, value }) => `"${value}" is not a valid time for ${directive}`,
    advice: ({ suggestion }) =>
      `Write seconds without a unit (2, 0.5), or append ms or us without a space (500ms).${suggestion ? ` Did you mean ${suggestion}?` : ''}`,
  },
  'value-time-zero': {
    severity: 'error',
    heartbeat: 'refuses',
    problem: ({ directive, value }) =>
      `${directive} ${value} is too short: it rounds to 0 ms, or is below the directive's minimum`,
    advice: () => 'Use a longer time. The smallest unit is 1ms.',
  },
  'value-time-long': {
    severity: 'error',
    heartbeat: 'accepts',
    problem: ({ directive, value }) => `${directive} ${value} is longer than 24 days`,
    advice: () => 'A number without a unit means seconds.',
  },
  'value-boolean': {
    severity: 'error',
    heartbeat: 'refuses',
    problem: ({ directive, value }) => `"${value}" is not a valid boolean for ${directive}`,
    advice: ({ nearest }) =>
      `Write on or off (yes, no, true, false, y, n, 1, 0 are understood too).${nearest ? ` Did you mean ${nearest}?` : ''}`,
  },
  'value-integer': {
    severity: 'error',
    heartbeat: 'refuses',
    problem: ({ directive, value, minimum, maximum }) =>
      `${directive} must be a whole number from ${minimum} to ${maximum}, not "${value}"`,
  },
  'value-port': {
    severity: 'error',
    heartbeat: 'misreads',
    problem: ({ value }) => `${value} is not a valid port: the highest is 65535`,
    advice: () => 'Heartbeat accepts such a number, but then uses a different port.',
  },
  'value-choice': {
    severity: 'error',
    heartbeat: 'refuses',
    problem: ({ directive, value }) => `"${value}" is not a valid value for ${directive}`,
    advice: ({ choices, nearest }) => `The valid values are: ${choices}.${nearest ? ` Did you mean ${nearest}?` : ''}`,
  },
  'value-odd': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ directive, value, readAs }) => `${directive} "${value}" is read as ${readAs}, as in Heartbeat`,
    advice: ({ directive, readAs }) => `Write \`${directive} ${readAs}\` to make that clear.`,
  },
  'values-several': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ directive, value }) => `${directive} takes one value; only the last one applies (${value})`,
    advice: ({ meant }) =>
      `Spaces and commas separate values. ${meant ? `Did you mean ${meant}?` : 'Remove the others.'}`,
  },
  'directive-again': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ directive, line, value }) =>
      `${directive} was already set in line ${line}; this value applies (${value})`,
    advice: () => 'Remove one of the two lines.',
  },
} as const satisfies Record<string, FindingText>;
